package io.gossip.memberlist.internal.join;

import io.gossip.memberlist.RejoinConfig;
import io.gossip.runtime.EventLoop;
import java.util.random.RandomGenerator;

/**
 * Decides when the {@link Rejoiner} tries again.
 *
 * <p>The delay between two rounds doubles up to a limit, and is shortened at random by up to a half, so that nodes that start together do
 * not retry in step. Most splits and restarts are over within minutes, so the limit is lower while the node is in a {@linkplain #hurry
 * hurry}.
 */
final class RejoinDelays {

    /** A node has waited for long when the delay has reached the initial delay multiplied by this number. */
    private static final int LONG_WAIT_MULTIPLIER = 8;

    /** A node hurries for this many maximum delays: five minutes by default. */
    private static final int HASTE_LASTS = 10;

    /** Meanwhile the delay is at most the initial one multiplied by this number: 4 s by default. */
    private static final int HASTY_DELAY = 16;

    private final RejoinConfig settings;
    private final EventLoop loop;
    private final RandomGenerator random;
    private long waitNanos;
    private long hastyUntilNanos;

    RejoinDelays(RejoinConfig settings, EventLoop loop, RandomGenerator random) {
        this.settings = settings;
        this.loop = loop;
        this.random = random;
        restart();
    }

    /** Returns to the initial delay. */
    void restart() {
        waitNanos = settings.initialBackoff().toNanos();
    }

    /** Called at the start, and after a member has failed or a seed has left. */
    void hurry() {
        hastyUntilNanos = loop.nanoTime() + HASTE_LASTS * settings.maxBackoff().toNanos();
    }

    boolean isHasty() {
        return loop.nanoTime() - hastyUntilNanos < 0;
    }

    /** Shortens a time to the longest delay of a node in a hurry, if this node is in one. */
    long hasten(long nanos) {
        return isHasty()
                ? Math.min(nanos, HASTY_DELAY * settings.initialBackoff().toNanos())
                : nanos;
    }

    /** The limit of the delay; 0 if the node does not try again. */
    long longestNanos(boolean alone) {
        return hasten((alone ? settings.maxBackoff() : settings.interval()).toNanos());
    }

    /** Returns the next delay, and doubles the following one. */
    long nextNanos(long longest) {
        long nanos = Math.min(waitNanos, longest);
        waitNanos = nanos > longest / 2 ? longest : nanos * 2;
        return shortened(nanos);
    }

    long shortened(long nanos) {
        return nanos / 2 + random.nextLong(nanos / 2 + 1);
    }

    boolean hasWaited() {
        return waitNanos >= LONG_WAIT_MULTIPLIER * settings.initialBackoff().toNanos();
    }
}
