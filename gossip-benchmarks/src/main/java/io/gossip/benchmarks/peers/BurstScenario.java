package io.gossip.benchmarks.peers;

import java.util.List;
import java.util.stream.IntStream;

/** One node sends many events as fast as it can: how long until all others have them, and how many arrive. */
record BurstScenario(Peer peer, Records records) implements Scenario {

    private static final String NAME = "burst";
    private static final int SMALL = 100;
    private static final int LARGE = 10_000;
    private static final int WARM_UP_BURSTS = 8;

    /** Shorter than other timeouts, because Serf uses it up in each try. */
    private static final int LARGE_TIMEOUT_SECONDS = 5;

    /** The percentage is that of the node which has got fewest events. */
    private record Outcome(double seconds, double percent) {}

    @Override
    public void run(int nodes, int tries) throws Exception {
        Cluster cluster = Cluster.startInTurn(peer, nodes);
        for (int i = 0; i < WARM_UP_BURSTS; i++) {
            send(cluster, "warm-up " + i, LARGE);
        }
        cluster.settle();
        for (int size : List.of(SMALL, LARGE)) {
            for (int attempt = 0; attempt < tries; attempt++) {
                Cluster.pause();
                Outcome outcome = send(cluster, size + " " + attempt, size);
                records.add(NAME, nodes, attempt, size + "_s", outcome.seconds);
                records.add(NAME, nodes, attempt, size + "_percent", outcome.percent);
            }
        }
    }

    private static Outcome send(Cluster cluster, String round, int size) throws Exception {
        List<Cluster.Member> members = cluster.members();
        List<Cluster.Member> receivers = members.subList(1, members.size());
        members.forEach(member -> member.view().expect(round + ":"));
        List<String> payloads = IntStream.range(0, size)
                .mapToObj(number -> EventScenario.payload(round, number))
                .toList();
        int timeout = size == LARGE ? LARGE_TIMEOUT_SECONDS : Cluster.TIMEOUT_SECONDS;
        long start = System.nanoTime();
        // The time runs while a library blocks its sender.
        for (int i = 0; i < size && Cluster.secondsSince(start) < timeout; i++) {
            members.get(0).node().broadcast(payloads.get(i));
        }
        while (fewestEvents(receivers) < size && Cluster.secondsSince(start) < timeout) {
            Thread.sleep(5);
        }
        int fewest = fewestEvents(receivers);
        double seconds = fewest == size ? Cluster.last(receivers, start, View::lastSeen) : Cluster.NEVER;
        return new Outcome(seconds, 100.0 * fewest / size);
    }

    private static int fewestEvents(List<Cluster.Member> receivers) {
        return receivers.stream().mapToInt(one -> one.view().seen()).min().orElseThrow();
    }
}
