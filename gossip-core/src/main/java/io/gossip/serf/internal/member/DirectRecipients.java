package io.gossip.serf.internal.member;

import io.gossip.serf.SerfConfig;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** Knows which members this node can send to directly. Nodes of this engine read batches and confirm them; Go's agents do neither. */
public final class DirectRecipients {

    private final Members members;
    private final boolean hasTimers;

    /** The other members that read no batches. */
    private final Set<MemberRow> agents;

    public DirectRecipients(SerfConfig config, Members members) {
        this.members = members;
        this.hasTimers = !config.memberlist().gossip().interval().isZero();
        this.agents = members.select(row -> members.isPresentOther(row) && !row.readsBatches(), new LinkedHashSet<>());
    }

    /** The names of the other members that read batches, in alphabetical order. */
    public List<String> readers() {
        return members.rows().stream()
                .filter(row -> members.isPresentOther(row) && row.readsBatches())
                .map(row -> row.name)
                .toList();
    }

    /** The names of the other members that read no batches. */
    public List<String> agents() {
        return agents.stream().map(row -> row.name).toList();
    }

    /** Whether some members confirm nothing, so that events need gossip. */
    public boolean needsGossip() {
        return !isDirect() || hasAgents();
    }

    /** Whether some members read no batches. */
    boolean hasAgents() {
        return !agents.isEmpty();
    }

    /** Whether events go straight to the members. */
    public boolean isDirect() {
        return getsConfirmations();
    }

    /** Whether members can send confirmations to this node. */
    boolean getsConfirmations() {
        MemberRow self = members.get(members.selfName());
        boolean secret = self != null && self.secret; // confirmations would go to the node that has the name
        return hasTimers && !secret;
    }
}
