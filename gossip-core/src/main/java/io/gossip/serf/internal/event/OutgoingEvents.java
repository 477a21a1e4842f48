package io.gossip.serf.internal.event;

import io.gossip.memberlist.internal.MemberlistLayer;
import io.gossip.runtime.EventLoop;
import io.gossip.serf.internal.listener.MessageListeners;
import io.gossip.serf.internal.member.DirectRecipients;
import io.gossip.serf.internal.message.Broadcasts;
import io.gossip.serf.internal.message.UserEventMessage;
import io.gossip.wire.Bytes;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * User events of this node that wait until the cluster can take them. An event gets its Lamport time when it is sent, because receivers
 * ignore events that are much older than the newest one: Go nodes those that are more than 512 steps behind.
 *
 * <p>In a cluster with Go nodes, an event is both sent directly and gossiped. Gossip alone can miss a member, above all while transmissions
 * go to one that has just died. But it makes up for lost packets to Go nodes, and slows this node to the pace at which they forward events.
 */
public final class OutgoingEvents {

    /** How many events this node gossips at a time: about what Go nodes can pass on within a second. */
    private static final int GOSSIPED_AT_ONCE = 32;

    /** How many events of all nodes may wait for gossip, before this node sends only one at a time. */
    private static final int MAX_GOSSIPED = 256;

    private static final String DROPPED = "the user event was dropped before it had been gossiped often enough, because"
            + " too many messages are waiting (Serf.queues). Some members may not have it: send it again when there are fewer";

    private record Event(String name, Bytes payload, boolean coalesce, Consumer<@Nullable String> sent) {}

    /** Waits for two results, and then reports the first failure, if any. */
    private static final class CombinedResult implements Consumer<@Nullable String> {
        private final Consumer<@Nullable String> done;
        private int pending = 2;
        private @Nullable String failure;

        private CombinedResult(Consumer<@Nullable String> done) {
            this.done = done;
        }

        @Override
        public void accept(@Nullable String result) {
            if (failure == null) {
                failure = result;
            }
            if (--pending == 0) {
                done.accept(failure);
            }
        }
    }

    private final EventLoop loop;
    private final UserEvents events;
    private final BooleanSupplier busy;
    private final MemberlistLayer memberlist;
    private final DirectRecipients recipients;
    private final EventSender direct;
    private final Broadcasts gossip;
    private final int max;
    private final Deque<Event> waiting = new ArrayDeque<>();
    private int gossiped;
    private boolean pausing;

    /**
     * Creates an empty queue.
     *
     * @param busy whether events must wait, because this node's listeners have enough to do or it is still joining
     * @param max how many events may wait
     */
    public OutgoingEvents(
            EventLoop loop,
            UserEvents events,
            BooleanSupplier busy,
            MemberlistLayer memberlist,
            DirectRecipients recipients,
            EventSender direct,
            Broadcasts gossip,
            int max) {
        this.loop = loop;
        this.events = events;
        this.busy = busy;
        this.memberlist = memberlist;
        this.recipients = recipients;
        this.direct = direct;
        this.gossip = gossip;
        this.max = max;
    }

    /**
     * Sends an event as soon as possible.
     *
     * @param sent receives null when all members should have it, or why one does not have it
     * @throws IllegalArgumentException if it is too long
     * @throws RejectedExecutionException if too many events are waiting
     */
    public void send(String name, Bytes payload, boolean coalesce, Consumer<@Nullable String> sent) {
        int length = UserEventMessage.longest(name, payload);
        if (length > Math.min(memberlist.longestMessage(), UserEvents.MAX_BYTES)) {
            throw new IllegalArgumentException("the event '" + name + "' takes " + length
                    + " bytes, which do not fit into a packet: there is room for " + memberlist.longestMessage());
        }
        if (waiting.size() >= max) {
            throw new RejectedExecutionException(
                    max + " user events are waiting to be sent. Wait for the futures of earlier ones");
        }
        waiting.add(new Event(name, payload, coalesce, sent));
        sendMore();
    }

    /** Sends waiting events while there is room. */
    public void sendMore() {
        if (waiting.isEmpty() || pausing) {
            return;
        }
        boolean directly = recipients.isDirect();
        boolean byGossip = recipients.needsGossip();
        while (!waiting.isEmpty() && !pausing) {
            if (busy.getAsBoolean()) {
                pausing = true;
                loop.schedule(MessageListeners.PAUSE_NANOS, () -> {
                    pausing = false;
                    sendMore();
                });
                return;
            }
            long time = events.clock().time();
            if ((directly && !direct.hasRoom(time)) || (byGossip && isGossipBusy())) {
                return;
            }
            Event event = waiting.remove();
            Bytes message = events.create(event.name, event.payload, event.coalesce);
            Consumer<@Nullable String> sent = directly && byGossip ? new CombinedResult(event.sent) : event.sent;
            if (directly) {
                direct.add(time, message, sent);
            }
            if (byGossip) {
                gossip(message, sent);
            } else {
                memberlist.metrics().messageSent(message.length()); // gossip counts its own messages
            }
        }
    }

    private boolean isGossipBusy() {
        return gossiped >= GOSSIPED_AT_ONCE || (gossiped > 0 && gossip.depth(Broadcasts.Kind.EVENT) >= MAX_GOSSIPED);
    }

    private void gossip(Bytes message, Consumer<@Nullable String> sent) {
        gossiped++;
        gossip.add(Broadcasts.Kind.EVENT, message, () -> {
            gossiped--;
            sent.accept(gossip.isDropping() ? DROPPED : null);
            loop.execute(this::sendMore); // not now: a packet is being sent
        });
    }
}
