package io.gossip.benchmarks.failover;

import io.gossip.benchmarks.failover.Failover.Event;
import io.gossip.benchmarks.failover.Failover.Variant;
import io.gossip.benchmarks.failover.Instance.Condition;
import io.gossip.benchmarks.failover.Sickness.Outcome;
import io.gossip.benchmarks.failover.Sickness.Scenario;
import io.gossip.benchmarks.failover.TailLatency.Latency;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Prints the table of a measurement, or writes the tables and the charts of all that has been measured into the documentation. */
public final class Report {

    private static final Map<String, Supplier<String>> TABLES = Map.of(
            "dead", Report::dead, "sick", Report::sick, "latency", Report::latency, "overhead", Report::overhead);

    private Report() {}

    /**
     * Prints or writes.
     *
     * @param args the name of a measurement, or the directory of the documentation
     * @throws IOException if a file cannot be read or written
     */
    public static void main(String[] args) throws IOException {
        if (TABLES.containsKey(args[0])) {
            System.out.print(TABLES.get(args[0]).get());
            return;
        }
        Path page = Path.of(args[0], "benchmarks.md");
        String text = Files.readString(page);
        for (Map.Entry<String, Supplier<String>> table : TABLES.entrySet()) {
            text = replace(text, table.getKey(), table.getValue().get());
        }
        Files.writeString(page, text);
        write(page.resolveSibling("failover.svg"), Chart.ofFailures());
        write(page.resolveSibling("latency.svg"), Chart.ofLatency());
    }

    private static void write(Path file, Optional<String> chart) throws IOException {
        if (chart.isPresent()) {
            Files.writeString(file, chart.orElseThrow());
        } else {
            System.err.println(
                    file.getFileName() + " is unchanged, because not all of its figures have been measured.");
        }
    }

    private static String replace(String text, String name, String table) {
        if (table.isEmpty()) {
            System.err.println("The table '" + name + "' is unchanged, because it has not been measured.");
            return text;
        }
        String begin = "<!-- generated: " + name + " begins -->\n";
        String end = "<!-- generated: " + name + " ends -->\n";
        return text.substring(0, text.indexOf(begin) + begin.length()) + table + text.substring(text.indexOf(end));
    }

    private static String dead() {
        List<List<String>> rows = new ArrayList<>();
        for (Variant variant : Variant.values()) {
            Failures killed = Failures.read(variant, Event.KILL);
            Failures frozen = Failures.read(variant, Event.STOP);
            if (!killed.all().isEmpty()) {
                rows.add(List.of(
                        variant.label,
                        killed.count(),
                        killed.last(),
                        frozen.count(),
                        frozen.last(),
                        Integer.toString(killed.all().size())));
            }
        }
        return table(
                List.of(
                        "",
                        "killed: failed calls",
                        "last one began after",
                        "frozen: failed calls",
                        "last one began after",
                        "tries"),
                rows);
    }

    private static String sick() {
        List<Balancer> balancers = Stream.of(Balancer.values())
                .filter(balancer -> Stream.of(Scenario.values())
                        .anyMatch(scenario -> Outcome.read(balancer, scenario).isPresent()))
                .toList();
        List<List<String>> rows = new ArrayList<>();
        for (Scenario scenario : Scenario.values()) {
            List<Optional<Outcome>> outcomes = balancers.stream()
                    .map(balancer -> Outcome.read(balancer, scenario))
                    .toList();
            if (outcomes.stream().anyMatch(Optional::isPresent)) {
                List<String> row = new ArrayList<>(List.of(label(scenario)));
                outcomes.forEach(outcome ->
                        row.add(outcome.map(one -> cell(scenario, one)).orElse("not measured")));
                rows.add(row);
            }
        }
        List<String> head = new ArrayList<>(List.of("**calls that reach it** · 99th percentile · share again after"));
        balancers.forEach(balancer -> head.add(balancer.label));
        return table(head, rows);
    }

    private static String label(Scenario scenario) {
        String what = switch (scenario.condition) {
            case FAILS -> "answers 500";
            case HANGS -> "hangs";
            case SLOW -> "takes 300 ms";
            case UNREADY -> "is not ready";
            case IDLE, WELL -> "is well";
        };
        return "one of " + scenario.instances + " " + what
                + (scenario.callers > 1 ? ", " + scenario.callers + " callers" : "");
    }

    private static String cell(Scenario scenario, Outcome outcome) {
        return String.format(
                Locale.ROOT,
                "**%d**%s · %,d ms · %s s",
                outcome.reached(),
                scenario.condition == Condition.UNREADY
                        ? String.format(Locale.ROOT, " in %.1f s", outcome.lastMillis() / 1e3)
                        : "",
                Math.round(outcome.p99Micros() / 1e3),
                outcome.recoveryMillis() < 0
                        ? "over " + Sickness.RECOVERY_SECONDS
                        : Long.toString(Math.round(outcome.recoveryMillis() / 1e3)));
    }

    private static String latency() {
        List<List<String>> rows = new ArrayList<>();
        for (TailLatency.Scenario scenario : TailLatency.Scenario.values()) {
            List<String> row = new ArrayList<>(List.of(scenario.label));
            for (Balancer balancer : Balancer.values()) {
                Latency.read(balancer, scenario).map(Report::cell).ifPresent(row::add);
            }
            if (row.size() > Balancer.values().length) {
                rows.add(row);
            }
        }
        List<String> head = new ArrayList<>(List.of("**99th percentile** · median"));
        Stream.of(Balancer.values()).forEach(balancer -> head.add(balancer.label));
        return table(head, rows);
    }

    private static String cell(Latency latency) {
        return String.format(Locale.ROOT, "**%,d ms** · %,d ms", latency.p99Millis(), latency.medianMillis())
                + (latency.failed() > 0 ? " · " + latency.failed() + " of " + latency.calls() + " fail" : "");
    }

    private record Round(long gossip, long spring) {}

    private static String overhead() {
        List<Round> rounds = Results.read(Overhead.RESULT).stream()
                .map(line -> line.split("\t", 2))
                .map(fields -> new Round(Long.parseLong(fields[0]), Long.parseLong(fields[1])))
                .toList();
        if (rounds.isEmpty()) {
            return "";
        }
        return table(
                List.of("", "median [quartiles] of " + rounds.size() + " rounds"),
                List.of(
                        List.of("Gossip", quartiles(rounds, round -> round.gossip / 1e3, "%.0f µs [%.0f .. %.0f]")),
                        List.of(
                                "Spring's round robin",
                                quartiles(rounds, round -> round.spring / 1e3, "%.0f µs [%.0f .. %.0f]")),
                        List.of(
                                "ratio within a round",
                                quartiles(
                                        rounds,
                                        round -> (double) round.gossip / round.spring,
                                        "%.2f [%.2f .. %.2f]"))));
    }

    private static String quartiles(List<Round> rounds, ToDoubleFunction<Round> value, String format) {
        double[] sorted = rounds.stream().mapToDouble(value).sorted().toArray();
        int count = sorted.length;
        return String.format(Locale.ROOT, format, sorted[count / 2], sorted[count / 4], sorted[count * 3 / 4]);
    }

    /** Empty if there are no rows. */
    private static String table(List<String> head, List<List<String>> rows) {
        if (rows.isEmpty()) {
            return "";
        }
        return line(head) + "| --- |" + " ---: |".repeat(head.size() - 1) + "\n"
                + rows.stream().map(Report::line).collect(Collectors.joining());
    }

    private static String line(List<String> cells) {
        return "| " + String.join(" | ", cells) + " |\n";
    }
}
