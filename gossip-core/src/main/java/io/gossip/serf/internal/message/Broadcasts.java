package io.gossip.serf.internal.message;

import io.gossip.memberlist.BroadcastQueue;
import io.gossip.memberlist.MemberlistMetrics;
import io.gossip.memberlist.internal.MemberlistLayer;
import io.gossip.serf.SerfConfig;
import io.gossip.wire.Bytes;
import java.util.EnumMap;
import java.util.Map;
import java.util.Objects;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The queues of messages to be gossiped: intents first, then queries, then user events (serf protocol reference, section 4.1). A new
 * message never replaces a queued one.
 */
public final class Broadcasts {

    private static final Logger log = LoggerFactory.getLogger(Broadcasts.class);

    /** Kinds of messages, in the order of their priority. */
    public enum Kind {
        INTENT,
        QUERY,
        EVENT
    }

    private final SerfConfig config;
    private final Map<Kind, BroadcastQueue> queues = new EnumMap<>(Kind.class);
    private final MemberlistMetrics metrics;
    private boolean dropping;

    public Broadcasts(SerfConfig config, MemberlistLayer memberlist) {
        this.config = config;
        this.metrics = memberlist.metrics();
        for (Kind kind : Kind.values()) {
            queues.put(kind, memberlist.addBroadcastQueue());
        }
    }

    /** Queues a message. Returns false if it is too long for a packet. */
    public boolean add(Kind kind, Bytes message) {
        return add(kind, message, () -> {});
    }

    /**
     * Queues a message.
     *
     * @param sent called once, when the message has been sent often enough or was dropped; never called if it was not queued
     * @return false if it is too long for a packet and was not queued
     */
    public boolean add(Kind kind, Bytes message, Runnable sent) {
        boolean fits = queue(kind).add(message, sent);
        if (fits) {
            metrics.messageSent(message.length());
        }
        return fits;
    }

    /** The number of queued messages. */
    public int depth(Kind kind) {
        return queue(kind).size();
    }

    /** Whether the message whose callback is running was dropped, because too many are queued. */
    public boolean isDropping() {
        return dropping;
    }

    /** Warns of long queues, and truncates them to the maximum length, which may depend on the number of members. */
    public void check(int members) {
        int max = config.minQueueDepth() > 0 ? Math.max(config.minQueueDepth(), 2 * members) : config.maxQueueDepth();
        for (Kind kind : Kind.values()) {
            int depth = depth(kind);
            if (depth >= config.queueDepthWarning()) {
                log.warn("{} messages are queued for gossip ({})", depth, kind);
            }
            if (depth > max) {
                log.warn("Dropped {} messages queued for gossip: the maximum is {}", depth - max, max);
                dropping = true;
                queue(kind).prune(max);
                dropping = false;
            }
        }
    }

    private BroadcastQueue queue(Kind kind) {
        return Objects.requireNonNull(queues.get(kind));
    }
}
