package io.gossip.benchmarks.longrun;

import java.util.Locale;
import java.util.function.ToDoubleFunction;

/** What the chart and the table show of a sample. */
enum Quantity {
    HEAP("heap after a collection, MB", 1, sample -> sample.heap() / 1e6),
    THREADS("threads", 0, Sample::threads),
    DESCRIPTORS("file descriptors", 0, Sample::descriptors),
    METERS("meters, as time series", 0, Sample::meters),
    FORMER_MEMBERS("members listed as left or failed", 0, Sample::formerMembers);

    final String label;
    private final int decimals;
    private final ToDoubleFunction<Sample> value;

    Quantity(String label, int decimals, ToDoubleFunction<Sample> value) {
        this.label = label;
        this.decimals = decimals;
        this.value = value;
    }

    double of(Sample sample) {
        return value.applyAsDouble(sample);
    }

    String format(Sample sample) {
        return String.format(Locale.ROOT, "%,." + decimals + "f", of(sample));
    }
}
