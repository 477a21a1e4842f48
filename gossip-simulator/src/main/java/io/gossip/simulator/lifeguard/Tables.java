package io.gossip.simulator.lifeguard;

import io.gossip.simulator.report.Distribution;
import io.gossip.simulator.report.Table;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/**
 * The paper's Tables IV to VII and Figures 2 and 3 as Markdown, and a table of pauses. A cell reads {@code ours (paper's, ×ratio)};
 * values that the paper does not have stand alone. All runs must have an outcome.
 */
record Tables(Map<Experiment, List<Run>> runs, Outcomes outcomes, Grid grid, int repetitions) {

    private static final double[] PERCENTILES = {0.5, 0.99, 0.999};
    private static final double NANOS_PER_SECOND = 1e9;

    /** A number that is counted here and in the paper, which has it for each C. */
    private record Count(ToLongFunction<TrialResult> ours, Map<String, List<Integer>> paper) {}

    private static final Count FP = new Count(TrialResult::falsePositives, Paper.FP);
    private static final Count FP_AT_HEALTHY = new Count(TrialResult::falsePositivesAtHealthy, Paper.FP_AT_HEALTHY);

    /** The same value as measured here and by the paper; NaN if unknown. */
    private record Value(double ours, double paper) {

        Value dividedBy(Value other) {
            return new Value(ours / other.ours, paper / other.paper);
        }

        String whole() {
            return new Value(Math.round(ours), paper).format("%,.0f");
        }

        String decimal() {
            return format("%.2f");
        }

        String percentOf(Value other) {
            return new Value(100 * ours / other.ours, 100 * paper / other.paper).decimal();
        }

        private String format(String format) {
            String text = Double.isFinite(ours) ? String.format(Locale.ROOT, format, ours) : "–";
            if (Double.isNaN(paper)) {
                return text;
            }
            String ratio = Double.isFinite(ours / paper) ? String.format(Locale.ROOT, ", ×%.2f", ours / paper) : "";
            return text + String.format(Locale.ROOT, " (" + format + "%s)", paper, ratio);
        }
    }

    /** All tables for which there are results. */
    String all() {
        return falsePositives()
                + byMembers("Figure 2: FP by the number of anomalous members", FP)
                + byMembers("Figure 3: FP− by the number of anomalous members", FP_AT_HEALTHY)
                + latency()
                + load()
                + tuning()
                + pauses();
    }

    /** The manual leaves out the two figures. */
    String forManual() {
        return falsePositives() + latency() + load() + tuning() + pauses();
    }

    private String falsePositives() {
        List<Integer> all = grid.members();
        return table(
                "Table IV: false positives",
                Experiment.INTERVAL,
                List.of("FP", "FP−", "FP % of SWIM", "FP− % of SWIM"),
                label -> List.of(
                        comparable(sum(label, FP, all)),
                        comparable(sum(label, FP_AT_HEALTHY, all)),
                        sum(label, FP, all).percentOf(sum(Configuration.SWIM, FP, all)),
                        sum(label, FP_AT_HEALTHY, all).percentOf(sum(Configuration.SWIM, FP_AT_HEALTHY, all))));
    }

    private String byMembers(String title, Count count) {
        return table(
                title,
                Experiment.INTERVAL,
                grid.members().stream().map(members -> "C = " + members).toList(),
                label -> grid.members().stream()
                        .map(members -> comparable(sum(label, count, List.of(members))))
                        .toList());
    }

    private String latency() {
        return table(
                "Table V: latency in seconds",
                Experiment.THRESHOLD,
                List.of("first p50", "p99", "p99.9", "full p50", "p99", "p99.9", "samples"),
                label -> {
                    List<String> cells = new ArrayList<>();
                    for (Distribution delays : latencies(label)) {
                        for (double share : PERCENTILES) {
                            double paper = paper(Paper.LATENCY, label, cells.size());
                            cells.add(new Value(percentile(delays, share), paper).decimal());
                        }
                    }
                    cells.add(Integer.toString(latencies(label).get(0).count()));
                    return cells;
                });
    }

    private String load() {
        return table(
                "Table VI: message load",
                Experiment.INTERVAL,
                List.of("packets per run", "packets % of SWIM", "bytes % of SWIM", "bytes per packet"),
                label -> {
                    Value packets = load(label, TrialResult::packets, 0);
                    Value bytes = load(label, TrialResult::bytes, 1);
                    return List.of(
                            comparable(packets),
                            packets.percentOf(load(Configuration.SWIM, TrialResult::packets, 0)),
                            bytes.percentOf(load(Configuration.SWIM, TrialResult::bytes, 1)),
                            bytes.dividedBy(packets).whole());
                });
    }

    private String pauses() {
        return table(
                "False positives when members stand still",
                Experiment.PAUSE,
                List.of("runs", "FP", "FP−"),
                label -> Stream.<ToLongFunction<TrialResult>>of(run -> 1, FP.ours, FP_AT_HEALTHY.ours)
                        .map(value -> outcomes(Experiment.PAUSE, label)
                                .mapToLong(value)
                                .sum())
                        .map(sum -> new Value(sum, Double.NaN).whole())
                        .toList());
    }

    /** Table VII; empty unless more parameters than the usual ones were tried. */
    String tuning() {
        List<String> labels = Stream.concat(
                        Configuration.tuning().stream().map(Configuration::label),
                        Stream.of(Configuration.LIFEGUARD, Configuration.OWN))
                .filter(label -> has(Experiment.THRESHOLD, label) || has(Experiment.INTERVAL, label))
                .toList();
        if (labels.size() <= 2) {
            return "";
        }
        List<String> columns = labels.stream()
                .map(label -> label.equals(Configuration.LIFEGUARD) ? "α5β6" : label)
                .toList();
        List<String> names =
                List.of("first p50", "full p50", "first p99", "full p99", "first p99.9", "full p99.9", "FP", "FP−");
        List<Double> swim = tuning(Configuration.SWIM);
        List<List<String>> rows = new ArrayList<>();
        for (int i = 0; i < names.size(); i++) {
            int row = i;
            List<Value> values = labels.stream()
                    .map(label ->
                            new Value(100 * tuning(label).get(row) / swim.get(row), paper(Paper.TUNING, label, row)))
                    .toList();
            // Some percentiles are unknown because there are too few samples.
            if (values.stream().anyMatch(value -> Double.isFinite(value.ours))) {
                rows.add(prepend(
                        names.get(i), values.stream().map(Value::decimal).toList()));
            }
        }
        return section("Table VII: tuning, in percent of SWIM", prepend("% of SWIM", columns), rows);
    }

    /** Our column of Table VII before it is divided by that of SWIM. */
    private List<Double> tuning(String label) {
        List<Double> values = new ArrayList<>();
        for (double share : PERCENTILES) {
            latencies(label).forEach(delays -> values.add(percentile(delays, share)));
        }
        values.add(sum(label, FP, grid.members()).ours);
        values.add(sum(label, FP_AT_HEALTHY, grid.members()).ours);
        return values;
    }

    /** Seconds until the first detection, and until the full dissemination. */
    private List<Distribution> latencies(String label) {
        return Stream.<Function<TrialResult, List<Long>>>of(
                        TrialResult::firstDetections, TrialResult::fullDisseminations)
                .map(delays -> outcomes(Experiment.THRESHOLD, label).flatMap(run -> delays.apply(run).stream()))
                .map(nanos -> Distribution.of(
                        nanos.mapToDouble(delay -> delay / NANOS_PER_SECOND).toArray()))
                .toList();
    }

    private static double percentile(Distribution delays, double share) {
        return delays.has(share) ? delays.percentile(share) : Double.NaN;
    }

    /** A count for some values of C; the paper's is converted to our number of repetitions. */
    private Value sum(String label, Count count, List<Integer> members) {
        double ours = runs(Experiment.INTERVAL, label)
                .filter(run -> members.contains(run.cell().members()))
                .mapToLong(run -> count.ours.applyAsLong(outcomes.of(run)))
                .sum();
        double paper = members.stream()
                .mapToDouble(c -> paper(count.paper, label, Grid.WHOLE.members().indexOf(c)))
                .sum();
        return new Value(ours, paper * repetitions / Paper.REPETITIONS);
    }

    /** Packets or bytes per run. */
    private Value load(String label, ToLongFunction<TrialResult> ours, int column) {
        return new Value(
                outcomes(Experiment.INTERVAL, label).mapToLong(ours).average().orElse(Double.NaN),
                paper(Paper.LOAD, label, column) / Paper.INTERVAL_RUNS);
    }

    private static double paper(Map<String, ? extends List<? extends Number>> table, String label, int column) {
        List<? extends Number> row = table.get(label);
        return row == null ? Double.NaN : row.get(column).doubleValue();
    }

    /** Counts are only comparable if the paper had the same anomalies. */
    private String comparable(Value count) {
        return (grid.hasAllAnomalies() ? count : new Value(count.ours, Double.NaN)).whole();
    }

    private Stream<Run> runs(Experiment experiment, String label) {
        return runs.getOrDefault(experiment, List.of()).stream()
                .filter(run -> run.configuration().label().equals(label));
    }

    private Stream<TrialResult> outcomes(Experiment experiment, String label) {
        return runs(experiment, label).map(outcomes::of);
    }

    private boolean has(Experiment experiment, String label) {
        return runs(experiment, label).findAny().isPresent();
    }

    /** A table with a row for each configuration of Tables IV to VI, and for this engine; empty without results. */
    private String table(
            String title, Experiment experiment, List<String> columns, Function<String, List<String>> cells) {
        List<List<String>> rows = Stream.concat(Configuration.parts().stream(), Stream.of(Configuration.own()))
                .map(Configuration::label)
                .filter(label -> has(experiment, label))
                .map(label -> prepend(label, cells.apply(label)))
                .toList();
        return rows.isEmpty() ? "" : section(title, prepend("configuration", columns), rows);
    }

    private static List<String> prepend(String first, List<String> others) {
        return Stream.concat(Stream.of(first), others.stream()).toList();
    }

    private static String section(String title, List<String> columns, List<List<String>> rows) {
        return "### " + title + "\n\n" + new Table(columns, rows, 1).toMarkdown() + "\n";
    }
}
