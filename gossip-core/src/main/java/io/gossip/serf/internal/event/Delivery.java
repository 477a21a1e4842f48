package io.gossip.serf.internal.event;

import io.gossip.runtime.Printable;
import io.gossip.serf.internal.message.BatchReceipt;
import io.gossip.wire.Bytes;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** User events that this node has sent together, until each member has confirmed them or has been given up. */
final class Delivery {

    final List<Bytes> messages = new ArrayList<>();

    /** The members that were sent a packet and have not confirmed it. */
    final Set<String> unconfirmed = new HashSet<>();

    long sentNanos;

    /** The number of the batch in the packets; null if the events are too long for a packet. */
    @Nullable
    Long number;

    /** When the last of the packets left, which takes a while in a large cluster; null until then. */
    @Nullable
    Long leftNanos;

    /** The Lamport time of the first event. */
    final long time;

    private final List<Consumer<@Nullable String>> finished = new ArrayList<>();

    /** How many members have missed the packet and get the events over a stream. */
    private int streams;

    /** Why a live member did not get them. */
    private @Nullable String failure;

    /** Creates a delivery that has no events yet. */
    Delivery(long time) {
        this.time = time;
    }

    /**
     * Adds an event.
     *
     * @param done receives null when all members have the event, apart from those that have failed; or why one does not have it
     */
    void add(Bytes message, Consumer<@Nullable String> done) {
        messages.add(message);
        finished.add(done);
    }

    /** A member will get the events over a stream. */
    void streamAdded() {
        streams++;
    }

    /** A member has confirmed the events that it got over a stream, or has been given up. */
    void streamEnded() {
        streams--;
        completeIfConfirmed();
    }

    /** A member has confirmed the events, but may have dropped them. */
    void confirmedBy(BatchReceipt receipt) {
        if (Long.compareUnsigned(time, receipt.oldest()) < 0) {
            failedFor(
                    receipt.from(),
                    "may have dropped the user event: too many were waiting for a listener, or it arrived after too many newer ones");
        }
    }

    /** A live member does not get the events. */
    void failedFor(String member, String why) {
        failure = Printable.of(member) + " " + why
                + ". Look at its log and its network, then send the event again if the other members may get it twice";
    }

    /** Reports the result if each member has confirmed the events or has been given up. */
    void completeIfConfirmed() {
        if (unconfirmed.isEmpty() && streams == 0) {
            List<Consumer<@Nullable String>> waiting = List.copyOf(finished);
            finished.clear(); // a member that joins now still gets the events
            waiting.forEach(done -> done.accept(failure));
        }
    }
}
