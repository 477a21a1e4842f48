package io.gossip.serf.internal.member;

import io.gossip.runtime.EventLoop;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Intents of nodes that are not members yet: gossip may deliver the intent before the member (serf protocol reference, section 5.1). The
 * newest intent of each node is kept for a while.
 */
public final class Intents {

    /** What a node intends to do. */
    enum Kind {
        JOIN,
        LEAVE
    }

    /**
     * An intent.
     *
     * @param kind what the node intends to do
     * @param time its Lamport time
     * @param heardNanos when this node received it
     */
    record Intent(Kind kind, long time, long heardNanos) {}

    private final EventLoop loop;
    private final long timeoutNanos;
    private final int capacity;
    private final Map<String, Intent> newest = new HashMap<>();

    /** Keeps at most {@code capacity} intents, for {@code timeoutNanos} each. */
    public Intents(EventLoop loop, long timeoutNanos, int capacity) {
        this.loop = loop;
        this.timeoutNanos = timeoutNanos;
        this.capacity = capacity;
    }

    /** Stores an intent and returns true, unless a newer or equal one is known or there is no room. */
    boolean remember(String name, Kind kind, long time) {
        Intent known = newest.get(name);
        if (known == null ? newest.size() >= capacity : Long.compareUnsigned(time, known.time) <= 0) {
            return false;
        }
        newest.put(name, new Intent(kind, time, loop.nanoTime()));
        return true;
    }

    /** The newest intent of a node; it stays stored. */
    @Nullable
    Intent of(String name) {
        return newest.get(name);
    }

    /** Removes intents that are older than the timeout. */
    void expire() {
        long now = loop.nanoTime();
        newest.values().removeIf(intent -> now - intent.heardNanos > timeoutNanos);
    }

    int size() {
        return newest.size();
    }
}
