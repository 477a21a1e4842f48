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
    Address address;
    Bytes meta;
    Versions versions;

    /** Shows that the node has announced address, metadata, versions and incarnation; see {@link Proofs}. */
    Bytes proof = Bytes.EMPTY;

    long incarnation;

    /** The highest incarnation at which it was accused since it was last alive. It can only return with a higher one. */
    long accused;

    /** The last incarnation at which its host was reported to refuse connections; 0 if there is none. */
    long refusedIncarnation;

    /** When it was last probed out of turn; initially, when it became known. */
    long probedOutOfTurnAt;

    /** When the last probe began that it has answered; initially, when it became known. */
    long answeredProbeBegunAt;

    /** The latest alive message in which another address claimed its name, until {@link Claims} has settled that. */
    @Nullable
    Alive claim;

    long claimedAt;

    /** Whether other nodes are not told about it. Only used for this node itself, after it has withdrawn. */
    boolean secret;

    /** See {@link Node#reportedBy}. Only for people: no rule depends on it. */
    List<String> reportedBy = List.of();

    private NodeState state = NodeState.DEAD;
    private long stateChangedAt;
    private @Nullable Suspicion suspicion;
    private @Nullable Timer endOfRefusal;
    private @Nullable Timer endOfClaim;

    /** Creates a row for a new node, which counts as dead until its alive message has been applied. */
    MemberEntry(String name, Address address, Bytes meta, Versions versions, long nowNanos) {
        this.name = name.intern(); // a simulation has a row for each pair of nodes
        this.address = address;
        this.meta = meta;
        this.versions = versions;
        this.stateChangedAt = nowNanos;
        this.probedOutOfTurnAt = nowNanos;
        this.answeredProbeBegunAt = nowNanos;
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

    /** Records when to decide on a claim to its name. */
    void claimedUntil(Timer end) {
        endOfClaim = end;
    }

    /** Cancels all timers, because this node shuts down. */
    void close() {
        suspicion(null);
        if (endOfClaim != null) {
            endOfClaim.cancel();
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
