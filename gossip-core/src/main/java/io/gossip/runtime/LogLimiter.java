package io.gossip.runtime;

import io.gossip.internal.Internal;
import java.time.Duration;
import java.util.Arrays;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.helpers.MessageFormatter;

/**
 * Prevents bad input from flooding the log: allows at most one line per interval for each kind of problem and each
 * peer, and counts the suppressed ones.
 *
 * <pre>{@code
 * limiter.log("checksum", source, suppressed ->
 *         log.warn("Packet from {} has a wrong checksum ({} more like this)", source, suppressed));
 * }</pre>
 *
 * <p>The number of remembered peers is limited, because addresses can be forged. When the table is full of recent
 * entries, further peers share one line per kind and interval. Owned by one event loop, or by the tasks of one
 * {@link Dispatcher} or thread.
 */
@Internal
public final class LogLimiter {

    private static final Duration DEFAULT_INTERVAL = Duration.ofSeconds(10);

    /** The most peers for which the rate of log lines is limited separately. */
    private static final int DEFAULT_KEYS = 1_000;

    /** Represents all peers for which the table has no room. */
    private static final Object OTHERS = new Object();

    private record Key(String kind, Object peer) {}

    private static final class Entry {
        private final long sinceNanos;
        private long suppressed;

        Entry(long sinceNanos) {
            this.sinceNanos = sinceNanos;
        }
    }

    private final LongSupplier nanoTime;
    private final long intervalNanos;
    private final int maxKeys;

    /** Ordered by the time of the last line, so the first entry expires first. */
    private final Map<Key, Entry> entries = new LinkedHashMap<>();

    /**
     * Creates a limiter that allows one line every ten seconds for each of up to 1,000 pairs of kind and peer.
     *
     * @param loop the clock
     */
    public LogLimiter(EventLoop loop) {
        this(loop::nanoTime);
    }

    /**
     * Creates a limiter that allows one line every ten seconds for each of up to 1,000 pairs of kind and peer.
     *
     * @param nanoTime the clock
     */
    public LogLimiter(LongSupplier nanoTime) {
        this(nanoTime, DEFAULT_INTERVAL, DEFAULT_KEYS);
    }

    /**
     * Creates a limiter.
     *
     * @param nanoTime the clock
     * @param interval minimum time between two lines with the same kind and peer
     * @param maxKeys number of remembered pairs of kind and peer, not counting one more for each kind
     */
    public LogLimiter(LongSupplier nanoTime, Duration interval, int maxKeys) {
        this.nanoTime = nanoTime;
        this.intervalNanos = interval.toNanos();
        this.maxKeys = maxKeys;
    }

    /**
     * Writes a line or counts it as suppressed.
     *
     * @param kind kind of problem, from a small fixed set
     * @param peer the peer that caused it; compared with {@code equals}
     * @param line writes the line; receives the number of lines suppressed since the last one
     */
    public void log(String kind, Object peer, LongConsumer line) {
        long now = nanoTime.getAsLong();
        Key key = new Key(kind, peer);
        Entry entry = entries.get(key);
        if (entry == null && entries.size() >= maxKeys && !evictExpired(now)) {
            key = new Key(kind, OTHERS);
            entry = entries.get(key);
        }
        if (entry != null && now - entry.sinceNanos < intervalNanos) {
            entry.suppressed++;
            return;
        }
        long suppressed = entry == null ? 0 : entry.suppressed;
        entries.remove(key);
        entries.put(key, new Entry(now));
        line.accept(suppressed);
    }

    /**
     * Writes a warning that ends with the number of suppressed ones, or counts it as suppressed. May change in any release.
     *
     * @param logger writes the line
     * @param kind kind of problem, from a small fixed set
     * @param peer the peer that caused it
     * @param format as for the logger
     * @param arguments may be text of other nodes: each is made {@link Printable}
     */
    public void warn(Logger logger, String kind, Object peer, String format, @Nullable Object... arguments) {
        log(kind, peer, more -> {
            Object[] shown = Arrays.stream(arguments)
                    .map(String::valueOf)
                    .map(Printable::of)
                    .toArray();
            logger.warn("{} ({} more like this)", MessageFormatter.basicArrayFormat(format, shown), more);
        });
    }

    private boolean evictExpired(long now) {
        Iterator<Entry> oldestFirst = entries.values().iterator();
        boolean evicted = false;
        while (oldestFirst.hasNext() && now - oldestFirst.next().sinceNanos >= intervalNanos) {
            oldestFirst.remove();
            evicted = true;
        }
        return evicted;
    }
}
