package io.gossip.memberlist;

import io.gossip.internal.Internal;
import io.gossip.wire.Bytes;
import io.gossip.wire.Compound;
import io.gossip.wire.Message;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.IntSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Messages waiting to be gossiped, each until it has been sent often enough (protocol reference, section 11).
 *
 * <p>Messages sent least often go first, so that new ones overtake old ones; among these the longest, which fills
 * packets well; among these the newest. A named message replaces the queued one with the same name, because only the
 * latest statement about a node matters. A unique message replaces nothing. A plain message has a rule that selects the
 * plain messages it replaces.
 *
 * <p>The messages are stored in a search tree in exactly this order. Finding the longest message that was sent
 * {@code t} times and fits into {@code free} bytes is a single look-up: the first message at or after the position
 * {@code (t, free, newest)}. Every operation takes O(log n), except for adding a plain message, which applies the rule
 * to every queued plain message.
 */
@Internal
public final class BroadcastQueue {

    private final Function<Message, Bytes> encoder;
    private final int retransmitMultiplier;
    private final IntSupplier maxLength;
    private final IntSupplier nodes;
    private final Runnable onNews;
    private final TreeSet<Item> items = new TreeSet<>();
    private final Map<String, Item> named = new HashMap<>();

    /** Taken for the last time, into a packet that has not been sent yet. */
    private final Queue<Item> sentOften = new ArrayDeque<>();

    /** Plain messages with their payloads, in the order in which they were added. */
    private final Map<Item, Bytes> plain = new LinkedHashMap<>();

    private long nextSerial;
    private @Nullable Item newest;

    /** The last result of {@link #maxLength}; no queued message is longer. */
    private int longest = Integer.MAX_VALUE;

    /**
     * Creates an empty queue. May change in any release.
     *
     * @param encoder encodes messages as they appear in a packet
     * @param retransmitMultiplier see {@link MemberlistConfigBuilder#retransmitMultiplier}
     * @param maxLength longest message that fits into a packet; decreases when encryption is enabled
     * @param nodes size of the cluster
     * @param onNews called when a message is added
     */
    public BroadcastQueue(
            Function<Message, Bytes> encoder,
            int retransmitMultiplier,
            IntSupplier maxLength,
            IntSupplier nodes,
            Runnable onNews) {
        this.encoder = encoder;
        this.retransmitMultiplier = retransmitMultiplier;
        this.maxLength = maxLength;
        this.nodes = nodes;
        this.onNews = onNews;
    }

    /**
     * Queues a unique user message. Must be called on the node's event loop.
     *
     * @param payload the message
     * @param finished called exactly once, when the message has been sent often enough or was dropped
     * @return false if the message does not fit into a packet; it is not queued then, and {@code finished} is not
     *     called
     */
    public boolean add(Bytes payload, Runnable finished) {
        return add(null, new Message.User(payload), finished);
    }

    /**
     * Queues a named user message, which replaces the queued one with the same name. Must be called on the node's event
     * loop.
     *
     * @param name what the message is about
     * @param payload the message
     * @param finished called exactly once, when the message has been sent often enough, was replaced or was dropped
     * @return false if the message does not fit into a packet; it is not queued then, and {@code finished} is not
     *     called
     */
    public boolean add(String name, Bytes payload, Runnable finished) {
        return add(name, new Message.User(payload), finished);
    }

    /**
     * Queues a plain user message, which replaces the queued plain messages that it makes obsolete (section 11.2). Must
     * be called on the node's event loop.
     *
     * @param payload the message
     * @param replaces given the payload of a queued plain message, returns whether to replace it. Called before this
     *     method returns; must be quick. If it throws, this method throws the same, and nothing is queued or replaced
     * @param finished called exactly once, when the message has been sent often enough, was replaced or was dropped
     * @return false if the message does not fit into a packet; it is not queued then, and {@code finished} is not
     *     called
     */
    public boolean add(Bytes payload, Predicate<Bytes> replaces, Runnable finished) {
        Bytes message = encoder.apply(new Message.User(payload));
        if (!fits(message)) {
            return false;
        }
        List<Item> replaced = new ArrayList<>();
        plain.forEach((item, waiting) -> {
            if (replaces.test(waiting)) {
                replaced.add(item);
            }
        });
        Item item = new Item(null, message, nextSerial++, finished);
        replaced.forEach(plain::remove);
        plain.put(item, payload);
        put(item, replaced);
        return true;
    }

    /**
     * Queues any message. May change in any release.
     *
     * @param name unless it is null, the message replaces the queued one with the same name
     * @param message the message
     * @param finished as for the other methods
     * @return as for the other methods
     */
    public boolean add(@Nullable String name, Message message, Runnable finished) {
        return addEncoded(name, encoder.apply(message), finished);
    }

    /**
     * Queues a message that is already encoded. May change in any release.
     *
     * @param name unless it is null, the message replaces the queued one with the same name
     * @param message as it appears in a packet
     * @param finished as for the other methods
     * @return as for the other methods
     */
    public boolean addEncoded(@Nullable String name, Bytes message, Runnable finished) {
        if (!fits(message)) {
            return false;
        }
        Item item = new Item(name, message, nextSerial++, finished);
        Item replaced = name == null ? null : named.put(name, item);
        put(item, replaced == null ? List.of() : List.of(replaced));
        return true;
    }

    private boolean fits(Bytes message) {
        dropWhatFitsNoLonger();
        return message.length() <= longest;
    }

    private void put(Item item, List<Item> replaced) {
        items.add(item);
        newest = item;
        for (Item old : replaced) {
            if (items.remove(old)) {
                old.finished.run(); // otherwise packetSent() will call it
            }
        }
        onNews.run();
    }

    /**
     * Takes as many messages as fit into a packet and counts each of them as sent once. The caller must call
     * {@link #packetSent} after sending the packet. May change in any release.
     *
     * @param into receives the encoded messages
     * @param overhead additional bytes that each message needs
     * @param budget available bytes
     * @return bytes that are left
     */
    public int take(List<Bytes> into, int overhead, int budget) {
        dropWhatFitsNoLonger();
        int limit = retransmitLimit(retransmitMultiplier, nodes.getAsInt());
        int left = budget;
        List<Item> taken = new ArrayList<>();
        Iterator<Item> rest = from(0, left - overhead);
        while (into.size() < Compound.MAX_PARTS && left > overhead && rest.hasNext()) {
            Item item = rest.next();
            if (item.length > left - overhead) {
                rest = from(item.transmits, left - overhead); // this one does not fit, a shorter one may
                continue;
            }
            rest.remove();
            into.add(item.message);
            left -= overhead + item.length;
            item.transmits++;
            taken.add(item);
        }
        for (Item item : taken) {
            if (item.transmits < limit) {
                items.add(item);
            } else {
                sentOften.add(item);
            }
        }
        return left;
    }

    /**
     * How often a message is sent: {@code multiplier * ceil(log10(2 * nodes + 1))}.
     *
     * <p>memberlist does not double the number of nodes (protocol reference, section 10.4). With its limit, some node
     * in a cluster of eight receives only 95 of 100 messages by gossip, because each step of the logarithm comes too
     * late. Here the steps are at 5, 50 and 500 nodes. The price is 12 to 16 % more packets after an update, in clusters
     * of 5 to 9, 50 to 99 or 500 to 999 nodes.
     */
    static int retransmitLimit(int multiplier, int nodes) {
        int digits = 0; // of twice the nodes: the logarithm, without rounding errors
        for (long rest = 2L * nodes; rest > 0; rest /= 10) {
            digits++;
        }
        return multiplier * digits;
    }

    /**
     * The length of the longest message that waits. May change in any release.
     *
     * @return 0 if there is none
     */
    public int longestQueued() {
        int length = 0;
        for (Iterator<Item> rest = items.iterator(); rest.hasNext(); ) {
            Item first = rest.next(); // the longest of those that were sent equally often
            length = Math.max(length, first.length);
            rest = from(first.transmits + 1, Integer.MAX_VALUE);
        }
        return length;
    }

    /** Starts at the first message that was sent this many times and is not longer than this length. */
    private Iterator<Item> from(int transmits, int length) {
        return items.tailSet(new Item(transmits, length)).iterator();
    }

    /**
     * Reports the messages that were taken for the last time as finished. This must not happen earlier, because a
     * leaving node shuts down as soon as its leave message is finished. May change in any release.
     */
    public void packetSent() {
        for (Item item = sentOften.poll(); item != null; item = sentOften.poll()) {
            finish(item); // the callback may use this queue
        }
    }

    /**
     * Drops the messages sent most often until at most {@code max} are left. Must be called on the node's event loop.
     *
     * @param max how many messages to keep
     */
    public void prune(int max) {
        while (items.size() > max) {
            finish(items.pollLast());
        }
    }

    /**
     * Limits the queue by dropping the messages sent most often. If none has been sent yet, the message added last is
     * removed instead, as if it had never been added.
     *
     * @param max how many messages to keep
     * @return false if the message added last was removed
     */
    boolean keepWithin(int max) {
        if (items.size() > max && newest != null && items.last().transmits == 0) {
            items.remove(newest);
            plain.remove(newest);
            if (newest.name != null) {
                named.remove(newest.name, newest);
            }
            return false;
        }
        prune(max);
        return true;
    }

    /** Finishes the messages that were sent at least once, because no other node is left to receive them. May change in any release. */
    public void finishTold() {
        while (!items.isEmpty() && items.last().transmits > 0) {
            finish(items.pollLast());
        }
    }

    /**
     * Number of queued messages. Must be called on the node's event loop.
     *
     * @return 0 or more
     */
    public int size() {
        return items.size();
    }

    /** Drops messages that no longer fit into a packet, because they would stay in the queue forever. */
    private void dropWhatFitsNoLonger() {
        int before = longest;
        longest = maxLength.getAsInt();
        if (longest < before) {
            List<Item> tooLong =
                    items.stream().filter(item -> item.length > longest).toList();
            items.removeAll(tooLong);
            tooLong.forEach(this::finish);
        }
    }

    private void finish(Item item) {
        if (item.name != null) {
            named.remove(item.name, item);
        }
        plain.remove(item);
        item.finished.run();
    }

    /** One message; its sort order changes only while it is not in the tree. */
    private static final class Item implements Comparable<Item> {
        private final @Nullable String name;
        private final Bytes message;
        private final int length;
        private final long serial;
        private final Runnable finished;
        private int transmits;

        Item(@Nullable String name, Bytes message, long serial, Runnable finished) {
            this.name = name;
            this.message = message;
            this.length = message.length();
            this.serial = serial;
            this.finished = finished;
        }

        /** Creates a search key that precedes all messages sent this many times and not longer than this length. */
        Item(int transmits, int length) {
            this.name = null;
            this.message = Bytes.EMPTY;
            this.length = length;
            this.serial = Long.MAX_VALUE;
            this.finished = () -> {};
            this.transmits = transmits;
        }

        @Override
        public int compareTo(Item other) {
            if (transmits != other.transmits) {
                return Integer.compare(transmits, other.transmits);
            }
            if (length != other.length) {
                return Integer.compare(other.length, length);
            }
            return Long.compare(other.serial, serial);
        }
    }
}
