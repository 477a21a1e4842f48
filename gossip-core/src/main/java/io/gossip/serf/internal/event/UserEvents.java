package io.gossip.serf.internal.event;

import io.gossip.runtime.LogLimiter;
import io.gossip.serf.SerfConfig;
import io.gossip.serf.UserEvent;
import io.gossip.serf.internal.message.LamportClock;
import io.gossip.serf.internal.message.LamportWindow;
import io.gossip.serf.internal.message.PushPullState;
import io.gossip.serf.internal.message.UserEventMessage;
import io.gossip.wire.Bytes;
import io.gossip.wire.WireException;
import io.gossip.wire.WireException.Reason;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends user events, passes new ones to the application, and remembers them to detect duplicates and for push/pulls (serf protocol
 * reference, sections 5.2 and 7).
 */
public final class UserEvents {

    private static final Logger log = LoggerFactory.getLogger(UserEvents.class);

    /** Most bytes of name and payload together. Senders allow no more (section 7.1). */
    static final int MAX_BYTES = 9216;

    /** Most bytes of the events in a push/pull, with the {@linkplain LamportWindow#OVERHEAD overhead} of each. */
    static final int MAX_SHARED_BYTES = 1 << 20;

    /**
     * How much longer events are remembered than they are sent in push/pulls. A member that was frozen gets what it has missed from several
     * senders in any order.
     */
    static final int LONGER = 16;

    private final LamportClock clock = new LamportClock();
    private final int buffer;
    private final LamportWindow<PushPullState.Event> seen;
    private final LogLimiter limiter;
    private final BooleanSupplier admits;
    private final Predicate<UserEvent> application;

    /** Events before this time are older than this node's membership. */
    private long firstTime;

    private long keptSince;

    /**
     * Creates the state of one node.
     *
     * @param buffer see {@link SerfConfig.Builder#eventBuffer}
     * @param admits see {@code MessageListeners.admits}
     * @param application receives each event once; returns false if it has no room for it
     */
    public UserEvents(int buffer, LogLimiter limiter, BooleanSupplier admits, Predicate<UserEvent> application) {
        this.buffer = buffer;
        this.seen = new LamportWindow<>(buffer * LONGER, PushPullState.Event::length);
        this.limiter = limiter;
        this.admits = admits;
        this.application = application;
    }

    public LamportClock clock() {
        return clock;
    }

    /** The time up to which events are older than this node's membership; 0 if none are. */
    public long past() {
        return firstTime == 0 ? 0 : firstTime - 1;
    }

    /**
     * Ignores events of the past: this node has just joined the cluster of another one.
     *
     * @param time the other node's event clock
     */
    public void joined(long time) {
        if (Long.compareUnsigned(time, firstTime) > 0) {
            firstTime = time;
        }
    }

    /**
     * Creates an event and passes it to the application.
     *
     * @return the encoded event, to be sent to all other members
     */
    Bytes create(String name, Bytes payload, boolean coalesce) {
        UserEventMessage event = new UserEventMessage(clock.time(), name, payload, coalesce);
        accept(event);
        return event.encode();
    }

    /**
     * Handles an event.
     *
     * @return whether it is new and should be forwarded
     * @throws WireException if it is larger than any sender allows, or its time is implausible; it is then ignored
     */
    public boolean receive(UserEventMessage event) throws WireException {
        check(event);
        return accept(event);
    }

    /** Rejects an event that is too large, or whose time is implausible. */
    void check(UserEventMessage event) throws WireException {
        int length = remembered(event).length();
        if (length > MAX_BYTES) {
            throw new WireException(
                    Reason.TOO_LARGE, "a user event of " + length + " bytes; at most " + MAX_BYTES + " are allowed");
        }
        clock.check(event.time());
    }

    /** Handles an event that has been {@linkplain #check checked}, and returns whether it is new. */
    boolean accept(UserEventMessage event) {
        clock.witness(event.time());
        if (Long.compareUnsigned(event.time(), firstTime) < 0) {
            return false;
        }
        if (seen.isTooOld(event.time(), clock)) {
            dropped(event);
            limiter.warn(
                    log,
                    "old event",
                    "",
                    "Ignored user event {}: its time {} is too old, the clock is at {}",
                    event.name(),
                    Long.toUnsignedString(event.time()),
                    Long.toUnsignedString(clock.time()));
            return false;
        }
        if (!seen.contains(event.time(), remembered(event)) && !admits.getAsBoolean()) {
            return false; // not remembered, so that its author or a push/pull can bring it again
        }
        if (!seen.add(event.time(), remembered(event))) {
            if (!seen.contains(event.time(), remembered(event))) {
                dropped(event);
            }
            return false;
        }
        if (!application.test(new UserEvent(event.name(), event.payload(), event.time(), event.coalesce()))) {
            dropped(event);
        }
        return true;
    }

    private void dropped(UserEventMessage event) {
        if (Long.compareUnsigned(event.time(), keptSince) >= 0) {
            keptSince = event.time() + 1;
        }
    }

    private static PushPullState.Event remembered(UserEventMessage event) {
        return new PushPullState.Event(event.name(), event.payload());
    }

    /** Whether an event of that time is remembered. */
    public boolean remembers(long time) {
        return seen.remembers(time);
    }

    /** No event of this time or a later one has been dropped, whether for its age or for lack of room. */
    long keptSince() {
        return keptSince;
    }

    /** The last events, for a push/pull. */
    public List<PushPullState.Events> remembered() {
        Deque<PushPullState.Events> last = new ArrayDeque<>();
        int room = MAX_SHARED_BYTES;
        for (Map.Entry<Long, Set<PushPullState.Event>> slot :
                seen.last(buffer).descendingMap().entrySet()) {
            for (PushPullState.Event event : slot.getValue()) {
                room -= event.length() + LamportWindow.OVERHEAD;
            }
            if (room < 0) {
                break;
            }
            last.addFirst(new PushPullState.Events(slot.getKey(), List.copyOf(slot.getValue())));
        }
        return List.copyOf(last);
    }
}
