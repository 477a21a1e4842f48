package io.gossip.memberlist.internal.table;

import io.gossip.memberlist.Node;
import io.gossip.runtime.Timer;
import io.gossip.wire.Address;
import io.gossip.wire.Bytes;
import io.gossip.wire.Message.Alive;
import io.gossip.wire.NodeState;
import io.gossip.wire.Versions;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** One row of the {@link MemberTable}: the latest knowledge about a node. Only changed by {@code Membership}. */
public final class MemberEntry {

    private static final int MAX_REPORTERS = 8;

    public final String name;

    /** When it was added to the table. */
    public final long knownSince;

    private Address address;
    private Bytes meta;
    private Versions versions;

    /** Shows that the node has announced address, metadata, versions and incarnation; see {@code Proofs}. */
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
    public MemberEntry(String name, Address address, Bytes meta, Versions versions, long nowNanos) {
        this.name = name.intern(); // a simulation has a row for each pair of nodes
        this.address = address;
        this.meta = meta;
        this.versions = versions;
        this.stateChangedAt = nowNanos;
        this.knownSince = nowNanos;
    }

    public Address address() {
        return address;
    }

    public Bytes meta() {
        return meta;
    }

    public Versions versions() {
        return versions;
    }

    public Bytes proof() {
        return proof;
    }

    public long incarnation() {
        return incarnation;
    }

    public boolean secret() {
        return secret;
    }

    /** An announcement of the node must have a higher incarnation than this to count. */
    public long refutableIncarnation() {
        return Math.max(incarnation, accused);
    }

    /** Whether its host has been reported to refuse connections since its last announcement. */
    public boolean wasRefused() {
        return refusedIncarnation == incarnation;
    }

    /** Takes over an announcement, apart from the address and the proof. That ends all accusations. */
    public void announced(Alive message) {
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

    public void proof(Bytes newProof) {
        proof = newProof;
    }

    public void incarnation(long newIncarnation) {
        incarnation = newIncarnation;
    }

    public void secret(boolean isSecret) {
        secret = isSecret;
    }

    /** Records an accusation while the node is gone. If it had returned unnoticed, the announcement of that return is now outdated. */
    public void accuse(long atIncarnation) {
        accused = Math.max(accused, atIncarnation);
    }

    public void forgetReporters() {
        reportedBy = List.of();
    }

    public NodeState state() {
        return state;
    }

    /** Only called by {@link MemberTable#changeState}, which updates the counts. */
    public void state(NodeState newState, long nowNanos) {
        state = newState;
        stateChangedAt = nowNanos;
    }

    public long nanosInState(long nowNanos) {
        return nowNanos - stateChangedAt;
    }

    public @Nullable Suspicion suspicion() {
        return suspicion;
    }

    /** Starts or ends a suspicion, which replaces an earlier refusal. */
    public void suspicion(@Nullable Suspicion newSuspicion) {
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
    public void refusedUntil(Timer end) {
        refusedIncarnation = incarnation;
        endOfRefusal = end;
    }

    /** Adds a node that reported this one, unless it is known already or there are enough. */
    public void reportedBy(String reporter) {
        if (reportedBy.size() < MAX_REPORTERS && !reporter.isEmpty() && !reportedBy.contains(reporter)) {
            reportedBy = Stream.concat(reportedBy.stream(), Stream.of(reporter)).toList();
        }
    }

    public boolean isGone() {
        return !state.isMember();
    }

    /**
     * Whether an alive message contains anything new. A different address always does: either the node has moved, or
     * two nodes use the same name.
     */
    public boolean isNews(Alive message) {
        return !address.equals(message.address())
                || (message.incarnation() > incarnation && !(isGone() && message.incarnation() <= accused));
    }

    /** An alive message with everything that is known about the node. */
    public Alive announcement() {
        return new Alive(incarnation, name, address, meta, versions, proof);
    }

    /**
     * Whether the node receives gossip. Recently dead nodes do, so that a node that was declared dead by mistake learns
     * of it and refutes.
     */
    public boolean isToldNews(long nowNanos, long toTheDeadNanos) {
        return switch (state) {
            case ALIVE, SUSPECT -> true;
            case DEAD -> nanosInState(nowNanos) <= toTheDeadNanos;
            case LEFT -> false;
        };
    }

    public Node snapshot() {
        return new Node(name, address, meta, versions, incarnation, state, reportedBy);
    }
}
