package io.gossip.benchmarks.peers;

import io.gossip.benchmarks.common.Polling;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The nodes of one cluster in this process, joined through the first of them. */
final class Cluster {

    /** Meaning: it did not happen within the limit. */
    static final double NEVER = -1;

    /** How long a measured join or event may take. */
    static final int TIMEOUT_SECONDS = 10;

    private static final AtomicInteger nextPort = new AtomicInteger(20_000);
    private static final int GROWTH_TIMEOUT_SECONDS = 45;

    private final Peer peer;
    private final List<Member> members = new ArrayList<>();
    private double joinSeconds = NEVER;

    /**
     * One node and what it has seen.
     *
     * @param port where it listens
     * @param view what it has seen
     * @param node the node
     */
    record Member(int port, View view, Peer.Node node) {}

    private Cluster(Peer peer) {
        this.peer = peer;
    }

    /** Starts one node, then all others at once, and waits until each knows all. */
    static Cluster startAtOnce(Peer peer, int size, int timeoutSeconds) throws Exception {
        Cluster cluster = new Cluster(peer);
        cluster.joinAll(size, timeoutSeconds);
        return cluster;
    }

    /** Starts the nodes one after another, and waits until the traffic of their joins has ended. */
    static Cluster startSettled(Peer peer, int size) throws Exception {
        Cluster cluster = startInTurn(peer, size);
        cluster.settle();
        return cluster;
    }

    /** Starts the nodes one after another, and waits until each knows all. */
    static Cluster startInTurn(Peer peer, int size) throws Exception {
        Cluster cluster = new Cluster(peer);
        cluster.members.add(cluster.start(freePort(), 0));
        long start = System.nanoTime();
        while (cluster.members.size() < size && secondsSince(start) < GROWTH_TIMEOUT_SECONDS) {
            cluster.add();
        }
        if (!await(GROWTH_TIMEOUT_SECONDS - secondsSince(start), () -> cluster.isComplete(size))) {
            throw new IllegalStateException(
                    size + " nodes have not found each other in " + GROWTH_TIMEOUT_SECONDS + " s");
        }
        return cluster;
    }

    /** Waits until the traffic of the joins has ended. */
    void settle() throws InterruptedException {
        Thread.sleep(2_000 + 100L * members.size());
    }

    /** Lets the gossip about the last try end. The random part keeps the tries out of step with a library's timers. */
    static void pause() throws InterruptedException {
        Thread.sleep(1_000 + ThreadLocalRandom.current().nextInt(200));
    }

    /** A port that no other caller in this process gets. */
    static int freePort() {
        return nextPort.incrementAndGet();
    }

    /** Polls; the times reported are those at which the nodes were told, not those of the polls. */
    static boolean await(double seconds, BooleanSupplier done) {
        return Polling.await(seconds, 5, done::getAsBoolean);
    }

    static double secondsSince(long startNanos) {
        return (System.nanoTime() - startNanos) / 1e9;
    }

    private void joinAll(int size, int timeoutSeconds) throws Exception {
        members.add(start(freePort(), 0));
        CountDownLatch go = new CountDownLatch(1);
        ExecutorService pool = Executors.newCachedThreadPool();
        List<Future<Member>> starting = new ArrayList<>();
        for (int i = 1; i < size; i++) {
            int port = freePort();
            starting.add(pool.submit(() -> {
                go.await();
                return start(port, seed());
            }));
        }
        long start = System.nanoTime();
        go.countDown();
        for (Future<Member> each : starting) {
            try {
                members.add(each.get());
            } catch (ExecutionException e) {
                System.err.println("A node did not start, the others will miss it: " + e.getCause());
            }
        }
        pool.shutdown();
        if (members.size() == size && await(timeoutSeconds - secondsSince(start), () -> isComplete(size))) {
            joinSeconds = last(members, start, View::lastUp);
        }
    }

    private Member start(int port, int seed) throws Exception {
        View view = new View(port);
        return new Member(port, view, peer.start(port, seed, view));
    }

    /** Starts one more node, which counts as a member from now on. */
    Member add() throws Exception {
        Member member = start(freePort(), seed());
        members.add(member);
        return member;
    }

    void remove(Member member) {
        members.remove(member);
    }

    /** Seconds from the start of all but the first node until all knew each other, or {@link #NEVER}. */
    double joinSeconds() {
        return joinSeconds;
    }

    List<Member> members() {
        return members;
    }

    int seed() {
        return members.get(0).port;
    }

    boolean isComplete(int size) {
        return members.stream().allMatch(member -> member.view.size() == size);
    }

    /** Live members declared dead, once for each node that did. */
    int failures() {
        return members.stream()
                .mapToInt(member -> member.view.failures().size())
                .sum();
    }

    /** Waits until the members have seen something: seconds until the last one did, or {@link #NEVER}. */
    static double awaitAll(List<Member> members, long startNanos, Function<View, @Nullable Long> what)
            throws InterruptedException {
        boolean all = await(TIMEOUT_SECONDS, () -> members.stream().allMatch(one -> what.apply(one.view) != null));
        return all ? last(members, startNanos, what) : NEVER;
    }

    /** Seconds until the last of those members that saw it saw something, or {@link #NEVER}. */
    static double last(List<Member> members, long startNanos, Function<View, @Nullable Long> what) {
        return members.stream()
                .mapToDouble(member -> seconds(member, startNanos, what))
                .max()
                .orElse(NEVER);
    }

    private static double seconds(Member member, long startNanos, Function<View, @Nullable Long> what) {
        Long at = what.apply(member.view);
        return at == null || at - startNanos < 0 ? NEVER : (at - startNanos) / 1e9;
    }

    void stop() throws Exception {
        stop(members);
        members.clear();
    }

    static void stop(List<Member> members) throws Exception {
        ExecutorService pool = Executors.newCachedThreadPool();
        List<Callable<Void>> stops = new ArrayList<>();
        for (Member member : members) {
            stops.add(() -> {
                member.node.stop();
                return null;
            });
        }
        for (Future<Void> stopped : pool.invokeAll(stops)) {
            stopped.get();
        }
        pool.shutdown();
    }
}
