package io.gossip.spring.boot.loadbalancer.internal.sickness;

import java.time.Duration;
import java.util.function.DoubleSupplier;

/** A period that is longer each time it soon has to begin again. Any thread may read it. */
final class Backoff {

    /** A period ends earlier by up to this part of it. */
    private static final double SCATTER = 0.25;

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

    /**
     * The pauses of moves. The first is long enough for a queue to drain. The second try of a move that does harm follows soon, in case
     * the harm was bad luck, and later ones are too rare to matter.
     */
    static Backoff ofPauses(DoubleSupplier random, long now) {
        return new Backoff(Duration.ofSeconds(20), 4, Duration.ofMinutes(10), random, now);
    }

    /** Begins the shortest period if the last one is long ago, and otherwise a longer one. */
    void begin(long now) {
        begin(now - end < growth * Math.max(length, growth * shortest) ? growth * length : 0, now);
    }

    /** Begins a period of this length, as far as the limits allow. */
    void begin(long nanos, long now) {
        length = Math.max(shortest, Math.min(nanos, longest));
        end = now + length - (long) (random.getAsDouble() * length * SCATTER);
    }

    boolean isOver(long now) {
        return now - end >= 0;
    }

    long length() {
        return Math.max(length, shortest);
    }
}
