package io.gossip.simulator.lifeguard;

import io.gossip.simulator.Chance;
import io.gossip.simulator.lifeguard.Grid.Cell;
import java.util.ArrayList;
import java.util.List;

/** One run of an experiment. Runs of different configurations have the same seeds, and so the same anomalies. */
record Run(Experiment experiment, Configuration configuration, Cell cell, long seed) {

    /** All runs of an experiment. */
    static List<Run> plan(
            Experiment experiment, List<Configuration> configurations, Grid grid, int repetitions, long seed) {
        Chance chance = new Chance(seed);
        List<Run> runs = new ArrayList<>();
        for (int repetition = 0; repetition < repetitions; repetition++) {
            for (Cell cell : grid.cells(experiment.hasRepeatedAnomalies())) {
                long own = chance.stream(experiment + " " + cell + " " + repetition)
                        .nextLong();
                configurations.forEach(configuration -> runs.add(new Run(experiment, configuration, cell, own)));
            }
        }
        return runs;
    }

    TrialResult make() {
        return experiment.run(configuration, cell, seed);
    }

    /** Identifies this run in the file of outcomes. */
    String key() {
        return experiment + "," + configuration.id() + "," + Long.toHexString(seed);
    }
}
