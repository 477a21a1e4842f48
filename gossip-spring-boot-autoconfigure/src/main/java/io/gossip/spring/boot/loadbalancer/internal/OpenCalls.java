package io.gossip.spring.boot.loadbalancer.internal;

import java.util.concurrent.atomic.AtomicLongArray;

/**
 * When the open calls of one instance began. It times eight calls at once and ignores further ones, and it keeps no
 * reference to a call. So nothing leaks if the end of a call is never reported, as for a cancelled reactive call.
 */
final class OpenCalls {

    /** Stands for the duration of a call that is not timed. */
    static final long UNKNOWN = -1;

    private static final int SLOTS = 8;
    private static final int ID_BITS = 24;
    private static final long ID = (1L << ID_BITS) - 1;

    /** Times are kept in units of about a microsecond. They wrap around after 13 days. */
    private static final int UNIT_BITS = 10;

    /** The time of a call above the bits of its id, or 0. */
    private final AtomicLongArray slots = new AtomicLongArray(SLOTS);

    /** @param call tells the call from others that are open; a rare duplicate only swaps two durations */
    void start(int call, long now) {
        long entry = time(now) | id(call);
        for (int i = 0; i < SLOTS; i++) {
            if (slots.get(i) == 0 && slots.compareAndSet(i, 0, entry)) {
                return;
            }
        }
    }

    /** Removes a call and returns its duration in nanoseconds, or {@link #UNKNOWN}. */
    long end(int call, long now) {
        for (int i = 0; i < SLOTS; i++) {
            long entry = slots.get(i);
            if ((entry & ID) == id(call) && slots.compareAndSet(i, entry, 0)) {
                return age(entry, now);
            }
        }
        return UNKNOWN;
    }

    /** Removes one call that is older than a limit, and returns its age in nanoseconds, or {@link #UNKNOWN}. */
    long endOlderThan(long nanos, long now) {
        for (int i = 0; i < SLOTS; i++) {
            long entry = slots.get(i);
            if (entry != 0 && age(entry, now) > nanos && slots.compareAndSet(i, entry, 0)) {
                return age(entry, now);
            }
        }
        return UNKNOWN;
    }

    int countOlderThan(long nanos, long now) {
        int count = 0;
        for (int i = 0; i < SLOTS; i++) {
            long entry = slots.get(i);
            if (entry != 0 && age(entry, now) > nanos) {
                count++;
            }
        }
        return count;
    }

    private static long id(int call) {
        return Math.max(call & ID, 1);
    }

    private static long time(long nanos) {
        return nanos >> UNIT_BITS << ID_BITS;
    }

    /** Not negative, although another thread may have read the clock later. */
    private static long age(long entry, long now) {
        return Math.max((time(now) - (entry & ~ID)) >> ID_BITS << UNIT_BITS, 0);
    }
}
