package io.gossip.serf.internal.member;

import io.gossip.internal.Capability;
import io.gossip.memberlist.Node;
import io.gossip.runtime.EventLoop;
import io.gossip.serf.Cause;
import io.gossip.serf.Member;
import io.gossip.serf.MemberStatus;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** This node's state of one member. Only used on the event loop, and only changed by the classes of this package. */
public final class MemberRow {

    public final String name;
    MemberStatus status = MemberStatus.ALIVE;

    /** Lamport time of the newest accepted intent; 0 if there was none. */
    long statusTime;

    /** Whether {@link #statusTime} comes from a push/pull, which does not say whether it is that of a leave intent. */
    boolean mayBeLeave;

    /** When it left or failed. */
    long goneAtNanos;

    /** When this node learned of its current incarnation, or that it is gone. */
    long newsAtNanos;

    /** When this node first heard of it. */
    long knownSinceNanos;

    /** When it became a member at its address. */
    long joinedAtNanos;

    /** Whether its silence is a sign that this node is cut off; see {@link CutOffCheck}. */
    boolean counts = true;

    /** Until when a node at another address may be about to take over its name; null if none has claimed it. */
    @Nullable
    Long claimedUntilNanos;

    /** When it joined or last answered a probe of this node. */
    long answeredAtNanos;

    /** See {@link Member#suspected}. */
    boolean suspected;

    /** Whether its host refused connections the last time it was asked. */
    boolean refused;

    /** Whether to remove it as soon as it is gone. */
    boolean prune;

    /** See {@link Member#cause}. */
    Cause cause = Cause.UNKNOWN;

    private long causedAtNanos;

    /** Whether other nodes are not told about it. Only used for this node itself, while another one has its name. */
    boolean secret;

    private Node node;
    private Map<String, String> tags;
    private @Nullable Member snapshot;

    public MemberRow(Node node, Map<String, String> tags) {
        this.name = node.name();
        this.node = node;
        this.tags = tags;
    }

    /** Copies the state known to memberlist. */
    void refresh(Node newest, Map<String, String> newestTags) {
        node = newest;
        tags = newestTags;
    }

    public MemberStatus status() {
        return status;
    }

    public long statusTime() {
        return statusTime;
    }

    public boolean mayBeLeave() {
        return mayBeLeave;
    }

    public long newsAtNanos() {
        return newsAtNanos;
    }

    public long knownSinceNanos() {
        return knownSinceNanos;
    }

    public boolean secret() {
        return secret;
    }

    public Node node() {
        return node;
    }

    public Map<String, String> tags() {
        return tags;
    }

    public boolean readsBatches() {
        return node.versions().has(Capability.BATCHES);
    }

    public boolean isGone() {
        return status == MemberStatus.LEFT || status == MemberStatus.FAILED;
    }

    /**
     * Records why its state changes. Must be called before the change, because it measures how long the member has been suspected or gone.
     */
    void because(Cause.Reason reason, List<String> reportedBy, EventLoop loop) {
        long now = loop.nanoTime();
        Duration after = suspected || isGone() ? Duration.ofNanos(now - causedAtNanos) : Duration.ZERO;
        cause = new Cause(loop.calendarTime(), reason, after, reportedBy);
        causedAtNanos = now;
    }

    /** The same object until something changes. */
    public Member snapshot() {
        Member current = snapshot;
        if (current == null) {
            current = new Member(
                    name, node.address(), tags, status, node.versions(), node.incarnation(), suspected, cause);
            snapshot = current;
        }
        return current;
    }

    /** Must be called after every change that is visible in {@link Member}. */
    void changed() {
        snapshot = null;
    }
}
