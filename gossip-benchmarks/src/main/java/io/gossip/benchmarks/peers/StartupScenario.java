package io.gossip.benchmarks.peers;

/** The first node of a process: from the call until it is ready. */
record StartupScenario(Peer peer, Records records) implements Scenario {

    @Override
    public void run(int nodes, int tries) throws Exception {
        int port = Cluster.freePort();
        View view = new View(port);
        long start = System.nanoTime();
        Peer.Node node = peer.start(port, 0, view);
        records.add("startup", 1, tries, "call_ms", Cluster.secondsSince(start) * 1_000);
        node.stop();
    }
}
