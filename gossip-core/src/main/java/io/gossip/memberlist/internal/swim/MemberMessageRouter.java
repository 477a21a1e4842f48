package io.gossip.memberlist.internal.swim;

import static io.gossip.memberlist.internal.swim.Membership.NOTHING;

import io.gossip.memberlist.MemberlistConfig;
import io.gossip.memberlist.internal.proof.Proofs;
import io.gossip.memberlist.internal.swim.Membership.Origin;
import io.gossip.memberlist.internal.table.MemberEntry;
import io.gossip.memberlist.internal.table.MemberTable;
import io.gossip.memberlist.internal.table.PortMask;
import io.gossip.wire.Message;
import io.gossip.wire.Message.Alive;
import io.gossip.wire.Message.Dead;
import io.gossip.wire.Message.PushPullNode;
import io.gossip.wire.Message.Suspect;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;

/**
 * Routes what other nodes say about members, by gossip or in their states. Messages about this node go to
 * {@link OwnState}, and all others to {@link Membership}. An announcement may first have to wait for its
 * {@linkplain Proofs proof}, for the {@linkplain AdmissionCheck consent} of the application, or until its node has
 * {@linkplain StateReconciler answered}.
 */
public final class MemberMessageRouter {

    /** How many states of other nodes may stay in memory until their chains are here. Further merges end before that. */
    static final int MAX_WAITING_MERGES = 16;

    private final MemberlistConfig config;
    private final MemberTable table;
    private final Membership membership;
    private final OwnState own;
    private final PortMask ports;
    private final Proofs proofs;
    private final AdmissionCheck admission;
    private final StateReconciler reconciler;
    private final NameClaims claims;
    private final BooleanSupplier outOfDate;
    private int waitingMerges;

    /**
     * Creates the router of one node.
     *
     * @param outOfDate whether this node has been out of touch, so that gossip that waited for it may be old
     */
    public MemberMessageRouter(
            MemberlistConfig config,
            MemberTable table,
            Membership membership,
            OwnState own,
            PortMask ports,
            Proofs proofs,
            AdmissionCheck admission,
            StateReconciler reconciler,
            NameClaims claims,
            BooleanSupplier outOfDate) {
        this.config = config;
        this.table = table;
        this.membership = membership;
        this.own = own;
        this.ports = ports;
        this.proofs = proofs;
        this.admission = admission;
        this.reconciler = reconciler;
        this.claims = claims;
        this.outOfDate = outOfDate;
    }

    /** Takes in a gossiped alive message. */
    public void alive(Alive announced) {
        Alive message = ports.complete(announced);
        if (needsProof(message)) {
            proofs.keepGenuine(List.of(message), genuine -> genuine.forEach(this::genuine));
        } else {
            genuine(message);
        }
    }

    /** Takes in a gossiped suspect message, or the notice of a refusal. */
    public void suspect(Suspect message) {
        if (!isSelf(message.node())) {
            membership.suspect(message);
        } else if (!message.refused()) {
            own.accused(message.incarnation());
        }
    }

    /** Takes in a dead message. */
    public void dead(Dead message) {
        if (isSelf(message.node())) {
            own.accused(message.incarnation());
        } else {
            membership.dead(message);
        }
    }

    /**
     * Merges another node's state (section 7.7). Nodes that are dead for the other node are only suspected by this one,
     * so that they can refute here as well. This does not confirm an existing suspicion. Messages that need the
     * application's approval or a chain wait for it; all others, in particular refutations, are applied immediately.
     *
     * @param done called when everything has been applied; later, if a part of it has to wait
     */
    public void merge(List<PushPullNode> remote, Runnable done) {
        merge(remote, new Merge(false, Origin.NEWS, done));
    }

    /** Like {@link #merge}, but does not forward the announcements, even those that had to wait for a proof or for consent. */
    public void mergeQuietly(List<PushPullNode> remote, Runnable done) {
        merge(remote, new Merge(false, Origin.COMMON_KNOWLEDGE, done));
    }

    /** Like {@link #merge}, but checks the members that only one of the two nodes lists ({@link StateReconciler}). */
    public void mergeChecked(List<PushPullNode> remote, Runnable done) {
        reconciler.askMissing(remote, membership::suspectForgotten);
        merge(remote, new Merge(true, Origin.NEWS, done));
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
            reconciler.check(message, this::accept, NOTHING);
        } else {
            accept(message);
        }
    }

    private void accept(Alive message) {
        accept(message, Origin.NEWS);
    }

    private void accept(Alive message, Origin origin) {
        if (isSelf(message.node())) {
            own.heard(message);
        } else {
            membership.alive(message, origin, NOTHING);
        }
    }

    private void applyAccusation(Message statement) {
        if (statement instanceof Dead dead) {
            dead(dead);
        } else if (statement instanceof Suspect suspect) {
            if (isSelf(suspect.node())) {
                own.accused(suspect.incarnation());
            } else {
                membership.suspectSecondHand(suspect);
            }
        }
    }

    private boolean isSelf(String name) {
        return name.equals(config.name());
    }

    private void merge(List<PushPullNode> remote, Merge merge) {
        own.warnOfTwin(remote);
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
            merge.applyGenuine(withoutChain, new ArrayList<>(), NOTHING);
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

    /** Not for repetitions, which change nothing, and not for news about this node, which it contradicts if necessary. */
    private boolean needsProof(Alive message) {
        if (!proofs.areRequired() || isSelf(message.node())) {
            return false;
        }
        MemberEntry known = table.get(message.node());
        return known == null || known.isNews(message) || !known.address().equals(message.address());
    }

    /** A node that restarts may use an incarnation a second time. It refutes the announcement of its earlier run when it sees it. */
    private void askIfAmbiguous(Alive theirs) {
        MemberEntry ours = table.get(theirs.node());
        if (ours != null
                && !isSelf(ours.name)
                && !ours.isGone()
                && ours.incarnation() == theirs.incarnation()
                && ours.address().equals(theirs.address())
                && !(ours.meta().equals(theirs.meta()) && ours.versions().equals(theirs.versions()))) {
            claims.tell(theirs, proofs.forGossip(ours.announcement()));
        }
    }

    private Message statement(PushPullNode node) {
        return switch (node.state()) {
            case ALIVE -> ports.complete(Proofs.announcement(node));
            case LEFT -> new Dead(node.incarnation(), node.name(), node.name());
            case SUSPECT, DEAD -> new Suspect(node.incarnation(), node.name(), config.name());
        };
    }

    /** The announcements in one state, some of which wait for a chain, the application or an answer. */
    private final class Merge {

        private final boolean checked;
        private final Origin origin;
        private final Runnable done;
        private int openParts = 1;
        private boolean ended;

        Merge(boolean checked, Origin origin, Runnable done) {
            this.checked = checked;
            this.origin = origin;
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
                reconciler.check(alive, MemberMessageRouter.this::accept, this::partEnded);
            } else {
                accept(alive, origin);
            }
        }

        void partEnded() {
            if (--openParts == 0 && !ended) {
                ended = true;
                done.run();
            }
        }
    }
}
