package io.gossip.memberlist.internal.probe;

import io.gossip.memberlist.MemberlistConfig;
import io.gossip.memberlist.internal.table.MemberEntry;
import io.gossip.memberlist.internal.table.MemberTable;
import io.gossip.runtime.EventLoop;
import io.gossip.wire.NodeState;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/**
 * Chooses the members that ping a target for this node. Random ones are of no use to a node that a firewall separates
 * from most members, so those that helped last are asked again. At least one is random, so that the choice keeps changing.
 */
public final class Helpers {

    private final String selfName;
    private final EventLoop loop;
    private final MemberTable table;
    private final int mostProven;
    private List<MemberEntry> proven = List.of();
    private boolean pinged;
    private long pingedAt;

    public Helpers(MemberlistConfig config, EventLoop loop, MemberTable table) {
        this.selfName = config.name();
        this.loop = loop;
        this.table = table;
        this.mostProven = Math.max(0, config.probing().indirectChecks() - 1);
    }

    /** Chooses up to {@code count} live members other than this node, the target and the excluded ones. */
    List<MemberEntry> choose(int count, MemberEntry target, Collection<MemberEntry> excluded) {
        List<MemberEntry> chosen = new ArrayList<>(proven);
        chosen.removeIf(entry -> !canHelp(entry, target) || excluded.contains(entry));
        chosen.addAll(table.select(
                count - chosen.size(),
                entry -> canHelp(entry, target) && !excluded.contains(entry) && !chosen.contains(entry)));
        return chosen;
    }

    /** Called when a target has answered after these helpers had confirmed their requests, in this order. */
    void helped(List<MemberEntry> witnesses) {
        if (!witnesses.isEmpty()) {
            proven = List.copyOf(witnesses.subList(Math.max(0, witnesses.size() - mostProven), witnesses.size()));
        }
    }

    /** Called for each ping that this node answers. */
    public void pingedBy(String sender) {
        MemberEntry member = table.get(sender);
        if (member != null && member.state() == NodeState.ALIVE) {
            pinged = true;
            pingedAt = loop.nanoTime();
        }
    }

    /** Whether a live member has pinged this node since then. */
    boolean pingedSince(long nanos) {
        return pinged && pingedAt - nanos > 0;
    }

    private boolean canHelp(MemberEntry entry, MemberEntry target) {
        return entry != target && entry.state() == NodeState.ALIVE && !entry.name.equals(selfName);
    }
}
