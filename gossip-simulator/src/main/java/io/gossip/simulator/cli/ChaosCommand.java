package io.gossip.simulator.cli;

import io.gossip.runtime.ConfigurationException;
import io.gossip.runtime.Settings;
import io.gossip.simulator.chaos.ChaosRun;
import io.gossip.simulator.check.Coverage;
import io.gossip.simulator.faults.Notation;
import io.gossip.simulator.report.Distribution;
import io.gossip.simulator.terminal.ParallelRuns;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code chaos}: many runs with random faults, one for each seed. */
@Command(
        name = "chaos",
        description = "Runs clusters with random faults and checks their rules.",
        mixinStandardHelpOptions = true,
        sortOptions = false)
@SuppressWarnings("NullAway.Init") // picocli fills the fields
final class ChaosCommand implements Callable<Integer> {

    private static final int MIN_NODES = 3;
    private static final Duration MIN_DURATION = Duration.ofSeconds(1);
    private static final Duration MAX_DURATION = Duration.ofHours(24);

    /** Within which catalogs should be right again; the rule allows more. */
    private static final Duration AIM = Duration.ofSeconds(30);

    @Spec
    private CommandSpec spec;

    @Option(
            names = {"-n", "--nodes"},
            paramLabel = "COUNT",
            defaultValue = "64",
            description =
                    "Maximum number of nodes; the seed determines how many each run has. ${DEFAULT-VALUE} by default.")
    private int nodes;

    /** Of the first run; each further one has the next. */
    @Mixin
    private SeedOption seed;

    @Option(
            names = "--runs",
            paramLabel = "COUNT",
            defaultValue = "100",
            description = "Number of runs, each with the next seed; ${DEFAULT-VALUE} by default.")
    private int runs;

    @Option(
            names = {"-d", "--duration"},
            paramLabel = "TIME",
            defaultValue = "60s",
            description = "Time with faults in each run; ${DEFAULT-VALUE} by default.")
    private Duration duration;

    @Option(
            names = "--catalogs",
            description =
                    "Checks what callers see, in clusters with a past and with outages of up to ten times the duration.")
    private boolean catalogs;

    @Mixin
    private ParallelRuns parallel;

    @Option(
            names = {"-v", "--verbose"},
            description = "Also prints the command that repeats each run, and how often each event occurred.")
    private boolean verbose;

    @Override
    public Integer call() throws InterruptedException {
        check();
        PrintWriter out = spec.commandLine().getOut();
        Coverage coverage = new Coverage();
        List<Duration> recoveries = new ArrayList<>();
        AtomicInteger failed = new AtomicInteger();
        long first = seed.seed();
        Iterable<Integer> numbers = () -> IntStream.range(0, runs).iterator();
        parallel.run(numbers, number -> drawn(first + number).run(), (number, outcome) -> {
            coverage.add(outcome.coverage());
            recoveries.addAll(outcome.recoveries());
            out.println(outcome);
            if (verbose && outcome.isGood()) {
                out.println("    " + outcome.replayCommand());
            }
            out.flush();
            if (!outcome.isGood()) {
                failed.incrementAndGet();
                out.println("Looking for a smaller run that violates the same rule ...");
                out.flush();
                out.println(outcome.run().smallest(outcome));
            }
        });
        if (verbose) {
            out.println("\nHow often each event occurred in all runs:\n" + coverage);
        }
        if (!recoveries.isEmpty()) {
            out.println("\n" + describe(recoveries));
        }
        out.println("\n" + failed + " of " + runs + " runs failed");
        out.println("to repeat one, use its seed: java -jar gossip-simulator.jar chaos -v --runs 1 --nodes " + nodes
                + " --duration " + Notation.duration(duration) + (catalogs ? " --catalogs" : "") + " --seed "
                + seed.seed());
        out.flush();
        return failed.get() == 0 ? 0 : 1;
    }

    private ChaosRun drawn(long runSeed) {
        return catalogs
                ? ChaosRun.drawnWithCatalogs(runSeed, nodes, duration)
                : ChaosRun.drawn(runSeed, nodes, duration);
    }

    private static String describe(List<Duration> recoveries) {
        Distribution times = Distribution.of(
                recoveries.stream().mapToDouble(time -> time.toMillis() / 1e3).toArray());
        return String.format(
                Locale.ROOT,
                "from the end of the faults until all catalogs were right, in the %d cases that met the deadline:"
                        + " median %.1f s, 90 %% %.1f s, 99 %% %.1f s, longest %.1f s; %d took more than %d s",
                times.count(),
                times.percentile(0.5),
                times.percentile(0.9),
                times.percentile(0.99),
                times.max(),
                recoveries.stream().filter(time -> time.compareTo(AIM) > 0).count(),
                AIM.toSeconds());
    }

    private void check() {
        Settings.atLeast("--nodes", nodes, MIN_NODES);
        Settings.atLeast("--runs", runs, 1);
        if (duration.compareTo(MIN_DURATION) < 0 || duration.compareTo(MAX_DURATION) > 0) {
            throw new ConfigurationException(
                    "--duration",
                    Notation.duration(duration),
                    Notation.duration(MIN_DURATION) + " to " + Notation.duration(MAX_DURATION));
        }
    }
}
