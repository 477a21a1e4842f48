package io.gossip.serf.internal.message;

import io.gossip.wire.WireException;
import io.gossip.wire.WireException.Reason;

/**
 * A logical clock, which orders causally related messages without using real time (Lamport, "Time, Clocks, and the Ordering of Events in a
 * Distributed System"; serf protocol reference, section 5).
 *
 * <p>Times are unsigned 64-bit numbers. The clock stops at the highest one instead of wrapping around, because all old messages would look
 * new after that.
 */
public final class LamportClock {

    private static final long LAST = -1;

    /**
     * How far another node's time may be ahead. Otherwise one message with the highest time would stop the clocks of all nodes, and nothing newer
     * could follow. Clocks only advance with messages, and 2^44 are 10,000 a second for 55 years. So no two clusters that join are further
     * apart, nor is a node that returns after any time.
     */
    static final long MAX_STEP = 1L << 44;

    private long time = 1;

    /** The current time, starting at 1. */
    public long time() {
        return time;
    }

    /** Advances by one and returns the new time. */
    public long increment() {
        if (time != LAST) {
            time++;
        }
        return time;
    }

    /** Refuses a time that no other node can have reached. */
    public void check(long seen) throws WireException {
        if (Long.compareUnsigned(seen, time) > 0 && Long.compareUnsigned(seen - time, MAX_STEP) > 0) {
            throw new WireException(
                    Reason.REFUSED,
                    "Lamport time " + Long.toUnsignedString(seen) + " is implausible, this node's clock is at "
                            + Long.toUnsignedString(time));
        }
    }

    /** Handles a time received from another node: moves this clock past it. */
    public void witness(long seen) {
        if (Long.compareUnsigned(seen, time) >= 0) {
            time = seen == LAST ? LAST : seen + 1;
        }
    }
}
