package io.gossip.spring.boot.loadbalancer.simulation;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;

import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.ToDoubleFunction;

/**
 * The averages of one kind of service.
 *
 * @param plain the percentage of calls that round robin loses, which shows whether the services are still the same
 * @param lost the percentage that the starter loses
 * @param avoidable the percentage that it sends to sick instances, in the services where avoiding them pays
 * @param tail the 99th percentile of the latency as a percentage of that with round robin; a geometric mean
 */
record Figures(String kind, double plain, double lost, double avoidable, double tail) {

    /** In points. A change of the chance alone moves the figures by less. */
    private static final double CLEARLY = 0.75;

    /** The same for the latency, in which a single service can differ tenfold. */
    private static final double CLEARLY_SLOWER = 3;

    /** With fewer services in which avoiding pays, the luck of one decides their average, so it is left at 0. */
    private static final int MIN_PAYING = 4;

    static Map<String, Figures> byKind(List<Comparison> services) {
        Map<String, List<Comparison>> groups = new TreeMap<>(Map.of("all", services));
        services.forEach(service -> service.kinds()
                .forEach(kind ->
                        groups.computeIfAbsent(kind, first -> new ArrayList<>()).add(service)));
        Map<String, Figures> figures = new TreeMap<>();
        groups.forEach((kind, group) -> figures.put(
                kind,
                new Figures(
                        kind,
                        average(group, any -> any.roundRobin().lost()),
                        average(group, any -> any.ours().lost()),
                        avoidableIn(group),
                        100 * Math.exp(average(group, any -> Math.log(any.tailRatio()))))));
        return figures;
    }

    static List<Figures> ofRelease() throws IOException {
        try (InputStream file = Figures.class.getResourceAsStream("/released-figures.txt")) {
            return new String(file.readAllBytes(), UTF_8)
                    .lines()
                    .filter(line -> !line.startsWith("#"))
                    .map(line -> line.split(" {2,}", -1))
                    .map(cells -> new Figures(
                            cells[0],
                            Double.parseDouble(cells[1]),
                            Double.parseDouble(cells[2]),
                            Double.parseDouble(cells[3]),
                            Double.parseDouble(cells[4])))
                    .toList();
        }
    }

    static String table(Map<String, Figures> all) {
        return all.values().stream().map(Figures::toString).collect(joining("\n", "", "\n"));
    }

    private static double avoidableIn(List<Comparison> services) {
        List<Comparison> paying =
                services.stream().filter(Comparison::avoidingPays).toList();
        return paying.size() < MIN_PAYING
                ? 0
                : average(paying, any -> any.ours().avoidable());
    }

    private static double average(List<Comparison> services, ToDoubleFunction<Comparison> figure) {
        return services.stream().mapToDouble(figure).average().orElse(0);
    }

    boolean isClearlyWorseThan(Figures other) {
        return lost > other.lost + CLEARLY
                || avoidable > other.avoidable + CLEARLY
                || tail > other.tail + CLEARLY_SLOWER;
    }

    @Override
    public String toString() {
        return String.format(Locale.ROOT, "%-32s  %6.2f  %6.2f  %6.2f  %6.2f", kind, plain, lost, avoidable, tail);
    }
}
