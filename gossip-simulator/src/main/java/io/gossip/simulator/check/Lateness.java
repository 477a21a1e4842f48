package io.gossip.simulator.check;

import java.util.HashMap;
import java.util.Map;
import java.util.function.ToLongFunction;

/**
 * Measures how late a process does what is due, without the time during which it could not act. That something is due shows only after
 * an event, for example one that shortens a suspicion.
 */
final class Lateness {

    /** Maximum error of a clock. */
    private static final double DRIFT = 0.002;

    private final ToLongFunction<ObservedNode> clock;
    private final ObservedNode process;
    private final Map<Object, Long> dueSince = new HashMap<>();

    /** Measures by one of the two clocks, {@link #working} or {@link #sending}. */
    Lateness(ObservedNode process, ToLongFunction<ObservedNode> clock) {
        this.process = process;
        this.clock = clock;
    }

    /** How late the event loop ran its timers in all, because it was paused, slow or busy. */
    static long late(ObservedNode process) {
        return process.life().loop().lateNanos();
    }

    /** A clock that stands still while the event loop is late. */
    static long working(ObservedNode process) {
        return process.now() - late(process);
    }

    /** A clock that also stands still while the process cannot send. */
    static long sending(ObservedNode process) {
        return working(process) - process.life().transport().blockedNanos();
    }

    /** How inexact a timer of this length may be, because clocks drift. */
    static long drift(long nanos) {
        return (long) (nanos * DRIFT);
    }

    /** How late something is, by the clock; to be called after every step. */
    long of(Object what, boolean isDue) {
        if (!isDue) {
            dueSince.remove(what);
            return 0;
        }
        long now = clock.applyAsLong(process);
        return now - dueSince.computeIfAbsent(what, first -> now);
    }

    /** Nothing is due any more. */
    void clear() {
        dueSince.clear();
    }
}
