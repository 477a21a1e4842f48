package io.gossip.simulator.terminal;

import io.gossip.runtime.Settings;
import java.util.ArrayDeque;
import java.util.Iterator;
import java.util.Queue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.BiConsumer;
import java.util.function.Function;
import picocli.CommandLine.Option;

/** Runs the simulations of an experiment, several at the same time: a picocli mixin. */
public final class ParallelRuns {

    /** How many results of each thread may wait for an earlier one. */
    private static final int AHEAD = 64;

    @Option(
            names = "--threads",
            paramLabel = "COUNT",
            defaultValue = "2",
            description = "Number of simulations that run at the same time. Default: ${DEFAULT-VALUE}")
    private int threads;

    /** Created by picocli, which sets the fields. */
    @SuppressWarnings("NullAway.Init")
    public ParallelRuns() {}

    /**
     * Runs simulations that do not depend on each other.
     *
     * @param <T> the type that describes a simulation
     * @param <R> the type of the results
     * @param simulations describes the simulations
     * @param run runs one of them, on any thread
     * @param results receives each result on the calling thread, in the order of the simulations
     * @throws InterruptedException if the calling thread is interrupted
     */
    public <T, R> void run(Iterable<T> simulations, Function<T, R> run, BiConsumer<T, R> results)
            throws InterruptedException {
        Settings.atLeast("--threads", threads, 1);
        ExecutorService pool = Executors.newFixedThreadPool(threads);
        try {
            Queue<Future<R>> futures = new ArrayDeque<>();
            Iterator<T> next = simulations.iterator();
            for (T simulation : simulations) {
                while (next.hasNext() && futures.size() / threads < AHEAD) {
                    T later = next.next();
                    futures.add(pool.submit(() -> run.apply(later)));
                }
                results.accept(simulation, futures.remove().get());
            }
        } catch (ExecutionException e) {
            throw new IllegalStateException("a simulation failed", e.getCause());
        } finally {
            pool.shutdownNow();
        }
    }
}
