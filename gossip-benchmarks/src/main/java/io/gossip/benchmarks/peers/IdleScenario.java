package io.gossip.benchmarks.peers;

/** What nodes cost that do nothing but be members. */
record IdleScenario(Peer peer, Records records) implements Scenario {

    private static final String NAME = "idle";
    private static final int JOIN_TIMEOUT_SECONDS = 180;

    /** The compilers finish, and the queues of gossip drain. */
    private static final int WARM_UP_SECONDS = 120;

    /** Several intervals of push/pull. */
    private static final int MEASURED_SECONDS = 120;

    @Override
    public void run(int nodes, int tries) throws Exception {
        for (int attempt = 0; attempt < tries; attempt++) {
            double heapBefore = Meter.liveHeap();
            Cluster cluster = Cluster.startAtOnce(peer, nodes, JOIN_TIMEOUT_SECONDS);
            Thread.sleep(WARM_UP_SECONDS * 1000L);
            measure(nodes, attempt);
            double heap = (Meter.liveHeap() - heapBefore) / nodes;
            records.add(NAME, nodes, attempt, "heap_kb_per_node", heap);
            records.add(NAME, nodes, attempt, "rss_kb_per_node", Meter.residentSet() / nodes);
            cluster.stop();
        }
    }

    private void measure(int nodes, int attempt) throws InterruptedException {
        double cpu = Meter.cpuSeconds();
        double packets = Meter.loopbackPackets();
        double bytes = Meter.loopbackBytes();
        long start = System.nanoTime();
        Thread.sleep(MEASURED_SECONDS * 1000L);
        cpu = Meter.cpuSeconds() - cpu;
        packets = Meter.loopbackPackets() - packets;
        bytes = Meter.loopbackBytes() - bytes;
        double nodeSeconds = nodes * Cluster.secondsSince(start);
        records.add(NAME, nodes, attempt, "cpu_s_per_node_min", cpu / nodeSeconds * 60);
        records.add(NAME, nodes, attempt, "packets_per_node_s", packets / nodeSeconds);
        records.add(NAME, nodes, attempt, "bytes_per_node_s", bytes / nodeSeconds);
    }
}
