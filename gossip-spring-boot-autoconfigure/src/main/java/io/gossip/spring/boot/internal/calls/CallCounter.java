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
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.stream.IntStream;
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

    /** Fewer calls without a result may be long polls. */
    private static final int MIN_HANGING_CALLS = 3;

    /** A caller changes its opinion of an instance only by calling it, so an idle one may be wrong by now. */
    private static final long MAX_IDLE_SECONDS_OF_AVOIDANCE = 60;

    /** @param dropped the attempts that the caller has cancelled, or that the instance has turned away for a limit */
    private record Second(long number, LongAdder begun, LongAdder served, LongAdder failed, LongAdder dropped) {

        Second(long number) {
            this(number, new LongAdder(), new LongAdder(), new LongAdder(), new LongAdder());
        }
    }

    private final AtomicReferenceArray<@Nullable Second> seconds = new AtomicReferenceArray<>(SECONDS + 1);
    private final LongSupplier nanoTime;
    private final long start;

    public CallCounter(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
        this.start = nanoTime.getAsLong();
    }

    /** Counts an attempt that is sent to an instance. */
    public void begin() {
        currentSecond().begun.increment();
    }

    /** Counts an attempt that has ended. */
    public void count(Outcome outcome) {
        Second second = currentSecond();
        LongAdder kind = switch (outcome) {
            case SUCCEEDED, REJECTED -> second.served;
            case FAILED, UNSENT -> second.failed;
            case SHED, ABANDONED -> second.dropped;
        };
        kind.increment();
    }

    private Second currentSecond() {
        long number = (nanoTime.getAsLong() - start) / SECOND;
        int slot = (int) (number % seconds.length());
        Second second;
        while ((second = seconds.get(slot)) == null || second.number < number) {
            seconds.compareAndSet(slot, second, new Second(number));
        }
        return second;
    }

    /**
     * The row of this service in the application's report. Some calls to a healthy service are cancelled, exceed a
     * user's limit, or take long. They count as failed just if two thirds of all calls get no other result.
     */
    public Row row(String service, boolean grpc, String fallbackFor, Collection<Avoided> avoided) {
        long now = nanoTime.getAsLong() - start;
        long current = now / SECOND;
        List<Second> all = IntStream.range(0, seconds.length())
                .mapToObj(seconds::get)
                .filter(Objects::nonNull)
                .toList();
        long begun = sum(all, Second::begun, current - SECONDS, current);
        long begunEarly = sum(all, Second::begun, current - SECONDS, current - SECONDS / 2);
        long served = sum(all, Second::served, current - SECONDS, current);
        long failed = sum(all, Second::failed, current - SECONDS, current);
        long calls = served + failed + sum(all, Second::dropped, current - SECONDS, current);
        if (begunEarly >= MIN_HANGING_CALLS && 3 * (served + failed) < begun) {
            calls = Math.max(calls, begun);
            failed = calls - served;
        }
        long last = all.stream().mapToLong(Second::number).max().orElse(-1);
        long idle = last < 0 ? -1 : Math.max(0, current - last);
        List<Avoidance> first = avoided.stream()
                .sorted(Comparator.comparing(Avoided::address))
                .limit(idle > MAX_IDLE_SECONDS_OF_AVOIDANCE ? 0 : CallReport.MAX_AVOIDED)
                .map(one -> new Avoidance(one.address(), one.reason(), secondsSince(one.since())))
                .toList();
        double window = SECONDS + (double) (now % SECOND) / SECOND;
        return new Row(service, grpc, fallbackFor, calls / window, failed / window, idle, first);
    }

    private static long sum(List<Second> seconds, Function<Second, LongAdder> kind, long first, long last) {
        return seconds.stream()
                .filter(second -> second.number >= first && second.number <= last)
                .mapToLong(second -> kind.apply(second).sum())
                .sum();
    }

    private static long secondsSince(Instant time) {
        return Math.max(0, Duration.between(time, Instant.now()).toSeconds());
    }
}
