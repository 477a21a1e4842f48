package io.gossip.serf.internal.event;

import io.gossip.memberlist.internal.spread.DirectSender;
import io.gossip.runtime.EventLoop;
import io.gossip.runtime.Timer;
import io.gossip.runtime.internal.Tasks;
import io.gossip.serf.internal.listener.MessageListeners;
import io.gossip.serf.internal.member.DirectRecipients;
import io.gossip.serf.internal.member.MemberRow;
import io.gossip.serf.internal.member.Members;
import io.gossip.serf.internal.message.Batch;
import io.gossip.serf.internal.message.BatchReceipt;
import io.gossip.serf.internal.message.Broadcasts;
import io.gossip.serf.internal.message.LamportWindow;
import io.gossip.serf.internal.message.SerfMessage;
import io.gossip.serf.internal.message.UserEventMessage;
import io.gossip.wire.Bytes;
import io.gossip.wire.WireException;
import java.util.ArrayDeque;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Queue;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Passes on the events of each {@link Batch} as fast as the listeners take them, and confirms the batch after its last event. Slow listeners
 * therefore slow the author, and lose nothing.
 *
 * <p>Only the latest batch of each author waits here. The author repeats the others, because they are not confirmed.
 */
public final class IncomingBatches {

    /** How many bytes of events may wait, apart from the batch that is next. */
    private static final int MAX_BYTES = 4 << 20;

    /** How many batches may wait. */
    private static final int MAX_AUTHORS = 256;

    private record Event(UserEventMessage message, Bytes encoded) {}

    private record Waiting(Batch batch, Queue<Event> events, int bytes) {}

    private final EventLoop loop;
    private final UserEvents events;
    private final BooleanSupplier busy;
    private final Members members;
    private final DirectRecipients recipients;
    private final DirectSender direct;
    private final Broadcasts gossip;

    /** By author, in the order of arrival. */
    private final Map<String, Waiting> waiting = new LinkedHashMap<>();

    private int waitingBytes;
    private @Nullable Timer pause;

    /** {@code busy} says whether the listeners have enough to do. */
    public IncomingBatches(
            EventLoop loop,
            UserEvents events,
            BooleanSupplier busy,
            Members members,
            DirectRecipients recipients,
            DirectSender direct,
            Broadcasts gossip) {
        this.loop = loop;
        this.events = events;
        this.busy = busy;
        this.members = members;
        this.recipients = recipients;
        this.direct = direct;
        this.gossip = gossip;
    }

    /**
     * Handles a batch.
     *
     * @throws WireException if it contains anything but valid events; all of it is then ignored
     */
    public void receive(Batch batch) throws WireException {
        if (batch.messages().isEmpty()) {
            confirm(batch); // it belongs to a leave, which does not wait for listeners
            return;
        }
        Waiting arrived = decode(batch);
        remove(batch.from());
        if (waiting.isEmpty() || (waiting.size() < MAX_AUTHORS && waitingBytes + arrived.bytes <= MAX_BYTES)) {
            waiting.put(batch.from(), arrived);
            waitingBytes += arrived.bytes;
        }
        deliver();
    }

    /** Whether the listeners have enough to do, so that this node should take no event that will come again. */
    public boolean isBusy() {
        return busy.getAsBoolean();
    }

    /** Whether to take an event that arrives alone. Without gossip it was relayed, and its author repeats it until it is confirmed. */
    public boolean takesSingleEvent() {
        return !isBusy() || recipients.needsGossip();
    }

    public void close() {
        Tasks.cancel(pause);
    }

    private Waiting decode(Batch batch) throws WireException {
        Queue<Event> decoded = new ArrayDeque<>();
        int bytes = 0;
        for (Bytes encoded : batch.messages()) {
            if (encoded.isEmpty() || !(SerfMessage.decode(encoded) instanceof UserEventMessage message)) {
                throw new WireException(WireException.Reason.MALFORMED, "a batch with something other than events");
            }
            events.check(message);
            decoded.add(new Event(message, encoded));
            bytes += encoded.length() + LamportWindow.OVERHEAD;
        }
        return new Waiting(batch, decoded, bytes);
    }

    private void deliver() {
        boolean forward = recipients.needsGossip();
        while (!waiting.isEmpty()) {
            Waiting first = waiting.values().iterator().next();
            while (!first.events.isEmpty()) {
                if (busy.getAsBoolean()) {
                    deliverLater();
                    return;
                }
                Event event = first.events.remove();
                if (events.accept(event.message) && forward) {
                    gossip.add(Broadcasts.Kind.EVENT, event.encoded);
                }
            }
            remove(first.batch.from());
            confirm(first.batch);
        }
    }

    private void confirm(Batch batch) {
        MemberRow author = members.get(batch.from());
        if (author != null) {
            BatchReceipt receipt = new BatchReceipt(members.selfName(), batch.number(), events.keptSince());
            direct.send(author.node().address(), receipt.encode());
        }
    }

    private void deliverLater() {
        if (pause == null) {
            pause = loop.schedule(MessageListeners.PAUSE_NANOS, () -> {
                pause = null;
                deliver();
            });
        }
    }

    private void remove(String author) {
        Waiting removed = waiting.remove(author);
        if (removed != null) {
            waitingBytes -= removed.bytes;
        }
    }
}
