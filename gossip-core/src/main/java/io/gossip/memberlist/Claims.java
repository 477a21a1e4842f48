package io.gossip.memberlist;

import io.gossip.runtime.EventLoop;
import io.gossip.wire.Message.Alive;
import io.gossip.wire.Message.Suspect;
import io.gossip.wire.NodeState;
import java.util.List;
import java.util.function.Consumer;

/**
 * Handles nodes that claim the name of a member from a different address. A rescheduled service keeps its name and gets
 * a new address, often before the old instance is declared dead.
 *
 * <p>The old instance keeps its name while it is alive. Once it is declared dead, it has
 * {@link AdmissionConfig#deadNodeReclaim()} to refute that. After this time the new node does not have to wait for its
 * next push/pull: it gets a suspect message to refute, so that it announces itself with an incarnation above everything
 * that is known of the old instance. A claim from long before the death does not count.
 */
final class Claims {

    private final MemberlistConfig config;
    private final EventLoop loop;
    private final MemberTable table;
    private final PacketSender sender;

    Claims(MemberlistConfig config, EventLoop loop, MemberTable table, PacketSender sender) {
        this.config = config;
        this.loop = loop;
        this.table = table;
        this.sender = sender;
    }

    /** Whether another node may take over the name now. */
    boolean isFree(MemberEntry owner) {
        long reclaimNanos = reclaimNanos();
        return owner.state() == NodeState.LEFT
                || (owner.state() == NodeState.DEAD
                        && reclaimNanos > 0
                        && owner.nanosInState(loop.nanoTime()) > reclaimNanos);
    }

    /** Called when another node claims a name that is not free. */
    void claimed(MemberEntry owner, Alive claim, Consumer<Alive> accept) {
        boolean first = owner.claim == null;
        owner.claim = claim;
        owner.claimedAt = loop.nanoTime();
        if (first && owner.state() == NodeState.DEAD) {
            settleInTime(owner, accept);
        }
    }

    /** Called when a member was declared dead. */
    void died(MemberEntry owner, Consumer<Alive> accept) {
        if (owner.claim != null) {
            settleInTime(owner, accept);
        }
    }

    private void settleInTime(MemberEntry owner, Consumer<Alive> accept) {
        if (reclaimNanos() > 0) {
            long leftNanos = reclaimNanos() - owner.nanosInState(loop.nanoTime());
            owner.claimedUntil(loop.schedule(leftNanos + 1, () -> settle(owner, accept)));
        }
    }

    private void settle(MemberEntry owner, Consumer<Alive> accept) {
        Alive claim = owner.claim;
        owner.claim = null;
        if (claim == null || isOutdated(owner) || table.get(owner.name) != owner || !isFree(owner)) {
            return;
        }
        long accused = Math.max(owner.incarnation, owner.accused);
        if (claim.incarnation() > accused) {
            accept.accept(claim);
        } else {
            sender.sendAlone(
                    List.of(new Suspect(accused, owner.name, config.name())),
                    claim.address().socketAddress(),
                    claim.versions(),
                    PacketSender.NO_LISTENER);
        }
    }

    /**
     * Whether the claim is much older than the time in which a crash is detected. The node that made it may be gone by
     * now as well, and repeats the claim if it is not.
     */
    private boolean isOutdated(MemberEntry owner) {
        long detectionNanos = 2 * Suspicion.longestNanos(config, table.size());
        return loop.nanoTime() - owner.claimedAt > detectionNanos + reclaimNanos();
    }

    private long reclaimNanos() {
        return config.admission().deadNodeReclaim().toNanos();
    }
}
