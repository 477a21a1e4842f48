package io.gossip.memberlist.internal.swim;

import io.gossip.memberlist.MemberlistConfig;
import io.gossip.memberlist.internal.table.MemberEntry;
import io.gossip.memberlist.internal.table.MemberTable;
import io.gossip.runtime.EventLoop;
import io.gossip.wire.NodeState;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the members that ping a target for this node. Random ones are of no use to a node that a firewall separates
 * from most members, so those that helped last are asked again. At least one is random, so that the choice keeps changing.
 *
 * <p>Thanks to its helpers, a member stays alive for a caller that cannot reach it. The load balancer must then avoid
 * the member by its failed calls.
 */
public final class HelperSelection {

    private final EventLoop loop;
    private final MemberTable table;
    private final int maxProven;
    private List<MemberEntry> proven = List.of();
    private @Nullable MemberEntry pinger;
    private long pingedAt;

    public HelperSelection(MemberlistConfig config, EventLoop loop, MemberTable table) {
        this.loop = loop;
        this.table = table;
        this.maxProven = Math.max(0, config.probing().indirectChecks() - 1);
    }

    /** Chooses up to {@code count} live members other than this node and the target. */
    public List<MemberEntry> first(int count, String target) {
        return choose(count, proven, entry -> !entry.name.equals(target));
    }

    /**
     * Chooses more helpers, after those that were asked have not sufficed. The member that pinged this node last is among them: if most
     * members have died, it is a survivor that random choices would miss.
     */
    public List<MemberEntry> further(int count, String target, Set<MemberEntry> asked) {
        List<MemberEntry> survivor = pinger == null ? List.of() : List.of(pinger);
        return choose(count, survivor, entry -> !entry.name.equals(target) && !asked.contains(entry));
    }

    private List<MemberEntry> choose(int count, List<MemberEntry> preferred, Predicate<MemberEntry> eligible) {
        List<MemberEntry> chosen = new ArrayList<>(preferred);
        chosen.removeIf(entry -> entry.state() != NodeState.ALIVE || !eligible.test(entry));
        chosen.addAll(table.selectAlive(count - chosen.size(), eligible.and(entry -> !chosen.contains(entry))));
        return chosen;
    }

    /** Called when a target has answered after these helpers had confirmed their requests, in this order. */
    public void helped(List<MemberEntry> witnesses) {
        if (!witnesses.isEmpty()) {
            proven = List.copyOf(witnesses.subList(Math.max(0, witnesses.size() - maxProven), witnesses.size()));
        }
    }

    /** Called for each ping that this node answers. */
    public void pingedBy(String sender) {
        MemberEntry member = table.get(sender);
        if (member != null && member != table.self() && member.state() == NodeState.ALIVE) {
            pinger = member;
            pingedAt = loop.nanoTime();
        }
    }

    /** Whether a live member has pinged this node since then. */
    public boolean pingedSince(long nanos) {
        return pinger != null && pingedAt - nanos > 0;
    }
}
