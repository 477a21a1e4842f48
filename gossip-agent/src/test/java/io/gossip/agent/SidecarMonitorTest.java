package io.gossip.agent;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class SidecarMonitorTest {

    @Test
    void theProcessIsWithheldAtFirstAndThenFollowsEachChangeOfTheResult() {
        Iterator<Optional<String>> results = Stream.of("refused", "503", null, null, "503", null)
                .map(Optional::ofNullable)
                .iterator();
        List<Boolean> ready = new ArrayList<>();
        SidecarMonitor sidecar = new SidecarMonitor("check", results::next, ready::add);

        while (results.hasNext()) {
            sidecar.run();
        }

        assertThat(ready).containsExactly(false, false, true, false, true);
    }
}
