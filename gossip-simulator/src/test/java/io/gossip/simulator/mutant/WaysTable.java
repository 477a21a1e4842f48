package io.gossip.simulator.mutant;

import static io.gossip.simulator.mutant.Figure.AGREEMENT;
import static io.gossip.simulator.mutant.Figure.AVOIDANCE;
import static io.gossip.simulator.mutant.Figure.EVENTS;
import static io.gossip.simulator.mutant.Figure.OWNER;
import static io.gossip.simulator.mutant.Figure.QUERY;
import static io.gossip.simulator.mutant.Figure.REVIVALS;
import static io.gossip.simulator.mutant.Figure.STREAMS;
import static io.gossip.simulator.mutant.Figure.WRONG_DEATHS;
import static io.gossip.simulator.mutant.Figure.WRONG_REFUSALS;
import static io.gossip.simulator.mutant.Figure.WRONG_SUSPICIONS;
import static io.gossip.simulator.mutant.Trial.Layer.MEMBERLIST;
import static io.gossip.simulator.mutant.Trial.Layer.PODS;
import static io.gossip.simulator.mutant.Trial.Layer.SERF;

import io.gossip.simulator.chaos.ShortStories;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Prints the figures for the tables of ways in docs/design/news-and-failures.md. Each row runs a scenario with the same seeds
 * twice: with the whole engine, and with one {@link Way} switched off. The name of this class keeps it out of all builds; that page has
 * the command. {@code -Dways=HELPERS|ABSENCE} selects rows by a regular expression.
 */
class WaysTable {

    record Row(Way way, int seeds, Trial trial) {}

    static final List<Row> ROWS = List.of(
            new Row(Way.GOSSIP_ROUNDS, 6, new Trial(MEMBERLIST, 50, "meta 1 100", 0, 15, AGREEMENT)),
            new Row(Way.EAGER_GOSSIP, 6, new Trial(MEMBERLIST, 50, "meta 1 100", 0, 3, AGREEMENT)),
            new Row(Way.NEWS_ON_PINGS, 16, new Trial(MEMBERLIST, 30, "meta 100% 400", 0, 10, AGREEMENT)),
            new Row(
                    Way.REGULAR_PUSH_PULL,
                    6,
                    new Trial(MEMBERLIST, 30, "partition n2 udp for 3s; meta n1 100", 3, 90, AGREEMENT)),
            new Row(
                    Way.EARLY_PUSH_PULL,
                    5,
                    new Trial(MEMBERLIST, 3, "loss 10%; reset 10%; join 97 0s", 0, 70, AGREEMENT)),
            new Row(Way.DIRECT_ANNOUNCEMENT, 3, new Trial(SERF, 100, "meta 20% 150", 0, 10, AGREEMENT)),
            new Row(Way.DIRECT_LEAVE, 3, new Trial(SERF, 100, "leave 20%", 0, 10, AGREEMENT)),
            new Row(Way.DIRECT_SUSPICION, 3, new Trial(SERF, 100, "kill 33% silent", 0, 15, AGREEMENT)),
            new Row(Way.DIRECT_REFUTATION, 5, new Trial(SERF, 50, "freeze 20% for 3s", 3, 5, AGREEMENT)),
            new Row(
                    Way.CORRECTION_OF_ACCUSER,
                    20,
                    new Trial(SERF, 6, "suspend n1 for 3s; partition n2 udp at 3s for 2s", 5, 15, AGREEMENT)),
            new Row(
                    Way.CORRECTION_OF_RETURNER,
                    8,
                    new Trial(
                            SERF,
                            5,
                            "crash n5 for 22s; join 12 1s at 12s; crash n1,n2,n3 at 15s for 1s",
                            22,
                            40,
                            AGREEMENT)),
            new Row(Way.DIRECT_EVENTS, 3, new Trial(SERF, 30, "send events n1 500", 0, 2, EVENTS)),
            new Row(Way.CATCH_UP, 6, new Trial(SERF, 30, "loss 10%; send events n1 500", 0, 5, EVENTS)),
            new Row(Way.DIRECT_QUERIES, 6, new Trial(SERF, 50, "send queries n1 1", 0, 10, QUERY)),
            new Row(Way.RELAY_TREE, 2, new Trial(PODS, 30, "instances n1 200 1s", 5, 10, OWNER)),
            new Row(Way.DELTAS, 2, new Trial(PODS, 30, "instances n1 200 1s", 5, 10, STREAMS)),
            new Row(Way.LEAVE_CHECK, 6, new Trial(SERF, 16, "loss 10%; deploy 100% 200ms for 10s", 12, 60, AGREEMENT)),
            new Row(Way.REGULAR_PROBE, 4, new Trial(SERF, 30, "kill 1 silent", 0, 60, AGREEMENT)),
            new Row(
                    Way.HELPERS,
                    4,
                    new Trial(SERF, 30, "loss 100% from n1 to n2; refuse from n1 to n2", 0, 60, WRONG_SUSPICIONS)),
            new Row(Way.TCP_PING, 4, new Trial(SERF, 30, "partition n1 udp", 0, 60, WRONG_SUSPICIONS)),
            new Row(Way.SHARED_SCHEDULE, 120, new Trial(MEMBERLIST, 30, "kill 1 silent", 0, 10, AGREEMENT)),
            new Row(Way.REFUSAL, 10, new Trial(SERF, 30, "kill 1", 0, 5, AGREEMENT)),
            new Row(
                    Way.SEARCH_FOR_HELPERS,
                    10,
                    new Trial(
                            MEMBERLIST,
                            20,
                            "reject from " + hosts(1, 4) + " to " + hosts(5, 16),
                            0,
                            30,
                            WRONG_REFUSALS)),
            new Row(Way.IDLE_CONNECTION, 4, new Trial(PODS, 16, "kill n1", 0, 5, AVOIDANCE)),
            new Row(Way.PROBE_AFTER_CALL, 10, new Trial(SERF, 30, "calls n1; kill n1", 0, 5, AGREEMENT)),
            new Row(Way.MASS_FAILURE, 10, new Trial(SERF, 60, "kill 33% silent", 0, 15, AGREEMENT)),
            new Row(Way.DEATH_CONFIRMATION, 6, new Trial(SERF, 30, "partition 33% for 6s", 0, 20, WRONG_DEATHS)),
            new Row(
                    Way.STATE_RECONCILIATION,
                    4,
                    new Trial(
                            SERF,
                            12,
                            "suspend n4 unnoticed for 5m; deploy n5,n6,n7,n8 1s replaced at 10s for 20s",
                            300,
                            40,
                            REVIVALS)),
            new Row(
                    Way.ABSENCE,
                    12,
                    new Trial(
                            SERF,
                            12,
                            "suspend n4 unnoticed for 2m; deploy n5,n6,n7,n8 1s replaced at 10s for 20s",
                            120,
                            40,
                            AGREEMENT)),
            new Row(Way.QUESTION_TO_OWNER, 4, new Trial(SERF, 16, "crash 50% silent moved for 1s", 1, 90, AGREEMENT)));

    @Test
    @Timeout(value = 30, unit = TimeUnit.MINUTES)
    void print() throws ReflectiveOperationException {
        System.out.println("| way | scenario | figure | with | without | sent by a node in a second, with | without |");
        System.out.println("| --- | --- | --- | --- | --- | --- | --- |");
        for (Row row : ROWS) {
            if (isSelected(row.way())) {
                System.out.println(measure(row));
            }
        }
    }

    /** The other side: in which stories callers make more mistakes with a way than without it. */
    @Test
    @Timeout(value = 30, unit = TimeUnit.MINUTES)
    void printHarm() throws ReflectiveOperationException {
        ShortStories stories = new ShortStories();
        System.out.println(
                "| way | mistakes that it adds: mean seconds without and with it, then the longest spells |");
        System.out.println("| --- | --- |");
        for (Way way : Way.values()) {
            if (isSelected(way)) {
                System.out.println("| " + way + " | " + String.join("; ", stories.harm(way.switchedOff())) + " |");
            }
        }
    }

    private static boolean isSelected(Way way) {
        return way.name().matches(System.getProperty("ways", ".*"));
    }

    private static String hosts(int first, int last) {
        return IntStream.rangeClosed(first, last).mapToObj(i -> "n" + i).collect(Collectors.joining(","));
    }

    private static String measure(Row row) throws ReflectiveOperationException {
        Trial trial = row.trial();
        List<double[]> with = runs(row, WaysTable.class.getClassLoader());
        List<double[]> without = runs(row, row.way().switchedOff());
        return String.format(
                Locale.ROOT,
                "| %s | %d nodes (%s), `%s`, %d s from second %d, %d seeds | %s | %s | %s | %s | %s |",
                row.way(),
                trial.nodes(),
                trial.layer(),
                trial.faults(),
                trial.seconds(),
                trial.from(),
                row.seeds(),
                trial.figure().meaning,
                figure(with),
                figure(without),
                traffic(with),
                traffic(without));
    }

    private static List<double[]> runs(Row row, ClassLoader engine) throws ReflectiveOperationException {
        List<double[]> runs = new ArrayList<>();
        for (int seed = 1; seed <= row.seeds(); seed++) {
            runs.add(row.trial().run(engine, seed));
        }
        return runs;
    }

    /** The mean, its standard error and the largest value. */
    private static String figure(List<double[]> runs) {
        double mean = mean(runs, 0);
        double squares =
                runs.stream().mapToDouble(run -> Math.pow(run[0] - mean, 2)).sum();
        double error = Math.sqrt(squares / (runs.size() - 1) / runs.size());
        double largest = runs.stream().mapToDouble(run -> run[0]).max().orElseThrow();
        return String.format(Locale.ROOT, "%.3f ± %.3f, at most %.3f", mean, error, largest);
    }

    private static String traffic(List<double[]> runs) {
        return String.format(Locale.ROOT, "%.2f packets, %.0f bytes", mean(runs, 1), mean(runs, 2));
    }

    private static double mean(List<double[]> runs, int column) {
        return runs.stream().mapToDouble(run -> run[column]).average().orElseThrow();
    }
}
