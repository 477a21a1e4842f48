package io.gossip.simulator.lifeguard;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.simulator.lifeguard.Grid.Cell;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Single runs of the paper's experiments: 128 agents, two minutes of virtual time, one or two seconds each. */
@Tag("slow")
class ExperimentTest {

    private static final long SEED = 42;

    private final Map<String, Configuration> configurations = new HashMap<>();

    ExperimentTest() {
        Configuration.all().forEach(configuration -> configurations.put(configuration.id(), configuration));
    }

    /** Eight members are blocked for sixteen seconds again and again and have 64 milliseconds in between. */
    @ParameterizedTest
    @ValueSource(strings = {"lha-suspicion", "lifeguard", "own-defaults"})
    void waitingForConfirmationsPreventsMostFalsePositives(String id) {
        assertThat(falsePositives(id)).isLessThan(falsePositives("swim") / 20);
    }

    private long falsePositives(String id) {
        return run(Experiment.INTERVAL, id, new Cell(8, Duration.ofMillis(16384), Duration.ofMillis(64)))
                .falsePositives();
    }

    @Test
    void longAnomaliesAreDetectedAsInThePaperAndSoonerWithOwnDefaults() {
        Cell cell = new Cell(8, Duration.ofMillis(32768), Duration.ZERO);
        TrialResult lifeguard = run(Experiment.THRESHOLD, "lifeguard", cell);
        assertThat(lifeguard.firstDetections()).hasSize(8);
        assertThat(lifeguard.firstDetections().get(4)).isBetween(seconds(11.2), seconds(13.7));
        TrialResult own = run(Experiment.THRESHOLD, "own-defaults", cell);
        assertThat(own.firstDetections().get(4)).isBetween(seconds(9), seconds(11));
        assertThat(own.fullDisseminations().get(4) - own.firstDetections().get(4))
                .isLessThan(lifeguard.fullDisseminations().get(4)
                        - lifeguard.firstDetections().get(4));
    }

    /** With the same anomalies, nodes that are cut off from the network accuse others. */
    @ParameterizedTest
    @ValueSource(strings = {"swim", "own-defaults"})
    void pausedNodesAccuseNoOthers(String id) {
        Cell cell = new Cell(8, Duration.ofMillis(16384), Duration.ofMillis(64));
        assertThat(run(Experiment.PAUSE, id, cell).falsePositives()).isZero();
    }

    @Test
    void thresholdExperimentEndsWhenAllNodesAreAliveAgain() {
        TrialResult outcome = run(Experiment.THRESHOLD, "swim", new Cell(4, Duration.ofMillis(128), Duration.ZERO));
        assertThat(outcome.firstDetections()).isEmpty();
        assertThat(outcome.virtualNanos()).isBetween(seconds(15.128), seconds(20));
    }

    @Test
    void intervalExperimentEndsWithTheFirstAnomalyThatEndsAfterTwoMinutes() {
        TrialResult outcome =
                run(Experiment.INTERVAL, "swim", new Cell(1, Duration.ofMillis(32768), Duration.ofMillis(16384)));
        // 15 s to settle, three anomalies and the time between them
        assertThat(outcome.virtualNanos()).isEqualTo(seconds(15 + 3 * 32.768 + 2 * 16.384));
    }

    @Test
    void outcomesDependOnTheSeed() {
        Cell cell = new Cell(1, Duration.ofMillis(128), Duration.ZERO);
        Configuration own = Configuration.own();
        long packets = Experiment.THRESHOLD.run(own, cell, SEED).packets();
        assertThat(Experiment.THRESHOLD.run(own, cell, SEED).packets()).isEqualTo(packets);
        assertThat(Experiment.THRESHOLD.run(own, cell, SEED + 1).packets()).isNotEqualTo(packets);
    }

    private TrialResult run(Experiment experiment, String id, Cell cell) {
        Configuration configuration = configurations.get(id);
        assertThat(configuration).isNotNull();
        return experiment.run(configuration, cell, SEED);
    }

    private static long seconds(double seconds) {
        return Math.round(seconds * 1e9);
    }
}
