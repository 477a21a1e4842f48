package io.gossip.simulator.terminal;

import io.gossip.runtime.Settings;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.BiConsumer;
import java.util.function.Function;
import picocli.CommandLine.Option;

/** Runs the simulations of an experiment, several at the same time: a picocli mixin. */
public final class ParallelRuns {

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
    public <T, R> void run(List<T> simulations, Function<T, R> run, BiConsumer<T, R> results)
            throws InterruptedException {
        Settings.atLeast("--threads", threads, 1);
        ExecutorService pool = Executors.newFixedThreadPool(threads);
        try {
            List<Future<R>> futures = simulations.stream()
                    .map(simulation -> pool.submit(() -> run.apply(simulation)))
                    .toList();
            for (int i = 0; i < futures.size(); i++) {
                results.accept(simulations.get(i), futures.get(i).get());
            }
        } catch (ExecutionException e) {
            throw new IllegalStateException("a simulation failed", e.getCause());
        } finally {
            pool.shutdownNow();
        }
    }
}
