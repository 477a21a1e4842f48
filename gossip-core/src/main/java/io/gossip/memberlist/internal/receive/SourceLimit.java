package io.gossip.memberlist.internal.receive;

import io.gossip.runtime.EventLoop;
import java.net.InetAddress;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Limits the input from each IP address with a token bucket (protocol reference, section 18.4).
 *
 * <p>The clock is only read when a bucket is empty; all tokens earned since the last refill are then added at once. A
 * packet therefore costs one look-up, and the longest burst is two buckets instead of one. Only the addresses seen last
 * are remembered. An address that floods this node is always among them, and a forgotten address starts again with a
 * full bucket.
 *
 * <p>Idle addresses are forgotten when a new one arrives, which needs no timer: nothing else makes the table grow.
 *
 * <p>A node normally receives about 30 packets a second. The default limit is far higher because 10,000 nodes behind
 * one NAT gateway may answer a query at once.
 *
 * <p>Packets beyond the limit are dropped before they are decrypted. An attacker who floods a node from a member's
 * forged address can thus make the node drop that member's real packets for a while. Probes then use helpers and TCP.
 * Preventing this attack takes a firewall.
 */
public final class SourceLimit {

    /** How many addresses are remembered; limited because source addresses can be forged. */
    static final int MAX_SOURCES = 1024;

    /** A bucket holds the tokens of this many seconds. */
    static final int BUCKET_SECONDS = 5;

    /** A stream costs buffers, a timer and an answer, and may contain as much data as many packets. */
    static final int STREAM_COST = 10;

    private static final long NANOS_PER_SECOND = 1_000_000_000L;

    /** Longer than a bucket takes to fill, so that an address gains nothing by being forgotten. */
    private static final long IDLE_NANOS = 60 * NANOS_PER_SECOND;

    private final EventLoop loop;
    private final long perSecond;
    private final long bucketSize;
    private final Map<InetAddress, Bucket> buckets = new LinkedHashMap<>(16, 0.75f, true) {
        private static final long serialVersionUID = 1L;

        @Override
        protected boolean removeEldestEntry(Map.Entry<InetAddress, Bucket> eldest) {
            return size() > MAX_SOURCES;
        }
    };
    private long sweptAt;

    /**
     * Creates a limit with full buckets.
     *
     * @param perSecond packets per second from one address, or 0 for no limit
     */
    public SourceLimit(EventLoop loop, int perSecond) {
        this.loop = loop;
        this.perSecond = perSecond;
        this.bucketSize = (long) perSecond * BUCKET_SECONDS;
        this.sweptAt = loop.nanoTime();
    }

    /** Whether one more packet is accepted. */
    boolean allowsPacket(InetAddress source) {
        return allows(source, 1);
    }

    /** Whether one more stream is accepted. */
    boolean allowsStream(InetAddress source) {
        return allows(source, STREAM_COST);
    }

    /** Number of remembered addresses. */
    int sources() {
        return buckets.size();
    }

    private boolean allows(InetAddress source, int cost) {
        if (perSecond == 0) {
            return true;
        }
        Bucket bucket = buckets.get(source);
        if (bucket == null) {
            long now = loop.nanoTime();
            forgetIdle(now);
            bucket = new Bucket(bucketSize, now);
            buckets.put(source, bucket);
        }
        bucket.usedSinceSweep = true;
        if (bucket.tokens < cost) {
            refill(bucket);
        }
        if (bucket.tokens < cost) {
            return false;
        }
        bucket.tokens -= cost;
        return true;
    }

    private void forgetIdle(long now) {
        if (now - sweptAt >= IDLE_NANOS) {
            sweptAt = now;
            buckets.values().removeIf(bucket -> !bucket.usedSinceSweep);
            buckets.values().forEach(bucket -> bucket.usedSinceSweep = false);
        }
    }

    private void refill(Bucket bucket) {
        long now = loop.nanoTime();
        long elapsed = now - bucket.filledAt;
        if (elapsed >= BUCKET_SECONDS * NANOS_PER_SECOND) {
            bucket.tokens = bucketSize;
            bucket.filledAt = now;
            return;
        }
        long dripped = elapsed * perSecond / NANOS_PER_SECOND;
        bucket.tokens = Math.min(bucketSize, bucket.tokens + dripped);
        // A fraction of a token counts next time.
        bucket.filledAt += dripped * NANOS_PER_SECOND / perSecond;
    }

    private static final class Bucket {
        private long tokens;
        private long filledAt;
        private boolean usedSinceSweep;

        Bucket(long tokens, long filledAt) {
            this.tokens = tokens;
            this.filledAt = filledAt;
        }
    }
}
