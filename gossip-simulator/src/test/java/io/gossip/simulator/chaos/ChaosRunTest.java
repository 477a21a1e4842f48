package io.gossip.simulator.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.simulator.chaos.ChaosSettings.Profile;
import io.gossip.simulator.check.Violation;
import io.gossip.simulator.faults.FaultScript;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** However a run ends, its report says how to repeat it. */
class ChaosRunTest {

    /** This packet size is too small, which is only detected when the first node starts. */
    private static final ChaosSettings IMPOSSIBLE = new ChaosSettings(
            Profile.LAN, false, "", false, 1, Duration.ZERO, 0, false, 0, false, List.of(Drill.CRASH));

    private final ChaosRun run = new ChaosRun(7, 5, FaultScript.parse("loss 5%"), IMPOSSIBLE);

    @Test
    void anExceptionOfTheSimulatorIsAViolationThatNamesIt() {
        Outcome outcome = run.run();

        assertThat(outcome.violations()).extracting(Violation::property).containsExactly("no ConfigurationException");
        assertThat(outcome.toString()).contains("packet").endsWith(outcome.replayCommand());
    }

    @Test
    void runThatThrowsIsShrunkLikeAnyOther() {
        assertThat(run.smallest(run.run()).run()).hasToString("seed 7, nodes 3, profile lan, packet 1: ");
    }
}
