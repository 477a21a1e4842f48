package io.gossip.benchmarks.failover;

import io.gossip.benchmarks.failover.Failover.Event;
import io.gossip.benchmarks.failover.Failover.Variant;
import io.gossip.benchmarks.failover.Sickness.Outcome;
import io.gossip.benchmarks.failover.Sickness.Scenario;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** The chart of the README: bars for a killed, a frozen and a sick instance, all to one scale. */
final class Chart {

    private static final List<Variant> REGISTRIES =
            List.of(Variant.GOSSIP, Variant.CONSUL_TUNED, Variant.ZOOKEEPER_TUNED, Variant.EUREKA_TUNED);
    private static final List<Scenario> SICKNESSES = List.of(Scenario.FAILS_3, Scenario.HANGS_3, Scenario.SLOW_3);

    private static final int LEFT = 226;
    private static final int COLUMN = 138;
    private static final int BAR = 92;
    private static final int ROW = 26;
    /** What an instance gets in 20 s if it is not avoided. */
    private static final double FULL_BAR = 334;

    private final StringBuilder body = new StringBuilder();
    private int y = 50;

    private Chart() {}

    /** Returns nothing until all that it shows has been measured. */
    static Optional<String> draw() {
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
        return Optional.of(chart.svg());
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

    private String svg() {
        return """
                <svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 640 %1$d" width="640" role="img" aria-labelledby="title">
                <title id="title">Calls that suffer when one of three instances is killed, frozen or sick</title>
                <style>
                text { font: 15px system-ui, -apple-system, "Segoe UI", Roboto, sans-serif; fill: #1f2328 }
                .page { fill: #ffffff; stroke: #d1d9e0 }
                .track { fill: #eaeef2 }
                .failed { fill: #d1242f; shape-rendering: crispEdges }
                .strong { font-weight: 600 }
                .weak { fill: #59636e }
                .large { font-size: 19px }
                @media (prefers-color-scheme: dark) {
                text { fill: #f0f6fc }
                .page { fill: #0d1117; stroke: #3d444d }
                .track { fill: #262c36 }
                .failed { fill: #ff7b72 }
                .weak { fill: #9198a1 }
                }
                </style>
                <rect class="page" x="0.5" y="0.5" width="639" height="%2$d" rx="8"/>
                <text class="strong large" x="14" y="28">One of three instances is killed, frozen or sick</text>
                <text class="weak" x="14" y="50">50 calls a second; a sickness lasts 20 s; fewer is better</text>
                %3$s</svg>
                """.formatted(y + 18, y + 17, body);
    }
}
