package io.gossip.simulator.check;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.simulator.chaos.ChaosRun;
import io.gossip.simulator.chaos.Outcome;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Mutants show what the rule catches. */
class DeadCallsTest {

    @ParameterizedTest
    @ValueSource(strings = {"stall n1", "slow n1 300ms"})
    void aCallerThatIsHeldUpIsExcusedWhileTheOthersAreJudged(String fault) {
        Outcome outcome = ChaosRun.parse("seed 1, nodes 3, profile lan, packet 1400, catalogs: " + fault
                        + " for 40s; kill n2 silent at 28s for 0s")
                .run();

        assertThat(outcome.violations()).isEmpty();
        assertThat(outcome.coverage().of("met L20 a dead instance is no longer called"))
                .isPositive();
    }
}
