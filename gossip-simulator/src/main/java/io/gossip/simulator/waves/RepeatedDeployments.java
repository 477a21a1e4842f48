package io.gossip.simulator.waves;

import io.gossip.simulator.Simulation;
import io.gossip.simulator.check.Budget;
import java.time.Duration;
import java.util.function.LongSupplier;
import java.util.function.ToDoubleFunction;

/** One deployment after another, which should leave nothing behind. The seed stays, so that one node sees them all. */
final class RepeatedDeployments {

    private static final double MAX_GROWTH = 1.5;

    /** What a node of a quiet cluster keeps and sends. */
    private record Footprint(int listed, double heapKb, double stateKb, double bytesPerSecond) {}

    private final Cluster cluster;
    private final Simulation simulation;
    private final int members;
    private final LongSupplier heap;
    private final long heapAtStart;

    /** @param heap returns the bytes that are in use */
    RepeatedDeployments(Cluster cluster, int members, LongSupplier heap) {
        this.cluster = cluster;
        this.simulation = cluster.simulation;
        this.members = members;
        this.heap = heap;
        this.heapAtStart = heap.getAsLong();
    }

    /** The heap that this JVM uses. The serial collector leaves some garbage in place, except in every fourth collection. */
    static long usedHeap() {
        Runtime runtime = Runtime.getRuntime();
        long min = Long.MAX_VALUE;
        for (int i = 0; i < 4; i++) {
            System.gc();
            min = Math.min(min, runtime.totalMemory() - runtime.freeMemory());
        }
        return min;
    }

    /** Runs so many deployments of a fifth of the members. */
    Row run(int deployments) {
        // Real joins, because the nodes of a cluster that is formed at once share their copies of names and tags.
        Waves.withinASecond(simulation, members, i -> cluster.offer(cluster.start()));
        cluster.settle();
        Footprint first = footprint();
        for (int i = 0; i < deployments; i++) {
            Waves.deploy(cluster, new Row(members));
            cluster.settle();
        }
        // Members that left stay for two state exchanges, which their number delays, and until a round of probes ends.
        simulation.advance(twoExchanges().multipliedBy(2).plusSeconds(members));
        Footprint last = footprint();

        Row row = new Row(members);
        row.add("replaced", "%,d", simulation.hosts().size() - members);
        row.add("listed", "%,d to %,d", first.listed, last.listed);
        compare(row, "heap, KB", first, last, Footprint::heapKb);
        compare(row, "state, KB", first, last, Footprint::stateKb);
        compare(row, "idle, bytes/s", first, last, Footprint::bytesPerSecond);
        row.add("taken for failed", "%,d", cluster.failures().size());
        Waves.checkNoFailures(cluster, row);
        return row;
    }

    private Duration twoExchanges() {
        return new Budget(simulation.running().get(0).config(), members).exchange();
    }

    private Footprint footprint() {
        Duration exchanges = twoExchanges();
        Traffic traffic = cluster.count(exchanges);
        simulation.advance(exchanges);
        int listed = simulation.running().stream()
                .mapToInt(life -> Cluster.members(life).all().size())
                .max()
                .orElseThrow();
        double heapKb = (heap.getAsLong() - heapAtStart) / 1e3 / members;
        return new Footprint(
                listed, heapKb, traffic.longestState / 1e3, (double) traffic.bytes / members / exchanges.toSeconds());
    }

    private static void compare(
            Row row, String column, Footprint first, Footprint last, ToDoubleFunction<Footprint> figure) {
        double before = figure.applyAsDouble(first);
        double after = figure.applyAsDouble(last);
        row.add(column, "%,.0f to %,.0f", before, after);
        row.check(
                after <= before * MAX_GROWTH,
                "'%s' grew %.2f times, but the limit is %.1f",
                column,
                after / before,
                MAX_GROWTH);
    }
}
