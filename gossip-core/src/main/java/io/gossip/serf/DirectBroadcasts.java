package io.gossip.serf;

import io.gossip.internal.Capability;
import io.gossip.memberlist.MemberlistNode;
import io.gossip.runtime.EventLoop;
import io.gossip.runtime.LogLimiter;
import io.gossip.runtime.Timer;
import io.gossip.wire.Bytes;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Sends user events from their author straight to every member. Gossip is limited to a few packets in each interval, passes a message on in
 * several steps, and can miss a member. This way takes one step, and as many packets as needed.
 *
 * <p>Members confirm each packet. One that has not done so within a gossip interval has lost it, is frozen, or has listeners that are too
 * slow. It then {@linkplain CatchUp gets what it has missed over streams}, while the others are served as before. What cannot be sent yet
 * waits in {@link OutgoingEvents}, whose limit tells the application that it is too fast.
 *
 * <p>Members that read no {@link Batch}, such as Go's agents, get each event in a packet of its own and confirm nothing.
 */
final class DirectBroadcasts {

    /** In larger clusters, gossip shares the work for events among the nodes. */
    private static final int MOST_MEMBERS = 2_048;

    /** How long messages are kept for members that have just joined, and that this node had not heard of. */
    private static final int INTERVALS_FOR_NEWCOMERS = 10;

    /** How many messages may be on their way over streams because they are too long for a batch in a packet. */
    private static final int MOST_LONG = 256;

    private final String selfName;
    private final EventLoop loop;
    private final Members members;
    private final long intervalNanos;

    /**
     * How many Lamport steps a new event may be ahead of an unconfirmed packet, so that a lost packet is not too old when it is repeated. A
     * quarter of what members remember leaves room for other authors.
     */
    private final long longestLead;

    private final BooleanSupplier busy;
    private final Runnable onRoom;
    private final int overhead;
    private final CatchUp catchUp;
    private final Slices slices;

    /** The other members that read no batches. */
    private final Set<MemberRow> agents;

    private final Map<Long, Delivery> inFlight = new LinkedHashMap<>();
    private final Deque<Delivery> recent = new ArrayDeque<>();
    private Set<String> known = Set.of();
    private @Nullable MemberlistNode memberlist;
    private @Nullable Delivery next;
    private int nextLength;
    private @Nullable Timer check;
    private long lastNumber;
    private int longOnes;
    private boolean closed;

    /**
     * Creates the sender of one node.
     *
     * @param random chooses the first number, so that receipts for an earlier run of this node are ignored, and members that forward events
     * @param busy whether this node's listeners have enough to do
     * @param onRoom called when further messages can be sent
     */
    DirectBroadcasts(
            SerfConfig config,
            EventLoop loop,
            Members members,
            LogLimiter limiter,
            RandomGenerator random,
            BooleanSupplier busy,
            Runnable onRoom) {
        this.selfName = config.memberlist().name();
        this.loop = loop;
        this.members = members;
        this.intervalNanos = config.memberlist().gossip().interval().toNanos();
        this.longestLead = (long) config.eventBuffer() * UserEvents.LONGER / 4;
        this.agents = members.select(row -> members.isPresentOther(row) && !row.readsBatches(), new LinkedHashSet<>());
        this.slices = new Slices(loop);
        this.busy = busy;
        this.onRoom = onRoom;
        this.overhead = Batch.overhead(selfName);
        this.lastNumber = random.nextInt(Integer.MAX_VALUE);
        this.catchUp = new CatchUp(config, loop, members, limiter, random, this::node, () -> ++lastNumber);
    }

    /** Must be called once, before the node starts. */
    void attach(MemberlistNode node) {
        memberlist = node;
        node.directNewsReach(versions -> versions.has(Capability.BATCHES));
    }

    /** Whether some members confirm nothing, so that events need gossip. */
    boolean needsGossip() {
        return !isDirect() || hasAgents();
    }

    /** Whether some members read no batches. */
    boolean hasAgents() {
        return !agents.isEmpty();
    }

    /** Whether events go straight to the members. */
    boolean isDirect() {
        return getsConfirmations() && members.presentOthers() <= MOST_MEMBERS;
    }

    /** Whether members can send confirmations to this node. */
    boolean getsConfirmations() {
        MemberRow self = members.get(selfName);
        boolean secret = self != null && self.secret; // confirmations would go to the node that has the name
        return intervalNanos > 0 && !secret;
    }

    /** Whether an event with this Lamport time can be sent now. */
    boolean hasRoom(long time) {
        if (!inFlight.isEmpty() && time - inFlight.values().iterator().next().time >= longestLead) {
            return false;
        }
        return inFlight.size() < Math.max(1, Slices.MOST_PACKETS / Math.max(1, members.size()))
                && longOnes < MOST_LONG
                && catchUp.hasRoom();
    }

    /**
     * Sends a message to all members.
     *
     * @param time its Lamport time
     * @param finished receives null when all live members that read batches have it; or why one does not have it
     */
    void add(long time, Bytes message, Consumer<@Nullable String> finished) {
        slices.send(List.copyOf(agents), agent -> send(agent, message));
        int room = node().longestMessage() - overhead;
        int length = Batch.length(message);
        if (length > room) {
            sendOverStreams(time, message, finished);
            return;
        }
        if (nextLength + length > room) {
            flush();
        }
        if (next == null) {
            next = new Delivery(time);
            loop.execute(this::flush); // together with other messages of this step of the event loop
        }
        nextLength += length;
        next.add(message, finished);
    }

    private void sendOverStreams(long time, Bytes message, Consumer<@Nullable String> finished) {
        flush();
        longOnes++;
        Delivery sent = new Delivery(time);
        sent.add(message, failure -> {
            longOnes--;
            finished.accept(failure);
            loop.execute(onRoom); // it may send further events, which changes the lists in use here
        });
        remember(sent);
        known.stream().filter(members::isPresent).forEach(name -> catchUp.add(name, sent));
        sent.completeIfConfirmed();
        catchUp.sendAll();
        checkLater();
    }

    private void remember(Delivery sent) {
        sent.sentNanos = loop.nanoTime();
        if (recent.isEmpty()) {
            known = namesOfReaders();
        }
        recent.add(sent);
    }

    /** Whether this node's listeners have enough to do, so that it should take no user event that comes again. */
    boolean isBusy() {
        return busy.getAsBoolean();
    }

    /**
     * Confirms a batch of another member, after its events have been handled.
     *
     * @param oldest see {@link UserEvents#keptSince}
     */
    void confirm(Batch batch, long oldest) {
        MemberRow author = members.get(batch.from());
        if (author != null) {
            send(author, new BatchReceipt(selfName, batch.number(), oldest).encode());
        }
    }

    /** Handles the confirmation by another member. */
    void confirmed(BatchReceipt receipt) {
        if (closed) {
            return;
        }
        if (catchUp.confirmed(receipt)) {
            catchUp.send(receipt.from());
            onRoom.run();
            return;
        }
        Delivery sent = inFlight.get(receipt.number());
        if (sent != null && sent.unconfirmed.remove(receipt.from())) {
            sent.confirmedBy(receipt);
            if (sent.unconfirmed.isEmpty()) {
                inFlight.remove(receipt.number());
                sent.completeIfConfirmed();
                onRoom.run();
            }
        }
    }

    void close() {
        closed = true;
        slices.close();
        if (check != null) {
            check.cancel();
        }
    }

    private void flush() {
        Delivery sent = next;
        if (sent == null || closed) {
            return;
        }
        next = null;
        nextLength = 0;
        remember(sent);
        long number = ++lastNumber;
        List<MemberRow> receivers = new ArrayList<>();
        for (String name : known) {
            MemberRow row = members.get(name);
            if (row == null || row.isGone()) {
                continue;
            }
            if (catchUp.isBehind(name)) {
                catchUp.add(name, sent);
            } else {
                sent.unconfirmed.add(name);
                receivers.add(row);
            }
        }
        if (receivers.isEmpty()) {
            sent.completeIfConfirmed();
        } else {
            inFlight.put(number, sent);
        }
        checkLater();
        Bytes packet = new Batch(selfName, number, sent.messages).encode();
        slices.send(receivers, receiver -> send(receiver, packet));
    }

    /** Sends members one packet with several messages. */
    void send(List<MemberRow> receivers, List<Bytes> messages) {
        slices.send(receivers, receiver -> node().sendTogether(receiver.name, messages));
    }

    /** Sends members what this node gossips about itself. */
    void sendOwnState(List<MemberRow> receivers) {
        if (getsConfirmations()) {
            slices.send(receivers, receiver -> node().sendOwnState(receiver.name));
        }
    }

    private void send(MemberRow receiver, Bytes message) {
        node().sendBestEffort(receiver.node().address(), message);
    }

    private void checkLater() {
        if (check == null && !closed && !(recent.isEmpty() && catchUp.isDone())) {
            check = loop.schedule(intervalNanos, () -> {
                check = null;
                check();
                checkLater();
            });
        }
    }

    private void check() {
        long now = loop.nanoTime();
        for (Iterator<Delivery> all = inFlight.values().iterator(); all.hasNext(); ) {
            Delivery sent = all.next();
            if (now - sent.sentNanos < intervalNanos) {
                break;
            }
            all.remove();
            sent.unconfirmed.forEach(name -> catchUp.add(name, sent));
            sent.unconfirmed.clear();
            sent.completeIfConfirmed();
        }
        Set<String> readers = namesOfReaders();
        for (String name : readers) {
            if (!known.contains(name)) {
                recent.forEach(sent -> catchUp.add(name, sent));
            }
        }
        known = readers;
        while (!recent.isEmpty() && now - recent.getFirst().sentNanos >= INTERVALS_FOR_NEWCOMERS * intervalNanos) {
            recent.removeFirst();
        }
        catchUp.sendAll();
        onRoom.run();
    }

    /** The other members that read batches. */
    List<MemberRow> readers() {
        return members.rows().stream()
                .filter(row -> members.isPresentOther(row) && row.readsBatches())
                .toList();
    }

    private Set<String> namesOfReaders() {
        Set<String> names = new HashSet<>();
        readers().forEach(row -> names.add(row.name));
        return names;
    }

    private MemberlistNode node() {
        if (memberlist == null) {
            throw new IllegalStateException("the node has not been created yet");
        }
        return memberlist;
    }
}
