package io.gossip.benchmarks.common;

import java.util.stream.DoubleStream;

/** The median of measurements. */
public final class Median {

    private Median() {}

    /** The middle value, or the mean of the two in the middle; NaN if there is none. */
    public static double of(DoubleStream values) {
        double[] sorted = values.sorted().toArray();
        return sorted.length == 0 ? Double.NaN : (sorted[(sorted.length - 1) / 2] + sorted[sorted.length / 2]) / 2;
    }
}
