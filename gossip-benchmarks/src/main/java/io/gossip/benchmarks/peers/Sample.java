package io.gossip.benchmarks.peers;

import io.gossip.benchmarks.common.Median;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.List;
import java.util.Locale;

/**
 * The tries of one measurement.
 *
 * @param sorted their values; a try that has timed out is infinite, so it counts as the slowest
 */
record Sample(List<Double> sorted) {

    static Sample of(List<Measurement> tries, int factor) {
        return new Sample(tries.stream()
                .map(one -> one.value() == Cluster.NEVER ? Double.POSITIVE_INFINITY : one.value() * factor)
                .sorted()
                .toList());
    }

    private double median() {
        return Median.of(sorted.stream().mapToDouble(Double::doubleValue));
    }

    /** The median, and the range unless all tries look alike. */
    String format() {
        if (sorted.isEmpty()) {
            return "–";
        }
        String least = format(sorted.get(0), 3);
        String most = format(sorted.get(sorted.size() - 1), 3);
        return least.equals(most) ? least : format(median(), 3) + " [" + least + " .. " + most + "]";
    }

    /** The ratio of the medians, or nothing if it has no meaning. */
    String formatRatioTo(Sample base) {
        double ratio = median() / base.median();
        return Double.isFinite(ratio) && ratio > 0 ? " · " + format(ratio, 2) + "×" : "";
    }

    private static String format(double value, int digits) {
        if (Double.isInfinite(value)) {
            return "timeout";
        }
        BigDecimal rounded =
                BigDecimal.valueOf(value).round(new MathContext(digits)).stripTrailingZeros();
        return String.format(Locale.ROOT, "%,." + Math.max(0, rounded.scale()) + "f", rounded);
    }
}
