package io.gossip.spring.boot.loadbalancer.internal.sickness;

import java.time.Duration;
import java.util.function.DoubleSupplier;

/**
 * Notices that the instances which a caller prefers fail, are full or hang as a whole. Comparing them with each other
 * cannot show that, so the calls are spread evenly over all zones for a while. That relieves a full zone, and gives the
 * instances of a sick one peers to be compared with.
 */
final class ZoneWatch {

    /** A zone is in trouble if it loses a quarter of so many calls, or if half as many in a row are late. */
    private static final int WINDOW = 4 * RecentResults.FEW;

    private final Backoff spreading;

    /** Calls that are slow in any zone look like a hanging zone, so lateness spreads them only now and then. */
    private final Backoff afterLateness;

    private RecentResults lost = new RecentResults();
    private int lateInARow;
    private double loss;

    ZoneWatch(DoubleSupplier random, long now) {
        spreading = new Backoff(Duration.ofSeconds(2), 4, Duration.ofMinutes(10), random, now);
        afterLateness = Backoff.ofPauses(random, now);
    }

    boolean spreads(long now) {
        return !spreading.isOver(now);
    }

    /** The share of calls that the zone lost before they were spread. */
    double loss() {
        return loss;
    }

    void ended(boolean wasLost, boolean wasLate, long now) {
        lateInARow = wasLate ? lateInARow : 0;
        lost.add(wasLost);
        if (lost.badAmongLast(WINDOW) >= RecentResults.FEW) {
            spreading.begin(now);
            reset();
        }
    }

    void late(long now) {
        if (++lateInARow >= WINDOW / 2 && afterLateness.isOver(now)) {
            afterLateness.begin(now);
            spreading.begin(0, now);
            reset();
        }
    }

    private void reset() {
        loss = lost.rateAmongLast(WINDOW / 2);
        lost = new RecentResults();
        lateInARow = 0;
    }
}
