package io.gossip.simulator.mutant;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** Keeps {@link WaysTable}, which no build runs, in step with the engine. */
class WayTest {

    @Test
    void eachSwitchNamesCodeThatExists() {
        assertThat(Way.values()).allSatisfy(Way::switchedOff);
    }

    @Test
    void eachWayHasARow() {
        assertThat(WaysTable.ROWS).extracting(WaysTable.Row::way).contains(Way.values());
    }
}
