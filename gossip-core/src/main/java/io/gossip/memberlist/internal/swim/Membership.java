package io.gossip.memberlist.internal.swim;

import io.gossip.memberlist.BroadcastQueue;
import io.gossip.memberlist.Inspection;
import io.gossip.memberlist.MemberlistConfig;
import io.gossip.memberlist.MemberlistMetrics;
import io.gossip.memberlist.Refinement;
import io.gossip.memberlist.internal.delegate.DelegateInvoker;
import io.gossip.memberlist.internal.delegate.MemberChange.Kind;
import io.gossip.memberlist.internal.proof.Proofs;
import io.gossip.memberlist.internal.table.MemberEntry;
import io.gossip.memberlist.internal.table.MemberTable;
import io.gossip.memberlist.internal.table.MessageValidator;
import io.gossip.memberlist.internal.table.Suspicion;
import io.gossip.runtime.EventLoop;
import io.gossip.runtime.LogLimiter;
import io.gossip.runtime.Printable;
import io.gossip.wire.Address;
import io.gossip.wire.Message;
import io.gossip.wire.Message.Alive;
import io.gossip.wire.Message.Dead;
import io.gossip.wire.Message.Suspect;
import io.gossip.wire.NodeState;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The rules by which a message about a node changes what is known about it (protocol reference, section 7). This is the only
 * class that changes a {@link MemberEntry}. Messages from the network reach it through {@link MemberMessageRouter}.
 *
 * <p>At the same incarnation, the worse state wins: alive &lt; suspect &lt; dead. Only the node itself increases its
 * incarnation, by announcing itself again, which refutes what other nodes claim about it. A suspicion at a higher
 * incarnation is a new one. Every message that changes the table is forwarded:
 *
 * <pre>
 *            alive, higher incarnation          suspect, not older
 *  (unknown) -------------------------&gt; ALIVE ---------------------&gt; SUSPECT
 *                                        ^  ^------------------------  |
 *                 alive, higher          |     alive, higher           | timeout
 *                 incarnation            |                             v
 *                                  LEFT or DEAD &lt;----------------------+
 *                                             dead, not older
 * </pre>
 *
 * <p>Unlike in memberlist, an accusation against a node that is already gone is remembered, so that a delayed
 * announcement cannot bring the node back.
 */
public final class Membership {

    private static final Logger log = LoggerFactory.getLogger(Membership.class);

    /**
     * How long a refused connection counts, in probe intervals. By then the probe that noticed it has ended, even if
     * this node or gossip is slow.
     */
    private static final int REFUSAL_INTERVALS = 4;

    /** For messages whose sending no caller waits for. */
    static final Runnable NOTHING = () -> {};

    /** Where an alive message comes from. */
    enum Origin {
        THIS_NODE,
        /** This node, while it has withdrawn. The message is not forwarded. */
        THIS_NODE_IN_SECRET,
        NEWS,
        /** The first state of a large cluster, which the other members know already. The message is not forwarded. */
        COMMON_KNOWLEDGE,
        /** A node that has won its {@linkplain NameClaims claim} to a name. */
        SUCCESSOR
    }

    private final MemberlistConfig config;
    private final EventLoop loop;
    private final MemberTable table;
    private final BroadcastQueue broadcasts;
    private final DelegateInvoker invoker;
    private final MessageValidator validator;
    private final AdmissionCheck admission;
    private final NameClaims claims;
    private final DeathConfirmation deathConfirmation;
    private final Proofs proofs;
    private final MemberlistMetrics metrics;
    private final LogLimiter limiter;

    public Membership(
            MemberlistConfig config,
            EventLoop loop,
            MemberTable table,
            BroadcastQueue broadcasts,
            DelegateInvoker invoker,
            MessageValidator validator,
            AdmissionCheck admission,
            NameClaims claims,
            DeathConfirmation deathConfirmation,
            Proofs proofs,
            MemberlistMetrics metrics) {
        this.config = config;
        this.loop = loop;
        this.table = table;
        this.broadcasts = broadcasts;
        this.invoker = invoker;
        this.validator = validator;
        this.admission = admission;
        this.claims = claims;
        this.deathConfirmation = deathConfirmation;
        this.proofs = proofs;
        this.metrics = metrics;
        this.limiter = new LogLimiter(loop);
    }

    /** Accepts alive messages without forwarding them; ignores those of nodes that are already known. */
    public void introduce(Iterable<Alive> announcements) {
        for (Alive message : announcements) {
            if (table.get(message.node()) == null && validator.mayEnter(message)) {
                MemberEntry entry = add(message);
                entry.incarnation(message.incarnation());
                table.changeState(entry, NodeState.ALIVE, loop.nanoTime());
                invoker.changed(Kind.JOINED, entry.snapshot());
            }
        }
    }

    /**
     * Applies an alive message (section 7.3). One about this node must come from this node.
     *
     * @param sent called when the message has been forwarded often enough
     */
    void alive(Alive message, Origin origin, Runnable sent) {
        boolean secret = origin == Origin.THIS_NODE_IN_SECRET;
        boolean own = secret || origin == Origin.THIS_NODE;
        MemberEntry entry = table.get(message.node());
        if (!validator.versionsMakeSense(message) || (entry != null && !own && !entry.isNews(message))) {
            return; // nearly all of gossip and of a push/pull
        }
        boolean moved = entry != null && !entry.address().equals(message.address());
        // The known address is equal, and has its socket address cached.
        Address address = entry == null || moved ? message.address() : entry.address();
        if ((!own && table.isOwnAddress(address)) || ((entry == null || moved) && !validator.isAllowed(message))) {
            return;
        }
        if (entry == null ? !validator.mayEnter(message) : !validator.isCredible(message.incarnation(), entry)) {
            return;
        }
        if (entry == null) {
            entry = add(message);
        } else if (moved && !own && origin != Origin.SUCCESSOR && !claims.isFree(entry)) {
            claims.claimed(entry, message, this::handOver);
            return;
        }
        metrics.aliveAccepted();
        NodeState before = entry.state();
        boolean metaChanged = !entry.meta().equals(message.meta());
        entry.announced(message);
        table.changeAddress(entry, message.address());
        if (before != NodeState.ALIVE) {
            table.changeState(entry, NodeState.ALIVE, loop.nanoTime());
        }
        storeProof(entry, message);
        entry.secret(secret);
        if (secret) {
            sent.run();
        } else if (origin != Origin.COMMON_KNOWLEDGE) {
            broadcast(message.node(), proofs.forGossip(message), sent);
        }
        Kind ofMember = metaChanged ? Kind.UPDATED : Kind.REANNOUNCED;
        invoker.changed(before.isMember() ? ofMember : Kind.JOINED, entry.snapshot());
    }

    /** Applies this node's refutation, which changes nothing but its incarnation (section 7.6). */
    public void reannounceSelf(long incarnation) {
        MemberEntry self = table.self();
        self.incarnation(incarnation);
        storeProof(self, proofs.prove(self.announcement()));
        broadcast(self.name, proofs.forGossip(self.announcement()), NOTHING);
        invoker.changed(Kind.REANNOUNCED, self.snapshot());
    }

    /** Keeps this node out of the states that it sends, until it announces itself again. */
    void hideSelf() {
        table.self().secret(true);
    }

    private void storeProof(MemberEntry entry, Alive message) {
        entry.proof(proofs.keep(entry, message.proof()));
        proofs.stored(entry);
    }

    /**
     * Gives a name to the node that has claimed it. The end of the previous node is not gossiped, because members that already know its
     * successor would apply it to that one.
     */
    private void handOver(MemberEntry previous, Alive successor) {
        if (!previous.isGone()) {
            claims.accuseForOlderMembers(previous, table.self());
            remove(previous, NodeState.DEAD);
        }
        alive(successor, Origin.SUCCESSOR, NOTHING);
        if (!table.self().isGone() && !table.self().secret()) {
            // If this node has just restarted too, the successor may know it at its old address.
            claims.tell(successor, proofs.forGossip(table.self().announcement()));
        }
    }

    /**
     * Applies the notice that a member's host refuses connections. Callers can then avoid the member, but it is no
     * proof of a failure: a process behind a firewall that rejects connections looks the same. The notice therefore
     * neither starts nor confirms a suspicion, and the member is not declared dead any earlier. It counts once for each
     * incarnation.
     *
     * @param forward whether other nodes are told; not if no helper could check the refusal
     */
    public void refused(Suspect notice, boolean forward) {
        MemberEntry entry = table.get(notice.node());
        if (entry == null
                || entry.state() != NodeState.ALIVE
                || notice.incarnation() != entry.incarnation()
                || entry.wasRefused()) {
            return;
        }
        long untilVerdict = REFUSAL_INTERVALS * config.probing().interval().toNanos();
        entry.refusedUntil(loop.schedule(untilVerdict, () -> {
            entry.forgetReporters();
            invoker.changed(Kind.REANNOUNCED, entry.snapshot());
        }));
        entry.reportedBy(notice.from());
        log.debug(
                "The host of '{}' refuses connections, reported by '{}'",
                Printable.of(entry.name),
                Printable.of(notice.from()));
        if (forward) {
            // Without a name, so that it does not replace other queued updates about this node.
            broadcasts.add(null, notice, NOTHING);
        }
        invoker.changed(Kind.REFUSED, entry.snapshot());
    }

    /** Applies a suspect message (section 7.4). */
    public void suspect(Suspect message) {
        if (message.refused()) {
            refused(message, true);
        } else {
            suspect(message, message.from());
        }
    }

    /** Applies a suspicion from another node's state. It makes the suspect refute, but is no observation that could confirm a suspicion. */
    void suspectSecondHand(Suspect message) {
        MemberEntry entry = table.get(message.node());
        if (entry == null
                || entry.suspicion() == null
                || message.incarnation() > entry.incarnation()
                || !config.has(Refinement.HEARSAY_CONFIRMS_NOTHING)) {
            suspect(message, "");
        }
    }

    /**
     * Applies a suspicion.
     *
     * @param reporter the node that got no answer; empty if it is unknown
     */
    private void suspect(Suspect message, String reporter) {
        MemberEntry entry = table.get(message.node());
        if (entry == null || !validator.concerns(message.incarnation(), entry)) {
            return;
        }
        Suspicion running = entry.suspicion();
        boolean later = message.incarnation() > entry.incarnation() && config.has(Refinement.LATER_SUSPICION_IS_NEW);
        if (running != null && !later) {
            entry.reportedBy(reporter);
            invoker.reportedAgain(entry.name);
            if (running.confirm(message.from())) {
                broadcast(message.node(), message, NOTHING);
            }
            return;
        }
        if (entry.isGone()) {
            entry.accuse(message.incarnation());
            return;
        }
        // Also if the node is already suspected: it has refuted in the meantime, unnoticed here, and gets the full
        // timeout again.
        broadcast(message.node(), message, NOTHING);
        metrics.suspected();
        int alive = table.count(NodeState.ALIVE) + (running == null ? 0 : 1);
        int expected = Suspicion.expectedConfirmations(config.suspicion(), alive);
        entry.incarnation(message.incarnation());
        entry.reportedBy(reporter);
        table.changeState(entry, NodeState.SUSPECT, loop.nanoTime());
        invoker.changed(Kind.SUSPECTED, entry.snapshot());
        entry.suspicion(suspicionOf(entry, message.from(), expected));
        log.debug("'{}' suspected by '{}'", Printable.of(message.node()), Printable.of(message.from()));
    }

    /** Applies a dead message (section 7.5). */
    public void dead(Dead message) {
        MemberEntry entry = table.get(message.node());
        if (entry == null || !validator.concerns(message.incarnation(), entry)) {
            return;
        }
        if (entry.isGone()) {
            entry.accuse(message.incarnation());
        } else {
            broadcast(message.node(), message, NOTHING);
            gone(entry, message);
        }
    }

    /** Applies a dead message that is news, without forwarding it. */
    void gone(MemberEntry entry, Dead message) {
        entry.incarnation(message.incarnation());
        if (message.isLeave()) {
            entry.forgetReporters();
        } else if (entry.snapshot().reportedBy().isEmpty() && !message.from().equals(config.name())) {
            entry.reportedBy(message.from());
        }
        remove(entry, message.isLeave() ? NodeState.LEFT : NodeState.DEAD);
        if (entry.state() == NodeState.DEAD) {
            claims.died(entry, this::handOver);
        }
    }

    private void remove(MemberEntry entry, NodeState state) {
        metrics.died();
        entry.suspicion(null);
        table.changeState(entry, state, loop.nanoTime());
        expectFewerConfirmations();
        invoker.changed(Kind.LEFT, entry.snapshot());
    }

    /** Suspects a member that does not answer and that another node does not list. Nodes that have forgotten it cannot confirm that. */
    void suspectForgotten(MemberEntry entry) {
        if (entry.suspicion() == null) {
            suspect(new Suspect(entry.incarnation(), entry.name, config.name()));
        }
        Suspicion suspicion = entry.suspicion();
        if (suspicion != null) {
            suspicion.expectAtMost(0);
        }
    }

    /** Nodes that are gone cannot confirm suspicions, so the running suspicions no longer wait for them. */
    private void expectFewerConfirmations() {
        int alive = table.count(NodeState.ALIVE) + 1; // and the suspect itself
        int expected = Suspicion.expectedConfirmations(config.suspicion(), alive);
        if (expected
                < config.suspicion().confirmations()) { // saves time when a partition makes many nodes fail at once
            forEachSuspicion((entry, suspicion) -> suspicion.expectAtMost(expected));
        }
    }

    private void forEachSuspicion(BiConsumer<MemberEntry, Suspicion> action) {
        for (MemberEntry entry : table.entries()) {
            Suspicion suspicion = entry.suspicion();
            if (suspicion != null) {
                action.accept(entry, suspicion);
            }
        }
    }

    /** Extends all suspicions by the time in which this node could not receive a refutation. */
    public void extendSuspicions(long nanos) {
        forEachSuspicion((entry, suspicion) -> suspicion.extend(nanos));
    }

    /** Cancels all timers, because this node shuts down. */
    public void stop() {
        table.entries().forEach(entry -> entry.suspicion(null));
        claims.stop();
    }

    /** The running suspicions. */
    public List<Inspection.RunningSuspicion> suspicions() {
        if (table.count(NodeState.SUSPECT) == 0) {
            return List.of();
        }
        List<Inspection.RunningSuspicion> running = new ArrayList<>();
        forEachSuspicion((entry, it) -> running.add(it.inspect(entry.name, admission.isOpen(entry.name))));
        return running;
    }

    private MemberEntry add(Alive message) {
        MemberEntry entry =
                new MemberEntry(message.node(), message.address(), message.meta(), message.versions(), loop.nanoTime());
        table.add(entry);
        return entry;
    }

    private Suspicion suspicionOf(MemberEntry entry, String from, int expected) {
        int nodes = table.size();
        return new Suspicion(
                loop,
                from,
                expected,
                Suspicion.shortestNanos(config, nodes),
                Suspicion.longestNanos(config, nodes),
                deathConfirmation.askedBeforeNanos(),
                () -> deathConfirmation.ask(entry, from),
                () -> suspicionExpired(entry));
    }

    private void suspicionExpired(MemberEntry entry) {
        Suspicion suspicion = entry.suspicion();
        if (suspicion == null) {
            return;
        }
        if (admission.isOpen(entry.name)) {
            // The node has announced itself, but the application has not decided yet whether to accept that.
            entry.suspicion(suspicionOf(entry, suspicion.accuser(), 0));
            return;
        }
        if (suspicion.lacksConfirmations()) {
            metrics.suspicionDegraded();
        }
        log.debug("'{}' declared dead: it did not refute the suspicion", Printable.of(entry.name));
        dead(new Dead(entry.incarnation(), entry.name, config.name()));
    }

    /** Gossips a message, in place of an earlier one about the same node. */
    void broadcast(String name, Message message, Runnable sent) {
        if (!broadcasts.add(name, message, sent)) {
            limiter.warn(
                    log,
                    "too long",
                    name,
                    "A message about '{}' does not fit into a packet of {} bytes",
                    name,
                    config.gossip().packetSize());
            sent.run();
        }
    }
}
