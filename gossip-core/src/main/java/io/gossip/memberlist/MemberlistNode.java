package io.gossip.memberlist;

import static io.gossip.runtime.Settings.FOREVER;

import io.gossip.internal.Internal;
import io.gossip.memberlist.internal.MemberlistLayer;
import io.gossip.memberlist.internal.NodeParts;
import io.gossip.memberlist.internal.delegate.DelegateCalls;
import io.gossip.memberlist.internal.delegate.PublishedNodes;
import io.gossip.memberlist.internal.probe.RoundTrip;
import io.gossip.memberlist.internal.table.MemberEntry;
import io.gossip.runtime.ConfigurationException;
import io.gossip.runtime.Outbox;
import io.gossip.runtime.internal.Wait;
import io.gossip.wire.Address;
import io.gossip.wire.Bytes;
import io.gossip.wire.Message;
import io.gossip.wire.NodeState;
import io.gossip.wire.Versions;
import io.gossip.wire.WireLimits;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The membership engine of one node. It creates, starts and stops the node's components.
 *
 * <p>Confined to the node's event loop: every method must be called there, and every callback is called there.
 */
@Internal
public final class MemberlistNode {

    /** Maximum size of a node's metadata in bytes. */
    public static final int META_LIMIT = 512;

    /** Ignores all events. */
    public static final EventDelegate NOBODY = new EventDelegate() {};

    private final MemberlistConfig config;
    private final Environment environment;
    private final NodeParts parts;
    private boolean closed;

    /**
     * Creates a node that calls its delegates on the event loop; it is not started yet.
     *
     * @param config the settings
     * @param environment what the node runs in
     * @param delegate the application; must neither block nor throw
     * @param metrics receives the node's metrics
     * @throws ConfigurationException if the transport is bound to all interfaces and no address to announce is set, or
     *     if that address is in none of the allowed networks
     */
    public MemberlistNode(
            MemberlistConfig config, Environment environment, CompositeDelegate delegate, MemberlistMetrics metrics) {
        this(config, environment, delegate, NOBODY, metrics);
    }

    /**
     * Creates such a node with an additional listener that is notified of each change before the application.
     *
     * @param config the settings
     * @param environment what the node runs in
     * @param delegate the application; must neither block nor throw
     * @param watcher called on the event loop; must neither block nor throw
     * @param metrics receives the node's metrics
     * @throws ConfigurationException if the transport is bound to all interfaces and no address to announce is set, or
     *     if that address is in none of the allowed networks
     */
    public MemberlistNode(
            MemberlistConfig config,
            Environment environment,
            CompositeDelegate delegate,
            EventDelegate watcher,
            MemberlistMetrics metrics) {
        this(config, environment, () -> delegate, watcher, new DelegateCalls.Inline(delegate.events()), metrics);
    }

    /**
     * Creates a node that calls its delegates in the same way as a {@link Memberlist}: through the
     * {@linkplain Environment#dispatcher() dispatcher}, one after another, so that a delegate that blocks or throws
     * does not delay any other part of the node. Intended for simulators and others that have to inspect such a node.
     * It is not started yet.
     *
     * @param config the settings
     * @param environment what the node runs in
     * @param delegate the application; only {@link NodeDelegate#meta} is called on the event loop, and must neither
     *     block nor throw
     * @param watcher notified of each change immediately, on the event loop and before the application; must neither
     *     block nor throw
     * @param metrics receives the node's metrics
     * @return the node
     * @throws ConfigurationException if the transport is bound to all interfaces and no address to announce is set, or
     *     if that address is in none of the allowed networks
     */
    public static MemberlistNode withDispatchedDelegates(
            MemberlistConfig config,
            Environment environment,
            CompositeDelegate delegate,
            EventDelegate watcher,
            MemberlistMetrics metrics) {
        Outbox outbox = new Outbox(environment.loop(), environment.dispatcher(), () -> false);
        DelegateCalls calls = new DelegateCalls.OffLoop(environment.loop(), outbox, delegate.events(), config.input());
        return new MemberlistNode(config, environment, () -> delegate, watcher, calls, metrics);
    }

    /**
     * Creates a node that calls its delegates on the event loop, except for the {@link AliveDelegate} and the
     * {@link MergeDelegate}. It is not started yet. <b>Internal:</b> this method may change or disappear in any release.
     *
     * @param config the settings
     * @param environment what the node runs in
     * @param upper the layer above; its other delegates must neither block nor throw
     * @param watcher called on the event loop; must neither block nor throw
     * @param outbox calls those two delegates
     * @param metrics receives the node's metrics
     * @return the node
     */
    public static MemberlistNode withDispatchedFilters(
            MemberlistConfig config,
            Environment environment,
            MemberlistLayer.UpperLayer upper,
            EventDelegate watcher,
            Outbox outbox,
            MemberlistMetrics metrics) {
        DelegateCalls filters = new DelegateCalls.OffLoop(environment.loop(), outbox, NOBODY, config.input());
        DelegateCalls calls = new DelegateCalls.Inline(() -> upper.delegates().events(), filters);
        return new MemberlistNode(config, environment, upper, watcher, calls, metrics);
    }

    /**
     * Creates a node that is not started yet.
     *
     * @param watcher notified of each change on the event loop
     * @param calls how the delegates are called, except for {@link NodeDelegate#meta}, which is called on the event
     *     loop
     */
    MemberlistNode(
            MemberlistConfig config,
            Environment environment,
            MemberlistLayer.UpperLayer upper,
            EventDelegate watcher,
            DelegateCalls calls,
            MemberlistMetrics reports) {
        this.config = config;
        this.environment = environment;
        this.parts = new NodeParts(config, environment, upper, watcher, calls, reports);
    }

    /**
     * Announces this node, starts to listen, probe and gossip, and joins the {@linkplain RejoinConfig#seeds seeds}. The
     * node itself is also reported to {@link EventDelegate#joined}.
     *
     * @throws ConfigurationException if the metadata is too long, or packets are too small for name and metadata
     */
    public void start() {
        start(() -> {});
    }

    /**
     * Starts the node like {@link #start()}.
     *
     * @param joined called when a seed or a lost member has answered and this node is no longer alone; called again
     *     each time after it has been alone
     * @throws ConfigurationException if the metadata is too long, or packets are too small for name and metadata
     */
    public void start(Runnable joined) {
        if (parts.relocation.startsOnStopgap(parts.address)) {
            parts.own.withdraw();
        }
        parts.own.announce(parts.address, parts.ownMeta.first(), () -> {});
        environment.transport().start(parts);
        environment.loop().onStall(this::stalled);
        parts.failureDetector.start(randomOffset(config.probing().interval()));
        parts.antiEntropy.start(randomOffset(config.streams().pushPullInterval()));
        parts.absence.start();
        parts.gossiper.startQueueChecks();
        if (parts.packetKeys != null) {
            parts.packetKeys.start();
        }
        parts.rejoiner.start(joined);
        parts.relocation.start(() -> {
            if (isAlone()) {
                parts.rejoiner.start(joined); // starts again with the shortest delay
            }
        });
    }

    /**
     * Accepts alive messages without forwarding them, as if this node had always known the others. For simulations that
     * start with a complete cluster; in a real cluster no other node would ever hear of them.
     *
     * @param announcements the alive messages of the other nodes
     */
    public void introduce(Iterable<Message.Alive> announcements) {
        parts.membership.introduce(announcements);
    }

    /**
     * Says to which members new nodes announce themselves directly, so that these depend less on gossip.
     *
     * @param members selects them by their versions
     */
    public void directNewsReach(Predicate<Versions> members) {
        parts.antiEntropy.directNewsReach(members);
    }

    /**
     * Adds a queue for broadcasts of the application. Membership updates go first, then the queues in the order in
     * which they were added.
     *
     * @return the new queue
     */
    public BroadcastQueue addBroadcastQueue() {
        return parts.addBroadcastQueue();
    }

    /**
     * Joins the cluster of every node that answers at one of the addresses.
     *
     * @param seeds {@code host}, {@code host:port} or {@code name/host:port}; the port defaults to this node's own
     * @param done receives the result once every address has answered or failed
     * @throws ConfigurationException if a seed is malformed
     */
    public void join(List<String> seeds, Consumer<JoinResult> done) {
        Set<SeedAddress> parsed = new LinkedHashSet<>();
        for (String seed : seeds) {
            parsed.add(SeedAddress.parse(seed, parts.joiner.defaultPort()));
        }
        parts.joiner.join(parsed, parts.table.self().address().socketAddress()::equals, done);
    }

    /**
     * Makes this node look for a member that it knew before it was restarted, as it does for members that have failed: it joins that member
     * if it answers to its name. Must be called before the start.
     *
     * @param member its name and address
     */
    public void lookFor(SeedAddress member) {
        parts.rejoiner.lookFor(member);
    }

    /**
     * Like {@link #lookFor}, for a member that had failed before this node was restarted. However many there are, they do not delay the
     * search for the others.
     *
     * @param member its name and address
     */
    public void lookForLost(SeedAddress member) {
        parts.lookForLost(member, environment.loop().calendarTime());
    }

    /**
     * The members that this node looks for, because they have failed or it has not found them since its restart.
     *
     * @return a copy
     */
    public List<SeedAddress> lostMembers() {
        return parts.rejoiner.lostMembers();
    }

    /**
     * Whether this node still waits for one of the seeds or members that it has contacted at its start.
     *
     * @return false once each has answered or failed
     */
    public boolean isJoining() {
        return parts.rejoiner.isJoining();
    }

    /** Stops contacting seeds and lost members, for example because this node is about to leave. */
    public void stopRejoining() {
        parts.rejoiner.stop();
    }

    /**
     * Stops looking for a lost member, because the application knows that it is gone on purpose.
     *
     * @param name its name
     */
    public void dismiss(String name) {
        parts.rejoiner.dismiss(name);
    }

    /**
     * Announces that this node leaves the cluster. It still answers until it is shut down.
     *
     * @param timeout how long to wait until the leave message has been gossiped
     * @param done called when the message has been sent often enough or the timeout expires
     */
    public void leave(Duration timeout, Runnable done) {
        if (parts.own.hasLeft()) {
            done.run();
            return;
        }
        parts.rejoiner.stop();
        parts.relocation.stop();
        parts.reachability.stop();
        parts.absence.stop();
        announceAndWait(timeout, done, parts.own::leave);
    }

    /**
     * Stops announcing this node, because another live node has its name, or announces it again. A node without a name
     * still sees the other members, but they do not see it. When it stops, it sends no message about its name, which
     * would concern the other node.
     *
     * @param use false if another node has the name
     */
    public void useName(boolean use) {
        parts.reachability.stop();
        parts.own.useName(use);
    }

    /**
     * Announces the current result of {@link NodeDelegate#meta()}.
     *
     * @param timeout how long to wait until the update has been gossiped
     * @param done called when the update has been sent often enough or the timeout expires
     * @throws ConfigurationException if the metadata is longer than {@link #longestMeta()}
     */
    public void updateMeta(Duration timeout, Runnable done) {
        Bytes meta = parts.ownMeta.next();
        if (parts.own.hasLeft()) {
            done.run();
            return;
        }
        announceAndWait(
                timeout, done, sent -> parts.own.announce(parts.table.self().address(), meta, sent));
    }

    /**
     * Maximum size of this node's metadata: {@value #META_LIMIT} bytes, or less if {@link GossipConfig#packetSize}
     * leaves less room next to the name. Gossip could not carry more, and the node could then not refute a suspicion.
     *
     * @return bytes, 0 or more
     */
    public int longestMeta() {
        return parts.ownMeta.longest();
    }

    /**
     * The length of the longest user message that gossip can carry.
     *
     * @return bytes; fewer when encryption is enabled
     */
    public int longestMessage() {
        return parts.sender.longestGossip();
    }

    /**
     * Sends a user message in a single packet, which may get lost.
     *
     * @param to the address to send it to
     * @param payload the message; must fit into a packet of {@link GossipConfig#packetSize}, including the protocol
     *     overhead
     * @return null, or the reason why it was not sent
     */
    public @Nullable String sendBestEffort(Address to, Bytes payload) {
        return parts.direct.send(to, payload);
    }

    /**
     * Sends a user message over its own stream, for messages that must not get lost or do not fit into a packet.
     *
     * @param to the address to send it to
     * @param payload the message, at most {@link WireLimits#userMessageBytes}, and including the protocol overhead at
     *     most {@link WireLimits#streamBytes}; both are 20 MiB by default
     * @param done receives null when the whole message was sent, which does not mean that it was processed, or the
     *     reason for the failure
     */
    public void sendReliable(Address to, Bytes payload, Consumer<@Nullable String> done) {
        parts.direct.sendReliable(to, payload, done);
    }

    /**
     * Probes a member immediately instead of waiting for its turn, because it may have failed.
     *
     * @param name its name; ignored if it is not a member, is suspected, or was probed in this way less than a probe
     *     interval ago
     */
    public void probeNow(String name) {
        parts.failureDetector.probeNow(name);
    }

    /**
     * What Serf uses of this node. Not for applications: it may change in any release.
     *
     * @return the same object each time
     */
    public MemberlistLayer layer() {
        return parts;
    }

    /**
     * Pings a node for the application.
     *
     * @param name its name; a node with another name does not answer
     * @param address its address
     * @param listener receives the result
     */
    void ping(String name, Address address, RoundTrip.Listener listener) {
        new RoundTrip(parts.probeTools, name, address, listener).start();
    }

    /**
     * Stops the node and closes its transport, without notifying other nodes.
     *
     * @param done called when the address is free again
     */
    public void shutdown(Runnable done) {
        parts.direct.stop();
        parts.watches.stop();
        parts.failureDetector.stop();
        parts.absence.stop();
        parts.livenessCheck.stop();
        parts.gossiper.stop();
        parts.chains.stop();
        parts.pages.stop();
        parts.antiEntropy.stop();
        if (parts.packetKeys != null) {
            parts.packetKeys.stop();
        }
        parts.rejoiner.stop();
        parts.relocation.stop();
        parts.reachability.stop();
        parts.membership.stop();
        parts.invoker.close();
        parts.receiver.close();
        environment.transport().close(() -> {
            if (!closed) {
                closed = true;
                parts.metrics.closed();
            }
            done.run();
        });
    }

    /**
     * This node's current state.
     *
     * @return a snapshot
     */
    public Node localNode() {
        return parts.table.self().snapshot();
    }

    /**
     * All members, alive or suspect, including this node.
     *
     * @return snapshots, in no particular order
     */
    public List<Node> members() {
        List<Node> members = new ArrayList<>(parts.table.memberCount());
        for (MemberEntry entry : parts.table.entries()) {
            if (!entry.isGone()) {
                members.add(entry.snapshot());
            }
        }
        return members;
    }

    /**
     * Finds a node by name, including nodes that are gone but not yet removed.
     *
     * @param name its name
     * @return a snapshot, or null if it is unknown
     */
    public @Nullable Node node(String name) {
        MemberEntry entry = parts.table.get(name);
        return entry == null ? null : entry.snapshot();
    }

    /**
     * The reason why this node is alone although it has seeds on other machines; may be called from any thread.
     *
     * @return null if there is no problem
     */
    public @Nullable String isolation() {
        return parts.rejoiner.isolation();
    }

    /** Whether this node is the only member. */
    boolean isAlone() {
        return parts.table.memberCount() <= 1;
    }

    /** Follows the members from now on. Must be called before the start, and at most once. */
    PublishedNodes publishNodes() {
        return new PublishedNodes(parts.table, parts.invoker);
    }

    /** Number of membership changes so far. */
    long changes() {
        return parts.invoker.changes();
    }

    /**
     * How much this node distrusts its own failure detection (Lifeguard's local health); may be called from any thread.
     *
     * @return 0 is healthy, {@link MemberlistConfigBuilder#awarenessMaxMultiplier} - 1 is the worst
     */
    public int healthScore() {
        return parts.health.score();
    }

    /**
     * Number of members in state alive, including this node; suspects do not count.
     *
     * @return 0 or more
     */
    public int aliveCount() {
        return parts.table.count(NodeState.ALIVE);
    }

    /**
     * The internal state of this node.
     *
     * @return a snapshot
     */
    public Inspection inspect() {
        int queued = 0;
        for (BroadcastQueue queue : parts.queues) {
            queued += queue.size();
        }
        MemberEntry self = parts.table.self();
        return new Inspection(
                self.incarnation(),
                self.state(),
                parts.own.hasLeft(),
                parts.health.score(),
                parts.failureDetector.openProbe(),
                parts.pendingAcks.size(),
                parts.indirectPings.pending(),
                parts.table.size(),
                parts.invoker.unansweredQuestions(),
                queued,
                parts.streamServer.sessions(),
                parts.streamServer.pushPulls(),
                parts.streamServer.keptBytes(),
                parts.membership.suspicions(),
                parts.reachability.isInDoubt(),
                parts.own.isWithdrawn(),
                openPingsOutOfTurn());
    }

    private List<Inspection.OpenProbe> openPingsOutOfTurn() {
        List<Inspection.OpenProbe> probes = parts.failureDetector.openProbesOutOfTurn();
        List<Inspection.OpenProbe> calls = parts.livenessCheck.openPings();
        return calls.isEmpty()
                ? probes
                : Stream.concat(probes.stream(), calls.stream()).toList();
    }

    /**
     * Called after a pause of this node. Members that did not answer may be healthy, and suspects had no chance to
     * refute, so the node blames itself and not them.
     */
    private void stalled(long lateNanos) {
        parts.failureDetector.stalled();
        parts.livenessCheck.stalled();
        parts.absence.notice();
        parts.membership.extendSuspicions(lateNanos);
        parts.health.adjust(1);
    }

    /**
     * How much received input was dropped; may be called from any thread.
     *
     * @return number of packets, streams and single messages since the start
     */
    public long rejectedInputs() {
        return parts.badInput.count();
    }

    /**
     * The share of the last 50 or so probes whose ping got no answer in time, because a packet was lost or the member did not answer. May be called
     * from any thread.
     *
     * @return 0 to 1
     */
    public double probeFailureRate() {
        return parts.health.unanswered();
    }

    /**
     * The last 20 warnings about problems that operators have to solve, such as a wrong key, a blocked port or a wrong address. They are also
     * logged. May be called from any thread.
     *
     * @return unmodifiable, the last one first; a warning that is repeated appears once
     */
    public List<Warning> warnings() {
        return parts.warnings.last();
    }

    /**
     * The receiver of this node's metrics.
     *
     * @return logs what the application's own receiver throws
     */
    public MemberlistMetrics metrics() {
        return parts.metrics;
    }

    /** Reports to the metrics that two events of a member were combined, because the application is too slow. */
    public void eventFolded() {
        parts.metrics.eventFolded();
    }

    private void announceAndWait(Duration timeout, Runnable done, Consumer<Runnable> announcement) {
        boolean alone = isAlone();
        long timeoutNanos = (timeout.compareTo(FOREVER) < 0 ? timeout : FOREVER).toNanos();
        Wait wait = new Wait(environment.loop(), 1, done);
        announcement.accept(wait::over);
        if (alone) {
            wait.over();
        } else {
            wait.limit(timeoutNanos, () -> {});
        }
    }

    private long randomOffset(Duration interval) {
        return interval.isZero() ? 0 : environment.random().nextLong(interval.toNanos());
    }
}
