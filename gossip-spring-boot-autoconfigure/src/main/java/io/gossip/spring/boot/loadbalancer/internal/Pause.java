package io.gossip.spring.boot.loadbalancer.internal;

import java.time.Duration;

/**
 * A time in which no instance of a service is avoided for its health, because the rest were no better without them.
 *
 * @param nanos its nominal length
 * @param end when it ends
 */
record Pause(long nanos, long end) {

    private static final long SHORTEST = Duration.ofSeconds(20).toNanos();
    private static final long LONGEST = Duration.ofMinutes(10).toNanos();
    private static final int GROWTH = 4;

    /** The next pause is longer only if it begins within this time after the last one. */
    private static final long SOON = Duration.ofMinutes(2).toNanos();

    static Pause none(long now) {
        return new Pause(0, now);
    }

    /** @param random from 0 to 1; keeps the pauses of different callers from ending together */
    Pause next(long now, double random) {
        long length = now - end < SOON ? Math.min(Math.max(GROWTH * nanos, SHORTEST), LONGEST) : SHORTEST;
        return new Pause(length, now + length - (long) (random * length / 2));
    }
}
