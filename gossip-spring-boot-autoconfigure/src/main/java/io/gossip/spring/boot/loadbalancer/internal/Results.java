package io.gossip.spring.boot.loadbalancer.internal;

import java.util.concurrent.atomic.AtomicLong;

/**
 * Whether each of an instance's last 63 calls was good or bad, and how strongly that speaks against the instance.
 *
 * <p>Evidence is the logarithm of a likelihood ratio: how much better the results fit an instance with half as many
 * good calls as the others than one that is like them. So a bad call weighs less the more of them the others have.
 */
final class Results {

    /** What a good call adds to the evidence. */
    static final double GOOD = Math.log(0.5);

    /** Even perfect instances count as having this share of bad calls, so that a few bad calls prove nothing. */
    private static final double LEAST_RATE = 0.02;

    private static final double HIGHEST_RATE = 0.9;
    private static final int RECENT = 8;

    /** One bit for each call, the newest lowest, 1 if it was bad. The highest set bit marks the beginning. */
    private final AtomicLong bits = new AtomicLong(1);

    /** What a bad call adds to the evidence, if the other instances have this share of bad calls. */
    static double bad(double rateOfOthers) {
        double rate = Math.min(Math.max(rateOfOthers, LEAST_RATE), HIGHEST_RATE);
        return Math.log((1 + rate) / 2 / rate);
    }

    /** Writes nothing while all calls are good. */
    void add(boolean bad) {
        long before;
        long after;
        do {
            before = bits.get();
            after = with(before, bad);
        } while (after != before && !bits.compareAndSet(before, after));
    }

    void clear() {
        bits.set(1);
    }

    int size() {
        return size(bits.get());
    }

    /** How many of the last calls were bad in a row. */
    int run() {
        long now = bits.get();
        return Math.min(Long.numberOfTrailingZeros(~now), size(now));
    }

    int badAmongLast(int calls) {
        long now = bits.get();
        return badAmongLast(now, Math.min(calls, size(now)));
    }

    /**
     * The share of bad calls among all, or among the last few if that is higher.
     *
     * @param moreBad bad calls that have not been added yet
     */
    double rate(int moreBad) {
        long now = bits.get();
        for (int i = 0; i < moreBad; i++) {
            now = with(now, true);
        }
        int all = size(now);
        int recent = Math.min(all, RECENT);
        return all == 0
                ? 0
                : Math.max((double) badAmongLast(now, all) / all, (double) badAmongLast(now, recent) / recent);
    }

    /** The evidence that the instance has been worse than the others since one of its last calls. */
    double evidence(double rateOfOthers, int calls) {
        long now = bits.get();
        double bad = bad(rateOfOthers);
        double sum = 0;
        double most = 0;
        for (int age = 0; age < Math.min(calls, size(now)); age++) {
            sum += ((now >>> age) & 1) == 1 ? bad : GOOD;
            most = Math.max(most, sum);
        }
        return most;
    }

    private static long with(long bits, boolean bad) {
        return (bits << 1) | (bits & Long.MIN_VALUE) | (bad ? 1 : 0);
    }

    private static int size(long bits) {
        return Long.SIZE - 1 - Long.numberOfLeadingZeros(bits);
    }

    private static int badAmongLast(long bits, int calls) {
        return Long.bitCount(bits & ((1L << calls) - 1));
    }
}
