package io.gossip.benchmarks.peers;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/**
 * A fifth of the members is replaced within a second: how long until the members that stay avoid each old one, and have the tags of
 * each new one. The new ones join three seconds before they get their tags, as applications do while they start.
 */
record DeployScenario(Peer peer, Records records) implements Scenario {

    private static final String NAME = "deploy";
    private static final int TIMEOUT_SECONDS = 30;

    @Override
    public void run(int nodes, int tries) throws Exception {
        Cluster cluster = Cluster.startSettled(peer, nodes);
        cluster.members().forEach(member -> member.node().reportAvoided());
        ExecutorService calls = Executors.newCachedThreadPool();
        for (int attempt = 0; attempt < tries; attempt++) {
            attempt(cluster, attempt, calls);
            Thread.sleep(5_000); // the last news is through
        }
        calls.shutdown();
        cluster.stop();
    }

    private void attempt(Cluster cluster, int attempt, ExecutorService calls) throws Exception {
        int nodes = cluster.members().size();
        int wave = Math.max(1, nodes / 5);
        List<Cluster.Member> old = List.copyOf(cluster.members().subList(1, 1 + wave)); // the seed stays
        old.forEach(cluster::remove);
        List<Cluster.Member> observers = List.copyOf(cluster.members());
        int failuresBefore = cluster.failures();
        List<Cluster.Member> fresh = new ArrayList<>();
        withinASecond(wave, i -> fresh.add(cluster.add()));
        Thread.sleep(3_000);

        Delays avoided = new Delays(observers);
        Delays offered = new Delays(observers);
        List<Future<?>> running = new ArrayList<>();
        withinASecond(wave, i -> {
            Cluster.Member next = fresh.get(i);
            String value = next.port() + "x".repeat(90);
            offered.begin(view -> view.seenAt(value));
            running.add(calls.submit(() -> {
                next.node().update(value);
                return null;
            }));
            avoided.begin(view -> view.avoidedAt(old.get(i).port()));
            running.add(calls.submit(() -> {
                old.get(i).node().leave();
                return null;
            }));
        });
        Cluster.await(TIMEOUT_SECONDS, () -> avoided.areOver() && offered.areOver());
        for (Future<?> each : running) {
            each.get();
        }
        avoided.record(records, NAME, nodes, attempt, "avoided");
        offered.record(records, NAME, nodes, attempt, "offered");
        records.add(NAME, nodes, attempt, "wrongful_failures", cluster.failures() - failuresBefore);
        fresh.forEach(member -> member.node().reportAvoided());
    }

    private static void withinASecond(int times, Step step) throws Exception {
        long start = System.nanoTime();
        for (int i = 0; i < times; i++) {
            Thread.sleep(Math.max(0, 1_000L * i / times - (long) (Cluster.secondsSince(start) * 1_000)));
            step.take(i);
        }
    }

    private interface Step {
        void take(int number) throws Exception;
    }
}
