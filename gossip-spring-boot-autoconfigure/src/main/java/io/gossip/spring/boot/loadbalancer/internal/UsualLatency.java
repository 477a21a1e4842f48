package io.gossip.spring.boot.loadbalancer.internal;

import java.time.Duration;

/**
 * Estimates the 40th percentile of a service's latency, and derives when a call is late. That percentile stays with the
 * healthy instances even if half of all are slow. Each call moves the estimate a step towards its duration, a little
 * further down than up. Threads may overwrite each other's steps, which only loses a sample.
 */
final class UsualLatency {

    /** A call is late if it takes this many times as long as usual, which the queue of a busy instance rarely causes... */
    private static final int FACTOR = 10;

    /** ...and this much longer, which is more than an ordinary pause of a garbage collector. */
    private static final long MARGIN_NANOS = Duration.ofMillis(150).toNanos();

    private static final int FACTOR_OF_STRAIN = 3;
    private static final long LEAST_NANOS = Duration.ofMillis(1).toNanos();
    private static final long MOST_NANOS = Duration.ofMinutes(10).toNanos();

    /** The steps begin large, and shrink during this many calls. */
    private static final int LEARNING = 400;

    /** After this many calls the estimate is good enough to be kept. */
    private static final int SETTLED = 40;

    private volatile long nanos = Duration.ofMillis(200).toNanos();
    private volatile long unburdenedNanos = nanos;
    private volatile int samples;

    long lateAfterNanos() {
        long usual = nanos;
        return Math.max(FACTOR * usual, usual + MARGIN_NANOS);
    }

    /** Whether a call has probably waited in a queue. Much less than late, because only a series of them counts. */
    boolean isStrained(long duration) {
        long usual = unburdenedNanos;
        return duration > Math.max(FACTOR_OF_STRAIN * usual, usual + MARGIN_NANOS);
    }

    /** @param burdened whether some instances carry the load of others; strain is measured against the time before */
    void add(long duration, boolean burdened) {
        int known = samples;
        if (known < LEARNING) {
            samples = known + 1;
        }
        double step = 1 + 2.0 / (known + 1);
        long usual = nanos;
        long sample = Math.min(Math.max(duration, LEAST_NANOS), MOST_NANOS);
        if (sample < usual) {
            nanos = Math.max(sample, (long) (usual / (step * Math.sqrt(step))));
        } else if (sample > usual) {
            nanos = Math.min(sample, (long) (usual * step));
        }
        if (!burdened || known < SETTLED || nanos < unburdenedNanos) {
            unburdenedNanos = nanos;
        }
    }
}
