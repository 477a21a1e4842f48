package io.gossip.benchmarks.longrun;

import io.gossip.benchmarks.common.Svg;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.DoubleStream;

/** A panel for each quantity, with a line for each process. All axes begin at zero. */
final class Chart {

    private static final int LEFT = 52;
    private static final int RIGHT = 620;
    private static final int PLOT = 84;
    private static final int PANEL = PLOT + 44;
    private static final int LEGEND = 78;

    private static final String STYLES = """
            .grid { stroke: #d1d9e0 }
            .line { fill: none; stroke-width: 2; stroke-linejoin: round }
            .line0 { stroke: #0969da }
            .line1 { stroke: #bc4c00; stroke-dasharray: 7 3 }
            .line2 { stroke: #1a7f37; stroke-dasharray: 2 2 }
            .line3 { stroke: #8250df; stroke-dasharray: 10 3 2 3 }
            .small { font-size: 13px }
            .middle { text-anchor: middle }
            .end { text-anchor: end }
            """;
    private static final String DARK_STYLES = """
            .grid { stroke: #3d444d }
            .line0 { stroke: #4493f8 }
            .line1 { stroke: #f0883e }
            .line2 { stroke: #3fb950 }
            .line3 { stroke: #ab7df8 }
            """;

    private final Svg svg = new Svg(STYLES, DARK_STYLES);
    private final Map<String, List<Sample>> samples;
    private final long start;
    private final double minutes;

    private Chart(Map<String, List<Sample>> samples, List<Event> events) {
        this.samples = samples;
        this.start = events.get(0).began();
        this.minutes = (events.get(events.size() - 1).ended() - start) / 60_000.0;
    }

    static String draw(Map<String, List<Sample>> samples, List<Event> events) {
        Chart chart = new Chart(samples, events);
        chart.legend();
        int bottom = LEGEND;
        for (Quantity quantity : Quantity.values()) {
            bottom += PANEL;
            chart.panel(quantity.label, quantity::of, bottom);
            if (quantity == Quantity.HEAP) {
                bottom += PANEL;
                chart.panel("the same, above its lowest value, KB", chart::heapGrowth, bottom);
            }
        }
        chart.timeAxis(bottom + 20);
        return chart.render(
                bottom + 56, events.stream().mapToInt(Event::replaced).sum());
    }

    private void legend() {
        int line = 0;
        for (String process : samples.keySet()) {
            int x = 14 + 160 * line;
            add("<path class=\"line line%d\" d=\"M%d %dh32\"/>", line++, x, LEGEND - 5);
            svg.text(x + 40, LEGEND, "plain", process);
        }
    }

    /** A slow leak hardly shows beside the whole heap. */
    private double heapGrowth(Sample sample) {
        long lowest = samples.get(sample.process()).stream()
                .mapToLong(Sample::heap)
                .min()
                .orElseThrow();
        return (sample.heap() - lowest) / 1e3;
    }

    private void panel(String label, ToDoubleFunction<Sample> value, int bottom) {
        double step = roundUp(samples.values().stream()
                        .flatMap(List::stream)
                        .mapToDouble(value)
                        .max()
                        .orElseThrow()
                / 2);
        svg.text(14, bottom - PLOT - 14, "strong", label);
        for (int i = 0; i <= 2; i++) {
            int y = bottom - i * PLOT / 2;
            add("<path class=\"grid\" d=\"M%d %dH%d\"/>", LEFT, y, RIGHT);
            svg.text(LEFT - 6, y + 4, "weak small end", Math.round(i * step));
        }
        int line = 0;
        for (List<Sample> ofProcess : samples.values()) {
            String points = ofProcess.stream()
                    .map(sample -> String.format(
                            Locale.ROOT,
                            "%.1f,%.1f",
                            x((sample.time() - start) / 60_000.0),
                            bottom - value.applyAsDouble(sample) / step * PLOT / 2))
                    .collect(Collectors.joining(" "));
            add("<polyline class=\"line line%d\" points=\"%s\"/>", line++, points);
        }
    }

    private void timeAxis(int y) {
        long step = Math.round(roundUp(Math.floor(minutes) / 7));
        for (long minute = 0; minute <= minutes; minute += step) {
            svg.text(x(minute), y, "weak small middle", minute);
        }
        svg.text((LEFT + RIGHT) / 2.0, y + 20, "weak small middle", "minutes");
    }

    private double x(double minute) {
        return LEFT + (RIGHT - LEFT) * minute / minutes;
    }

    /** To a whole number that suits an axis. */
    private static double roundUp(double value) {
        double power = Math.pow(10, Math.floor(Math.log10(Math.max(1, value))));
        return DoubleStream.of(1, 1.5, 2, 3, 4, 5, 6, 8, 10)
                .map(factor -> Math.ceil(factor * power))
                .filter(round -> round >= value)
                .findFirst()
                .orElseThrow();
    }

    private void add(String format, Object... values) {
        svg.add(String.format(Locale.ROOT, format, values));
    }

    private String render(int height, int replaced) {
        return svg.render(
                height,
                "Heap, threads, file descriptors and meters of processes that are never restarted",
                "Three callers and an agent that keep running",
                String.format(
                        Locale.ROOT, "%,d instances are replaced around them in %.0f minutes", replaced, minutes));
    }
}
