package io.gossip.spring.boot.loadbalancer.internal.sickness;

/**
 * Notices that a queue grows at an instance that takes moved calls. Waiting for lost calls would be too late, because a long queue
 * goes on causing timeouts while it drains.
 *
 * <p>Slow calls alone are no sign: they may be of a slow kind, or have met a garbage collection. So it looks for a
 * series without any quick call, and then for one in which even the quickest call is delayed twice as long. A series
 * of timeouts is enough by itself.
 *
 * <p>If there are many callers and each makes few calls, they can together fill a queue before any of them has seen it
 * grow.
 */
final class QueueWatch {

    /** A series is complete when it would otherwise occur this rarely. */
    private static final double CHANCE = 0.003;

    /** Calls count as being delayed at least this often anyway, so that a series has at least two. */
    private static final double MIN_SHARE = 0.05;

    /** Stands for the delay of a call that has timed out, and for that of no series. */
    static final long ENDLESS = Long.MAX_VALUE;

    private long since;
    private long earlierDelay = ENDLESS;
    private long leastDelay = ENDLESS;
    private double chance = 1;

    QueueWatch(long now) {
        since = now;
    }

    /**
     * Records a call, and returns whether a queue grows.
     *
     * @param delay see {@link LatencyEstimate#delayOf}
     * @param usually the share of calls that are delayed without a queue
     * @param relief when moves were last paused; the queue may still be long then, but should shrink
     */
    boolean grows(long began, long delay, double usually, long relief) {
        if (relief - since > 0) {
            restart(relief, ENDLESS);
        }
        if (began - since < 0) {
            return false;
        }
        leastDelay = Math.min(leastDelay, delay);
        chance *= Math.max(delay == ENDLESS ? 0 : usually, MIN_SHARE);
        if (delay > 0 && chance > CHANCE) {
            return false;
        }
        boolean grows = leastDelay == ENDLESS || leastDelay / 2 > earlierDelay;
        restart(began, delay <= 0 || grows ? ENDLESS : Math.min(earlierDelay, leastDelay));
        return grows;
    }

    private void restart(long time, long delay) {
        since = time;
        earlierDelay = delay;
        leastDelay = ENDLESS;
        chance = 1;
    }
}
