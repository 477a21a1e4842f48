package io.gossip.memberlist.internal.spread;

import io.gossip.runtime.EventLoop;
import java.time.Duration;

/** Limits how often a node sends a message to all members: if all nodes keep to it, each gets a hundred such packets a second on average. */
public final class Allowance {

    /** The time that a node must save up for each receiver of a message. */
    private static final long NANOS_PER_RECEIVER = Duration.ofMillis(10).toNanos();

    private final EventLoop loop;
    private long paidUntil;

    /**
     * Creates a full allowance.
     *
     * @param loop the node's clock
     */
    public Allowance(EventLoop loop) {
        this.loop = loop;
        this.paidUntil = loop.nanoTime();
    }

    /**
     * Pays for one message, if enough is left.
     *
     * @param receivers how many members get it
     * @param burst how many messages may follow each other without a pause
     * @return whether it may be sent
     */
    public boolean take(int receivers, int burst) {
        long now = loop.nanoTime();
        long cost = receivers * NANOS_PER_RECEIVER;
        long debt = Math.max(0, paidUntil - now) + cost;
        if (debt > burst * cost) {
            return false;
        }
        paidUntil = now + debt;
        return true;
    }
}
