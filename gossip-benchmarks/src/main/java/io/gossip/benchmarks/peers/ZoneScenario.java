package io.gossip.benchmarks.peers;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;

/**
 * A third of the members falls silent, as when a zone is lost: how long until the others avoid each of them, and declare it failed.
 *
 * <p>Each try has a cluster of its own. As what is measured is set by timers, several clusters run beside each other.
 */
record ZoneScenario(Peer peer, Records records) implements Scenario {

    private static final String NAME = "zone";
    private static final int CLUSTERS_AT_ONCE = 3;
    private static final int TIMEOUT_SECONDS = 60;

    private record Loss(int attempt, Cluster survivors, List<Integer> silent, Delays avoided, Delays failed) {}

    @Override
    public void run(int nodes, int tries) throws Exception {
        for (int first = 0; first < tries; first += CLUSTERS_AT_ONCE) {
            List<Cluster> clusters = new ArrayList<>();
            while (clusters.size() < Math.min(CLUSTERS_AT_ONCE, tries - first)) {
                clusters.add(Cluster.startInTurn(peer, nodes));
            }
            clusters.get(0).settle();
            List<Loss> losses = new ArrayList<>();
            for (int i = 0; i < clusters.size(); i++) {
                Thread.sleep(ThreadLocalRandom.current().nextInt(3_000, 4_000));
                losses.add(loseAThird(first + i, clusters.get(i)));
            }
            Cluster.await(TIMEOUT_SECONDS, () -> losses.stream().allMatch(loss -> loss.failed.areOver()));
            losses.forEach(loss -> record(nodes, loss));
            for (Cluster cluster : clusters) {
                cluster.stop();
            }
        }
    }

    private static Loss loseAThird(int attempt, Cluster cluster) throws Exception {
        int nodes = cluster.members().size();
        List<Cluster.Member> lost = List.copyOf(cluster.members().subList(nodes - Math.max(1, nodes / 3), nodes));
        lost.forEach(cluster::remove);
        cluster.members().forEach(member -> member.node().reportAvoided());
        List<Integer> ports = lost.stream().map(Cluster.Member::port).toList();
        Delays avoided = new Delays(cluster.members());
        Delays failed = new Delays(cluster.members());
        for (int port : ports) {
            avoided.begin(view -> view.avoidedAt(port));
            failed.begin(view -> view.goneAt(port));
        }
        PacketLoss.silence(ports);
        Cluster.stop(lost); // or they would go on opening streams, from other ports
        return new Loss(attempt, cluster, ports, avoided, failed);
    }

    private void record(int nodes, Loss loss) {
        loss.avoided.record(records, NAME, nodes, loss.attempt, "avoided");
        loss.failed.record(records, NAME, nodes, loss.attempt, "failed");
        long wrongful = loss.survivors.members().stream()
                .flatMap(member -> member.view().failures().stream())
                .filter(port -> !loss.silent.contains(port))
                .count();
        records.add(NAME, nodes, loss.attempt, "wrongful_failures", (double) wrongful);
    }
}
