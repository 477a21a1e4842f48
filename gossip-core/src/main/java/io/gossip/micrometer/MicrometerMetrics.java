package io.gossip.micrometer;

import io.gossip.memberlist.MemberlistMetrics;
import io.gossip.wire.NodeState;
import io.gossip.wire.WireException;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.DistributionSummary;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tag;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.Timer;
import java.util.EnumMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Reports a node's metrics to Micrometer.
 *
 * <pre>{@code
 * Gossip.builder().metrics(new MicrometerMetrics(registry, Tags.of("cluster", "blue"))).start();
 * }</pre>
 *
 * <p>All meters are registered by the constructor and removed when the node is closed. They do not refer to the node, so the registry does
 * not keep it in memory.
 */
public final class MicrometerMetrics implements MemberlistMetrics {

    /** All meters of one run of the node, from its start until it is closed. */
    private static final class Meters {

        private final MeterSet all;
        private final DistributionSummary packetsSent;
        private final DistributionSummary packetsReceived;
        private final Counter streamsAccepted;
        private final Counter streamsConnected;
        private final AtomicInteger quicConnections;
        private final DistributionSummary streamsSent;
        private final DistributionSummary streamsReceived;
        private final DistributionSummary encryptedFrames;
        private final DistributionSummary localStates;
        private final Map<WireException.Reason, Counter> rejected = new EnumMap<>(WireException.Reason.class);
        private final Counter alive;
        private final Counter suspected;
        private final Counter died;
        private final Map<NodeState, AtomicInteger> nodes = new EnumMap<>(NodeState.class);
        private final Timer probes;
        private final Counter degradedProbes;
        private final Counter degradedSuspicions;
        private final Counter foldedEvents;
        private final AtomicInteger healthScore;
        private final Timer gossip;
        private final Timer pushPulls;
        private final AtomicInteger disputed;
        private final Timer news;
        private final AtomicInteger queuedBroadcasts;
        private final DistributionSummary messagesReceived;
        private final DistributionSummary messagesSent;
        private final Counter flappedMembers;
        private final Timer coordinateMoves;
        private final Counter rejectedCoordinates;
        private final Timer snapshotAppends;
        private final Timer snapshotCompactions;
        private final Counter userEvents;
        private final Counter queries;
        private final Counter droppedMessages;
        private final Counter answered;
        private final Counter unanswered;
        private final Counter unreached;
        private final Counter repeatedAnswers;
        private final AtomicInteger queuedIntents;
        private final AtomicInteger queuedQueries;
        private final AtomicInteger queuedEvents;

        Meters(MeterRegistry registry, Iterable<Tag> tags) {
            all = new MeterSet(registry, tags);
            packetsSent = all.bytes("gossip.packets.sent", "Packets sent, with all layers");
            packetsReceived = all.bytes("gossip.packets.received", "Packets received, with all layers");
            streamsAccepted = all.counter("gossip.streams.accepted", Tags.empty(), "Streams that others opened");
            streamsConnected =
                    all.counter("gossip.streams.connected", Tags.empty(), "Streams opened to exchange state");
            quicConnections = all.gauge("gossip.quic.connections", Tags.empty(), "Open QUIC connections");
            streamsSent = all.bytes("gossip.streams.sent", "Stream messages sent, with all layers");
            streamsReceived = all.bytes("gossip.streams.received", "Stream messages received, with all layers");
            encryptedFrames = all.bytes("gossip.streams.encrypted", "Encrypted frames received on streams");
            localStates = all.bytes("gossip.state.sent", "State sent, before compression and encryption");
            for (WireException.Reason reason : WireException.Reason.values()) {
                rejected.put(
                        reason,
                        all.counter(
                                "gossip.input.rejected",
                                MeterSet.tag("reason", reason),
                                "Invalid input that was dropped"));
            }
            alive = news("alive");
            suspected = news("suspect");
            died = news("dead");
            for (NodeState state : NodeState.values()) {
                nodes.put(state, all.gauge("gossip.nodes", MeterSet.tag("state", state), "Nodes in the table"));
            }
            probes = all.timer("gossip.probes", "Probes, from the ping to the verdict");
            degradedProbes =
                    all.counter("gossip.probes.degraded", Tags.empty(), "Probes started with a stretched interval");
            degradedSuspicions = all.counter(
                    "gossip.suspicions.degraded", Tags.empty(), "Suspicions expired with too few confirmations");
            foldedEvents = all.counter(
                    "gossip.events.folded", Tags.empty(), "Events merged with the previous one for a slow application");
            healthScore = all.gauge("gossip.health.score", Tags.empty(), "Local health; 0 is healthy");
            gossip = all.timer("gossip.rounds", "Rounds of gossip");
            pushPulls = all.timer("gossip.pushpulls", "Push/pulls this node began, joins included");
            disputed = all.gauge(
                    "gossip.members.disputed",
                    Tags.empty(),
                    "Members that this node and the last one it compared with dispute");
            news = all.timer("gossip.news", "Time until another member knows what this node has announced");
            queuedBroadcasts = all.gauge("gossip.queue.broadcasts", Tags.empty(), "Queued membership updates");
            messagesReceived = all.bytes("gossip.messages.received", "Messages of the Serf layer received");
            messagesSent = all.bytes("gossip.messages.sent", "Messages of the Serf layer sent, each counted once");
            flappedMembers = all.counter(
                    "gossip.members.flapped",
                    Tags.empty(),
                    "Members that returned within a minute after they had failed");
            coordinateMoves = all.timer("gossip.coordinates.moved", "Changes of this node's network coordinate");
            rejectedCoordinates = all.counter(
                    "gossip.coordinates.rejected", Tags.empty(), "Invalid coordinates and round-trip times");
            snapshotAppends = all.timer("gossip.snapshots.appended", "Changes appended to the snapshot file");
            snapshotCompactions = all.timer("gossip.snapshots.compacted", "Replacements of the snapshot file");
            userEvents = all.counter("gossip.events.received", Tags.empty(), "Events sent by applications");
            queries = all.counter("gossip.queries.received", Tags.empty(), "Queries for this application");
            droppedMessages = all.counter(
                    "gossip.events.dropped", Tags.empty(), "Events and queries dropped for a slow application");
            answered = results("answered");
            unanswered = results("unanswered");
            unreached = results("unreached");
            repeatedAnswers = all.counter(
                    "gossip.queries.repeated", Tags.empty(), "Answers and confirmations that arrived more than once");
            queuedIntents = queue("intent");
            queuedQueries = queue("query");
            queuedEvents = queue("event");
        }

        private Counter results(String state) {
            return all.counter("gossip.queries.results", Tags.of("state", state), "Members asked by this application");
        }

        private AtomicInteger queue(String type) {
            return all.gauge("gossip.queue.messages", Tags.of("type", type), "Queued messages of the Serf layer");
        }

        private Counter news(String type) {
            return all.counter(
                    "gossip.messages.accepted", Tags.of("type", type), "Statements about nodes that were accepted");
        }
    }

    private final MeterRegistry registry;
    private final Iterable<Tag> tags;
    private volatile Meters meters;
    private volatile boolean closed;

    /**
     * Registers the meters of one node.
     *
     * @param registry the registry to use
     * @param tags added to every meter ({@code MetricLabels} in Go); must not be named {@code reason}, {@code state} or {@code type}. If
     *     several nodes share a registry, each needs a tag with a different value
     */
    public MicrometerMetrics(MeterRegistry registry, Iterable<Tag> tags) {
        this.registry = registry;
        this.tags = tags;
        this.meters = new Meters(registry, tags);
    }

    @Override
    public void packetSent(int bytes) {
        meters.packetsSent.record(bytes);
    }

    @Override
    public void packetReceived(int bytes) {
        meters.packetsReceived.record(bytes);
    }

    @Override
    public void streamAccepted() {
        meters.streamsAccepted.increment();
    }

    @Override
    public void streamConnected() {
        meters.streamsConnected.increment();
    }

    @Override
    public void quicConnectionsCounted(int connections) {
        meters.quicConnections.set(connections);
    }

    @Override
    public void streamSent(int bytes) {
        meters.streamsSent.record(bytes);
    }

    @Override
    public void streamReceived(int bytes) {
        meters.streamsReceived.record(bytes);
    }

    @Override
    public void encryptedFrameReceived(int bytes) {
        meters.encryptedFrames.record(bytes);
    }

    @Override
    public void localStateSent(int bytes) {
        meters.localStates.record(bytes);
    }

    @Override
    public void inputRejected(WireException.Reason reason) {
        Objects.requireNonNull(meters.rejected.get(reason)).increment();
    }

    @Override
    public void aliveAccepted() {
        meters.alive.increment();
    }

    @Override
    public void suspected() {
        meters.suspected.increment();
    }

    @Override
    public void died() {
        meters.died.increment();
    }

    /** The first call after every start. A node that is started again after it was closed needs new meters. */
    @Override
    public void nodesCounted(NodeState state, int count) {
        if (closed) {
            closed = false;
            meters = new Meters(registry, tags);
        }
        Objects.requireNonNull(meters.nodes.get(state)).set(count);
    }

    @Override
    public void probeEnded(long nanos) {
        meters.probes.record(nanos, TimeUnit.NANOSECONDS);
    }

    @Override
    public void probeDegraded() {
        meters.degradedProbes.increment();
    }

    @Override
    public void eventFolded() {
        meters.foldedEvents.increment();
    }

    @Override
    public void suspicionDegraded() {
        meters.degradedSuspicions.increment();
    }

    @Override
    public void healthScore(int score) {
        meters.healthScore.set(score);
    }

    @Override
    public void gossipEnded(long nanos) {
        meters.gossip.record(nanos, TimeUnit.NANOSECONDS);
    }

    @Override
    public void pushPullEnded(long nanos) {
        meters.pushPulls.record(nanos, TimeUnit.NANOSECONDS);
    }

    @Override
    public void statesCompared(int members) {
        meters.disputed.set(members);
    }

    @Override
    public void newsArrived(long nanos) {
        meters.news.record(nanos, TimeUnit.NANOSECONDS);
    }

    @Override
    public void broadcastsQueued(int broadcasts) {
        meters.queuedBroadcasts.set(broadcasts);
    }

    @Override
    public void messageReceived(int bytes) {
        meters.messagesReceived.record(bytes);
    }

    @Override
    public void messageSent(int bytes) {
        meters.messagesSent.record(bytes);
    }

    @Override
    public void memberFlapped() {
        meters.flappedMembers.increment();
    }

    @Override
    public void coordinateMoved(long nanos) {
        meters.coordinateMoves.record(nanos, TimeUnit.NANOSECONDS);
    }

    @Override
    public void coordinateRejected() {
        meters.rejectedCoordinates.increment();
    }

    @Override
    public void snapshotAppended(long nanos) {
        meters.snapshotAppends.record(nanos, TimeUnit.NANOSECONDS);
    }

    @Override
    public void snapshotCompacted(long nanos) {
        meters.snapshotCompactions.record(nanos, TimeUnit.NANOSECONDS);
    }

    @Override
    public void userEventReceived() {
        meters.userEvents.increment();
    }

    @Override
    public void queryReceived() {
        meters.queries.increment();
    }

    @Override
    public void messageDropped() {
        meters.droppedMessages.increment();
    }

    @Override
    public void queryEnded(int answered, int unanswered, int unreached) {
        meters.answered.increment(answered);
        meters.unanswered.increment(unanswered);
        meters.unreached.increment(unreached);
    }

    @Override
    public void answerRepeated() {
        meters.repeatedAnswers.increment();
    }

    @Override
    public void messagesQueued(int intents, int queries, int events) {
        meters.queuedIntents.set(intents);
        meters.queuedQueries.set(queries);
        meters.queuedEvents.set(events);
    }

    /**
     * Removes the meters from the registry. The node calls this when it is closed. Call it yourself only if the node failed to start, for
     * example because its port was taken. Idempotent.
     */
    @Override
    public void closed() {
        closed = true;
        meters.all.removeAll();
    }
}
