package io.gossip.runtime.internal;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.virtual.VirtualTime;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class WaitTest {

    private final VirtualTime time = new VirtualTime();
    private final List<String> calls = new ArrayList<>();
    private final Wait wait = new Wait(time.eventLoop(), 2, () -> calls.add("done"));

    @Test
    void endsWithItsLastPartAndCancelsItsLimit() {
        wait.limit(1_000, () -> calls.add("expired"));
        wait.partEnded();
        assertThat(calls).isEmpty();

        wait.partEnded();
        time.advance(Duration.ofSeconds(1));

        assertThat(calls).containsExactly("done");
    }

    @Test
    void endsOnceAtItsFirstLimit() {
        wait.limit(2_000, () -> calls.add("late"));
        wait.limit(1_000, () -> calls.add("early"));
        time.advance(Duration.ofSeconds(1));
        wait.partEnded();
        wait.partEnded();

        assertThat(calls).containsExactly("early", "done");
    }
}
