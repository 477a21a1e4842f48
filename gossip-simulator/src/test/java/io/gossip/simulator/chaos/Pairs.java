package io.gossip.simulator.chaos;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.ToDoubleFunction;

/** The seconds of one kind of mistake in the same stories on two engines. */
final class Pairs {

    /** With eight runs, chance alone exceeds so many standard errors in one of 400 comparisons. */
    private static final double STANDARD_ERRORS = 4;

    /** A difference matters if it is above this share of the old figure, plus {@link #SECONDS}. */
    private static final double SHARE = 0.2;

    private static final double SECONDS = 1;

    private record Pair(double oldTotal, double newTotal, double oldLongest, double newLongest) {
        double growth() {
            return newTotal - oldTotal;
        }
    }

    private final List<Pair> pairs = new ArrayList<>();

    /** Each array holds the {@link Spells#seconds} of one run. */
    void add(double[] old, double[] current) {
        pairs.add(new Pair(old[0], current[0], old[1], current[1]));
    }

    /**
     * Whether the totals have grown by more than chance explains, and by enough to matter. Stories differ more than engines do, so the noise
     * is that of the differences within the pairs. It takes two pairs to estimate it.
     */
    boolean isClearlyWorse() {
        double growth = mean(Pair::growth);
        double standardError = Math.sqrt(mean(pair -> Math.pow(pair.growth() - growth, 2)) / (pairs.size() - 1));
        return growth > STANDARD_ERRORS * standardError && hasGrown();
    }

    /** Whether the totals have grown by enough to matter, perhaps by chance. */
    boolean hasGrown() {
        return mean(Pair::growth) > SHARE * mean(Pair::oldTotal) + SECONDS;
    }

    private double mean(ToDoubleFunction<Pair> figure) {
        return pairs.stream().mapToDouble(figure).average().orElseThrow();
    }

    private double max(ToDoubleFunction<Pair> figure) {
        return pairs.stream().mapToDouble(figure).max().orElseThrow();
    }

    @Override
    public String toString() {
        return String.format(
                Locale.ROOT,
                "%8.1f %8.1f%s %6.1f %6.1f",
                mean(Pair::oldTotal),
                mean(Pair::newTotal),
                isClearlyWorse() ? "!" : " ",
                max(Pair::oldLongest),
                max(Pair::newLongest));
    }
}
