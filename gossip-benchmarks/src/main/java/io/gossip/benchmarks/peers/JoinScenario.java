package io.gossip.benchmarks.peers;

import java.util.List;

/** How long it takes until all nodes know each other if they start at once, and if a single one joins the others. */
record JoinScenario(Peer peer, Records records) implements Scenario {

    private static final String NAME = "join";
    private static final int WARM_UP_CLUSTERS = 5;

    @Override
    public void run(int nodes, int tries) throws Exception {
        for (int attempt = -WARM_UP_CLUSTERS; attempt < tries; attempt++) {
            Cluster cluster = Cluster.startAtOnce(peer, nodes, Cluster.TIMEOUT_SECONDS);
            if (attempt >= 0) {
                records.add(NAME, nodes, attempt, "at_once_s", cluster.joinSeconds());
            }
            cluster.stop();
            Thread.sleep(500);
        }

        // The cluster grows past its nominal size, because a leave would disturb the next join.
        Cluster cluster = Cluster.startSettled(peer, Math.max(1, nodes - tries / 2));
        for (int attempt = 0; attempt < tries; attempt++) {
            Cluster.pause();
            List<Cluster.Member> others = List.copyOf(cluster.members());
            long start = System.nanoTime();
            int port = cluster.add().port();
            records.add(NAME, nodes, attempt, "one_s", Cluster.awaitAll(others, start, view -> view.upAt(port)));
        }
    }
}
