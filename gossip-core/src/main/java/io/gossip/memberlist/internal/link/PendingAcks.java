package io.gossip.memberlist.internal.link;

import io.gossip.wire.Message;
import io.gossip.wire.Message.Ack;
import io.gossip.wire.Message.Nack;
import java.util.HashMap;
import java.util.Map;
import java.util.random.RandomGenerator;

/**
 * The pings that wait for an ack, by sequence number.
 *
 * <p>An ack is identified by its sequence number only, not by its source address: behind NAT, for example in a
 * container with published ports, a node answers from a different port than it announces. Therefore only the receivers
 * of a ping can know its number: it has 32 bits from a secure random source, and becomes invalid when the ping ends
 * (protocol reference, section 18.4).
 *
 * <p>Go counts the number up, so an attacker can guess it and keep a dead node alive with forged acks.
 */
public final class PendingAcks {

    /** Waits for the ack to one ping, and removes itself on timeout at the latest. */
    public interface Listener {

        /** The ping was answered, directly or through a helper. */
        void acked(Ack ack);

        /** A helper reports that it received no ack. */
        default void nacked() {}
    }

    private final RandomGenerator random;
    private final Map<Long, Listener> listeners = new HashMap<>();

    /**
     * Creates an empty table.
     *
     * @param random generates the numbers; must be unpredictable if attackers can send packets to this node
     */
    public PendingAcks(RandomGenerator random) {
        this.random = random;
    }

    /** Creates a number that no waiting ping uses. */
    public long newNumber() {
        long number;
        do {
            number = random.nextInt() & Message.MAX_UINT32;
        } while (listeners.containsKey(number));
        return number;
    }

    public void register(long sequence, Listener listener) {
        listeners.put(sequence, listener);
    }

    public void remove(long sequence) {
        listeners.remove(sequence);
    }

    /** Number of pings that wait for an ack. */
    public int size() {
        return listeners.size();
    }

    public void acked(Ack ack) {
        Listener listener = listeners.get(ack.sequence());
        if (listener != null) {
            listener.acked(ack);
        }
    }

    public void nacked(Nack nack) {
        Listener listener = listeners.get(nack.sequence());
        if (listener != null) {
            listener.nacked();
        }
    }
}
