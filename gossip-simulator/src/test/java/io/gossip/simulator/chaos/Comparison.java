package io.gossip.simulator.chaos;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** The program behind {@code gossip-benchmarks/stories}, which turns commits into the jars that it needs. */
@Command(
        name = "gossip-benchmarks/stories",
        description =
                "Runs the same stories on two engines, and ends with exit code 1 if the new one is clearly worse.",
        sortOptions = false)
@SuppressWarnings("NullAway.Init") // picocli fills the fields
final class Comparison implements Callable<Integer> {

    private static final int CANNOT_COMPARE = 2;

    @Spec
    private CommandSpec spec;

    @Parameters(paramLabel = "KIND", description = "The kinds of story; all by default.")
    private List<String> kinds =
            Stream.of(StoryKind.values()).map(RunText::name).toList();

    @Option(
            names = "--old",
            paramLabel = "ENGINE",
            required = true,
            description = "A commit, a jar of the core or a folder with its classes; the release by default.")
    private Path old;

    @Option(
            names = "--new",
            paramLabel = "ENGINE",
            required = true,
            description = "The same; the working tree by default.")
    private Path current;

    @Option(
            names = "--nodes",
            paramLabel = "COUNT",
            split = ",",
            defaultValue = "2,3,8",
            description = "The sizes of the clusters; ${DEFAULT-VALUE} by default.")
    private List<Integer> sizes;

    @Option(
            names = "--runs",
            paramLabel = "COUNT",
            defaultValue = "8",
            description = "Stories of each kind and size; ${DEFAULT-VALUE} by default.")
    private int runs;

    @Option(
            names = "--seed",
            paramLabel = "SEED",
            defaultValue = "1",
            description = "That of the first story; ${DEFAULT-VALUE} by default.")
    private long seed;

    @Option(
            names = {"-v", "--verbose"},
            description = "Also prints each story with its figures, as a text for the command replay.")
    private boolean verbose;

    @Option(
            names = {"-h", "--help"},
            usageHelp = true,
            description = "Prints this help.")
    @SuppressWarnings("UnusedVariable") // picocli reads it
    private boolean help;

    public static void main(String[] args) {
        System.exit(commandLine().execute(args));
    }

    static CommandLine commandLine() {
        return new CommandLine(new Comparison()).setExitCodeExceptionMapper(failure -> CANNOT_COMPARE);
    }

    @Override
    public Integer call() throws IOException, ReflectiveOperationException {
        if (runs < 2 || sizes.stream().anyMatch(nodes -> nodes < 2)) {
            throw new ParameterException(spec.commandLine(), "--runs and --nodes must be at least 2");
        }
        List<StoryKind> storyKinds = kinds.stream().map(this::storyKind).toList();
        Engine before = new Engine(old);
        Engine after = new Engine(current);
        out().println(
                        "Seconds on the old and the new engine: the sum for all callers and instances in an average run, and the longest spell of all runs.\n");
        row("", "", Mistakes.NAMES.stream().map(name -> " " + name));
        row("kind", "nodes", Mistakes.NAMES.stream().map(name -> " sum old      new  longest   new"));
        List<String> worse = new ArrayList<>();
        for (StoryKind storyKind : storyKinds) {
            for (int nodes : StoryRuns.isLarge(storyKind) ? List.of(3) : sizes) {
                List<Pairs> mistakes = compare(storyKind, nodes, before, after);
                row(RunText.name(storyKind), "" + nodes, mistakes.stream());
                if (mistakes.stream().anyMatch(Pairs::isClearlyWorse)) {
                    worse.add(RunText.name(storyKind) + " with " + nodes + " nodes");
                }
            }
        }
        out().println(
                        worse.isEmpty()
                                ? "\nNo kind of story is clearly worse."
                                : "\nClearly worse (!): " + String.join(", ", worse));
        out().flush();
        return worse.isEmpty() ? 0 : 1;
    }

    private List<Pairs> compare(StoryKind storyKind, int nodes, Engine before, Engine after) {
        List<Pairs> mistakes = Mistakes.NAMES.stream().map(name -> new Pairs()).toList();
        int count = StoryRuns.isLarge(storyKind) ? Math.max(2, runs / 2) : runs;
        for (int number = 0; number < count; number++) {
            ChaosRun run = StoryRuns.drawn(storyKind, nodes, seed + number);
            double[][] first = before.mistakesIn(run);
            double[][] second = after.mistakesIn(run);
            List<Pairs> alone = new ArrayList<>();
            for (int i = 0; i < mistakes.size(); i++) {
                mistakes.get(i).add(first[i], second[i]);
                alone.add(new Pairs());
                alone.get(i).add(first[i], second[i]);
            }
            if (verbose) {
                out().println("    " + run);
                row("", "", alone.stream());
            }
        }
        return mistakes;
    }

    private StoryKind storyKind(String kind) {
        try {
            return RunText.oneOf(StoryKind.values(), kind);
        } catch (IllegalArgumentException unknown) {
            throw new ParameterException(spec.commandLine(), unknown.getMessage(), unknown);
        }
    }

    private void row(String kind, String nodes, Stream<?> figures) {
        out().printf(
                        Locale.ROOT,
                        "%-17s %5s  |%-32s  |%-32s  |%s%n",
                        Stream.concat(Stream.of(kind, nodes), figures).toArray())
                .flush();
    }

    private PrintWriter out() {
        return spec.commandLine().getOut();
    }
}
