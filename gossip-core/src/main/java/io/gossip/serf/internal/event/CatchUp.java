package io.gossip.serf.internal.event;

import io.gossip.memberlist.internal.spread.DirectSender;
import io.gossip.runtime.EventLoop;
import io.gossip.runtime.LogLimiter;
import io.gossip.runtime.Printable;
import io.gossip.serf.SerfConfig;
import io.gossip.serf.internal.member.MemberRow;
import io.gossip.serf.internal.member.Members;
import io.gossip.serf.internal.message.Batch;
import io.gossip.serf.internal.message.BatchReceipt;
import io.gossip.serf.internal.message.Relay;
import io.gossip.wire.Address;
import io.gossip.wire.Bytes;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.LongSupplier;
import java.util.random.RandomGenerator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends members the user events of this node that they have missed, over one stream after another. A member that confirms none for a minute
 * does not get them, and their futures fail.
 *
 * <p>The author waits for a member that is {@link #MAX_MISSED} events behind only while that member keeps confirming,
 * so that one hanging listener does not stop the cluster.
 */
final class CatchUp {

    private static final Logger log = LoggerFactory.getLogger(CatchUp.class);

    /** How many events one stream carries. Repeated ones carry fewer and fewer, so that slow listeners can confirm them in time. */
    private static final int MAX_IN_STREAM = 256;

    /** How many members may have a stream to confirm, which limits the connections when a part of a large cluster falls silent. */
    private static final int MAX_AT_ONCE = 256;

    /** How many events are kept for a member. */
    static final int MAX_MISSED = 4096;

    /** How long a member may take to confirm what it got over a stream. */
    private static final int INTERVALS_FOR_STREAM = 10;

    /** After so many streams without an answer, a minute on a local network, its confirmations probably do not arrive. */
    private static final int MAX_STREAMS = 30;

    /** For how many streams the author waits for a member that has confirmed an earlier one. */
    private static final int STREAMS_FOR_SLOW = 10;

    /** How many others forward what a member has not confirmed. */
    private static final int HELPERS = 3;

    /** What a member has missed. */
    private static final class Missed {
        private final Deque<Delivery> all = new ArrayDeque<>();
        private int messages;

        /**
         * How many of these each unconfirmed stream has carried, by its number. On a slow link, the receipt for a stream
         * arrives after the stream has been repeated.
         */
        private final Map<Long, Integer> streams = new HashMap<>();

        private long streamNanos;

        private boolean hasConfirmed;

        /** Whether it seems to be slow rather than stuck. The author waits for a slow member, and leaves a stuck one behind. */
        private boolean follows() {
            return streams.size() <= (hasConfirmed ? STREAMS_FOR_SLOW : 1);
        }

        /** Removes the first ones, and forgets the streams that began with them. */
        private void remove(int count) {
            streams.clear();
            for (int left = count; left > 0; left--) {
                Delivery first = all.removeFirst();
                messages -= first.messages.size();
                first.streamEnded();
            }
        }
    }

    private final String selfName;
    private final EventLoop loop;
    private final Members members;
    private final LogLimiter limiter;
    private final RandomGenerator random;
    private final DirectSender direct;
    private final LongSupplier numbers;
    private final long streamLimitNanos;
    private final Map<String, Missed> behind = new HashMap<>();

    /**
     * Creates an instance for one node.
     *
     * @param random chooses the members that forward events
     * @param direct sends the events
     * @param numbers returns the number of the next {@link Batch}
     */
    CatchUp(
            SerfConfig config,
            EventLoop loop,
            Members members,
            LogLimiter limiter,
            RandomGenerator random,
            DirectSender direct,
            LongSupplier numbers) {
        this.selfName = config.memberlist().name();
        this.loop = loop;
        this.members = members;
        this.limiter = limiter;
        this.random = random;
        this.direct = direct;
        this.numbers = numbers;
        this.streamLimitNanos =
                INTERVALS_FOR_STREAM * config.memberlist().gossip().interval().toNanos();
    }

    /** Whether no member has missed anything. */
    boolean isDone() {
        return behind.isEmpty();
    }

    /** Whether all slow members can take a further event. */
    boolean hasRoom() {
        for (Missed missed : behind.values()) {
            if (missed.messages >= MAX_MISSED && missed.follows()) {
                return false;
            }
        }
        return true;
    }

    /** Whether a member has missed something and does not have it yet. */
    boolean isBehind(String member) {
        return behind.containsKey(member);
    }

    List<String> membersBehind() {
        return List.copyOf(behind.keySet());
    }

    /** A member has missed events. They are sent by {@link #send}. */
    void add(String member, Delivery events) {
        Missed missed = behind.computeIfAbsent(member, late -> new Missed());
        if (missed.messages >= MAX_MISSED && !missed.follows()) {
            events.failedFor(
                    member,
                    "has confirmed none of the last " + MAX_MISSED + " user events, so it does not get this one");
            limiter.warn(
                    log,
                    "missed",
                    member,
                    "Dropped a user event for {}: it has confirmed none of the last {}",
                    member,
                    MAX_MISSED);
            return;
        }
        missed.all.add(events);
        missed.messages += events.messages.size();
        events.streamAdded();
    }

    /**
     * Handles a confirmation.
     *
     * @return false if it is not for events that were sent over a stream
     */
    boolean confirmed(BatchReceipt receipt) {
        Missed missed = behind.get(receipt.from());
        Integer streamed = missed == null ? null : missed.streams.get(receipt.number());
        if (missed == null || streamed == null) {
            return false;
        }
        missed.all.stream().limit(streamed).forEach(events -> events.confirmedBy(receipt));
        missed.hasConfirmed = true;
        missed.remove(streamed);
        return true;
    }

    /** Handles the late confirmation of a packet. A member that still waits for its stream no longer needs it. */
    void confirmedLate(BatchReceipt receipt) {
        Missed missed = behind.get(receipt.from());
        Delivery first = missed == null || !missed.streams.isEmpty() ? null : missed.all.peekFirst();
        if (missed != null && first != null && Objects.equals(first.number, receipt.number())) {
            first.confirmedBy(receipt);
            missed.remove(1);
            if (missed.all.isEmpty()) {
                behind.remove(receipt.from());
            }
        }
    }

    /** Sends members what they have missed. If too many wait for that, those go first that have had the fewest streams. */
    void sendAll() {
        long now = loop.nanoTime();
        List<Map.Entry<String, Missed>> due = new ArrayList<>(behind.entrySet());
        due.removeIf(member -> isBusy(member.getValue(), now));
        int room = MAX_AT_ONCE - (behind.size() - due.size());
        due.stream()
                .sorted(Comparator.comparingInt(
                        member -> member.getValue().streams.size()))
                .limit(Math.max(0, room))
                .map(Map.Entry::getKey)
                .toList()
                .forEach(this::send);
    }

    private boolean isBusy(Missed missed, long now) {
        return !missed.streams.isEmpty() && now - missed.streamNanos < streamLimitNanos;
    }

    /** Sends a member what it has missed, unless it is still busy with an earlier stream. */
    void send(String member) {
        Missed missed = behind.get(member);
        long now = loop.nanoTime();
        if (missed == null || isBusy(missed, now)) {
            return;
        }
        if (missed.streams.size() == MAX_STREAMS) {
            giveUp(member, missed, now);
        }
        MemberRow row = members.get(member);
        if (row == null || row.isGone()) {
            missed.remove(missed.all.size());
        }
        if (row == null || missed.all.isEmpty()) {
            behind.remove(member);
            return;
        }
        int max = Math.max(1, MAX_IN_STREAM >> Math.max(0, missed.streams.size() - 1));
        List<Bytes> messages = new ArrayList<>();
        int streamed = 0;
        for (Delivery events : missed.all) {
            if (messages.size() >= max) {
                break;
            }
            messages.addAll(events.messages);
            streamed++;
        }
        long number = numbers.getAsLong();
        missed.streams.put(number, streamed);
        if (missed.streams.size() == 2) {
            relay(row, messages);
        }
        missed.streamNanos = now;
        Bytes batch = new Batch(selfName, number, messages).encode();
        direct.sendReliable(row.node().address(), batch, failure -> {
            if (failure != null) {
                log.debug("Cannot send {} what it has missed: {}", Printable.of(member), failure);
            }
        });
    }

    /** Drops what a member should have confirmed since the first unanswered stream. It may still get later events. */
    private void giveUp(String member, Missed missed, long now) {
        limiter.warn(
                log,
                "unconfirmed",
                member,
                "{} has not confirmed user events that were sent {} times: its listeners hang, or its packets get"
                        + " lost",
                member,
                MAX_STREAMS);
        int old = 0;
        for (Delivery events : missed.all) {
            if (now - events.sentNanos < MAX_STREAMS * streamLimitNanos) {
                break;
            }
            events.failedFor(member, "has not confirmed the user event: its listeners hang, or its packets get lost");
            old++;
        }
        missed.hasConfirmed = false;
        missed.remove(old);
    }

    /** Lets others forward events to a member, because the network may be interrupted only between it and this node. */
    private void relay(MemberRow to, List<Bytes> messages) {
        Address address = to.node().address();
        List<MemberRow> helpers = members.chooseHelpers(HELPERS, to.name, random);
        for (Bytes message : messages) {
            Bytes relay = new Relay(address.ip(), address.port(), to.name, message).encode();
            helpers.forEach(helper -> direct.send(helper.node().address(), relay));
        }
    }
}
