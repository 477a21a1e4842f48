package io.gossip.spring.boot.loadbalancer.internal.sickness;

import java.time.Duration;
import java.util.function.DoubleSupplier;

/** A period that is longer each time it soon has to begin again. Any thread may read it. */
final class Backoff {

    private final long shortest;
    private final int growth;
    private final long longest;
    private final DoubleSupplier random;
    private volatile long length;
    private volatile long end;

    /** @param random from 0 to 1; keeps the periods of different callers from ending together */
    Backoff(Duration shortest, int growth, Duration longest, DoubleSupplier random, long now) {
        this.shortest = shortest.toNanos();
        this.growth = growth;
        this.longest = longest.toNanos();
        this.random = random;
        this.end = now;
    }

    static Backoff ofPauses(DoubleSupplier random, long now) {
        return new Backoff(Duration.ofSeconds(20), 4, Duration.ofMinutes(10), random, now);
    }

    void begin(long now) {
        begin(now - end < growth * Math.max(length, growth * shortest) ? growth * length : 0, now);
    }

    /** Begins a period of this length, as far as the limits allow. */
    void begin(long nanos, long now) {
        length = Math.max(shortest, Math.min(nanos, longest));
        end = now + length - (long) (random.getAsDouble() * length / 4);
    }

    boolean isOver(long now) {
        return now - end >= 0;
    }

    long length() {
        return Math.max(length, shortest);
    }
}
