package io.gossip.serf.internal.query;

import io.gossip.runtime.EventLoop;
import io.gossip.runtime.LogLimiter;
import io.gossip.runtime.Timer;
import io.gossip.serf.internal.member.MemberRow;
import io.gossip.serf.internal.member.Members;
import io.gossip.serf.internal.message.LamportClock;
import io.gossip.serf.internal.message.LamportWindow;
import io.gossip.serf.internal.message.QueryFilter;
import io.gossip.serf.internal.message.QueryMessage;
import io.gossip.serf.internal.message.QueryResponse;
import io.gossip.wire.Address;
import io.gossip.wire.Bytes;
import io.gossip.wire.WireException;
import java.util.HashMap;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Receives queries: detects duplicates, acknowledges those that are addressed to this node, and passes them to the application (serf
 * protocol reference, section 8.3).
 *
 * <p>A query for many members is handled at a random moment of the time that its sender {@linkplain QueryMessage#spreadOver asks for}.
 * Linux's default receive buffer holds about 500 packets, so the sender would lose most answers if they came at once.
 */
public final class Queries {

    /** Queries whose names begin like this are for serf itself, not for the application. */
    public static final String INTERNAL = "_serf_";

    private static final Logger log = LoggerFactory.getLogger(Queries.class);

    /** How many queries may wait for their moment. Further ones are handled at once. */
    static final int MAX_PUT_OFF = 256;

    private final EventLoop loop;
    private final RandomGenerator random;
    private final Map<QueryMessage, Timer> putOff = new HashMap<>();
    private final Members members;
    private final String selfName;
    private final LamportClock clock = new LamportClock();
    private final LamportWindow<Long> seen;
    private final LogLimiter limiter;
    private final BiConsumer<QueryMessage, Bytes> acknowledger;
    private final Consumer<QueryMessage> internal;
    private final Consumer<QueryMessage> application;

    /** Queries before this time were received by an earlier run of this node. */
    private long firstTime;

    /**
     * Creates the state of one node.
     *
     * @param acknowledger sends an acknowledgement of a query
     * @param internal receives each query to serf itself
     * @param application receives each other query that this node should answer
     */
    public Queries(
            String selfName,
            EventLoop loop,
            RandomGenerator random,
            Members members,
            int buffer,
            LogLimiter limiter,
            BiConsumer<QueryMessage, Bytes> acknowledger,
            Consumer<QueryMessage> internal,
            Consumer<QueryMessage> application) {
        this.selfName = selfName;
        this.loop = loop;
        this.random = random;
        this.members = members;
        this.seen = new LamportWindow<>(buffer, id -> Long.BYTES);
        this.limiter = limiter;
        this.acknowledger = acknowledger;
        this.internal = internal;
        this.application = application;
    }

    public LamportClock clock() {
        return clock;
    }

    /**
     * Ignores queries that an earlier run of this node has received.
     *
     * @param time the time of the last one, 0 if there was none
     */
    public void resume(long time) {
        clock.witness(time);
        firstTime = time + 1;
    }

    /**
     * Handles a query.
     *
     * @return whether it is new and should be forwarded
     */
    public boolean receive(QueryMessage query) {
        clock.witness(query.time());
        if (Long.compareUnsigned(query.time(), firstTime) < 0) {
            return false;
        }
        if (seen.isTooOld(query.time(), clock)) {
            limiter.warn(
                    log,
                    "old query",
                    "",
                    "Ignored query {}: its time {} is too old, the clock is at {}",
                    query.name(),
                    Long.toUnsignedString(query.time()),
                    Long.toUnsignedString(clock.time()));
            return false;
        }
        if (!seen.add(query.time(), query.id())) {
            return false;
        }
        if (isForThisNode(query) && Address.isValidIp(query.ip())) {
            if (query.spreadNanos() > 0 && putOff.size() < MAX_PUT_OFF) {
                putOff(query, random.nextLong(query.spreadNanos()));
            } else {
                handle(query);
            }
        }
        return query.mayBePassedOn();
    }

    private void putOff(QueryMessage query, long nanos) {
        putOff.put(query, loop.schedule(nanos, () -> {
            putOff.remove(query);
            handle(query.after(nanos));
        }));
    }

    private void handle(QueryMessage query) {
        if (query.wantsAck()) {
            acknowledger.accept(query, QueryResponse.ack(query, selfName).encode());
        }
        (query.name().startsWith(INTERNAL) ? internal : application).accept(query);
    }

    /** Drops the queries that wait, because this node shuts down. */
    public void close() {
        putOff.values().forEach(Timer::cancel);
    }

    /** Remembers a query of this node that other nodes only should answer. */
    void skip(QueryMessage query) {
        clock.witness(query.time());
        seen.add(query.time(), query.id());
    }

    private boolean isForThisNode(QueryMessage query) {
        MemberRow self = members.get(selfName);
        try {
            return self != null && QueryFilter.decode(query.filters()).matches(selfName, self.tags());
        } catch (WireException malformed) {
            limiter.warn(log, "query filter", "", "Ignored query {}: {}", query.name(), malformed.getMessage());
            return false;
        }
    }
}
