package io.gossip.benchmarks.peers;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The times from the changes of many members until each observer has each change. */
final class Delays {

    private record Change(long startNanos, Function<View, @Nullable Long> what) {}

    private final List<Cluster.Member> observers;
    private final List<Change> changes = new ArrayList<>();

    Delays(List<Cluster.Member> observers) {
        this.observers = observers;
    }

    /** A member changes now. */
    void begin(Function<View, @Nullable Long> what) {
        changes.add(new Change(System.nanoTime(), what));
    }

    /** Whether every observer has every change. */
    boolean areOver() {
        return changes.stream()
                .allMatch(change -> observers.stream().allMatch(one -> change.what.apply(one.view()) != null));
    }

    /** Records the median and the longest of all delays. One that has not ended counts as the longest. */
    void record(Records records, String scenario, int nodes, int attempt, String metric) {
        double[] seconds = changes.stream()
                .flatMapToDouble(change -> observers.stream().mapToDouble(one -> seconds(change, one.view())))
                .sorted()
                .toArray();
        records.add(scenario, nodes, attempt, metric + "_median_s", orNever(seconds[seconds.length / 2]));
        records.add(scenario, nodes, attempt, metric + "_last_s", orNever(seconds[seconds.length - 1]));
    }

    private static double seconds(Change change, View view) {
        Long at = change.what.apply(view);
        return at == null ? Double.POSITIVE_INFINITY : Math.max(0, at - change.startNanos) / 1e9;
    }

    private static double orNever(double seconds) {
        return Double.isInfinite(seconds) ? Cluster.NEVER : seconds;
    }
}
