package io.gossip.memberlist.internal.join;

import io.gossip.internal.Problem;
import io.gossip.memberlist.MemberlistConfig;
import io.gossip.memberlist.MemberlistMetrics;
import io.gossip.memberlist.Refinement;
import io.gossip.memberlist.internal.delegate.DelegateInvoker;
import io.gossip.memberlist.internal.link.StreamClient;
import io.gossip.memberlist.internal.link.StreamClient.Pinged;
import io.gossip.memberlist.internal.proof.Proofs;
import io.gossip.memberlist.internal.report.Warnings;
import io.gossip.memberlist.internal.swim.MemberMessageRouter;
import io.gossip.memberlist.internal.swim.OwnState;
import io.gossip.memberlist.internal.swim.StateReconciler;
import io.gossip.memberlist.internal.table.MemberEntry;
import io.gossip.memberlist.internal.table.MemberTable;
import io.gossip.memberlist.internal.table.PushPullInterval;
import io.gossip.runtime.EventLoop;
import io.gossip.runtime.Printable;
import io.gossip.runtime.Timer;
import io.gossip.runtime.internal.Tasks;
import io.gossip.wire.Bytes;
import io.gossip.wire.Message;
import io.gossip.wire.Message.Ping;
import io.gossip.wire.Message.PushPull;
import io.gossip.wire.Message.PushPullNode;
import io.gossip.wire.NodeState;
import io.gossip.wire.Versions;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Exchanges the full state with another node (push/pull), to join a cluster and periodically to repair what gossip has
 * missed (protocol reference, sections 6.4 and 10.3).
 *
 * <p>Gossip is least reliable while many nodes join at once, because each of a thousand updates has to reach every node
 * within a few transmissions. A node that has learned of many members since its last exchange, for example because it
 * has just joined, therefore starts the next exchange early, and repeats that until it learns little new. This never
 * happens in a cluster that does not grow.
 *
 * <p>If every member started an exchange after every join instead, each newcomer would cost as many push/pulls as there are members.
 *
 * <p>memberlist gossips every member that a new node finds in its first state: megabytes in a large cluster, about
 * members that the others know already. Here a new node skips that if all of them get news directly and make early
 * exchanges. A second seed may belong to another cluster, which would then not hear of them, so it gets them in another
 * exchange.
 *
 * <p>If a state lists a departed node with incompatible protocol versions, or a node with fewer than the six version
 * numbers, that node is skipped. In memberlist the whole exchange fails, so one node can block all joins.
 */
public final class AntiEntropy implements MemberTable.Listener {

    private static final Logger log = LoggerFactory.getLogger(AntiEntropy.class);

    /** A first state of up to this many nodes is gossiped in any case, because that costs little. */
    private static final int FEW_NODES = 32;

    /** An early exchange starts when more than one in this many members is new. */
    private static final int SHARE = 10;

    /** An early exchange follows after the regular interval divided by this number. */
    private static final int HASTE = 50;

    private final MemberlistConfig config;
    private final EventLoop loop;
    private final MemberTable table;
    private final MemberMessageRouter router;
    private final OwnState own;
    private final Proofs proofs;
    private final StateReconciler reconciler;
    private final AbsenceDetector absence;
    private final DelegateInvoker invoker;
    private final StreamClient streams;
    private final MemberlistMetrics metrics;
    private final RandomGenerator random;
    private final Warnings warnings;
    private Predicate<Versions> getsDirectNews = versions -> false;
    private @Nullable Timer next;
    private @Nullable Timer early;
    private long earlyNanos;
    private int newcomers;
    private boolean started;

    public AntiEntropy(
            MemberlistConfig config,
            EventLoop loop,
            MemberTable table,
            MemberMessageRouter router,
            OwnState own,
            Proofs proofs,
            StateReconciler reconciler,
            AbsenceDetector absence,
            DelegateInvoker invoker,
            StreamClient streams,
            MemberlistMetrics metrics,
            RandomGenerator random,
            Warnings warnings) {
        this.warnings = warnings;
        this.config = config;
        this.loop = loop;
        this.table = table;
        this.router = router;
        this.own = own;
        this.reconciler = reconciler;
        this.absence = absence;
        this.proofs = proofs;
        this.invoker = invoker;
        this.streams = streams;
        this.metrics = metrics;
        this.random = random;
        this.earlyNanos = shortestNanos();
        table.listen(this);
    }

    /** Says, by their versions, to which members new nodes announce themselves directly. */
    public void directNewsReach(Predicate<Versions> members) {
        getsDirectNews = members;
    }

    /**
     * Starts the periodic exchange.
     *
     * @param offsetNanos random delay before the first interval begins
     */
    public void start(long offsetNanos) {
        if (!config.streams().pushPullInterval().isZero()) {
            started = true;
            newcomers = 0; // this node does not count
            next = loop.schedule(
                    offsetNanos + PushPullInterval.nanos(config.streams(), table.size()), this::exchangeRegularly);
        }
    }

    public void stop() {
        started = false;
        Tasks.cancel(next);
        Tasks.cancel(early);
    }

    /**
     * Collects this node's state for a push/pull: all nodes in the table, including itself and those that are gone, and
     * the application's state. A node that is out of date first asks its members. May complete later.
     *
     * @param to the receiver
     */
    public void localState(InetSocketAddress to, boolean join, Consumer<PushPull> then) {
        localState(join, 0, () -> !proofs.readsFingerprints(to, false), then);
    }

    /** Like {@code localState}, for the answer to a push/pull that stays in memory until then. */
    public void answerTo(PushPull theirs, Consumer<PushPull> then) {
        proofs.heard(theirs, null);
        boolean longProofs = theirs.chains().isEmpty();
        localState(theirs.join(), DelegateInvoker.bytesOf(theirs), () -> longProofs, then);
    }

    private void localState(boolean join, long keptBytes, BooleanSupplier longProofs, Consumer<PushPull> then) {
        invoker.localState(
                join,
                keptBytes,
                added -> absence.withKnownNodes(
                        known -> then.accept(stateOf(known, join, added, longProofs.getAsBoolean()))));
    }

    private PushPull stateOf(List<MemberEntry> known, boolean join, Bytes added, boolean longProofs) {
        List<PushPullNode> nodes = new ArrayList<>(table.size());
        VersionCheck versions = new VersionCheck(table.entries());
        for (MemberEntry entry : known) {
            if (versions.mayBeTold(entry)) {
                nodes.add(new PushPullNode(
                        entry.name,
                        entry.address(),
                        entry.meta(),
                        entry.incarnation(),
                        entry.state(),
                        entry.versions(),
                        proofs.inForm(entry.proof(), longProofs)));
            }
        }
        return new PushPull(join, nodes, added, 0, List.of(), Bytes.EMPTY, proofs.ownChain());
    }

    /**
     * Merges another node's state if its versions are compatible and, for a join, the application accepts it.
     *
     * @param join whether the exchange is a join, according to the node that started it
     * @param done receives null, or the reason why nothing was merged; may be called later
     */
    public void merge(InetSocketAddress from, PushPull theirs, boolean join, Consumer<@Nullable String> done) {
        String incompatibility = VersionCheck.incompatibility(theirs.nodes(), table.entries());
        if (incompatibility != null) {
            done.accept(incompatibility);
        } else if (join && invoker.filtersMerges()) {
            invoker.merge(theirs.nodes(), admitted -> {
                // The members may have changed while the application decided.
                String newIncompatibility = VersionCheck.incompatibility(theirs.nodes(), table.entries());
                if (!admitted) {
                    done.accept("rejected by the merge delegate");
                } else if (newIncompatibility != null) {
                    done.accept(newIncompatibility);
                } else {
                    takeOver(from, theirs, true, done);
                }
            });
        } else {
            takeOver(from, theirs, join, done);
        }
    }

    /** Merges the nodes before the application's state, which may refer to them. */
    private void takeOver(InetSocketAddress from, PushPull theirs, boolean join, Consumer<@Nullable String> done) {
        if (join) {
            reportUnion(from, theirs.nodes());
        } else {
            metrics.statesCompared(disputed(theirs.nodes()));
        }
        Runnable merged = () -> {
            if (!theirs.userState().isEmpty()) {
                invoker.mergeRemoteState(from, theirs.userState(), join);
            }
            done.accept(null);
        };
        if (reconciler.concerns(theirs.nodes())) {
            router.mergeChecked(theirs.nodes(), merged);
        } else if (join && knowsNoOther() && isCommonKnowledge(theirs.nodes())) {
            router.mergeQuietly(theirs.nodes(), merged);
        } else {
            router.merge(theirs.nodes(), merged);
        }
    }

    private boolean knowsNoOther() {
        return table.size() == 1;
    }

    /** Whether the nodes of a first state learn of each other without this node's gossip. */
    private boolean isCommonKnowledge(List<PushPullNode> theirs) {
        return exchangesEarly()
                && theirs.stream()
                                .filter(node -> node.state() == NodeState.ALIVE)
                                .count()
                        > FEW_NODES
                && theirs.stream().allMatch(node -> getsDirectNews.test(node.versions()));
    }

    /** The number of members that only one of the two nodes knows. */
    private int disputed(List<PushPullNode> theirs) {
        int members =
                (int) theirs.stream().filter(node -> node.state().isMember()).count();
        return members + table.memberCount() - 2 * common(theirs);
    }

    /** The number of members that both nodes know. */
    private int common(List<PushPullNode> theirs) {
        int common = 0;
        for (PushPullNode node : theirs) {
            MemberEntry ours = table.get(node.name());
            if (node.state().isMember() && ours != null && ours.state().isMember()) {
                common++;
            }
        }
        return common;
    }

    /**
     * Logs that two clusters merge, which memberlist does silently with every cluster it finds. This is no warning, because it also
     * happens when new nodes meet each other before they meet the rest. The serf layer tells the two cases apart.
     */
    private void reportUnion(InetSocketAddress from, List<PushPullNode> theirs) {
        long alive =
                theirs.stream().filter(node -> node.state() == NodeState.ALIVE).count();
        if (table.memberCount() > 1 && alive > 1 && theirs.stream().noneMatch(node -> table.get(node.name()) != null)) {
            log.info(
                    "Merging two clusters: this one with {} nodes, and one with {} nodes found at {}. If they should"
                            + " stay apart, give each its own label",
                    table.memberCount(),
                    alive,
                    from.getAddress().getHostAddress());
        }
    }

    /**
     * Exchanges state with the node at an address.
     *
     * @param done receives null, or the reason for the failure
     */
    public void exchange(InetSocketAddress with, boolean join, Consumer<@Nullable String> done) {
        exchange(with, join, () -> {}, done);
    }

    /** The same; {@code mismatched} is called before a failure if the other node runs, but its key or certificate does not match. */
    void exchange(InetSocketAddress with, boolean join, Runnable mismatched, Consumer<@Nullable String> done) {
        metrics.streamConnected();
        long startedAt = loop.nanoTime();
        long timeout = config.streams().timeout().toNanos();
        boolean toldOfNoOther = knowsNoOther();
        streams.exchange(with, answer -> localState(with, join, answer::accept), timeout, new StreamClient.Listener() {
            @Override
            public void responded(Message response) {
                if (response instanceof PushPull theirs) {
                    proofs.heard(theirs, with);
                    merge(with, theirs, join, failure -> {
                        if (failure == null && toldOfNoOther && lacksMany(theirs)) {
                            exchange(with, join, ignored -> {});
                        }
                        ended(failure);
                    });
                } else {
                    ended("the answer is not a push/pull");
                }
            }

            @Override
            public void failed(String why) {
                ended(why);
            }

            @Override
            public void mismatched() {
                mismatched.run();
            }

            private void ended(@Nullable String failure) {
                metrics.pushPullEnded(loop.nanoTime() - startedAt);
                done.accept(failure);
            }
        });
    }

    /** Whether a state that has been merged may lack a whole first state, which this node has not gossiped. */
    private boolean lacksMany(PushPull theirs) {
        return exchangesEarly() && table.memberCount() - common(theirs.nodes()) > FEW_NODES;
    }

    /**
     * Exchanges state with a lost member if it is still at its last known address. Another node may have that address
     * now, perhaps one of another cluster, and exchanging state merges clusters. The member is therefore pinged by name
     * first.
     *
     * @param timeoutNanos for the ping
     * @param replaced called if a different node answers there
     * @param done receives null, or the reason for the failure
     */
    void exchangeWithLost(
            String name,
            InetSocketAddress where,
            long timeoutNanos,
            Runnable replaced,
            Consumer<@Nullable String> done) {
        ping(name, where, timeoutNanos, reply -> {
            if (reply == Pinged.ANSWERED) {
                exchange(where, true, done);
            } else if (reply == Pinged.IGNORED) {
                // Every node answers a ping without a name, but a proxy in front of a dead node does not.
                ping("", where, timeoutNanos, anyNode -> {
                    if (anyNode == Pinged.ANSWERED) {
                        replaced.run();
                    }
                    done.accept("no answer to a ping by name");
                });
            } else {
                done.accept("no answer");
            }
        });
    }

    private void ping(String name, InetSocketAddress where, long timeoutNanos, Consumer<Pinged> done) {
        Ping ping = new Ping(0, name, null, config.name()); // the stream identifies the answer
        streams.ping(where, ping, timeoutNanos, done);
    }

    private void exchangeRegularly() {
        next = loop.schedule(PushPullInterval.nanos(config.streams(), table.size()), this::exchangeRegularly);
        own.renewProof();
        exchangeWithRandomMember();
    }

    @Override
    public void joined(MemberEntry entry) {
        newcomers++;
        hurryIfManyJoined();
    }

    private boolean exchangesEarly() {
        return started && config.has(Refinement.EAGER_GOSSIP);
    }

    private void hurryIfManyJoined() {
        if (exchangesEarly() && early == null && newcomers * SHARE > table.memberCount()) {
            early = loop.schedule(earlyNanos / 2 + random.nextLong(earlyNanos / 2 + 1), () -> {
                early = null;
                exchangeWithRandomMember();
            });
        }
    }

    private void exchangeWithRandomMember() {
        int missed = newcomers;
        newcomers = 0;
        for (MemberEntry peer : table.selectAlive(1, any -> true)) {
            exchange(peer.address().socketAddress(), false, failure -> {
                if (failure == null) {
                    earlyNanos = shortestNanos();
                } else {
                    warnings.warn(
                            Problem.Kind.NO_TCP,
                            log,
                            peer.name,
                            "Could not exchange states with '{}': {}. If it stays a member, check that {} can be"
                                    + " reached over TCP",
                            Printable.of(peer.name),
                            failure,
                            peer.address());
                    newcomers += missed;
                    earlyNanos = Math.min(
                            2 * earlyNanos, config.streams().pushPullInterval().toNanos());
                    hurryIfManyJoined();
                }
            });
        }
    }

    private long shortestNanos() {
        return config.streams().pushPullInterval().toNanos() / HASTE;
    }

    /**
     * Checks whether two views of the cluster may be merged: all alive nodes must understand the protocol version of every
     * node (protocol reference, section 2.3). Departed nodes are ignored. Go nodes do not ignore them, and are therefore
     * not told about departed nodes that would prevent the merge.
     */
    public static final class VersionCheck {

        private int protocolFloor;
        private int protocolCeiling = 255;
        private int delegateFloor;
        private int delegateCeiling = 255;

        /** Determines the versions that all alive nodes understand. */
        VersionCheck(Collection<MemberEntry> local) {
            for (MemberEntry entry : local) {
                if (entry.state() == NodeState.ALIVE) {
                    narrow(entry.versions());
                }
            }
        }

        /** A description of the first incompatibility, or null if there is none. */
        public static @Nullable String incompatibility(List<PushPullNode> remote, Collection<MemberEntry> local) {
            VersionCheck check = new VersionCheck(local);
            for (PushPullNode node : remote) {
                if (node.state() == NodeState.ALIVE) {
                    check.narrow(node.versions());
                }
            }
            for (PushPullNode node : remote) {
                if (node.state() != NodeState.LEFT && !check.allows(node.versions())) {
                    return check.describe(node.name(), node.versions());
                }
            }
            for (MemberEntry entry : local) {
                if (entry.state() != NodeState.LEFT && !check.allows(entry.versions())) {
                    return check.describe(entry.name, entry.versions());
                }
            }
            return null;
        }

        /**
         * Whether a node can be included in this node's state: it has not withdrawn, and a Go node would not reject the
         * whole state because of it.
         */
        boolean mayBeTold(MemberEntry entry) {
            return !entry.secret() && (entry.state() != NodeState.LEFT || allows(entry.versions()));
        }

        private void narrow(Versions versions) {
            protocolFloor = Math.max(protocolFloor, versions.protocolMin());
            protocolCeiling = Math.min(protocolCeiling, versions.protocolMax());
            delegateFloor = Math.max(delegateFloor, versions.delegateMin());
            delegateCeiling = Math.min(delegateCeiling, versions.delegateMax());
        }

        private boolean allows(Versions versions) {
            return protocolFloor <= versions.protocolCurrent()
                    && versions.protocolCurrent() <= protocolCeiling
                    && delegateFloor <= versions.delegateCurrent()
                    && versions.delegateCurrent() <= delegateCeiling;
        }

        private String describe(String name, Versions versions) {
            return "node '" + Printable.of(name) + "' speaks protocol " + versions.protocolCurrent()
                    + " and delegate protocol "
                    + versions.delegateCurrent() + ", but all alive nodes together understand " + protocolFloor + " to "
                    + protocolCeiling + " and " + delegateFloor + " to " + delegateCeiling;
        }
    }
}
