package io.gossip.simulator.lifeguard;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class TablesTest {

    private static final Grid ALL_ANOMALIES_OF_EIGHT =
            new Grid(List.of(8), Grid.WHOLE.lengths(), Grid.WHOLE.intervals());

    @Test
    void countsAreComparedWithThoseOfThePaperForTheSameNumberOfRepetitions() throws IOException {
        // SWIM has 10 per run and all others 1: 480 and 48. The paper has 11,288 and 110 in ten repetitions.
        String text = tables(ALL_ANOMALIES_OF_EIGHT, Configuration.parts());
        assertThat(text)
                .contains("| SWIM | 480 (1,129, ×0.43) | 0 (4, ×0.00) | 100.00 (100.00, ×1.00) |")
                .contains("| Lifeguard | 48 (11, ×4.36) | 0 (0, ×0.00) | 10.00 (0.97, ×10.26) |");
    }

    @Test
    void countsStandAloneUnlessAllAnomaliesWereTried() throws IOException {
        Grid part = new Grid(List.of(8), List.of(2048), Grid.WHOLE.intervals());
        assertThat(tables(part, Configuration.parts())).contains("| SWIM | 80 | 0 | 100.00 (100.00, ×1.00) |");
    }

    @Test
    void latenciesAreComparedInSeconds() throws IOException {
        assertThat(tables(ALL_ANOMALIES_OF_EIGHT, Configuration.parts()))
                .contains(
                        "| SWIM | 12.00 (12.44, ×0.96) | 12.00 (16.96, ×0.71) | 12.00 (19.40, ×0.62) | 13.00 (12.90, ×1.01) |");
    }

    @Test
    void valuesThatThePaperLacksStandAlone() throws IOException {
        assertThat(tables(ALL_ANOMALIES_OF_EIGHT, List.of(Configuration.parts().get(0), Configuration.own())))
                .contains("| own defaults | 48 | 0 | 10.00 | – |");
    }

    @Test
    void pausesHaveTheirOwnTable() throws IOException {
        assertThat(tables(ALL_ANOMALIES_OF_EIGHT, List.of(Configuration.parts().get(0), Configuration.own())))
                .contains("### False positives when members stand still")
                .contains("| own defaults | 48 | 48 | 0 |");
    }

    @Test
    void tuningIsInPercentOfSwim() throws IOException {
        assertThat(tables(ALL_ANOMALIES_OF_EIGHT, Configuration.all()))
                .contains("| % of SWIM | α2β2 | α2β4 | α2β6 | α4β2 | α4β4 | α4β6 | α5β2 | α5β4 | α5β6 | own defaults |")
                .contains("| first p50 | 100.00 (53.14, ×1.88) |")
                .contains("| FP | 10.00 (98.37, ×0.10) |");
    }

    @Test
    void tuningOmitsPercentilesWithTooFewSamples() throws IOException {
        assertThat(tables(ALL_ANOMALIES_OF_EIGHT, Configuration.all(), 1))
                .contains("| full p50 | 100.00 (55.12, ×1.81) |")
                .doesNotContain("| first p99 |");
    }

    /** With 200 samples for each run, all runs together have a p99.9. */
    private static String tables(Grid grid, List<Configuration> configurations) throws IOException {
        return tables(grid, configurations, 200);
    }

    private static String tables(Grid grid, List<Configuration> configurations, int samples) throws IOException {
        Outcomes outcomes = new Outcomes(null);
        Map<Experiment, List<Run>> plan = new EnumMap<>(Experiment.class);
        for (Experiment experiment : Experiment.values()) {
            List<Run> runs = Run.plan(experiment, configurations, grid, 1, 42);
            plan.put(experiment, runs);
            for (Run run : runs) {
                boolean swim = run.configuration().label().equals(Configuration.SWIM);
                List<Long> first = Collections.nCopies(samples, 12_000_000_000L);
                List<Long> full = Collections.nCopies(samples, 13_000_000_000L);
                outcomes.add(run, new TrialResult(swim ? 10 : 1, 0, 1000, 300_000, 1, first, full, 1));
            }
        }
        return new Tables(plan, outcomes, grid, 1).all();
    }
}
