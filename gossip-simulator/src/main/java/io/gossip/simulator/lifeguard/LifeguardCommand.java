package io.gossip.simulator.lifeguard;

import io.gossip.runtime.ConfigurationException;
import io.gossip.runtime.Settings;
import io.gossip.simulator.terminal.CommandText;
import io.gossip.simulator.terminal.ParallelRuns;
import io.gossip.simulator.terminal.ProgressLine;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** The command {@code lifeguard}: repeats the experiments of the Lifeguard paper and compares the results with its tables. */
@Command(
        name = "lifeguard",
        mixinStandardHelpOptions = true,
        sortOptions = false,
        description =
                "Repeats the experiments of the Lifeguard paper and compares the results with its Tables IV to VII.")
public final class LifeguardCommand implements Callable<Integer> {

    private enum What {
        THRESHOLD,
        INTERVAL,
        TUNING,
        PAUSE,
        ALL
    }

    @Spec
    private CommandSpec spec;

    @Option(
            names = "--experiment",
            defaultValue = "all",
            description =
                    "threshold (latency, Table V), interval (false positives and load, Tables IV and VI), tuning (both, for"
                            + " Table VII) or all. pause, which the paper does not have, is the interval experiment with paused"
                            + " processes. Default: ${DEFAULT-VALUE}")
    private What what;

    @Option(
            names = "--repetitions",
            defaultValue = "10",
            description = "Runs for each configuration and anomaly. Default: ${DEFAULT-VALUE}")
    private int repetitions;

    @Option(
            names = "--configurations",
            split = ",",
            description =
                    "Some of swim, lha-probe, lha-suspicion, buddy-system, lifeguard, a2b2 to a5b4, own-defaults, and"
                            + " own-defaults without one refinement, such as without-refusal. swim is always included."
                            + " Default: those of the experiment, lifeguard and own-defaults")
    private List<String> configurations = List.of();

    @Option(
            names = "--members",
            split = ",",
            description = "Numbers of anomalous members: some of 1, 4, 8, 12, 16, 20, 24, 28, 32. Default: all")
    private List<Integer> members = List.of();

    @Option(
            names = "--lengths",
            split = ",",
            description = "Durations of an anomaly in ms: some of 128, 512, 2048, 8192, 16384, 32768. Default: all")
    private List<Integer> lengths = List.of();

    @Option(
            names = "--intervals",
            split = ",",
            description =
                    "Times between two anomalies in ms: some of 1, 4, 16, 64, 256, 1024, 4096, 16384. Default: all")
    private List<Integer> intervals = List.of();

    @Option(names = "--sample", description = "The same as --members 1,8,16,32 --repetitions 1.")
    private boolean sample;

    @Mixin
    private ParallelRuns parallel;

    @Option(
            names = "--seed",
            defaultValue = "42",
            description = "Makes the results repeatable. Default: ${DEFAULT-VALUE}")
    private long seed;

    @Option(
            names = "--results",
            description =
                    "Keeps the outcome of each run in this file. The same command then continues with the remaining runs."
                            + " Use a new file for each version of the engine.")
    private @Nullable Path results;

    @Option(
            names = "--within",
            description =
                    "Starts no more runs after this time, for instance 9m. Use it with --results. The tables are only"
                            + " created when all runs are complete.")
    private @Nullable Duration within;

    @Option(
            names = "--out",
            description =
                    "Writes the tables into this Markdown file, between two marks, and leaves the rest as it is. Default: prints"
                            + " them")
    private @Nullable Path out;

    /** Created by picocli, which sets the fields. */
    @SuppressWarnings("NullAway.Init")
    public LifeguardCommand() {}

    @Override
    public Integer call() throws IOException, InterruptedException {
        long startedAt = System.nanoTime();
        if (sample) {
            repetitions = 1;
            members = members.isEmpty() ? List.of(1, 8, 16, 32) : members;
        }
        Settings.atLeast("--repetitions", repetitions, 1);
        Grid grid = new Grid(
                some("--members", members, Grid.WHOLE.members()),
                some("--lengths", lengths, Grid.WHOLE.lengths()),
                some("--intervals", intervals, Grid.WHOLE.intervals()));
        List<Configuration> chosen = configurations();
        Map<Experiment, List<Run>> plan = new EnumMap<>(Experiment.class);
        for (Experiment experiment : experiments()) {
            plan.put(experiment, Run.plan(experiment, chosen, grid, repetitions, seed));
        }
        List<Run> runs = plan.values().stream().flatMap(List::stream).toList();
        Outcomes outcomes = new Outcomes(results);
        outcomes.outdated(runs).ifPresent(run -> {
            throw new ConfigurationException(
                    "--results",
                    String.valueOf(results),
                    "a new file, because another version of the engine had a different outcome for " + run.key());
        });
        make(runs.stream().filter(run -> !outcomes.has(run)).toList(), outcomes, startedAt);

        PrintWriter terminal = spec.commandLine().getOut();
        long remaining = runs.stream().filter(run -> !outcomes.has(run)).count();
        if (remaining > 0) {
            terminal.printf(Locale.ROOT, "%d runs remain; repeat the command to continue.%n", remaining);
            return 0;
        }
        Tables tables = new Tables(plan, outcomes, grid, repetitions);
        String text = heading(runs, outcomes)
                + (what == What.TUNING ? tables.tuning() : out == null ? tables.all() : tables.forManual());
        if (out == null) {
            terminal.print(text);
            terminal.flush();
        } else {
            MarkedFile.replace(out, what.name().toLowerCase(Locale.ROOT), text);
        }
        return 0;
    }

    /** The chosen values, or all if none are chosen. */
    private static <T> List<T> some(String option, List<T> chosen, List<T> all) {
        if (!all.containsAll(chosen)) {
            throw new ConfigurationException(option, chosen, "some of " + all);
        }
        return chosen.isEmpty() ? all : chosen;
    }

    private List<Experiment> experiments() {
        return switch (what) {
            case THRESHOLD -> List.of(Experiment.THRESHOLD);
            case INTERVAL -> List.of(Experiment.INTERVAL);
            case PAUSE -> List.of(Experiment.PAUSE);
            case TUNING, ALL -> List.of(Experiment.THRESHOLD, Experiment.INTERVAL);
        };
    }

    private List<Configuration> configurations() {
        List<Configuration> all = Configuration.all();
        Set<String> ids = new HashSet<>(some("--configurations", configurations, ids(all)));
        if (configurations.isEmpty() && what != What.ALL) {
            ids.retainAll(ids(what == What.TUNING ? Configuration.tuning() : Configuration.parts()));
            ids.addAll(List.of("lifeguard", "own-defaults"));
        }
        ids.add("swim"); // the baseline of all percentages
        return all.stream()
                .filter(configuration -> ids.contains(configuration.id()))
                .toList();
    }

    private static List<String> ids(List<Configuration> some) {
        return some.stream().map(Configuration::id).toList();
    }

    private void make(List<Run> runs, Outcomes outcomes, long startedAt) throws InterruptedException {
        Duration limit = within == null ? ChronoUnit.FOREVER.getDuration() : within;
        try (ProgressLine progress = ProgressLine.of("lifeguard", runs.size())) {
            parallel.run(
                    runs,
                    run -> Duration.ofNanos(System.nanoTime() - startedAt).compareTo(limit) > 0
                            ? Optional.<TrialResult>empty()
                            : Optional.of(run.make()),
                    (run, outcome) -> outcome.ifPresent(made -> {
                        outcomes.add(run, made);
                        progress.step();
                    }));
        }
    }

    private String heading(List<Run> runs, Outcomes outcomes) {
        return String.format(
                Locale.ROOT,
                "Command `%s`; %,d runs, %,d virtual seconds, which took one thread %,d s.%n%n",
                CommandText.of(spec, "--results", "--within", "--out", "--threads"),
                runs.size(),
                seconds(runs, outcomes, TrialResult::virtualNanos),
                seconds(runs, outcomes, TrialResult::realNanos));
    }

    private static long seconds(List<Run> runs, Outcomes outcomes, ToLongFunction<TrialResult> nanos) {
        return runs.stream().map(outcomes::of).mapToLong(nanos).sum() / 1_000_000_000L;
    }
}
