package io.gossip.serf;

import io.gossip.memberlist.MemberlistMetrics;
import io.gossip.memberlist.NodeDelegate;
import io.gossip.runtime.Printable;
import io.gossip.serf.internal.event.EventSender;
import io.gossip.serf.internal.event.IncomingBatches;
import io.gossip.serf.internal.event.UserEvents;
import io.gossip.serf.internal.member.DirectAnnouncer;
import io.gossip.serf.internal.member.MemberLifecycle;
import io.gossip.serf.internal.member.MemberRow;
import io.gossip.serf.internal.member.Members;
import io.gossip.serf.internal.message.Batch;
import io.gossip.serf.internal.message.BatchReceipt;
import io.gossip.serf.internal.message.Broadcasts;
import io.gossip.serf.internal.message.JoinIntent;
import io.gossip.serf.internal.message.LamportClock;
import io.gossip.serf.internal.message.LeaveIntent;
import io.gossip.serf.internal.message.PushPullState;
import io.gossip.serf.internal.message.QueryMessage;
import io.gossip.serf.internal.message.QueryResponse;
import io.gossip.serf.internal.message.Relay;
import io.gossip.serf.internal.message.SerfMessage;
import io.gossip.serf.internal.message.UserEventMessage;
import io.gossip.serf.internal.message.VersionMessage;
import io.gossip.serf.internal.query.MergeDetector;
import io.gossip.serf.internal.query.PendingQueries;
import io.gossip.serf.internal.query.Queries;
import io.gossip.wire.Address;
import io.gossip.wire.Bytes;
import io.gossip.wire.WireException;
import io.gossip.wire.WireException.Reason;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Connects serf to memberlist: dispatches incoming user messages, and adds serf's state to push/pulls (serf protocol reference, section 4).
 *
 * <p>New gossip messages are forwarded as the bytes that were received, so that fields unknown to this version are kept.
 */
final class SerfDelegate implements NodeDelegate {

    private static final Logger log = LoggerFactory.getLogger(SerfDelegate.class);

    private final Supplier<Bytes> meta;
    private final LamportClock clock;
    private final Members members;
    private final MemberLifecycle lifecycle;
    private final UserEvents userEvents;
    private final Queries queries;
    private final PendingQueries pendingQueries;
    private final Broadcasts broadcasts;
    private final EventSender direct;
    private final IncomingBatches batches;
    private final DirectAnnouncer directAnnouncer;
    private final MergeDetector mergeDetector;
    private final BiConsumer<Address, Bytes> sender;
    private final VersionMessage.Receiver attachments;
    private final MemberlistMetrics metrics;
    private final boolean replays;

    /** Whether this run of the node has been in a cluster with others. */
    private boolean hasJoined;

    /** Whether the push/pulls that are joins were started before that. */
    private boolean joining;

    /**
     * Creates the delegate of one node.
     *
     * @param meta returns the encoded tags of this node
     * @param sender sends a message to one address
     * @param replays whether this node gets the events that were sent before it joins
     */
    SerfDelegate(
            Supplier<Bytes> meta,
            LamportClock clock,
            Members members,
            MemberLifecycle lifecycle,
            UserEvents userEvents,
            Queries queries,
            PendingQueries pendingQueries,
            Broadcasts broadcasts,
            EventSender direct,
            IncomingBatches batches,
            DirectAnnouncer directAnnouncer,
            MergeDetector mergeDetector,
            BiConsumer<Address, Bytes> sender,
            VersionMessage.Receiver attachments,
            MemberlistMetrics metrics,
            boolean replays) {
        this.meta = meta;
        this.clock = clock;
        this.members = members;
        this.lifecycle = lifecycle;
        this.userEvents = userEvents;
        this.queries = queries;
        this.pendingQueries = pendingQueries;
        this.broadcasts = broadcasts;
        this.direct = direct;
        this.batches = batches;
        this.directAnnouncer = directAnnouncer;
        this.mergeDetector = mergeDetector;
        this.sender = sender;
        this.attachments = attachments;
        this.metrics = metrics;
        this.replays = replays;
    }

    boolean hasJoined() {
        return hasJoined;
    }

    @Override
    public Bytes meta() {
        return meta.get();
    }

    @Override
    public void messageReceived(Bytes payload) throws WireException {
        if (payload.isEmpty()) {
            return;
        }
        metrics.messageReceived(payload.length());
        SerfMessage message = SerfMessage.decode(payload);
        if (message instanceof JoinIntent intent) {
            clock.check(intent.time());
            passOn(Broadcasts.Kind.INTENT, payload, lifecycle.joinIntent(intent));
        } else if (message instanceof LeaveIntent intent) {
            clock.check(intent.time());
            passOn(Broadcasts.Kind.INTENT, payload, lifecycle.leaveIntent(intent));
        } else if (message instanceof UserEventMessage event) {
            if (batches.takesSingleEvent()) {
                passOn(Broadcasts.Kind.EVENT, payload, userEvents.receive(event));
            }
        } else if (message instanceof QueryMessage query) {
            queries.clock().check(query.time());
            passOn(Broadcasts.Kind.QUERY, payload, queries.receive(query));
        } else if (message instanceof QueryResponse response) {
            if (!pendingQueries.responded(response)) {
                log.debug("Ignored a late or unexpected answer of {} to a query", Printable.of(response.from()));
            }
        } else if (message instanceof Relay relay) {
            relay(relay);
        } else if (message instanceof Batch batch) {
            batches.receive(batch);
        } else if (message instanceof BatchReceipt receipt) {
            if (receipt.number() == DirectAnnouncer.LEAVE) {
                directAnnouncer.confirmed(receipt.from());
            } else {
                direct.confirmed(receipt);
            }
        } else if (message instanceof VersionMessage version) {
            attachments.receive(version);
        }
    }

    @Override
    public Bytes localState(boolean join) {
        if (join) {
            joining = !hasJoined;
        }
        Map<String, Long> statusTimes = new LinkedHashMap<>();
        List<String> left = new ArrayList<>();
        for (MemberRow row : members.rows()) {
            if (row.secret()) {
                continue;
            }
            // Omit members that are leaving: a Go node that knew the time of the leave intent would ignore the intent
            // itself.
            if (row.status() != MemberStatus.LEAVING) {
                statusTimes.put(row.name, row.statusTime());
            }
            if (row.status() == MemberStatus.LEFT) {
                left.add(row.name);
            }
        }
        return new PushPullState(
                        clock.time(),
                        statusTimes,
                        left,
                        userEvents.clock().time(),
                        userEvents.remembered(),
                        queries.clock().time(),
                        mergeDetector.origin())
                .encode();
    }

    /**
     * Merges the state without forwarding any of it: a push/pull only fills in what gossip has missed (section 4.4). If a part is refused, such
     * as an event that is too large, all others are merged before the exception is thrown.
     */
    @Override
    public void mergeRemoteState(Bytes bytes, boolean join) throws WireException {
        PushPullState state = PushPullState.decode(bytes);
        boolean first = join && joining;
        // A node that is restarted before the others notice may get their state without a join.
        boolean skipsPast = !replays && (join ? joining : !hasJoined);
        hasJoined = true;
        mergeDetector.compare(state.origin());
        List<WireException> refused = new ArrayList<>();
        merge(refused, () -> witness(clock, state.memberTime(), first));
        merge(refused, () -> {
            witness(userEvents.clock(), state.eventTime(), first);
            if (skipsPast) {
                userEvents.joined(state.eventTime());
            }
        });
        merge(refused, () -> witness(queries.clock(), state.queryTime(), first));
        // Members that left come first. Use one later than their status time, because the time of the leave intent is
        // not sent.
        Set<String> left = new LinkedHashSet<>(state.leftMembers());
        for (String name : left) {
            merge(refused, () -> {
                long time = state.statusTimes().getOrDefault(name, 0L);
                clock.check(time);
                lifecycle.leaveIntent(new LeaveIntent(time + 1, name, false));
            });
        }
        state.statusTimes().forEach((name, time) -> {
            if (!left.contains(name)) {
                merge(refused, () -> {
                    clock.check(time);
                    lifecycle.intentHeardOf(name, time);
                });
            }
        });
        mergeEvents(refused, state.events());
        if (!refused.isEmpty()) {
            throw refused.get(0);
        }
    }

    /** In the order of their times, which is not that of the ring. */
    private void mergeEvents(List<WireException> refused, List<PushPullState.Events> slots) {
        List<PushPullState.Events> ordered = new ArrayList<>(slots);
        ordered.sort((one, other) -> Long.compareUnsigned(one.time(), other.time()));
        for (PushPullState.Events slot : ordered) {
            for (PushPullState.Event event : slot.events()) {
                if (batches.isBusy()) {
                    return; // the next push/pull brings the others again
                }
                merge(
                        refused,
                        () -> userEvents.receive(
                                new UserEventMessage(slot.time(), event.name(), event.payload(), false)));
            }
        }
    }

    /** A part of a push/pull. */
    private interface Part {
        void merge() throws WireException;
    }

    private static void merge(List<WireException> refused, Part part) {
        try {
            part.merge();
        } catch (WireException e) {
            refused.add(e);
        }
    }

    /** Forwards a message if it is new. One that arrived compressed, or in a packet larger than this node sends, may not fit. */
    private void passOn(Broadcasts.Kind kind, Bytes message, boolean isNew) throws WireException {
        if (isNew && !broadcasts.add(kind, message)) {
            throw new WireException(
                    Reason.TOO_LARGE,
                    "a serf message of " + message.length() + " bytes is too long to be forwarded in a packet");
        }
    }

    private void relay(Relay relay) {
        if (Address.isValidIp(relay.ip()) && !relay.message().isEmpty()) {
            sender.accept(Address.of(relay.ip(), relay.port()), relay.message());
        }
    }

    /**
     * Moves the clock to the other node's time if it is behind.
     *
     * @param first whether this node has just joined, and therefore takes over whatever time its cluster has
     */
    private static void witness(LamportClock clock, long time, boolean first) throws WireException {
        if (time != 0) {
            if (!first) {
                clock.check(time - 1);
            }
            clock.witness(time - 1);
        }
    }
}
