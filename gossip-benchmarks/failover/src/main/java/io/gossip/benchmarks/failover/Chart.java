package io.gossip.benchmarks.failover;

import io.gossip.benchmarks.failover.Failover.Event;
import io.gossip.benchmarks.failover.Failover.Variant;
import io.gossip.benchmarks.failover.Sickness.Outcome;
import io.gossip.benchmarks.failover.Sickness.Scenario;
import io.gossip.benchmarks.failover.TailLatency.Latency;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** The charts of the README. All bars of a chart have one scale. */
final class Chart {

    private static final List<Variant> REGISTRIES =
            List.of(Variant.GOSSIP, Variant.CONSUL_TUNED, Variant.ZOOKEEPER_TUNED, Variant.EUREKA_TUNED);
    private static final List<Scenario> SICKNESSES = List.of(Scenario.FAILS_3, Scenario.HANGS_3, Scenario.SLOW_3);

    private static final int LEFT = 226;
    private static final int COLUMN = 138;
    private static final int BAR = 92;
    private static final int LONG_BAR = 330;
    private static final int ROW = 26;
    /** What an instance gets in 20 s if it is not avoided. */
    private static final double FULL_BAR = 334;

    private final StringBuilder body = new StringBuilder();
    private int y = 50;

    private Chart() {}

    /** A killed, a frozen and a sick instance. Returns nothing until all that it shows has been measured. */
    static Optional<String> ofFailures() {
        Chart chart = new Chart();
        chart.heading("Dead: calls that fail", "killed", "frozen");
        for (Variant variant : REGISTRIES) {
            List<Failures> cells = Stream.of(Event.values())
                    .map(event -> Failures.read(variant, event))
                    .toList();
            if (cells.stream().anyMatch(failures -> failures.all().isEmpty())) {
                return Optional.empty();
            }
            chart.row(
                    variant.label,
                    variant == Variant.GOSSIP,
                    cells.stream().map(Failures::medianCount).toList());
        }
        chart.heading("Sick: calls that reach it", "answers 500", "hangs", "is slow");
        for (Balancer balancer : Balancer.values()) {
            List<Long> cells = SICKNESSES.stream()
                    .flatMap(scenario -> Outcome.read(balancer, scenario).stream())
                    .map(Outcome::reached)
                    .toList();
            if (cells.size() < SICKNESSES.size()) {
                return Optional.empty();
            }
            chart.row(balancer.label, balancer == Balancer.GOSSIP, cells);
        }
        return Optional.of(chart.svg(
                "Calls that suffer when one of three instances is killed, frozen or sick",
                "One of three instances is killed, frozen or sick",
                "50 calls a second; a sickness lasts 20 s; fewer is better"));
    }

    /** The 99th percentiles with busy instances. Returns nothing until all have been measured. */
    static Optional<String> ofLatency() {
        List<Latency> all = Stream.of(TailLatency.Scenario.values())
                .flatMap(scenario ->
                        Stream.of(Balancer.values()).flatMap(balancer -> Latency.read(balancer, scenario).stream()))
                .toList();
        if (all.size() < TailLatency.Scenario.values().length * Balancer.values().length) {
            return Optional.empty();
        }
        double longest = all.stream().mapToLong(Latency::p99Millis).max().orElseThrow();
        Iterator<Latency> cells = all.iterator();
        Chart chart = new Chart();
        for (TailLatency.Scenario scenario : TailLatency.Scenario.values()) {
            chart.heading(scenario.label.substring(0, 1).toUpperCase(Locale.ROOT) + scenario.label.substring(1));
            for (Balancer balancer : Balancer.values()) {
                long millis = cells.next().p99Millis();
                chart.longRow(balancer.label, balancer == Balancer.GOSSIP, millis / longest, millis);
            }
        }
        return Optional.of(chart.svg(
                "The 99th percentile of the latency of calls to busy instances, with four load balancers",
                "The 99th percentile of the latency",
                "Three callers, three instances, 100 ms of work for a call; shorter is better"));
    }

    private void longRow(String label, boolean ours, double length, long millis) {
        y += ROW;
        String style = ours ? "strong" : "plain";
        text(14, style, label);
        bar(LEFT, ours ? "ours" : "weak", LONG_BAR * length);
        text(LEFT + (int) (LONG_BAR * length) + 6, style, String.format(Locale.ROOT, "%,d ms", millis));
    }

    private void heading(String title, String... columns) {
        y += ROW + 10;
        text(14, "weak", title);
        for (int i = 0; i < columns.length; i++) {
            text(LEFT + i * COLUMN, "weak", columns[i]);
        }
    }

    private void row(String label, boolean ours, List<Long> values) {
        y += ROW;
        String style = ours ? "strong" : "plain";
        text(14, style, label);
        for (int i = 0; i < values.size(); i++) {
            int x = LEFT + i * COLUMN;
            bar(x, "track", BAR);
            bar(x, "failed", BAR * Math.min(1, values.get(i) / FULL_BAR));
            text(x + BAR + 6, style, values.get(i).toString());
        }
    }

    private void text(int x, String style, String text) {
        body.append(String.format(Locale.ROOT, "<text class=\"%s\" x=\"%d\" y=\"%d\">%s</text>%n", style, x, y, text));
    }

    private void bar(int x, String style, double width) {
        body.append(String.format(
                Locale.ROOT,
                "<rect class=\"%s\" x=\"%d\" y=\"%d\" width=\"%.1f\" height=\"18\"/>%n",
                style,
                x,
                y - 14,
                width));
    }

    private String svg(String description, String title, String subtitle) {
        return """
                <svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 640 %1$d" width="640" role="img" aria-labelledby="title">
                <title id="title">%4$s</title>
                <style>
                text { font: 15px system-ui, -apple-system, "Segoe UI", Roboto, sans-serif; fill: #1f2328 }
                .page { fill: #ffffff; stroke: #d1d9e0 }
                .track { fill: #eaeef2 }
                .failed { fill: #d1242f; shape-rendering: crispEdges }
                .ours { fill: #0969da }
                .strong { font-weight: 600 }
                .weak { fill: #59636e }
                .large { font-size: 19px }
                @media (prefers-color-scheme: dark) {
                text { fill: #f0f6fc }
                .page { fill: #0d1117; stroke: #3d444d }
                .track { fill: #262c36 }
                .failed { fill: #ff7b72 }
                .ours { fill: #4493f8 }
                .weak { fill: #9198a1 }
                }
                </style>
                <rect class="page" x="0.5" y="0.5" width="639" height="%2$d" rx="8"/>
                <text class="strong large" x="14" y="28">%5$s</text>
                <text class="weak" x="14" y="50">%6$s</text>
                %3$s</svg>
                """.formatted(y + 18, y + 17, body, description, title, subtitle);
    }
}
