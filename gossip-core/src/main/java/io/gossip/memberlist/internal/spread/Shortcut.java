package io.gossip.memberlist.internal.spread;

import io.gossip.memberlist.MemberlistConfig;
import io.gossip.memberlist.Refinement;
import io.gossip.memberlist.internal.link.PacketSender;
import io.gossip.memberlist.internal.table.MemberEntry;
import io.gossip.memberlist.internal.table.MemberTable;
import io.gossip.runtime.EventLoop;
import io.gossip.wire.Message;
import io.gossip.wire.Message.Alive;
import io.gossip.wire.Message.Suspect;
import io.gossip.wire.NodeState;
import java.util.List;
import java.util.function.BooleanSupplier;

/**
 * Sends this node's own suspicions and refutations straight to every live member of a large cluster. When a zone fails or returns, gossip
 * has more news than its packets can carry, and takes many seconds. The messages are gossiped as well, so a lost packet costs time and
 * nothing else. Part of {@link Refinement#EAGER_GOSSIP}.
 *
 * <p>In an overloaded cluster every node may accuse and refute all the time. So each has an {@link Allowance}.
 */
public final class Shortcut {

    /** Gossip keeps up with the failure of a third of this many members. */
    private static final int SMALL_CLUSTER = 16;

    /** How many messages may follow each other without a pause. One more is kept for a refutation. */
    private static final int BURST = 4;

    private final MemberlistConfig config;
    private final MemberTable table;
    private final PacketSender sender;
    private final BooleanSupplier keyIsNew;
    private final Allowance allowance;

    /** Sends nothing while {@code keyIsNew}: all members that lack the key of a packet would ask this node for it at once. */
    public Shortcut(
            MemberlistConfig config, EventLoop loop, MemberTable table, PacketSender sender, BooleanSupplier keyIsNew) {
        this.config = config;
        this.table = table;
        this.sender = sender;
        this.keyIsNew = keyIsNew;
        this.allowance = new Allowance(loop);
    }

    /** Called when a probe has found what this node had not heard of. */
    public void accused(Suspect accusation) {
        send(accusation, BURST);
    }

    public void refuted(Alive refutation) {
        send(refutation, BURST + 1);
    }

    private void send(Message message, int burst) {
        if (!config.has(Refinement.EAGER_GOSSIP)
                || table.memberCount() <= SMALL_CLUSTER
                || keyIsNew.getAsBoolean()
                || !allowance.take(table.memberCount(), burst)) {
            return;
        }
        for (MemberEntry member : table.entries()) {
            if (member.state() == NodeState.ALIVE && !member.name.equals(config.name())) {
                sender.sendAlone(
                        List.of(message),
                        member.address().socketAddress(),
                        member.versions(),
                        PacketSender.NO_LISTENER);
            }
        }
    }
}
