package io.gossip.memberlist;

import io.gossip.runtime.Timer;
import io.gossip.wire.Address;
import io.gossip.wire.Bytes;
import io.gossip.wire.Message.Alive;
import io.gossip.wire.NodeState;
import io.gossip.wire.Versions;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** One row of the {@link MemberTable}: the latest knowledge about a node. Only changed by {@link Membership}. */
final class MemberEntry {

    private static final int MOST_REPORTERS = 8;

    final String name;

    /** When it was added to the table. */
    final long knownSince;

    private Address address;
    private Bytes meta;
    private Versions versions;

    /** Shows that the node has announced address, metadata, versions and incarnation; see {@link Proofs}. */
    private Bytes proof = Bytes.EMPTY;

    private long incarnation;

    /** The highest incarnation at which it was accused since it was last alive. It can only return with a higher one. */
    private long accused;

    /** The last incarnation at which its host was reported to refuse connections; 0 if there is none. */
    private long refusedIncarnation;

    /** Whether other nodes are not told about it. Only used for this node itself, after it has withdrawn. */
    private boolean secret;

    /** See {@link Node#reportedBy}. Only for people: no rule depends on it. */
    private List<String> reportedBy = List.of();

    private NodeState state = NodeState.DEAD;
    private long stateChangedAt;
    private @Nullable Suspicion suspicion;
    private @Nullable Timer endOfRefusal;

    /** Creates a row for a new node, which counts as dead until its alive message has been applied. */
    MemberEntry(String name, Address address, Bytes meta, Versions versions, long nowNanos) {
        this.name = name.intern(); // a simulation has a row for each pair of nodes
        this.address = address;
        this.meta = meta;
        this.versions = versions;
        this.stateChangedAt = nowNanos;
        this.knownSince = nowNanos;
    }

    Address address() {
        return address;
    }

    Bytes meta() {
        return meta;
    }

    Versions versions() {
        return versions;
    }

    Bytes proof() {
        return proof;
    }

    long incarnation() {
        return incarnation;
    }

    boolean secret() {
        return secret;
    }

    /** An announcement of the node must have a higher incarnation than this to count. */
    long refutableIncarnation() {
        return Math.max(incarnation, accused);
    }

    /** Whether its host has been reported to refuse connections since its last announcement. */
    boolean wasRefused() {
        return refusedIncarnation == incarnation;
    }

    /** Takes over an announcement, apart from the address and the proof. That ends all accusations. */
    void announced(Alive message) {
        suspicion(null);
        versions = message.versions();
        incarnation = message.incarnation();
        meta = message.meta();
        accused = 0;
        forgetReporters();
    }

    /** Only called by {@link MemberTable#changeAddress}, which updates its index. */
    void address(Address newAddress) {
        address = newAddress;
    }

    void proof(Bytes newProof) {
        proof = newProof;
    }

    void incarnation(long newIncarnation) {
        incarnation = newIncarnation;
    }

    void secret(boolean isSecret) {
        secret = isSecret;
    }

    /** Records an accusation while the node is gone. If it had returned unnoticed, the announcement of that return is now outdated. */
    void accuse(long atIncarnation) {
        accused = Math.max(accused, atIncarnation);
    }

    void forgetReporters() {
        reportedBy = List.of();
    }

    NodeState state() {
        return state;
    }

    /** Only called by {@link MemberTable#changeState}, which updates the counts. */
    void state(NodeState newState, long nowNanos) {
        state = newState;
        stateChangedAt = nowNanos;
    }

    long nanosInState(long nowNanos) {
        return nowNanos - stateChangedAt;
    }

    @Nullable
    Suspicion suspicion() {
        return suspicion;
    }

    /** Starts or ends a suspicion, which replaces an earlier refusal. */
    void suspicion(@Nullable Suspicion newSuspicion) {
        if (endOfRefusal != null) {
            endOfRefusal.cancel();
            endOfRefusal = null;
        }
        if (suspicion != null) {
            suspicion.cancel();
        }
        suspicion = newSuspicion;
    }

    /** Records that its host refuses connections. The timer ends this, unless something newer is heard before. */
    void refusedUntil(Timer end) {
        refusedIncarnation = incarnation;
        endOfRefusal = end;
    }

    /** Adds a node that reported this one, unless it is known already or there are enough. */
    void reportedBy(String reporter) {
        if (reportedBy.size() < MOST_REPORTERS && !reporter.isEmpty() && !reportedBy.contains(reporter)) {
            reportedBy = Stream.concat(reportedBy.stream(), Stream.of(reporter)).toList();
        }
    }

    boolean isGone() {
        return !state.isMember();
    }

    /**
     * Whether an alive message contains anything new. A different address always does: either the node has moved, or
     * two nodes use the same name.
     */
    boolean isNews(Alive message) {
        return !address.equals(message.address())
                || (message.incarnation() > incarnation && !(isGone() && message.incarnation() <= accused));
    }

    /** An alive message with everything that is known about the node. */
    Alive announcement() {
        return new Alive(incarnation, name, address, meta, versions, proof);
    }

    /**
     * Whether the node receives gossip. Recently dead nodes do, so that a node that was declared dead by mistake learns
     * of it and refutes.
     */
    boolean isToldNews(long nowNanos, long toTheDeadNanos) {
        return switch (state) {
            case ALIVE, SUSPECT -> true;
            case DEAD -> nanosInState(nowNanos) <= toTheDeadNanos;
            case LEFT -> false;
        };
    }

    Node snapshot() {
        return new Node(name, address, meta, versions, incarnation, state, reportedBy);
    }
}
