package io.gossip.memberlist.internal.spread;

import io.gossip.memberlist.MemberlistConfig;
import io.gossip.memberlist.Refinement;
import io.gossip.memberlist.internal.link.PacketSender;
import io.gossip.memberlist.internal.link.StreamClient;
import io.gossip.memberlist.internal.proof.Proofs;
import io.gossip.memberlist.internal.table.MemberEntry;
import io.gossip.memberlist.internal.table.MemberTable;
import io.gossip.runtime.EventLoop;
import io.gossip.runtime.Timer;
import io.gossip.runtime.internal.Tasks;
import io.gossip.wire.Address;
import io.gossip.wire.Bytes;
import io.gossip.wire.Message;
import io.gossip.wire.Message.Suspect;
import io.gossip.wire.NodeState;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.List;
import java.util.Queue;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Sends news and user messages straight to members. Gossip takes several steps, and in a deployment or a lost zone it has more news than its
 * packets can carry. News that is sent here is gossiped as well, so a lost packet costs time and nothing else.
 *
 * <p>Four rules keep this from overloading a cluster:
 *
 * <ul>
 *   <li>News for all members is paid from an allowance, because in an overloaded cluster every node may have some all the time.
 *   <li>No news is sent while members may lack this node's packet key or its certificate, because all of them would ask for it at once.
 *   <li>Packets for many members leave in slices. The event loop answers pings and reads the answers to one slice before it sends the next,
 *       or they would overflow the receive buffer of the operating system.
 *   <li>These packets wait while the socket has no {@linkplain PacketSender#hasSpareRoom spare room}, so they do not delay pings and acks.
 *       Packets for vanished hosts take that room for seconds, so a message for more than a slice of members skips the suspects.
 * </ul>
 *
 * <p>A wrong suspicion also reaches all callers at once, so the refutation takes the same way.
 */
public final class DirectSender {

    /** How many packets are sent at once. */
    public static final int SLICE = 256;

    private static final long PAUSE_NANOS = Duration.ofMillis(5).toNanos();

    /** Gossip keeps up with the failure of a third of this many members. */
    private static final int SMALL_CLUSTER = 16;

    /** How many suspicions for all members may follow each other without a pause. One more is kept for a refutation. */
    private static final int BURST = 4;

    /** The same for announcements: enough for a join, the offer of a service, its withdrawal, and five changes in between. */
    private static final int ANNOUNCEMENTS = 8;

    /** What a message costs for each receiver. If all nodes use up their allowances, each gets a hundred such packets a second. */
    private static final long NANOS_PER_RECEIVER = Duration.ofMillis(10).toNanos();

    private final MemberlistConfig config;
    private final EventLoop loop;
    private final MemberTable table;
    private final PacketSender sender;
    private final Supplier<StreamClient> streams;
    private final Proofs proofs;
    private final BooleanSupplier keyIsNew;
    private final Allowance forSuspicions;
    private final Allowance forAnnouncements;
    private final Queue<Runnable> waiting = new ArrayDeque<>();
    private @Nullable Timer pause;

    public DirectSender(
            MemberlistConfig config,
            EventLoop loop,
            MemberTable table,
            PacketSender sender,
            Supplier<StreamClient> streams,
            Proofs proofs,
            BooleanSupplier keyIsNew) {
        this.config = config;
        this.loop = loop;
        this.table = table;
        this.sender = sender;
        this.streams = streams;
        this.proofs = proofs;
        this.keyIsNew = keyIsNew;
        this.forSuspicions = new Allowance();
        this.forAnnouncements = new Allowance();
    }

    /** Tells every live member of a large cluster what a probe of this node has found. Part of {@link Refinement#EAGER_GOSSIP}. */
    public void accused(Suspect accusation) {
        sendToAll(accusation, BURST);
    }

    /** Tells every live member of a large cluster that this node has refuted a suspicion. Part of {@link Refinement#EAGER_GOSSIP}. */
    public void refuted() {
        proofs.forAllAtOnce(table.self().announcement()).ifPresent(refutation -> sendToAll(refutation, BURST + 1));
    }

    private void sendToAll(Message message, int burst) {
        if (!config.has(Refinement.EAGER_GOSSIP)
                || table.memberCount() <= SMALL_CLUSTER
                || keyIsNew.getAsBoolean()
                || !forSuspicions.take(table.memberCount(), burst)) {
            return;
        }
        List<String> others = table.entries().stream()
                .filter(member -> member.state() == NodeState.ALIVE && !member.name.equals(config.name()))
                .map(member -> member.name)
                .toList();
        inSlices(others, to -> sender.sendAlone(message, to));
    }

    /** Pays for an announcement of this node to so many members. Returns false if it has announced itself too often lately. */
    public boolean payForAnnouncement(int receivers) {
        return forAnnouncements.take(receivers, ANNOUNCEMENTS);
    }

    /** Sends members what this node gossips about itself: its announcement, or that it has left. */
    public void sendOwnState(Collection<String> members) {
        inSlices(members, to -> {
            MemberEntry self = table.self();
            if (self.isGone() && !self.secret()) {
                sender.sendAlone(new Message.Dead(self.incarnation(), self.name, self.name), to);
            } else if (!self.secret() && !keyIsNew.getAsBoolean()) {
                proofs.forAllAtOnce(self.announcement()).ifPresent(alive -> sender.sendAlone(alive, to));
            }
        });
    }

    /** Sends each of the members a user message, unless it does not fit into a packet. */
    public void sendToEach(Collection<String> members, Bytes payload) {
        inSlices(members, to -> send(to.address(), payload));
    }

    /** Sends each of the members one packet with several user messages, unless they do not fit. */
    public void sendTogether(Collection<String> members, List<Bytes> payloads) {
        List<Message> messages =
                payloads.stream().<Message>map(Message.User::new).toList();
        inSlices(
                members,
                to -> sender.sendAlone(
                        messages, to.address().socketAddress(), to.versions(), PacketSender.NO_LISTENER));
    }

    /**
     * Sends a user message in a packet, which may get lost.
     *
     * @return null, or the reason why it was not sent
     */
    public @Nullable String send(Address to, Bytes payload) {
        int room = sender.longestUserMessage();
        String refusal = payload.length() > room
                ? "a message of " + payload.length() + " bytes does not fit into a packet of "
                        + config.gossip().packetSize() + " bytes, which has room for " + room
                : refusal(to);
        if (refusal == null) {
            List<Message> message = List.of(new Message.User(payload));
            sender.sendAlone(message, to.socketAddress(), PacketSender.VERSIONS_UNKNOWN, PacketSender.NO_LISTENER);
        }
        return refusal;
    }

    /**
     * Sends a user message over a stream of its own.
     *
     * @param done receives null when the whole message was sent, or the reason for the failure
     */
    public void sendReliable(Address to, Bytes payload, Consumer<@Nullable String> done) {
        int longest = config.framing().limits().userMessageBytes();
        String refusal = payload.length() > longest
                ? "a message of " + payload.length() + " bytes, but only " + longest + " are allowed"
                : refusal(to);
        if (refusal != null) {
            loop.execute(() -> done.accept(refusal));
            return;
        }
        long timeout = config.streams().timeout().toNanos();
        streams.get().send(to.socketAddress(), new Message.User(payload), timeout, done);
    }

    /** Whether a packet that is not urgent may be sent now, without taking the room of pings and acks. */
    public boolean hasSpareRoom() {
        return sender.hasSpareRoom();
    }

    /** Whether no packet waits for its slice. */
    public boolean isIdle() {
        return waiting.isEmpty();
    }

    /** Runs a task when the packets that wait now have been sent; at once if there are none. The task must send nothing. */
    public void whenSent(Runnable task) {
        if (isIdle()) {
            task.run();
        } else {
            waiting.add(task);
        }
    }

    /** Drops the packets that wait. */
    public void stop() {
        waiting.clear();
        Tasks.cancel(pause);
    }

    /** The reason why nothing may be sent to an address, or null. With requireNodeNames, the name of its node must be known. */
    private @Nullable String refusal(Address to) {
        if (!config.admission().requireNodeNames()
                || table.memberAt(to.socketAddress()) != null
                || table.entries().stream().anyMatch(entry -> entry.address().equals(to))) {
            return null;
        }
        return "no node is known at " + to + ", and requireNodeNames is set";
    }

    /** Sends the first slice at once, unless earlier packets are waiting. Looks at each member when its turn comes. */
    private void inSlices(Collection<String> members, Consumer<MemberEntry> send) {
        boolean few = members.size() <= SLICE;
        members.forEach(name -> waiting.add(() -> {
            MemberEntry member = table.get(name);
            if (member != null && (few || member.state() == NodeState.ALIVE)) {
                send.accept(member);
            }
        }));
        if (pause == null) {
            sendSlice();
        }
    }

    private void sendSlice() {
        try {
            for (int sent = 0; sent < SLICE && !waiting.isEmpty() && sender.hasSpareRoom(); sent++) {
                waiting.remove().run();
            }
        } finally { // the pause begins after the slice, which may take longer than it
            pause = waiting.isEmpty() ? null : loop.schedule(PAUSE_NANOS, this::sendSlice);
        }
    }

    /** Time that this node saves up, and spends on messages to all members. It is full at first. */
    private final class Allowance {
        private long paidUntil = loop.nanoTime();

        /** Pays for one message, if enough is left. */
        boolean take(int receivers, int burst) {
            long now = loop.nanoTime();
            long cost = receivers * NANOS_PER_RECEIVER;
            long debt = Math.max(0, paidUntil - now) + cost;
            if (debt > burst * cost) {
                return false;
            }
            paidUntil = now + debt;
            return true;
        }
    }
}
