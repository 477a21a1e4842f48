package io.gossip.benchmarks.failover;

import io.gossip.benchmarks.common.Median;
import io.gossip.benchmarks.failover.Failover.Event;
import io.gossip.benchmarks.failover.Failover.Variant;
import java.util.List;
import java.util.Locale;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** The failed calls that the callers of one variant of {@link Failover} have seen after one kind of event. */
record Failures(List<Sample> all) {

    /** What one caller has seen in one try. */
    record Sample(Event event, int seconds, List<Long> failures) {

        static Sample parse(String line) {
            String[] parts = line.split("\t", -1);
            List<Long> failures = Stream.of(parts[2].split(","))
                    .filter(part -> !part.isEmpty())
                    .map(Long::valueOf)
                    .toList();
            return new Sample(Event.valueOf(parts[0]), Integer.parseInt(parts[1]), failures);
        }

        long last() {
            return failures.stream().mapToLong(Long::longValue).max().orElse(0);
        }
    }

    static Failures read(Variant variant, Event event) {
        return new Failures(Results.read(Results.name(variant)).stream()
                .map(Sample::parse)
                .filter(sample -> sample.event == event)
                .toList());
    }

    long medianCount() {
        return median(all.stream().mapToLong(sample -> sample.failures.size()));
    }

    private long medianLast() {
        return median(all.stream().mapToLong(Sample::last));
    }

    private static long median(LongStream values) {
        return Math.round(Median.of(values.asDoubleStream()));
    }

    /** Whether calls were still failing at the end. */
    private boolean endless() {
        return medianLast() > all.get(0).seconds * 1_000L - 1_000;
    }

    String count() {
        return String.format(Locale.ROOT, endless() ? "%,d+" : "%,d", medianCount());
    }

    String last() {
        if (endless()) {
            return "never in " + all.get(0).seconds + " s";
        }
        return medianCount() == 0 ? "–" : String.format(Locale.ROOT, "%.1f s", medianLast() / 1_000.0);
    }
}
