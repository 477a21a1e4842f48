package io.gossip.memberlist;

import io.gossip.runtime.EventLoop;
import io.gossip.wire.Message;
import io.gossip.wire.Message.Alive;
import io.gossip.wire.Message.Suspect;
import io.gossip.wire.NodeState;
import java.time.Duration;
import java.util.List;
import java.util.function.BooleanSupplier;

/**
 * Sends this node's own suspicions and refutations straight to every live member of a large cluster. When a zone fails or returns, gossip
 * has more news than its packets can carry, and takes many seconds. The messages are gossiped as well, so a lost packet costs time and
 * nothing else. Part of {@link Refinement#EAGER_GOSSIP}.
 *
 * <p>In an overloaded cluster every node may accuse and refute all the time. So each has an allowance, with which a member gets at most a
 * hundred such packets a second on average.
 */
final class Shortcut {

    /** Gossip keeps up with the failure of a third of this many members. */
    private static final int SMALL_CLUSTER = 16;

    /** The time that this node must save up for each receiver of a message. */
    private static final long NANOS_PER_RECEIVER = Duration.ofMillis(10).toNanos();

    /** How many messages may follow each other without a pause. One more is kept for a refutation. */
    private static final int BURST = 4;

    private final MemberlistConfig config;
    private final EventLoop loop;
    private final MemberTable table;
    private final PacketSender sender;
    private final BooleanSupplier keyIsNew;
    private long paidUntil;

    /** Sends nothing while {@code keyIsNew}: all members that lack the key of a packet would ask this node for it at once. */
    Shortcut(
            MemberlistConfig config, EventLoop loop, MemberTable table, PacketSender sender, BooleanSupplier keyIsNew) {
        this.config = config;
        this.loop = loop;
        this.table = table;
        this.sender = sender;
        this.keyIsNew = keyIsNew;
        this.paidUntil = loop.nanoTime();
    }

    /** Called when a probe has found what this node had not heard of. */
    void accused(Suspect accusation) {
        send(accusation, BURST);
    }

    void refuted(Alive refutation) {
        send(refutation, BURST + 1);
    }

    private void send(Message message, int burst) {
        long now = loop.nanoTime();
        long cost = table.memberCount() * NANOS_PER_RECEIVER;
        long debt = Math.max(0, paidUntil - now) + cost;
        if (!config.has(Refinement.EAGER_GOSSIP)
                || table.memberCount() <= SMALL_CLUSTER
                || debt > burst * cost
                || keyIsNew.getAsBoolean()) {
            return;
        }
        paidUntil = now + debt;
        for (MemberEntry member : table.entries()) {
            if (member.state() == NodeState.ALIVE && !member.name.equals(config.name())) {
                sender.sendAlone(
                        List.of(message), member.address.socketAddress(), member.versions, PacketSender.NO_LISTENER);
            }
        }
    }
}
