package io.gossip.simulator.chaos;

import io.gossip.memberlist.UserBroadcasts;
import io.gossip.simulator.faults.Broadcasts;
import io.gossip.simulator.faults.Comeback;
import io.gossip.simulator.faults.DelegateTrouble;
import io.gossip.simulator.faults.Fault;
import io.gossip.simulator.faults.Latency;
import io.gossip.simulator.faults.Links;
import io.gossip.simulator.faults.Partition;
import io.gossip.simulator.faults.Targets;
import java.time.Duration;
import java.util.Set;
import java.util.random.RandomGenerator;

/** Draws random parameters of faults, for a run with this number of nodes at the start. */
record RandomParameters(RandomGenerator random, int nodes) {

    private static final int FEW_NODES = 12;

    int below(int bound) {
        return random.nextInt(bound);
    }

    @SafeVarargs
    final <T> T oneOf(T... values) {
        return values[below(values.length)];
    }

    /** Whole percent, with all orders of magnitude equally likely. */
    double share(double min, double max) {
        return Math.rint(100 * logUniform(min, max)) / 100;
    }

    /** Milliseconds, with all orders of magnitude equally likely. */
    Duration time(int minMillis, int maxMillis) {
        return Duration.ofMillis((long) logUniform(minMillis, maxMillis));
    }

    private double logUniform(double min, double max) {
        return min * StrictMath.exp(random.nextDouble() * StrictMath.log(max / min));
    }

    /** Usually few hosts, sometimes many. */
    Targets some() {
        return switch (below(6)) {
            case 0 -> new Targets.Share(oneOf(0.5, 0.75, 1.0));
            case 1, 2 -> new Targets.Share(oneOf(0.1, 0.2, 0.3));
            default -> one();
        };
    }

    /** One host, drawn when the fault begins, or now. */
    Targets one() {
        return below(2) == 0 ? new Targets.Count(1) : new Targets.Named(Set.of("n" + (1 + below(nodes))));
    }

    /** Usually all links. */
    Links links() {
        return switch (below(8)) {
            case 0 -> new Links(some(), null);
            case 1 -> new Links(null, some());
            case 2 -> new Links(some(), some());
            default -> Links.ALL;
        };
    }

    Latency latency() {
        return switch (below(5)) {
            case 0 -> new Latency.Fixed(time(1, 500));
            case 1 -> new Latency.Uniform(Duration.ZERO, time(1, 500));
            case 2 -> new Latency.Normal(time(1, 200), time(1, 100));
            case 3 -> new Latency.LogNormal(time(1, 50), oneOf(0.5, 1.0, 1.5));
            default -> new Latency.Regions(time(1, 10), time(20, 200));
        };
    }

    Partition partition() {
        Targets targets = below(2) == 0 ? new Targets.Share(0.5) : some();
        return new Partition(
                targets,
                below(2) == 0 ? Partition.Traffic.ALL : oneOf(Partition.Traffic.values()),
                below(2) == 0 ? Partition.Direction.BOTH : oneOf(Partition.Direction.values()));
    }

    Fault delegateTrouble() {
        DelegateTrouble.Kind kind = oneOf(DelegateTrouble.Kind.values());
        return new DelegateTrouble(kind, some(), kind == DelegateTrouble.Kind.SLOW ? time(10, 10_000) : Duration.ZERO);
    }

    /** More than the queue holds; in a large cluster that would take too long. */
    Fault tooManyBroadcasts() {
        int tooMany = UserBroadcasts.MAX_WAITING + 1 + below(1_000);
        return new Broadcasts(one(), nodes < FEW_NODES ? tooMany : 1_000, 0);
    }

    Comeback comeback() {
        return below(2) == 0 ? Comeback.SAME : oneOf(Comeback.SAME, Comeback.MOVED, Comeback.RENAMED);
    }
}
