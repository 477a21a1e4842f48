package io.gossip.simulator.check;

import io.gossip.memberlist.Node;
import io.gossip.simulator.SimulationListener.Kind;
import io.gossip.wire.Address;
import io.gossip.wire.Bytes;
import io.gossip.wire.NodeState;
import io.gossip.wire.Versions;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/** What all processes with the same name have announced, and whether they left, were suspected or declared dead. */
final class NameHistory {

    /** What belongs to an incarnation. */
    record Announced(Address address, Bytes meta, Versions versions) {

        static Announced of(Node node) {
            return new Announced(node.address(), node.meta(), node.versions());
        }
    }

    private final Map<Long, Set<Announced>> announcements = new HashMap<>();
    private final Set<Address> impostors = new HashSet<>(0);

    /** The incarnations that a process has suspected, and declared dead, for a good reason; other processes may follow it. */
    private final Set<Long> suspected = new HashSet<>(0);

    private final Set<Long> dead = new HashSet<>(0);
    private long highestIncarnation;
    private long highestLeave = -1;
    private long highestSuspicion = -1;

    void learn(ReportedChange change) {
        Node node = change.after();
        if (change.aboutItself() && change.kind() == Kind.LEFT) {
            highestLeave = Math.max(highestLeave, node.incarnation());
        } else if (change.aboutItself()) {
            highestIncarnation = Math.max(highestIncarnation, node.incarnation());
            announcements
                    .computeIfAbsent(node.incarnation(), incarnation -> new HashSet<>(1))
                    .add(Announced.of(node));
        } else if (node.state() == NodeState.SUSPECT) {
            highestSuspicion = Math.max(highestSuspicion, node.incarnation());
        }
    }

    /** A process outside the cluster uses the name, too, and may get it while it is free. */
    void impostor(Address address) {
        impostors.add(address);
    }

    /** Whether it has announced different things with this incarnation. */
    boolean usedTwice(long incarnation) {
        return announcements.getOrDefault(incarnation, Set.of()).size() > 1;
    }

    boolean hasImpostors() {
        return !impostors.isEmpty();
    }

    /** Whether a process with this name has announced all this. */
    boolean wasAnnounced(Node node) {
        return impostors.contains(node.address())
                || announcements.getOrDefault(node.incarnation(), Set.of()).contains(Announced.of(node));
    }

    Set<Long> suspected() {
        return suspected;
    }

    Set<Long> dead() {
        return dead;
    }

    /** The highest incarnation that a process in the cluster has announced. */
    long highestIncarnation() {
        return highestIncarnation;
    }

    /** The highest incarnation that has left, or -1. */
    long highestLeave() {
        return highestLeave;
    }

    /** The highest incarnation that any process has suspected, or -1. */
    long highestSuspicion() {
        return highestSuspicion;
    }
}
