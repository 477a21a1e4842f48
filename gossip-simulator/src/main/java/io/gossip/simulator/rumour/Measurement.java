package io.gossip.simulator.rumour;

import io.gossip.simulator.Chance;
import io.gossip.simulator.report.Distribution;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.OptionalInt;
import java.util.random.RandomGenerator;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;

/**
 * The results of some {@link Rumours}, compared with theory: a row of a table.
 *
 * @param rumours the rumours
 * @param spreads how each of them spread
 */
public record Measurement(Rumours rumours, List<Spread> spreads) {

    /** The number of columns that contain words, from the left; the others contain numbers. */
    public static final int WORDS = 3;

    /** The names of the columns, for a terminal. */
    public static final List<String> SHORT_HEAD = List.of(
            "nodes", "loss", "sent", "50%", "99%", "all", "slowest", "missed", "packets", "bound", "random", "rule");

    /** The names of the columns, for a document. */
    public static final List<String> HEAD = List.of(
            "nodes",
            "packet loss",
            "news is sent",
            "known to 50 %, s",
            "99 %",
            "all, median",
            "all, slowest",
            "missed a node",
            "packets per node in 10 s, including probes",
            "lower bound in rounds",
            "random push in rounds, expected",
            "memberlist's rule in rounds, median");

    private static final double ROUND_SECONDS = 0.2;

    /** {@return a cell for each column; times are in seconds} */
    public List<String> cells() {
        int nodes = rumours.nodes();
        double loss = rumours.loss();
        double delivered = GossipModel.FANOUT * (1 - loss);
        long missed = spreads.stream().filter(Spread::missedSomebody).count();
        double packets = spreads.stream().mapToLong(Spread::packets).average().orElse(0) / nodes;
        return List.of(
                text("%,d", nodes),
                text("%.4g", loss * 100).replaceAll("\\.?0+$", "") + " %",
                rumours.timing().toString(),
                median(0.5),
                median(0.99),
                median(1),
                slowest(),
                missed + " of " + spreads.size(),
                text("%.1f", packets),
                text("%.1f", ROUND_SECONDS * Math.ceil(log(1 + GossipModel.FANOUT, nodes))),
                text("%.2f", ROUND_SECONDS * (log(1 + delivered, nodes) + Math.log(nodes) / delivered)),
                modelled());
    }

    /** The time of memberlist's rule, as the median of the same number of rumours. */
    private String modelled() {
        GossipModel rounds = new GossipModel(rumours.nodes(), 1 - rumours.loss());
        RandomGenerator random = new Chance(rumours.seed()).stream("rounds");
        return median(
                "%.1f",
                IntStream.range(0, rumours.count()).mapToDouble(i -> {
                    OptionalInt needed = rounds.untilAllKnow(random);
                    return needed.isPresent() ? ROUND_SECONDS * needed.getAsInt() : Double.POSITIVE_INFINITY;
                }));
    }

    private String median(double share) {
        return median("%.2f", spreads.stream().mapToDouble(spread -> seconds(spread, share)));
    }

    /** Rumours that did not get so far count as infinitely slow. */
    private static String median(String format, DoubleStream seconds) {
        double median = Distribution.of(seconds.toArray()).percentile(0.5);
        return Double.isInfinite(median) ? "never" : text(format, median);
    }

    /** The time of the slowest rumour, of those that reached all nodes. */
    private String slowest() {
        return spreads.stream()
                .flatMap(spread -> spread.reached(1).stream())
                .max(Comparator.naturalOrder())
                .map(time -> text("%.2f", time.toMillis() / 1e3))
                .orElse("never");
    }

    private static double seconds(Spread spread, double share) {
        return spread.reached(share).map(time -> time.toMillis() / 1e3).orElse(Double.POSITIVE_INFINITY);
    }

    private static String text(String format, Object value) {
        return String.format(Locale.ROOT, format, value);
    }

    private static double log(double base, double value) {
        return Math.log(value) / Math.log(base);
    }
}
