package io.gossip.simulator.waves;

import io.gossip.simulator.Life;
import io.gossip.simulator.report.Distribution;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.DoubleStream;

/** For each pair of a caller and a member that has changed, the time until the caller acts on the change. */
final class Delays implements Cluster.Watcher {

    private static final double NEVER = Double.POSITIVE_INFINITY;

    @SuppressWarnings("ArrayRecordComponent") // never compared
    private record Change(double at, double[] delays) {}

    private final Cluster cluster;
    private final boolean toCall;
    private final Map<Life, Integer> callers = new HashMap<>();
    private final Map<String, Change> changes = new HashMap<>();
    private long open;

    /** @param toCall whether the callers should call the members, or avoid them */
    Delays(Cluster cluster, List<Life> callers, boolean toCall) {
        this.cluster = cluster;
        this.toCall = toCall;
        callers.forEach(caller -> this.callers.put(caller, this.callers.size()));
    }

    /** A member changes now. */
    void begin(Life member) {
        double[] delays = new double[callers.size()];
        callers.forEach((caller, index) -> {
            if (Cluster.calls(caller, member.name()) != toCall) {
                delays[index] = NEVER;
                open++;
            }
        });
        changes.put(member.name(), new Change(cluster.now(), delays));
    }

    /** A caller that falls back has to learn it again. */
    @Override
    public void changed(Life caller, String member, boolean called) {
        Change change = changes.get(member);
        Integer index = callers.get(caller);
        if (change != null && index != null) {
            change.delays[index] = called == toCall ? cluster.now() - change.at : NEVER;
            open += called == toCall ? -1 : 1;
        }
    }

    /** The number of pairs in which the caller is wrong now. */
    long open() {
        return open;
    }

    /** The delays so far, in seconds; infinite for open pairs. */
    Distribution seconds() {
        DoubleStream all = changes.values().stream().flatMapToDouble(change -> Arrays.stream(change.delays));
        return Distribution.of(all.toArray());
    }
}
