package io.gossip.spring.boot.loadbalancer.internal;

import java.util.concurrent.atomic.AtomicInteger;

/** Counts bad calls in a row over the instances that are not avoided, to find out whether these are overloaded. */
final class BadRun {

    /** Short, because a queue grows quickly and shrinks slowly. */
    private static final int LENGTH_OF_OVERLOAD = 8;

    private final AtomicInteger length = new AtomicInteger();
    private volatile long since;

    /**
     * Adds a bad call, and returns whether the run now shows overload. One stall, such as a garbage collection, spoils
     * all calls that are open, so the run must include a call that began after the first bad one was noticed.
     *
     * @param duration of the call, or {@link OpenCalls#UNKNOWN}
     */
    boolean add(long duration, long now) {
        int calls = length.incrementAndGet();
        if (calls == 1) {
            since = now;
        }
        return calls >= LENGTH_OF_OVERLOAD && duration != OpenCalls.UNKNOWN && now - duration - since >= 0;
    }

    /** Writes nothing while all calls are good. */
    void end() {
        if (length.get() != 0) {
            length.set(0);
        }
    }
}
