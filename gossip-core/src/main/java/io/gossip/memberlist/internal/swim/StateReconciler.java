package io.gossip.memberlist.internal.swim;

import io.gossip.memberlist.MemberlistConfig;
import io.gossip.memberlist.Refinement;
import io.gossip.memberlist.internal.table.MemberEntry;
import io.gossip.memberlist.internal.table.MemberTable;
import io.gossip.runtime.EventLoop;
import io.gossip.wire.Address;
import io.gossip.wire.Message.Alive;
import io.gossip.wire.Message.PushPullNode;
import io.gossip.wire.NodeState;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Settles differences between two states by asking the nodes that they are about. Part of {@link Refinement#CORRECTION}.
 *
 * <p>A host that was suspended or cut off still lists members that have left long ago. The others have forgotten those members, so an
 * incarnation cannot tell which state is the older one. In memberlist the members come back to life everywhere. Here a node that only the
 * other state lists must answer before it becomes a member, and a member that only this node lists must answer to stay one.
 *
 * <p>A member that only this node lists, and that does not answer, is suspected with the shortest timeout, because no
 * other node can confirm the suspicion. A member that is learned from a state is listed one round trip later than in
 * memberlist.
 *
 * <p>Gossip about a new member is accepted at once, because a ping would slow every join. A node without this rule,
 * such as a Go node, accepts an outdated state unchecked and gossips its entries. So it can still bring a departed
 * member back into the lists, where the member fails within seconds.
 */
public final class StateReconciler {

    /** The other node may not have heard yet of a member that this node has known for fewer probe intervals. */
    private static final int NEW_FOR_INTERVALS = 10;

    private final MemberlistConfig config;
    private final EventLoop loop;
    private final MemberTable table;
    private final LivenessCheck livenessCheck;

    public StateReconciler(MemberlistConfig config, EventLoop loop, MemberTable table, LivenessCheck livenessCheck) {
        this.config = config;
        this.loop = loop;
        this.table = table;
        this.livenessCheck = livenessCheck;
    }

    /**
     * Whether a state has to be checked. A new node takes its first state as it is, so that it can make calls at once. A state with a single
     * member only speaks of its sender.
     */
    public boolean concerns(List<PushPullNode> state) {
        return config.has(Refinement.CORRECTION)
                && table.size() > 1
                && state.stream().filter(node -> node.state().isMember()).count() > 1;
    }

    /**
     * Passes an announcement on. One that would add a member waits until that node has answered, and is dropped otherwise.
     *
     * @param done called afterwards in any case
     */
    void check(Alive announcement, Consumer<Alive> accept, Runnable done) {
        if (!addsMember(announcement)) {
            accept.accept(announcement);
            done.run();
            return;
        }
        livenessCheck.ask(announcement.node(), announcement.address(), answered -> {
            if (answered) {
                accept.accept(announcement);
            }
            done.run();
        });
    }

    /** Addresses outside the allowed networks are not contacted; their announcements are refused anyway. */
    private boolean addsMember(Alive announcement) {
        MemberEntry known = table.get(announcement.node());
        return (known == null || (known.isGone() && known.isNews(announcement)))
                && !announcement.node().equals(config.name())
                && config.admission()
                        .allows(announcement.address().socketAddress().getAddress());
    }

    /**
     * Calls the members that are no members in another node's state.
     *
     * @param silent receives those that do not answer, unless they have announced themselves in the meantime
     */
    void askMissing(List<PushPullNode> state, Consumer<MemberEntry> silent) {
        Set<String> listed = new HashSet<>();
        state.stream().filter(node -> node.state().isMember()).forEach(node -> listed.add(node.name()));
        long intervalNanos = config.probing().interval().toNanos();
        // If the other node has forgotten this one too, the clock may have stood still, and what seems new is old.
        long newNanos = listed.add(config.name()) ? 0 : NEW_FOR_INTERVALS * intervalNanos;
        for (MemberEntry member : table.entries()) {
            boolean isNew = member.state() == NodeState.ALIVE && member.nanosInState(loop.nanoTime()) < newNanos;
            if (intervalNanos > 0
                    && !member.isGone()
                    && !isNew
                    && !listed.contains(member.name)
                    && !livenessCheck.isFull()) {
                ask(member, silent);
            }
        }
    }

    private void ask(MemberEntry member, Consumer<MemberEntry> silent) {
        long incarnation = member.incarnation();
        Address address = member.address();
        livenessCheck.ask(member.name, address, answered -> {
            if (!answered
                    && !member.isGone()
                    && member.incarnation() == incarnation
                    && member.address().equals(address)) {
                silent.accept(member);
            }
        });
    }
}
