package io.gossip.memberlist.internal.swim;

import static io.gossip.memberlist.internal.swim.Membership.NOTHING;

import io.gossip.internal.Capability;
import io.gossip.memberlist.MemberlistConfig;
import io.gossip.memberlist.MemberlistMetrics;
import io.gossip.memberlist.internal.proof.Proofs;
import io.gossip.memberlist.internal.report.Warnings;
import io.gossip.memberlist.internal.spread.DirectSender;
import io.gossip.memberlist.internal.swim.Membership.Origin;
import io.gossip.memberlist.internal.table.MemberEntry;
import io.gossip.memberlist.internal.table.MemberTable;
import io.gossip.memberlist.internal.table.MessageValidator;
import io.gossip.runtime.LogLimiter;
import io.gossip.runtime.Printable;
import io.gossip.wire.Address;
import io.gossip.wire.Bytes;
import io.gossip.wire.Message;
import io.gossip.wire.Message.Alive;
import io.gossip.wire.Message.Dead;
import io.gossip.wire.Message.PushPullNode;
import io.gossip.wire.NodeState;
import io.gossip.wire.Versions;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What this node says about itself: it announces itself, refutes what others claim about it, withdraws and leaves (protocol reference,
 * sections 7.3 and 7.6). Only this class increases the node's incarnation.
 *
 * <p>A refutation is queued under this node's name, like all other news, so that the latest news about the node
 * replaces the earlier news. memberlist queues it under the node's address.
 */
public final class OwnState {

    private static final Logger log = LoggerFactory.getLogger(OwnState.class);

    /** A node gets this many pings in about two minutes. */
    private static final int MOVE_REPEATS = 120;

    private final MemberlistConfig config;
    private final MemberTable table;
    private final Membership membership;
    private final MessageValidator validator;
    private final NameClaims claims;
    private final Proofs proofs;
    private final LocalHealth health;
    private final DirectSender direct;
    private final BooleanSupplier mayRefute;
    private final Warnings warnings;
    private final LogLimiter limiter;
    private final MemberlistMetrics metrics;

    /** Earlier addresses of this node. An alive message that contains one of them is not a conflict. */
    private final Set<Address> formerAddresses = new HashSet<>();

    /** The address for which the log already contains the warning that another node announces it as well. */
    private @Nullable Address toldOfTwin;

    /** The last incarnation at an earlier address. */
    private long formerIncarnation;

    private int moveRepeats;
    private Versions versions;
    private long incarnation;
    private boolean leaving;
    private boolean withdrawn;
    private boolean nameless;

    /**
     * Creates the state of a node that has not announced itself yet.
     *
     * @param mayRefute asked each time another node claims that this one is suspect or dead
     */
    public OwnState(
            MemberlistConfig config,
            MemberTable table,
            Membership membership,
            MessageValidator validator,
            NameClaims claims,
            Proofs proofs,
            LocalHealth health,
            DirectSender direct,
            BooleanSupplier mayRefute,
            Warnings warnings,
            LogLimiter limiter,
            MemberlistMetrics metrics,
            Versions versions) {
        this.config = config;
        this.table = table;
        this.membership = membership;
        this.validator = validator;
        this.claims = claims;
        this.proofs = proofs;
        this.health = health;
        this.direct = direct;
        this.mayRefute = mayRefute;
        this.warnings = warnings;
        this.limiter = limiter;
        this.metrics = metrics;
        this.versions = proofs.announcedIn(versions);
    }

    /** Adds a capability to this node's later announcements. */
    public void offer(Capability capability) {
        versions = versions.with(capability);
    }

    /**
     * Announces this node, at the start and whenever its metadata changes.
     *
     * @param sent called when the message has been sent often enough
     */
    public void announce(Address address, Bytes meta, Runnable sent) {
        incarnation = Math.min(incarnation + 1, Message.MAX_UINT32);
        Alive announcement = proofs.prove(new Alive(incarnation, config.name(), address, meta, versions));
        if (!leaving) {
            membership.alive(announcement, withdrawn ? Origin.THIS_NODE_IN_SECRET : Origin.THIS_NODE, sent);
        }
    }

    /**
     * Stops announcing this node, from the start or because others cannot reach it. Nodes that already know it are told
     * that it has left.
     */
    public void withdraw() {
        withdrawn = true;
        MemberEntry self = table.get(config.name());
        if (self != null) {
            membership.hideSelf();
            long newest = Math.max(incarnation, self.incarnation());
            membership.broadcast(self.name, new Dead(newest, self.name, self.name), NOTHING);
        }
    }

    /**
     * Announces that this node leaves.
     *
     * @param sent called when the message has been sent often enough
     */
    public void leave(Runnable sent) {
        leaving = true;
        MemberEntry self = table.self();
        Dead leave = new Dead(self.incarnation(), self.name, self.name);
        if (nameless) {
            sent.run();
        } else {
            membership.broadcast(self.name, leave, sent);
        }
        membership.gone(self, leave);
    }

    /** Whether this node has announced that it leaves. */
    public boolean hasLeft() {
        return leaving;
    }

    /** Whether this node monitors the others without announcing itself. */
    public boolean isWithdrawn() {
        return withdrawn;
    }

    /** Whether this node answers pings for this name. An empty name means whichever node is at the address. */
    public boolean answersTo(String name) {
        return name.isEmpty() || (name.equals(config.name()) && !nameless);
    }

    /** Announces this node after it had withdrawn, possibly at another address. */
    public void appear(Address address) {
        MemberEntry self = table.self();
        if (!address.equals(self.address())) {
            formerAddresses.add(self.address());
            formerIncarnation = incarnation;
            moveRepeats = MOVE_REPEATS;
        }
        withdrawn = nameless;
        announce(address, self.meta(), NOTHING);
    }

    /**
     * The leave from this node's earlier address, which does not affect a member that knows the present one. Empty once
     * it has been repeated often enough since the node moved, or last heard of the earlier address.
     */
    Optional<Dead> repeatFormerLeave() {
        if (moveRepeats == 0 || withdrawn || leaving) {
            return Optional.empty();
        }
        moveRepeats--;
        return Optional.of(new Dead(formerIncarnation, config.name(), config.name()));
    }

    /**
     * Stops using this node's name, because another node has it, or uses it again. Unlike {@link #withdraw}, this sends
     * no message when it stops: other nodes would apply it to the node that has the name.
     */
    public void useName(boolean use) {
        nameless = !use;
        if (use) {
            appear(table.self().address());
        } else {
            withdrawn = true;
            membership.hideSelf();
        }
    }

    /** Announces this node again if its certificate was renewed: the old one may expire. */
    public void renewProof() {
        if (!leaving && !proofs.isCurrent(table.self().proof())) {
            announce(table.self().address(), table.self().meta(), NOTHING);
        }
    }

    /** Refutes an alive message about this node if it differs from the node's own, as one of its earlier run may. */
    void heard(Alive message) {
        if (leaving || nameless || !validator.versionsMakeSense(message)) {
            return;
        }
        MemberEntry self = table.self();
        boolean moved = !self.address().equals(message.address());
        if (moved && formerAddresses.contains(message.address())) {
            moveRepeats = MOVE_REPEATS;
            return;
        }
        if ((moved && !validator.isAllowed(message)) || !validator.isCredible(message.incarnation(), self)) {
            return;
        }
        if (moved) {
            claims.report(self, message);
        } else if (message.incarnation() >= self.incarnation()) {
            metrics.aliveAccepted();
            if (contradictsSelf(message, self)) {
                refute(message.incarnation());
            }
        }
    }

    /** Refutes the claim that this node is suspect or dead, unless the claim is outdated or the node has left. */
    void accused(long accused) {
        if (validator.concerns(accused, table.self()) && !leaving) {
            refute(accused);
        }
    }

    /**
     * Warns if another node uses the address of this one. An entry with the same address usually belongs to an earlier
     * node, which others still remember. But if the node that has just sent its state knows no alive node at any other
     * address, it uses this address itself.
     */
    void warnOfTwin(List<PushPullNode> remote) {
        PushPullNode twin = null;
        for (PushPullNode node : remote) {
            if (node.state() == NodeState.ALIVE && !node.name().equals(config.name())) {
                if (!table.isOwnAddress(node.address())) {
                    return;
                }
                twin = twin == null ? node : twin;
            }
        }
        if (twin == null) {
            return;
        }
        Address shared = table.self().address();
        if (toldOfTwin == null || !toldOfTwin.equals(shared)) {
            toldOfTwin = shared;
            warnings.warn(
                    log,
                    shared,
                    "'{}' announces the same address as this node, {}, as containers on different machines often"
                            + " do, so that neither reaches the other. Set gossip.advertise-address"
                            + " (GossipBuilder.advertise) of each to the address of its machine, and publish its"
                            + " port for UDP and TCP",
                    Printable.of(twin.name()),
                    shared);
        }
    }

    private boolean contradictsSelf(Alive message, MemberEntry self) {
        return message.incarnation() != self.incarnation()
                || !message.meta().equals(self.meta())
                || !message.versions().equals(self.versions())
                || proofs.differInChain(message.proof(), self.proof());
    }

    /** Announces this node with a higher incarnation than the accusation (section 7.6). */
    private void refute(long accused) {
        if (accused >= Message.MAX_UINT32) {
            // There is no higher incarnation, and continuing from 0 would silence this node permanently.
            limiter.warn(
                    log,
                    "incarnation",
                    config.name(),
                    "Cannot refute an accusation at the highest possible incarnation");
            return;
        }
        incarnation = Math.max(incarnation, accused);
        if (withdrawn || !mayRefute.getAsBoolean()) {
            return;
        }
        health.adjust(1);
        log.debug("Refuting an accusation at incarnation {}", accused);
        membership.reannounceSelf(++incarnation);
        direct.refuted();
    }
}
