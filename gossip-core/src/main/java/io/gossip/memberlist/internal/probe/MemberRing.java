package io.gossip.memberlist.internal.probe;

import io.gossip.memberlist.internal.table.MemberEntry;
import io.gossip.memberlist.internal.table.MemberTable;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;

/**
 * The members in a circle, in an order that all nodes agree on without a message. It follows from a hash of their names, so that the
 * members of one service or zone are not neighbours.
 */
final class MemberRing implements MemberTable.Listener {

    private static final Comparator<MemberEntry> ORDER = (one, other) -> compare(one.name, other.name);

    private final String selfName;
    private final List<MemberEntry> others = new ArrayList<>();

    /** How many of the others come before this node. */
    private int before;

    MemberRing(String selfName) {
        this.selfName = selfName;
    }

    @Override
    public void joined(MemberEntry entry) {
        if (!entry.name.equals(selfName)) {
            others.add(-Collections.binarySearch(others, entry, ORDER) - 1, entry);
            before += compare(entry.name, selfName) < 0 ? 1 : 0;
        }
    }

    @Override
    public void gone(MemberEntry entry) {
        if (!entry.name.equals(selfName)) {
            others.remove(Collections.binarySearch(others, entry, ORDER));
            before -= compare(entry.name, selfName) < 0 ? 1 : 0;
        }
    }

    /** The number of other members. */
    int others() {
        return others.size();
    }

    /** The member that follows this node with {@code between} others between them. There must be one. */
    MemberEntry successor(int between) {
        return others.get((before + between) % others.size());
    }

    /**
     * The member that this node probes in a turn; there must be one. In one turn, all nodes look equally far ahead, so each member is probed
     * by exactly one. A round has a turn for each distance. It begins at another one than the last round, so that a node which keeps
     * skipping turns does not miss the same members.
     */
    MemberEntry inTurn(long turn) {
        long round = Math.floorDiv(turn, others.size());
        return successor(Math.floorMod(turn + scramble(round), others.size()));
    }

    private static int compare(String one, String other) {
        int byHash = Integer.compare(scramble(one.hashCode()), scramble(other.hashCode()));
        return byHash != 0 ? byHash : one.compareTo(other);
    }

    /** Makes similar numbers unrelated. Nodes of different releases only agree on the order while this stays the same. */
    private static int scramble(long number) {
        long spread = number * 0x9E3779B97F4A7C15L;
        return (int) (((spread ^ (spread >>> 32)) * 0x9E3779B97F4A7C15L) >>> 32);
    }
}
