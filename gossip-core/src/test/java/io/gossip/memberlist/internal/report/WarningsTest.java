package io.gossip.memberlist.internal.report;

import static org.assertj.core.api.Assertions.assertThat;
import static org.slf4j.helpers.NOPLogger.NOP_LOGGER;

import io.gossip.memberlist.Warning;
import io.gossip.virtual.VirtualTime;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class WarningsTest {

    private final VirtualTime time = new VirtualTime();
    private final Warnings warnings = new Warnings(time.eventLoop());

    @Test
    void aRepeatedWarningReplacesTheEarlierOne() {
        warnings.warn(NOP_LOGGER, "b", "'{}' does not answer for {} s", "b", 1);
        warnings.warn(NOP_LOGGER, "c", "'{}' does not answer for {} s", "c", 1);
        time.advance(Duration.ofSeconds(1));
        warnings.warn(NOP_LOGGER, "b", "'{}' does not answer for {} s", "b", 2);

        assertThat(warnings.last())
                .extracting(Warning::text)
                .containsExactly("'b' does not answer for 2 s", "'c' does not answer for 1 s");
        assertThat(warnings.last().get(0).time())
                .isEqualTo(warnings.last().get(1).time().plusSeconds(1));
    }

    @Test
    void onlyTheLastTwentyAreKept() {
        for (int peer = 0; peer < 30; peer++) {
            warnings.warn(NOP_LOGGER, peer, "{}", peer);
        }
        assertThat(warnings.last())
                .hasSize(20)
                .first()
                .extracting(Warning::text)
                .isEqualTo("29");
    }
}
