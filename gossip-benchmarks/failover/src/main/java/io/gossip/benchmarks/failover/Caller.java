package io.gossip.benchmarks.failover;

import java.time.Duration;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Calls a service with some client, and remembers the calls. */
final class Caller {

    /** The system property with the timeout of all callers in a JVM, in milliseconds. */
    static final String TIMEOUT_PROPERTY = "caller.timeout";

    static final Duration TIMEOUT = Duration.ofMillis(Long.getLong(TIMEOUT_PROPERTY, 1_000));

    private final String name;
    private final Callable<String> client;
    private final Queue<Call> calls = new ConcurrentLinkedQueue<>();
    private final ScheduledExecutorService ticks = Executors.newSingleThreadScheduledExecutor();
    private final ExecutorService threads = Executors.newCachedThreadPool();

    /**
     * Creates one that does not call yet.
     *
     * @param name for the log
     * @param client makes a call, and returns the answer
     */
    Caller(String name, Callable<String> client) {
        this.name = name;
        this.client = client;
    }

    /**
     * Calls at a fixed rate, whether or not earlier calls have ended. Some calls go first, one after the other, because calls would pile up
     * while their code is loaded and interpreted.
     */
    @SuppressWarnings("FutureReturnValueIgnored") // stop() ends it
    void start(int perSecond, int warmUpCalls) {
        for (int i = 0; i < warmUpCalls; i++) {
            call();
        }
        ticks.scheduleAtFixedRate(() -> threads.execute(this::call), 0, 1_000_000 / perSecond, TimeUnit.MICROSECONDS);
    }

    /** Begins calls at random times within the next seconds, whether or not earlier calls have ended. */
    @SuppressWarnings("FutureReturnValueIgnored") // each call records its result
    void callAtRandom(int count, int seconds, long seed) {
        new Random(seed)
                .longs(count, 0, TimeUnit.SECONDS.toMicros(seconds))
                .forEach(micros -> ticks.schedule(() -> threads.execute(this::call), micros, TimeUnit.MICROSECONDS));
    }

    void stop() {
        ticks.shutdownNow();
    }

    Stream<Call> calls() {
        return calls.stream();
    }

    /** Returns the nanoseconds that calls take, one after the other. */
    long time(int count) throws Exception {
        long start = System.nanoTime();
        for (int i = 0; i < count; i++) {
            client.call();
        }
        return System.nanoTime() - start;
    }

    private void call() {
        long began = System.currentTimeMillis();
        long start = System.nanoTime();
        int port = 0;
        try {
            port = Integer.parseInt(client.call());
        } catch (Exception e) {
            System.err.println(began + " " + name + ": " + e);
        }
        calls.add(new Call(began, (System.nanoTime() - start) / 1_000, port));
    }
}
