package io.gossip.serf.internal.message;

import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.ToIntFunction;

/**
 * Remembers what was received at recent Lamport times, to detect duplicates (serf protocol reference, section 5.2).
 *
 * <p>All entries together may take {@value #MAX_BYTES} bytes; then new entries evict the oldest times. An evicted time and all earlier ones
 * count as too old from then on. Otherwise their messages would look new again and be gossiped forever.
 *
 * @param <T> identifies a message among those of the same time, by {@code equals}
 */
public final class LamportWindow<T> {

    /** Most bytes of all entries together: more events of full size than a cluster sends in the seconds in which a lost one is repeated. */
    static final int MAX_BYTES = 1 << 23;

    /** Approximate memory of an entry beyond its own bytes. */
    public static final int OVERHEAD = 256;

    private final NavigableMap<Long, Set<T>> seen = new TreeMap<>(Long::compareUnsigned);
    private final int size;
    private final ToIntFunction<T> length;
    private long firstTime;
    private long bytes;

    /**
     * Creates an empty window.
     *
     * @param size how many times are remembered
     * @param length returns the size of an entry in bytes
     */
    public LamportWindow(int size, ToIntFunction<T> length) {
        this.size = size;
        this.length = length;
    }

    /** Whether a time is too long ago for its entries to be remembered. */
    public boolean isTooOld(long time, LamportClock clock) {
        return isBefore(time, oldest(clock));
    }

    /** The earliest time whose entries are still remembered. */
    private long oldest(LamportClock clock) {
        long start = start(clock.time(), size);
        return isBefore(start, firstTime) ? firstTime : start;
    }

    /** Adds an entry. Returns false if it is a duplicate or there is no room. */
    public boolean add(long time, T thing) {
        Set<T> same = seen.getOrDefault(time, Set.of());
        if (same.contains(thing) || isBefore(time, firstTime)) {
            return false;
        }
        long start = start(time, size - 1);
        while (!seen.isEmpty() && isBefore(seen.firstKey(), start)) {
            dropFirst();
        }
        while (bytes + bytes(thing) > MAX_BYTES) {
            if (seen.lowerKey(time) == null) {
                return false;
            }
            firstTime = dropFirst() + 1;
        }
        bytes += bytes(thing);
        return seen.computeIfAbsent(time, now -> new LinkedHashSet<>()).add(thing);
    }

    /** Whether an entry is remembered. */
    public boolean contains(long time, T thing) {
        return seen.getOrDefault(time, Set.of()).contains(thing);
    }

    /** Whether there are entries of that time. */
    public boolean remembers(long time) {
        return seen.containsKey(time);
    }

    /** The entries of the last times, sorted by time. */
    public NavigableMap<Long, Set<T>> last(int times) {
        return seen.isEmpty() ? Collections.emptyNavigableMap() : seen.tailMap(start(seen.lastKey(), times - 1), true);
    }

    private long dropFirst() {
        var oldest = seen.pollFirstEntry();
        oldest.getValue().forEach(thing -> bytes -= bytes(thing));
        return oldest.getKey();
    }

    private int bytes(T thing) {
        return length.applyAsInt(thing) + OVERHEAD;
    }

    /** So many times before another one, but not before 0. */
    private static long start(long time, long before) {
        return isBefore(time, before) ? 0 : time - before;
    }

    private static boolean isBefore(long time, long other) {
        return Long.compareUnsigned(time, other) < 0;
    }
}
