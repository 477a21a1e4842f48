package io.gossip.memberlist.internal.table;

import io.gossip.memberlist.MemberlistMetrics;
import io.gossip.wire.Address;
import io.gossip.wire.NodeState;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * All known nodes, by name and in a random order (protocol reference, section 7.1).
 *
 * <p>Nodes that are gone remain for a while, so that outdated messages about them are recognised.
 *
 * <p>A node that has left remains for two push/pull intervals, whereas memberlist forgets it as soon as a dead one. To
 * a member that missed the leave, the node's end would otherwise look like a failure. A random choice finds enough
 * members if they exist, so that a probe does not lack helpers; memberlist may find too few.
 */
@SuppressWarnings("EnumOrdinal") // only as the index of the counters
public final class MemberTable {

    /** Notified when members join, are suspected or leave, immediately after the table has changed. */
    public interface Listener {

        /** A node became a member, for the first time or again. */
        default void joined(MemberEntry entry) {}

        /** A member that was alive is suspected. */
        default void suspected(MemberEntry entry) {}

        /** A member is gone; its state shows whether it left or died. */
        default void gone(MemberEntry entry) {}

        /** A node that was gone has been removed from the table. */
        default void forgotten(MemberEntry entry) {}
    }

    private final String selfName;
    private final RandomGenerator random;
    private final MemberlistMetrics metrics;
    private final Map<String, MemberEntry> byName = new HashMap<>();

    /** The members at each address; null until it is first needed. */
    private @Nullable Map<InetSocketAddress, List<MemberEntry>> byAddress;

    private final List<MemberEntry> order = new ArrayList<>();
    private final int[] countByState = new int[NodeState.values().length];
    private final List<Listener> listeners = new ArrayList<>();

    public MemberTable(String selfName, RandomGenerator random, MemberlistMetrics metrics) {
        this.selfName = selfName;
        this.random = random;
        this.metrics = metrics;
    }

    public @Nullable MemberEntry get(String name) {
        return byName.get(name);
    }

    /** This node's row. */
    public MemberEntry self() {
        MemberEntry self = byName.get(selfName);
        if (self == null) {
            throw new IllegalStateException("not announced yet");
        }
        return self;
    }

    /** Whether this node has announced that address. */
    public boolean isOwnAddress(Address address) {
        MemberEntry self = byName.get(selfName);
        return self != null && self.address().socketAddress().equals(address.socketAddress());
    }

    /** The member at an address; the latest one if it has taken over the address of another. */
    public @Nullable MemberEntry memberAt(InetSocketAddress address) {
        Map<InetSocketAddress, List<MemberEntry>> index = byAddress;
        if (index == null) {
            index = new HashMap<>();
            byAddress = index;
            order.forEach(this::index);
        }
        List<MemberEntry> there = index.get(address);
        return there == null ? null : there.get(there.size() - 1);
    }

    private void index(MemberEntry entry) {
        if (byAddress != null && !entry.isGone()) {
            byAddress
                    .computeIfAbsent(entry.address().socketAddress(), free -> new ArrayList<>(1))
                    .add(entry);
        }
    }

    private void unindex(MemberEntry entry) {
        if (byAddress != null) {
            byAddress.computeIfPresent(
                    entry.address().socketAddress(),
                    (address, there) -> there.remove(entry) && there.isEmpty() ? null : there);
        }
    }

    /** All nodes, including those that are gone. */
    public List<MemberEntry> entries() {
        return Collections.unmodifiableList(order);
    }

    /** The member whose name comes first in the alphabet. */
    public @Nullable MemberEntry firstMember() {
        return order.stream()
                .filter(entry -> !entry.isGone())
                .min(Comparator.comparing(entry -> entry.name))
                .orElse(null);
    }

    /** Number of nodes, including those that are gone. */
    public int size() {
        return order.size();
    }

    public int count(NodeState state) {
        return countByState[state.ordinal()];
    }

    /** Number of nodes that are alive or suspect. */
    public int memberCount() {
        return count(NodeState.ALIVE) + count(NodeState.SUSPECT);
    }

    /** Adds a node at a random position, so that all nodes have different orders. */
    public void add(MemberEntry entry) {
        byName.put(entry.name, entry);
        index(entry);
        order.add(entry);
        recount(entry.state(), 1);
        Collections.swap(order, random.nextInt(order.size()), order.size() - 1);
    }

    public void changeState(MemberEntry entry, NodeState state, long nowNanos) {
        boolean wasGone = entry.isGone();
        boolean wasAlive = entry.state() == NodeState.ALIVE;
        recount(entry.state(), -1);
        recount(state, 1);
        entry.state(state, nowNanos);
        if (wasGone && state.isMember()) {
            index(entry);
            listeners.forEach(listener -> listener.joined(entry));
        } else if (!wasGone && !state.isMember()) {
            unindex(entry);
            listeners.forEach(listener -> listener.gone(entry));
        } else if (wasAlive && state == NodeState.SUSPECT) {
            listeners.forEach(listener -> listener.suspected(entry));
        }
    }

    public void changeAddress(MemberEntry entry, Address address) {
        unindex(entry);
        entry.address(address);
        index(entry);
    }

    public void listen(Listener listener) {
        listeners.add(listener);
    }

    /**
     * Removes nodes that have been gone for long enough. This node stays, even after it has left.
     *
     * @param deadForNanos how long dead nodes are kept
     * @param leftForNanos how long nodes that left are kept
     */
    public void reap(long deadForNanos, long leftForNanos, long nowNanos) {
        for (Iterator<MemberEntry> each = order.iterator(); each.hasNext(); ) {
            MemberEntry entry = each.next();
            long keepNanos = entry.state() == NodeState.LEFT ? leftForNanos : deadForNanos;
            if (entry.isGone() && entry.nanosInState(nowNanos) > keepNanos && !entry.name.equals(selfName)) {
                each.remove();
                byName.remove(entry.name);
                recount(entry.state(), -1);
                listeners.forEach(listener -> listener.forgotten(entry));
            }
        }
    }

    /**
     * Where to send the answer to a request: to the address given in the request if the given node is known to be
     * there, otherwise to the sender. Non-members must not be able to direct answers, which contain updates and are
     * larger than the request, to a third party (section 18.4).
     */
    public InetSocketAddress replyAddress(InetSocketAddress source, @Nullable Address claimed, String claimant) {
        MemberEntry member = byName.get(claimant);
        if (claimed == null || member == null) {
            return source;
        }
        InetSocketAddress known = member.address().socketAddress();
        // The addresses are also the same if one of them is an IPv4-mapped IPv6 address.
        boolean same = member.address().equals(claimed) || known.equals(claimed.socketAddress());
        return same ? known : source;
    }

    /**
     * Selects up to {@code count} different eligible nodes at random, or all of them if there are fewer.
     *
     * <p>In a large table a few independent draws are nearly always sufficient. If nodes are still missing, the table
     * is searched from a random position, so that no eligible node is overlooked. In a small table, where draws would
     * often hit the same node, a shuffled copy is searched from the start (protocol reference, section 10.1).
     */
    public List<MemberEntry> select(int count, Predicate<MemberEntry> eligible) {
        List<MemberEntry> selected = new ArrayList<>(count);
        int draws = 3 * count;
        if (order.size() < draws) {
            List<MemberEntry> shuffled = new ArrayList<>(order);
            shuffle(shuffled);
            fill(selected, count, shuffled, 0, eligible);
            return selected;
        }
        for (int draw = 0; draw < draws && selected.size() < count; draw++) {
            MemberEntry drawn = order.get(random.nextInt(order.size()));
            if (!selected.contains(drawn) && eligible.test(drawn)) {
                selected.add(drawn);
            }
        }
        if (selected.size() < count) {
            fill(selected, count, order, random.nextInt(order.size()), eligible);
        }
        return selected;
    }

    /** Like {@link #select}, among the other members that are alive and not suspected. */
    public List<MemberEntry> selectAlive(int count, Predicate<MemberEntry> eligible) {
        return select(
                count,
                entry -> entry.state() == NodeState.ALIVE && !entry.name.equals(selfName) && eligible.test(entry));
    }

    private static void fill(
            List<MemberEntry> selected, int count, List<MemberEntry> from, int start, Predicate<MemberEntry> eligible) {
        for (int step = 0; step < from.size() && selected.size() < count; step++) {
            MemberEntry entry = from.get((start + step) % from.size());
            if (!selected.contains(entry) && eligible.test(entry)) {
                selected.add(entry);
            }
        }
    }

    private void recount(NodeState state, int delta) {
        countByState[state.ordinal()] += delta;
        metrics.nodesCounted(state, count(state));
    }

    private void shuffle(List<MemberEntry> entries) {
        for (int last = entries.size() - 1; last > 0; last--) {
            Collections.swap(entries, random.nextInt(last + 1), last);
        }
    }
}
