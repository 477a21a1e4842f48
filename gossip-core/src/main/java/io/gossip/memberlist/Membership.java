package io.gossip.memberlist;

import io.gossip.internal.Capability;
import io.gossip.runtime.EventLoop;
import io.gossip.runtime.LogLimiter;
import io.gossip.runtime.Printable;
import io.gossip.wire.Address;
import io.gossip.wire.Bytes;
import io.gossip.wire.Message;
import io.gossip.wire.Message.Alive;
import io.gossip.wire.Message.Dead;
import io.gossip.wire.Message.PushPullNode;
import io.gossip.wire.Message.Suspect;
import io.gossip.wire.NodeState;
import io.gossip.wire.Versions;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The rules by which a message about a node changes what is known about it (protocol reference, section 7).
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
 */
final class Membership {

    private static final Logger log = LoggerFactory.getLogger(Membership.class);

    private static final long FIRST_INCARNATION = 1;

    /**
     * How long a refused connection counts, in probe intervals. By then the probe that noticed it has ended, even if
     * this node or gossip is slow.
     */
    private static final int REFUSAL_INTERVALS = 4;

    /** How many states of other nodes may stay in memory until their chains are here. Further merges end before that. */
    static final int MAX_WAITING_MERGES = 16;

    /** Where an alive message comes from. */
    private enum Origin {
        THIS_NODE,
        NEWS,
        COMMON_KNOWLEDGE,
        SUCCESSOR
    }

    private final MemberlistConfig config;
    private final EventLoop loop;
    private final MemberTable table;
    private final BroadcastQueue broadcasts;
    private final PortMask ports;
    private final Application application;
    private final LocalHealth health;
    private final Plausibility plausibility;
    private final SecondOpinion secondOpinion;
    private final Shortcut shortcut;
    private final MemberlistMetrics metrics;
    private final Admission admission;
    private final Claims claims;
    private final Hearsay hearsay;
    private final BooleanSupplier outOfDate;
    private final Warnings warnings;
    private final LogLimiter limiter;
    private final Proofs proofs;

    /** Earlier addresses of this node. An alive message that contains one of them is not a conflict. */
    private final Set<Address> formerAddresses = new HashSet<>();

    /** The address for which the log already contains the warning that another node announces it as well. */
    private @Nullable Address toldOfTwin;

    private Versions ownVersions;
    private long incarnation;
    private int waitingMerges;
    private boolean leaving;
    private boolean withdrawn;
    private boolean nameless;
    private BooleanSupplier mayContradict = () -> true;
    private Runnable onLeaveSent = Membership::doNothing;

    Membership(
            MemberlistConfig config,
            EventLoop loop,
            MemberTable table,
            BroadcastQueue broadcasts,
            PortMask ports,
            Application application,
            LocalHealth health,
            Plausibility plausibility,
            SecondOpinion secondOpinion,
            Shortcut shortcut,
            Claims claims,
            Hearsay hearsay,
            BooleanSupplier outOfDate,
            Warnings warnings,
            MemberlistMetrics metrics,
            Versions ownVersions,
            Proofs proofs) {
        this.proofs = proofs;
        this.warnings = warnings;
        this.config = config;
        this.loop = loop;
        this.table = table;
        this.broadcasts = broadcasts;
        this.ports = ports;
        this.application = application;
        this.health = health;
        this.plausibility = plausibility;
        this.secondOpinion = secondOpinion;
        this.shortcut = shortcut;
        this.metrics = metrics;
        this.claims = claims;
        this.hearsay = hearsay;
        this.outOfDate = outOfDate;
        this.admission = new Admission(application, table, config.name());
        this.limiter = new LogLimiter(loop);
        this.ownVersions = proofs.announcedIn(ownVersions);
    }

    Proofs proofs() {
        return proofs;
    }

    /** Whether this node has announced that it leaves. */
    boolean hasLeft() {
        return leaving;
    }

    /** Sets a condition, checked each time, for refuting claims that this node is suspect or dead. */
    void contradictIf(BooleanSupplier decision) {
        mayContradict = decision;
    }

    /** Adds to this node's announcements that callers may ask it to hold a stream. */
    void offerHeldStreams() {
        ownVersions = ownVersions.with(Capability.HELD_STREAMS);
    }

    /** Whether this node monitors the others without announcing itself. */
    boolean isWithdrawn() {
        return withdrawn;
    }

    /**
     * Stops announcing this node, from the start or because others cannot reach it. Nodes that already know it are told
     * that it has left.
     */
    void withdraw() {
        withdrawn = true;
        MemberEntry self = table.get(config.name());
        if (self != null) {
            self.secret = true;
            long newest = Math.max(incarnation, self.incarnation);
            broadcast(self.name, new Dead(newest, self.name, self.name), Membership::doNothing);
        }
    }

    /** Announces this node after it had withdrawn, possibly at another address. */
    void appear(Address address) {
        MemberEntry self = self();
        if (!address.equals(self.address)) {
            formerAddresses.add(self.address);
        }
        withdrawn = nameless;
        announce(address, self.meta, Membership::doNothing);
    }

    /**
     * Stops using this node's name, because another node has it, or uses it again. Unlike {@link #withdraw}, this sends
     * no message when it stops: other nodes would apply it to the node that has the name.
     */
    void useName(boolean use) {
        nameless = !use;
        if (use) {
            appear(self().address);
        } else {
            withdrawn = true;
            self().secret = true;
        }
    }

    /** Whether this node answers pings for this name. An empty name means whichever node is at the address. */
    boolean answersTo(String name) {
        return name.isEmpty() || (name.equals(config.name()) && !nameless);
    }

    /** Accepts alive messages without forwarding them; ignores those of nodes that are already known. */
    void introduce(Iterable<Alive> announcements) {
        for (Alive message : announcements) {
            if (table.get(message.node()) == null && plausibility.mayEnter(message)) {
                MemberEntry entry = add(message);
                entry.incarnation = message.incarnation();
                table.changeState(entry, NodeState.ALIVE, loop.nanoTime());
                application.joined(entry.snapshot());
            }
        }
    }

    /** This node's row in the table. */
    MemberEntry self() {
        MemberEntry self = table.get(config.name());
        if (self == null) {
            throw new IllegalStateException("not announced yet");
        }
        return self;
    }

    /** This node's current alive message. */
    Alive ownAnnouncement() {
        return self().announcement();
    }

    /**
     * Announces this node, at the start and whenever its metadata changes.
     *
     * @param sent called when the message has been sent often enough
     */
    void announce(Address address, Bytes meta, Runnable sent) {
        incarnation = Math.min(incarnation + 1, Message.MAX_UINT32);
        Alive announcement = new Alive(incarnation, config.name(), address, meta, ownVersions);
        accept(proofs.prove(announcement), Origin.THIS_NODE, sent);
    }

    /** Announces this node again if its certificate was renewed: the old one may expire. */
    void renewProof() {
        if (!leaving && !proofs.isCurrent(self().proof)) {
            announce(self().address, self().meta, Membership::doNothing);
        }
    }

    /**
     * Announces that this node leaves.
     *
     * @param sent called when the message has been sent often enough
     */
    void leave(Runnable sent) {
        leaving = true;
        onLeaveSent = sent;
        dead(new Dead(self().incarnation, config.name(), config.name()));
    }

    /** Applies an alive message (section 7.3). */
    void alive(Alive announced) {
        Alive message = ports.complete(announced);
        if (needsProof(message)) {
            proofs.keepGenuine(List.of(message), genuine -> genuine.forEach(this::genuine));
        } else {
            genuine(message);
        }
    }

    private void genuine(Alive message) {
        if (admission.needsConsent(message)) {
            admission.ask(message, this::gossiped);
        } else {
            gossiped(message);
        }
    }

    private void gossiped(Alive message) {
        if (outOfDate.getAsBoolean()) {
            hearsay.check(message, this::accept, Membership::doNothing);
        } else {
            accept(message);
        }
    }

    /** Not for repetitions, which change nothing, and not for news about this node, which it contradicts if necessary. */
    private boolean needsProof(Alive message) {
        if (!proofs.areRequired() || message.node().equals(config.name())) {
            return false;
        }
        MemberEntry known = table.get(message.node());
        return known == null || known.isNews(message) || !known.address.equals(message.address());
    }

    /**
     * What a node has to refute if it is gone for this node and announces itself with an outdated incarnation: it has
     * returned through a member that no longer remembers it, and starts below its last incarnation.
     *
     * <p>Null if another node has taken its name. Also null if the node still receives gossip and the message may date
     * from before its death; this is impossible for the first incarnation, which is only used by a node that has just
     * started.
     */
    @Nullable
    Suspect objection(Alive announced) {
        MemberEntry entry = table.get(announced.node());
        if (entry == null
                || isSelf(entry)
                || !entry.isGone()
                || (announced.incarnation() > FIRST_INCARNATION
                        && entry.isToldNews(
                                loop.nanoTime(), config.gossip().toTheDead().toNanos()))
                || entry.isNews(ports.complete(announced))) {
            return null;
        }
        return new Suspect(Math.max(entry.incarnation, entry.accused), entry.name, config.name());
    }

    private void accept(Alive message) {
        accept(message, Origin.NEWS, Membership::doNothing);
    }

    private void accept(Alive message, Origin origin, Runnable sent) {
        boolean bootstrap = origin == Origin.THIS_NODE;
        boolean aboutSelf = message.node().equals(config.name());
        if ((aboutSelf && (leaving || (nameless && !bootstrap))) || !plausibility.versionsMakeSense(message)) {
            return;
        }
        MemberEntry entry = table.get(message.node());
        if (entry != null && !aboutSelf && !entry.isNews(message)) {
            return; // nearly all of gossip and of a push/pull
        }
        boolean moved = entry != null && !entry.address.equals(message.address());
        // The known address is equal, and has its socket address cached.
        Address address = entry == null || moved ? message.address() : entry.address;
        if (aboutSelf ? moved && !bootstrap && formerAddresses.contains(address) : isOwnAddress(address)) {
            return;
        }
        if ((entry == null || moved) && !plausibility.isAllowed(message)) {
            return;
        }
        if (entry != null && !plausibility.isCredible(message.incarnation(), entry)) {
            return;
        }
        if (entry == null) {
            if (!plausibility.mayEnter(message)) {
                return;
            }
            entry = add(message);
        } else if (moved && !bootstrap && origin != Origin.SUCCESSOR && !claims.isFree(entry)) {
            reportConflict(entry, message);
            if (!aboutSelf) {
                claims.claimed(entry, message, this::handOver);
            }
            return;
        }
        if (aboutSelf && message.incarnation() < entry.incarnation) {
            return;
        }
        metrics.aliveAccepted();
        if (aboutSelf && !bootstrap) {
            if (contradictsSelf(message, entry)) {
                refute(entry, message.incarnation());
            }
            return;
        }
        NodeState before = entry.state();
        boolean metaChanged = !entry.meta.equals(message.meta());
        entry.suspicion(null);
        entry.versions = message.versions();
        entry.incarnation = message.incarnation();
        entry.meta = message.meta();
        table.changeAddress(entry, message.address());
        entry.accused = 0;
        entry.reportedBy = List.of();
        if (before != NodeState.ALIVE) {
            table.changeState(entry, NodeState.ALIVE, loop.nanoTime());
        }
        proofs.store(entry, message.proof());
        if (aboutSelf && withdrawn) {
            entry.secret = true;
            sent.run();
        } else {
            entry.secret = false;
            if (origin != Origin.COMMON_KNOWLEDGE) {
                broadcast(message.node(), proofs.forGossip(message), sent);
            }
        }
        if (!before.isMember()) {
            application.joined(entry.snapshot());
        } else if (metaChanged) {
            application.updated(entry.snapshot());
        } else {
            application.reannounced(entry.snapshot());
        }
    }

    /**
     * Gives a name to the node that has claimed it. The end of the previous node is not gossiped, because members that already know its
     * successor would apply it to that one.
     */
    private void handOver(MemberEntry previous, Alive successor) {
        if (!previous.isGone()) {
            claims.accuseForOlderMembers(previous, self());
            remove(previous, NodeState.DEAD);
        }
        accept(successor, Origin.SUCCESSOR, Membership::doNothing);
        if (!leaving && !withdrawn) {
            // If this node has just restarted too, the successor may know it at its old address.
            claims.tell(successor, proofs.forGossip(ownAnnouncement()));
        }
    }

    /**
     * Applies the notice that a member's host refuses connections. Callers can then avoid the member, but it is no
     * proof of a failure: a process behind a firewall that rejects connections looks the same. The notice therefore
     * neither starts nor confirms a suspicion, and the member is not declared dead any earlier. It counts once for each
     * incarnation.
     *
     * @param forward whether other nodes are told
     */
    private void refused(Suspect notice, boolean forward) {
        MemberEntry entry = table.get(notice.node());
        if (entry == null
                || isSelf(entry)
                || entry.state() != NodeState.ALIVE
                || notice.incarnation() != entry.incarnation
                || notice.incarnation() == entry.refusedIncarnation) {
            return;
        }
        long untilVerdict = REFUSAL_INTERVALS * config.probing().interval().toNanos();
        entry.refusedUntil(loop.schedule(untilVerdict, () -> {
            entry.reportedBy = List.of();
            application.reannounced(entry.snapshot());
        }));
        entry.reportedBy(notice.from());
        log.debug(
                "The host of '{}' refuses connections, reported by '{}'",
                Printable.of(entry.name),
                Printable.of(notice.from()));
        if (forward) {
            // Without a name, so that it does not replace other queued updates about this node.
            broadcasts.add(null, notice, Membership::doNothing);
        }
        application.refused(entry.snapshot());
    }

    /** Applies a refusal that no helper could check, without telling other nodes. */
    void refusedHere(Suspect notice) {
        refused(notice, false);
    }

    /** Applies a suspect message (section 7.4). */
    void suspect(Suspect message) {
        if (message.refused()) {
            refused(message, true);
        } else {
            suspect(message, message.from());
        }
    }

    /**
     * Applies a suspicion.
     *
     * @param reporter the node that got no answer; empty if it is unknown
     */
    private void suspect(Suspect message, String reporter) {
        MemberEntry entry = table.get(message.node());
        if (entry == null
                || message.incarnation() < entry.incarnation
                || !plausibility.isCredible(message.incarnation(), entry)) {
            return;
        }
        Suspicion running = entry.suspicion();
        boolean later = message.incarnation() > entry.incarnation && config.has(Refinement.LATER_SUSPICION_IS_NEW);
        if (running != null && !later) {
            entry.reportedBy(reporter);
            application.reportedAgain(entry.name);
            if (running.confirm(message.from())) {
                broadcast(message.node(), message, Membership::doNothing);
            }
            return;
        }
        if (entry.isGone()) {
            accuse(entry, message.incarnation());
            return;
        }
        if (isSelf(entry)) {
            refute(entry, message.incarnation());
            return;
        }
        // Also if the node is already suspected: it has refuted in the meantime, unnoticed here, and gets the full
        // timeout again.
        broadcast(message.node(), message, Membership::doNothing);
        metrics.suspected();
        int alive = table.count(NodeState.ALIVE) + (running == null ? 0 : 1);
        int expected = Suspicion.expectedConfirmations(config.suspicion(), alive);
        entry.incarnation = message.incarnation();
        entry.reportedBy(reporter);
        table.changeState(entry, NodeState.SUSPECT, loop.nanoTime());
        application.suspected(entry.snapshot());
        entry.suspicion(suspicionOf(entry, message.from(), expected));
        log.debug("'{}' suspected by '{}'", Printable.of(message.node()), Printable.of(message.from()));
    }

    /** Applies a dead message (section 7.5). */
    void dead(Dead message) {
        MemberEntry entry = table.get(message.node());
        if (entry == null
                || message.incarnation() < entry.incarnation
                || !plausibility.isCredible(message.incarnation(), entry)) {
            return;
        }
        if (entry.isGone()) {
            accuse(entry, message.incarnation());
            return;
        }
        if (isSelf(entry) && !leaving) {
            refute(entry, message.incarnation());
            return;
        }
        if (isSelf(entry) && nameless) {
            onLeaveSent.run();
        } else {
            broadcast(message.node(), message, isSelf(entry) ? onLeaveSent : Membership::doNothing);
        }
        entry.incarnation = message.incarnation();
        if (message.isLeave()) {
            entry.reportedBy = List.of();
        } else if (entry.reportedBy.isEmpty() && !message.from().equals(config.name())) {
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
        application.left(entry.snapshot());
    }

    /** Suspects a member that does not answer and that another node does not list. Nodes that have forgotten it cannot confirm that. */
    private void suspectForgotten(MemberEntry entry) {
        if (entry.suspicion() == null) {
            suspect(new Suspect(entry.incarnation, entry.name, config.name()));
        }
        Suspicion suspicion = entry.suspicion();
        if (suspicion != null) {
            suspicion.expectAtMost(0);
        }
    }

    /** Accepts the alive nodes of a state without forwarding them. Those that need a proof or consent are left to {@link #merge}. */
    void learnQuietly(List<PushPullNode> remote) {
        for (PushPullNode node : remote) {
            if (statement(node) instanceof Alive alive && !needsProof(alive) && !admission.needsConsent(alive)) {
                accept(alive, Origin.COMMON_KNOWLEDGE, Membership::doNothing);
            }
        }
    }

    /**
     * Merges another node's state (section 7.7). Nodes that are dead for the other node are only suspected by this one,
     * so that they can refute here as well. This does not confirm an existing suspicion. Messages that need the
     * application's approval or a chain wait for it; all others, in particular refutations, are applied immediately.
     *
     * @param done called when everything has been applied; later, if a part of it has to wait
     */
    void merge(List<PushPullNode> remote, Runnable done) {
        merge(remote, new Merge(false, done));
    }

    /** Like {@link #merge}, but checks the members that only one of the two nodes lists ({@link Hearsay}). */
    void mergeChecked(List<PushPullNode> remote, Runnable done) {
        hearsay.askMissing(remote, this::suspectForgotten);
        merge(remote, new Merge(true, done));
    }

    private void merge(List<PushPullNode> remote, Merge merge) {
        warnOfTwin(remote);
        List<Alive> unproven = new ArrayList<>();
        List<Alive> withoutChain = new ArrayList<>();
        List<Alive> questions = new ArrayList<>();
        for (PushPullNode node : remote) {
            Message statement = statement(node);
            if (!(statement instanceof Alive alive)) {
                applyAccusation(statement);
            } else if (needsProof(alive)) {
                (proofs.lacksChain(alive) ? withoutChain : unproven).add(alive);
            } else {
                merge.applyOrAsk(alive, questions);
            }
        }
        if (withoutChain.isEmpty() || waitingMerges == MAX_WAITING_MERGES) {
            merge.applyGenuine(withoutChain, new ArrayList<>(), Membership::doNothing);
        } else {
            waitingMerges++;
            merge.openParts++;
            merge.applyGenuine(withoutChain, new ArrayList<>(), () -> {
                waitingMerges--;
                merge.partEnded();
            });
        }
        merge.applyGenuine(unproven, questions, merge::partEnded);
    }

    /** The announcements in one state, some of which wait for a chain, the application or an answer. */
    private final class Merge {

        private final boolean checked;
        private final Runnable done;
        private int openParts = 1;
        private boolean ended;

        Merge(boolean checked, Runnable done) {
            this.checked = checked;
            this.done = done;
        }

        void applyGenuine(List<Alive> unproven, List<Alive> questions, Runnable applied) {
            proofs.keepGenuine(unproven, genuine -> {
                genuine.forEach(alive -> applyOrAsk(alive, questions));
                admission.askAll(questions, this::apply, applied);
            });
        }

        void applyOrAsk(Alive alive, List<Alive> questions) {
            if (admission.needsConsent(alive)) {
                questions.add(alive);
            } else {
                apply(alive);
            }
        }

        private void apply(Alive alive) {
            if (checked) {
                askIfAmbiguous(alive);
                openParts++;
                hearsay.check(alive, Membership.this::accept, this::partEnded);
            } else {
                accept(alive);
            }
        }

        void partEnded() {
            if (--openParts == 0 && !ended) {
                ended = true;
                done.run();
            }
        }
    }

    /** A node that restarts may use an incarnation a second time. It refutes the announcement of its earlier run when it sees it. */
    private void askIfAmbiguous(Alive theirs) {
        MemberEntry ours = table.get(theirs.node());
        if (ours != null
                && !isSelf(ours)
                && !ours.isGone()
                && ours.incarnation == theirs.incarnation()
                && ours.address.equals(theirs.address())
                && !(ours.meta.equals(theirs.meta()) && ours.versions.equals(theirs.versions()))) {
            claims.tell(theirs, proofs.forGossip(ours.announcement()));
        }
    }

    /**
     * Warns if another node uses the address of this one. An entry with the same address usually belongs to an earlier
     * node, which others still remember. But if the node that has just sent its state knows no alive node at any other
     * address, it uses this address itself.
     */
    private void warnOfTwin(List<PushPullNode> remote) {
        PushPullNode twin = null;
        for (PushPullNode node : remote) {
            if (node.state() == NodeState.ALIVE && !node.name().equals(config.name())) {
                if (!isOwnAddress(node.address())) {
                    return;
                }
                twin = twin == null ? node : twin;
            }
        }
        if (twin == null) {
            return;
        }
        Address shared = self().address;
        if (toldOfTwin == null || !toldOfTwin.equals(shared)) {
            toldOfTwin = shared;
            log.warn(
                    "{}",
                    warnings.add(
                            shared,
                            "'{}' announces the same address as this node, {}, as containers on different machines often"
                                    + " do, so that neither reaches the other. Set gossip.advertise-address"
                                    + " (GossipBuilder.advertise) of each to the address of its machine, and publish its"
                                    + " port for UDP and TCP",
                            Printable.of(twin.name()),
                            shared));
        }
    }

    private boolean isOwnAddress(Address address) {
        MemberEntry self = table.get(config.name());
        return self != null && self.address.socketAddress().equals(address.socketAddress());
    }

    private Message statement(PushPullNode node) {
        return switch (node.state()) {
            case ALIVE -> ports.complete(Proofs.announcement(node));
            case LEFT -> new Dead(node.incarnation(), node.name(), node.name());
            case SUSPECT, DEAD -> new Suspect(node.incarnation(), node.name(), config.name());
        };
    }

    private void applyAccusation(Message statement) {
        if (statement instanceof Dead dead) {
            dead(dead);
        } else if (statement instanceof Suspect suspect) {
            // Hearsay: enough to make a node refute, but no observation of its own that confirms a suspicion.
            MemberEntry entry = table.get(suspect.node());
            if (entry == null
                    || entry.suspicion() == null
                    || suspect.incarnation() > entry.incarnation
                    || !config.has(Refinement.HEARSAY_CONFIRMS_NOTHING)) {
                suspect(suspect, "");
            }
        }
    }

    /** Nodes that are gone cannot confirm suspicions, so the running suspicions no longer wait for them. */
    private void expectFewerConfirmations() {
        int alive = table.count(NodeState.ALIVE) + 1; // and the suspect itself
        int expected = Suspicion.expectedConfirmations(config.suspicion(), alive);
        if (expected == config.suspicion().confirmations()) {
            return; // saves time when a partition makes many nodes fail at once
        }
        for (MemberEntry entry : table.entries()) {
            Suspicion suspicion = entry.suspicion();
            if (suspicion != null) {
                suspicion.expectAtMost(expected);
            }
        }
    }

    /** Extends all suspicions by the time in which this node could not receive a refutation. */
    void extendSuspicions(long nanos) {
        for (MemberEntry entry : table.entries()) {
            Suspicion suspicion = entry.suspicion();
            if (suspicion != null) {
                suspicion.extend(nanos);
            }
        }
    }

    /** The running suspicions. */
    List<Inspection.RunningSuspicion> suspicions() {
        if (table.count(NodeState.SUSPECT) == 0) {
            return List.of();
        }
        List<Inspection.RunningSuspicion> running = new ArrayList<>();
        for (MemberEntry entry : table.entries()) {
            Suspicion suspicion = entry.suspicion();
            if (suspicion != null) {
                running.add(suspicion.inspect(entry.name, admission.isOpen(entry.name)));
            }
        }
        return running;
    }

    private MemberEntry add(Alive message) {
        MemberEntry entry =
                new MemberEntry(message.node(), message.address(), message.meta(), message.versions(), loop.nanoTime());
        table.add(entry);
        return entry;
    }

    /**
     * Records an accusation against a node that is gone. If the node had returned unnoticed before, the alive message
     * with which it returned is now outdated.
     */
    private static void accuse(MemberEntry entry, long incarnation) {
        entry.accused = Math.max(entry.accused, incarnation);
    }

    private void reportConflict(MemberEntry entry, Alive message) {
        limiter.log(
                "conflict",
                entry.name,
                suppressed -> log.warn(
                        "{}",
                        warnings.add(
                                entry.name,
                                "Two nodes are named '{}', at {} and {}. While both are alive, each member only knows the"
                                        + " one that it saw first",
                                Printable.of(entry.name),
                                entry.address,
                                message.address())));
        application.conflict(
                entry.snapshot(),
                new Node(
                        message.node(),
                        message.address(),
                        message.meta(),
                        message.versions(),
                        message.incarnation(),
                        NodeState.ALIVE));
    }

    private boolean contradictsSelf(Alive message, MemberEntry self) {
        return message.incarnation() != self.incarnation
                || !message.meta().equals(self.meta)
                || !message.versions().equals(self.versions)
                || proofs.differInChain(message.proof(), self.proof);
    }

    /** Announces this node with a higher incarnation than the accusation (section 7.6). */
    private void refute(MemberEntry self, long accused) {
        if (accused >= Message.MAX_UINT32) {
            // There is no higher incarnation, and continuing from 0 would silence this node permanently.
            limiter.log(
                    "incarnation",
                    self.name,
                    suppressed -> log.warn(
                            "Cannot refute an accusation at the highest possible incarnation ({} more like this)",
                            suppressed));
            return;
        }
        incarnation = Math.max(incarnation, accused);
        if (withdrawn || !mayContradict.getAsBoolean()) {
            return;
        }
        incarnation++;
        self.incarnation = incarnation;
        proofs.store(self, proofs.prove(self.announcement()).proof());
        health.adjust(1);
        log.debug("Refuting an accusation at incarnation {}", accused);
        broadcast(self.name, proofs.forGossip(ownAnnouncement()), Membership::doNothing);
        application.reannounced(self.snapshot());
        proofs.forAllAtOnce(ownAnnouncement()).ifPresent(shortcut::refuted);
    }

    private Suspicion suspicionOf(MemberEntry entry, String from, int expected) {
        int nodes = table.size();
        return new Suspicion(
                loop,
                from,
                expected,
                Suspicion.shortestNanos(config, nodes),
                Suspicion.longestNanos(config, nodes),
                secondOpinion.askedBeforeNanos(),
                () -> secondOpinion.ask(entry, from),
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
        dead(new Dead(entry.incarnation, entry.name, config.name()));
    }

    private static void doNothing() {}

    private boolean isSelf(MemberEntry entry) {
        return entry.name.equals(config.name());
    }

    private void broadcast(String name, Message message, Runnable sent) {
        if (!broadcasts.add(name, message, sent)) {
            limiter.log(
                    "too long",
                    name,
                    suppressed -> log.warn(
                            "A message about '{}' does not fit into a packet of {} bytes ({} more like this)",
                            Printable.of(name),
                            config.gossip().packetSize(),
                            suppressed));
            sent.run();
        }
    }
}
