package io.gossip.simulator.waves;

import io.gossip.runtime.ConfigurationException;
import io.gossip.runtime.Settings;
import io.gossip.simulator.faults.Notation;
import io.gossip.simulator.report.Table;
import io.gossip.simulator.terminal.CommandText;
import io.gossip.simulator.terminal.ProgressLine;
import java.io.PrintWriter;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** The command {@code waves}: measures what callers see when many members change at once. */
@Command(
        name = "waves",
        description = "Measures what callers see when many members change at once, and checks the deadlines.",
        footer = {
            "",
            "Scenarios:",
            "  deployment  a fifth of the members is replaced under new names within 1 s;",
            "              callers must know of leaves after 1 s, and of offers after 2 s",
            "  zone        a third falls silent; callers must avoid them after 4 s",
            "  both        these two in one table",
            "  faulty      one in a hundred crashes, is deaf at times, or loses packets;",
            "              no healthy member may be declared dead",
            "  day         all are replaced ten times; memory, state and idle traffic may",
            "              grow by half",
            "",
            "Delays are in seconds, median / last of all pairs of caller and member. Traffic is what a node sends in the"
                    + " first ten seconds: packets / bytes with streams, before compression. The exit code is 1 if a"
                    + " target is missed."
        },
        mixinStandardHelpOptions = true,
        sortOptions = false)
public final class WavesCommand implements Callable<Integer> {

    private enum Scenario {
        DEPLOYMENT,
        ZONE,
        BOTH,
        FAULTY,
        DAY
    }

    /** A day needs eleven times as many addresses. */
    private static final int MAX_NODES = 5_000;

    private static final int DEPLOYMENTS_OF_A_DAY = 50;

    @Spec
    private CommandSpec spec;

    @Parameters(arity = "0..1", paramLabel = "SCENARIO", description = "See below. Default: both")
    private Scenario scenario = Scenario.BOTH;

    @Option(
            names = {"-n", "--nodes"},
            paramLabel = "COUNT",
            split = ",",
            defaultValue = "100",
            description = "Numbers of nodes, for instance 30,100,300. Default: ${DEFAULT-VALUE}")
    private List<Integer> nodes;

    @Option(
            names = "--replaced",
            paramLabel = "COUNT",
            description = "Members that the deployment replaces. Default: a fifth")
    private @Nullable Integer replaced;

    @Option(names = "--loss", paramLabel = "SHARE", description = "Share of packets that are lost. Default: none")
    private String loss = "0%";

    @Option(
            names = {"-s", "--seed"},
            paramLabel = "NUMBER",
            description = "Makes the results repeatable. Default: a random number, which is printed")
    private long seed = new SecureRandom().nextInt(1_000_000);

    /** Created by picocli, which sets the fields. */
    @SuppressWarnings("NullAway.Init")
    public WavesCommand() {}

    @Override
    public Integer call() {
        nodes.forEach(size -> Settings.between("nodes", size, 5, MAX_NODES));
        if (replaced != null) {
            Settings.between("replaced", replaced, 1, Collections.min(nodes) / 2);
        }
        if (Notation.percent(loss) >= 1) {
            throw new ConfigurationException("loss", loss, "less than 100%");
        }
        List<Row> rows = new ArrayList<>();
        try (ProgressLine progress = ProgressLine.of("clusters", nodes.size())) {
            for (int size : nodes) {
                rows.addAll(run(size));
                progress.step();
            }
        }
        List<List<String>> cells =
                rows.stream().map(row -> List.copyOf(row.cells.values())).toList();
        List<String> misses = rows.stream().flatMap(row -> row.misses.stream()).toList();
        PrintWriter out = spec.commandLine().getOut();
        out.println(new Table(List.copyOf(rows.get(0).cells.keySet()), cells, 0).toText());
        misses.forEach(miss -> out.println("missed with     " + miss));
        out.println("repeat with     " + CommandText.of(spec));
        out.flush();
        return misses.isEmpty() ? 0 : 1;
    }

    /** Each run has a cluster of its own, and one runs at a time, because a large one needs most of the memory. */
    private List<Row> run(int size) {
        return switch (scenario) {
            case FAULTY ->
                Stream.of(FaultyMembers.Kind.values())
                        .map(kind -> new FaultyMembers(cluster().formed(size)).run(kind))
                        .toList();
            case DAY ->
                List.of(new RepeatedDeployments(cluster(), size, RepeatedDeployments::usedHeap)
                        .run(DEPLOYMENTS_OF_A_DAY));
            case DEPLOYMENT, ZONE, BOTH -> {
                Row row = new Row(size);
                if (scenario != Scenario.ZONE) {
                    Waves.deploy(cluster().formed(size), replaced == null ? size / 5 : replaced, row);
                }
                if (scenario != Scenario.DEPLOYMENT) {
                    Waves.loseZone(cluster().formed(size), row);
                }
                yield List.of(row);
            }
        };
    }

    private Cluster cluster() {
        return new Cluster(seed, Notation.percent(loss));
    }
}
