package io.gossip.spring.boot.internal.calls;

import io.gossip.serf.internal.CallReport;
import io.gossip.serf.internal.CallReport.Avoidance;
import io.gossip.serf.internal.CallReport.Row;
import io.gossip.spring.boot.internal.AvoidedInstances.Avoided;
import io.gossip.spring.boot.internal.Outcome;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Counts the attempts to call one service in each of the last seconds. Takes no lock, and needs no timer.
 *
 * <p>The caller computes its own rates, so that one answer is enough. If the asker subtracted totals, a script would
 * have to ask twice, and the table of 1,000 members would take two minutes.
 */
public final class CallCounter {

    /** The rates cover so many whole seconds, and the current one. */
    private static final int SECONDS = 10;

    private static final long SECOND = Duration.ofSeconds(1).toNanos();

    private record Second(long number, LongAdder served, LongAdder failed) {}

    private final AtomicReferenceArray<@Nullable Second> seconds = new AtomicReferenceArray<>(SECONDS + 1);
    private final LongSupplier nanoTime;
    private final long start;

    public CallCounter(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
        this.start = nanoTime.getAsLong();
    }

    /** Counts an attempt that has ended. It has failed unless it was served, or rejected as a wrong request. */
    public void count(Outcome outcome) {
        long number = (nanoTime.getAsLong() - start) / SECOND;
        int slot = (int) (number % seconds.length());
        Second second;
        while ((second = seconds.get(slot)) == null || second.number < number) {
            seconds.compareAndSet(slot, second, new Second(number, new LongAdder(), new LongAdder()));
        }
        (outcome == Outcome.SUCCEEDED || outcome == Outcome.REJECTED ? second.served : second.failed).increment();
    }

    /** The row of this service in the application's report. */
    public Row row(String service, boolean grpc, String fallbackFor, Collection<Avoided> avoided) {
        long now = nanoTime.getAsLong() - start;
        long last = -1;
        long served = 0;
        long failed = 0;
        for (int slot = 0; slot < seconds.length(); slot++) {
            Second second = seconds.get(slot);
            if (second != null) {
                last = Math.max(last, second.number);
                if (second.number >= now / SECOND - SECONDS) {
                    served += second.served.sum();
                    failed += second.failed.sum();
                }
            }
        }
        double window = SECONDS + (double) (now % SECOND) / SECOND;
        List<Avoidance> first = avoided.stream()
                .sorted(Comparator.comparing(Avoided::address))
                .limit(CallReport.MAX_AVOIDED)
                .map(one -> new Avoidance(one.address(), one.reason(), secondsSince(one.since())))
                .toList();
        long idle = last < 0 ? -1 : Math.max(0, now / SECOND - last);
        return new Row(service, grpc, fallbackFor, (served + failed) / window, failed / window, idle, first);
    }

    private static long secondsSince(Instant time) {
        return Math.max(0, Duration.between(time, Instant.now()).toSeconds());
    }
}
