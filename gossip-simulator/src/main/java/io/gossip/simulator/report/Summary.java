package io.gossip.simulator.report;

import io.gossip.simulator.report.Change.Kind;
import io.gossip.wire.NodeState;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** The parts that the text report and the page have in common. */
final class Summary {

    /** The kinds of changes, in the order in which they are reported. */
    static final List<Kind> KINDS = List.of(Kind.CRASHED, Kind.LEFT, Kind.STARTED);

    /** The changes of a kind that have a row each; further ones are only part of the total. */
    private static final int MAX_ROWS = 10;

    private Summary() {}

    /** The results, by name. */
    static Map<String, String> of(RunDescription run, Statistics statistics) {
        double realSeconds = Figures.seconds(run.realTime());
        double speed = statistics.lengthSeconds() / Math.max(1e-9, realSeconds);
        Map<String, String> lines = new LinkedHashMap<>();
        lines.put(
                "virtual time",
                Figures.seconds(statistics.lengthSeconds()) + " in " + Figures.seconds(realSeconds) + " of real time ("
                        + (speed < 10 ? Figures.tenths(speed) : Figures.whole(Math.round(speed))) + " times as fast)");
        lines.put("converged", converged(statistics));
        lines.put("false positives", falsePositives(statistics.wrong()));
        lines.put(
                "traffic",
                Figures.tenths(statistics.packetsPerNodeSecond()) + " packets and "
                        + Figures.whole(Math.round(statistics.bytesPerNodeSecond()))
                        + " bytes per second and node, over UDP");
        lines.put("final state", finalState(statistics));
        lines.put("trace", String.format(Locale.ROOT, "%016x", run.trace()));
        return lines;
    }

    private static String converged(Statistics statistics) {
        String formed = statistics.formed().isPresent()
                ? "after " + Figures.seconds(statistics.formed().getAsDouble())
                : "not at the start";
        if (statistics.changes().isEmpty() && statistics.faults().isEmpty()) {
            return formed;
        }
        return formed + "; "
                + (statistics.settled().isPresent()
                        ? "again " + Figures.seconds(statistics.settled().getAsDouble())
                        : "not again")
                + " after the last fault or change";
    }

    private static String falsePositives(WrongVerdicts wrong) {
        String deaths = wrong.deaths() == 0
                ? "none"
                : Figures.whole(wrong.deaths() - wrong.deathsDuringFaults()) + " without a fault, "
                        + Figures.whole(wrong.deathsDuringFaults()) + " during a fault or the recovery from it, of "
                        + Figures.whole(wrong.victims()) + " different nodes";
        return deaths + "; " + Figures.whole(wrong.suspicions()) + " suspicions of running nodes";
    }

    private static String finalState(Statistics statistics) {
        return Arrays.stream(NodeState.values())
                .filter(state ->
                        state == NodeState.ALIVE || statistics.beliefs().getOrDefault(state, 0.0) > 0)
                .map(state -> Figures.tenths(statistics.beliefs().getOrDefault(state, 0.0)) + " "
                        + state.name().toLowerCase(Locale.ROOT))
                .collect(Collectors.joining(
                        ", ", Figures.whole(statistics.running()) + " nodes run; on average, each knows ", ""));
    }

    static String name(Kind kind) {
        return switch (kind) {
            case STARTED -> "start";
            case CRASHED -> "crash";
            case LEFT -> "leave";
        };
    }

    /** All changes of a kind as if they were one. */
    static Change total(Statistics statistics, Kind kind) {
        List<Change> changes = statistics.changes(kind);
        int observers = changes.stream().mapToInt(Change::observers).sum();
        return new Change(kind, "all " + changes.size(), Double.NaN, observers, statistics.delays(kind));
    }

    /** How long the other nodes took to notice each change, and all changes of a kind; nothing without changes. */
    static Optional<Table> delays(Statistics statistics) {
        List<List<String>> rows = new ArrayList<>();
        for (Kind kind : KINDS) {
            List<Change> changes = statistics.changes(kind);
            changes.stream().limit(MAX_ROWS).map(Summary::row).forEach(rows::add);
            if (changes.size() > 1) {
                rows.add(row(total(statistics, kind)));
            }
        }
        List<String> head = List.of("change", "node", "at", "first", "p50", "p90", "p99", "max", "noticed by");
        return rows.isEmpty() ? Optional.empty() : Optional.of(new Table(head, rows, 2));
    }

    private static List<String> row(Change change) {
        Distribution delays = change.delays();
        return List.of(
                name(change.kind()),
                change.node(),
                Figures.seconds(change.atSeconds()),
                Figures.seconds(delays.min()),
                Figures.seconds(delays.percentile(0.5)),
                Figures.seconds(delays.percentile(0.9)),
                Figures.seconds(delays.percentile(0.99)),
                Figures.seconds(delays.max()),
                Figures.whole(delays.count()) + " of " + Figures.whole(change.observers()));
    }
}
