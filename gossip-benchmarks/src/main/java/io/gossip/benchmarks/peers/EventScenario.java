package io.gossip.benchmarks.peers;

import java.util.List;
import java.util.Locale;

/** One node of a quiet cluster sends an event: how long until all others have it. The nodes take turns. */
record EventScenario(Peer peer, Records records) implements Scenario {

    private static final int WARM_UP_EVENTS = 3_000;

    /** The payload of an event: 100 bytes that begin with the name of its round. */
    static String payload(String round, int number) {
        return String.format(Locale.ROOT, "%-100s", round + ":" + number);
    }

    @Override
    public void run(int nodes, int tries) throws Exception {
        Cluster cluster = Cluster.startInTurn(peer, nodes);
        List<Cluster.Member> members = cluster.members();
        for (int i = 0; i < WARM_UP_EVENTS; i++) {
            members.get(i % nodes).node().broadcast(payload("warm-up", i));
            Thread.sleep(2);
        }
        cluster.settle();
        for (int attempt = 0; attempt < tries; attempt++) {
            Cluster.pause();
            String payload = payload("event", attempt);
            Cluster.Member sender = members.get(attempt % nodes);
            sender.view().saw(payload);
            long start = System.nanoTime();
            sender.node().broadcast(payload);
            records.add(
                    "event", nodes, attempt, "all_s", Cluster.awaitAll(members, start, view -> view.seenAt(payload)));
        }
    }
}
