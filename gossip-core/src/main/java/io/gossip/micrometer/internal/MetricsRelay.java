package io.gossip.micrometer.internal;

import io.gossip.memberlist.MemberlistMetrics;
import io.gossip.micrometer.internal.ReportQueue.Report;
import io.gossip.runtime.DaemonThreadFactory;
import io.gossip.wire.NodeState;
import io.gossip.wire.WireException;
import java.util.EnumMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Executor;
import java.util.function.Function;

/**
 * Passes the metrics of a node on to meters, on a thread of its own. Recording, registering and removing a meter all run
 * code of the application, which may block: with tracing, for instance, a counter asks Spring for a bean.
 *
 * <p>While the meters block, reports wait. If too many do, further counts and samples are dropped, but gauges still end
 * up with their latest values.
 */
public final class MetricsRelay implements MemberlistMetrics {

    private static final Map<WireException.Reason, Report> REJECTED =
            each(WireException.Reason.class, reason -> (metrics, value) -> metrics.inputRejected(reason));

    // States that are only reported when they change.
    private static final Report QUIC_CONNECTIONS = (metrics, value) -> metrics.quicConnectionsCounted((int) value);
    private static final Report HEALTH = (metrics, value) -> metrics.healthScore((int) value);
    private static final Report DISPUTED = (metrics, value) -> metrics.statesCompared((int) value);
    private static final Report CLOSED = (metrics, value) -> metrics.closed();
    private static final Map<NodeState, Report> NODES =
            each(NodeState.class, state -> (metrics, value) -> metrics.nodesCounted(state, (int) value));

    private final ReportQueue queue;

    MetricsRelay(MemberlistMetrics meters, Executor executor, boolean paused) {
        this.queue = new ReportQueue(meters, executor, paused);
    }

    /**
     * Creates a relay.
     *
     * @param meters receive the reports, one at a time and in order
     * @param paused true to keep all reports until {@link #resume} is called
     */
    public MetricsRelay(MemberlistMetrics meters, boolean paused) {
        this(meters, DaemonThreadFactory.executor("gossip-metrics", 1, Integer.MAX_VALUE), paused);
    }

    private static <E extends Enum<E>> Map<E, Report> each(Class<E> type, Function<E, Report> report) {
        Map<E, Report> reports = new EnumMap<>(type);
        for (E constant : type.getEnumConstants()) {
            reports.put(constant, report.apply(constant));
        }
        return reports;
    }

    /** Ends the pause. Idempotent. */
    public void resume() {
        queue.resume();
    }

    /**
     * Waits until the meters show what has been reported so far, but for at most a second, and not at all while paused.
     * Must not be called on the event loop.
     */
    public void flush() {
        queue.flush();
    }

    @Override
    public void packetSent(int bytes) {
        queue.add((metrics, value) -> metrics.packetSent((int) value), bytes);
    }

    @Override
    public void packetReceived(int bytes) {
        queue.add((metrics, value) -> metrics.packetReceived((int) value), bytes);
    }

    @Override
    public void streamAccepted() {
        queue.add((metrics, value) -> metrics.streamAccepted(), 0);
    }

    @Override
    public void streamConnected() {
        queue.add((metrics, value) -> metrics.streamConnected(), 0);
    }

    @Override
    public void quicConnectionsCounted(int connections) {
        queue.set(QUIC_CONNECTIONS, connections);
    }

    @Override
    public void streamSent(int bytes) {
        queue.add((metrics, value) -> metrics.streamSent((int) value), bytes);
    }

    @Override
    public void streamReceived(int bytes) {
        queue.add((metrics, value) -> metrics.streamReceived((int) value), bytes);
    }

    @Override
    public void encryptedFrameReceived(int bytes) {
        queue.add((metrics, value) -> metrics.encryptedFrameReceived((int) value), bytes);
    }

    @Override
    public void localStateSent(int bytes) {
        queue.add((metrics, value) -> metrics.localStateSent((int) value), bytes);
    }

    @Override
    public void inputRejected(WireException.Reason reason) {
        queue.add(Objects.requireNonNull(REJECTED.get(reason)), 0);
    }

    @Override
    public void aliveAccepted() {
        queue.add((metrics, value) -> metrics.aliveAccepted(), 0);
    }

    @Override
    public void suspected() {
        queue.add((metrics, value) -> metrics.suspected(), 0);
    }

    @Override
    public void died() {
        queue.add((metrics, value) -> metrics.died(), 0);
    }

    @Override
    public void nodesCounted(NodeState state, int count) {
        queue.set(Objects.requireNonNull(NODES.get(state)), count);
    }

    @Override
    public void probeEnded(long nanos) {
        queue.add((metrics, value) -> metrics.probeEnded(value), nanos);
    }

    @Override
    public void probeDegraded() {
        queue.add((metrics, value) -> metrics.probeDegraded(), 0);
    }

    @Override
    public void suspicionDegraded() {
        queue.add((metrics, value) -> metrics.suspicionDegraded(), 0);
    }

    @Override
    public void eventFolded() {
        queue.add((metrics, value) -> metrics.eventFolded(), 0);
    }

    @Override
    public void healthScore(int score) {
        queue.set(HEALTH, score);
    }

    @Override
    public void gossipEnded(long nanos) {
        queue.add((metrics, value) -> metrics.gossipEnded(value), nanos);
    }

    @Override
    public void pushPullEnded(long nanos) {
        queue.add((metrics, value) -> metrics.pushPullEnded(value), nanos);
    }

    @Override
    public void statesCompared(int disputed) {
        queue.set(DISPUTED, disputed);
    }

    @Override
    public void newsArrived(long nanos) {
        queue.add((metrics, value) -> metrics.newsArrived(value), nanos);
    }

    @Override
    public void broadcastsQueued(int broadcasts) {
        queue.add((metrics, value) -> metrics.broadcastsQueued((int) value), broadcasts);
    }

    @Override
    public void messageReceived(int bytes) {
        queue.add((metrics, value) -> metrics.messageReceived((int) value), bytes);
    }

    @Override
    public void messageSent(int bytes) {
        queue.add((metrics, value) -> metrics.messageSent((int) value), bytes);
    }

    @Override
    public void memberFlapped() {
        queue.add((metrics, value) -> metrics.memberFlapped(), 0);
    }

    @Override
    public void coordinateMoved(long nanos) {
        queue.add((metrics, value) -> metrics.coordinateMoved(value), nanos);
    }

    @Override
    public void coordinateRejected() {
        queue.add((metrics, value) -> metrics.coordinateRejected(), 0);
    }

    @Override
    public void snapshotAppended(long nanos) {
        queue.add((metrics, value) -> metrics.snapshotAppended(value), nanos);
    }

    @Override
    public void snapshotCompacted(long nanos) {
        queue.add((metrics, value) -> metrics.snapshotCompacted(value), nanos);
    }

    @Override
    public void userEventReceived() {
        queue.add((metrics, value) -> metrics.userEventReceived(), 0);
    }

    @Override
    public void queryReceived() {
        queue.add((metrics, value) -> metrics.queryReceived(), 0);
    }

    @Override
    public void messageDropped() {
        queue.add((metrics, value) -> metrics.messageDropped(), 0);
    }

    @Override
    public void queryEnded(int answered, int unanswered, int unreached) {
        queue.add((metrics, value) -> metrics.queryEnded(answered, unanswered, unreached), 0);
    }

    @Override
    public void answerRepeated() {
        queue.add((metrics, value) -> metrics.answerRepeated(), 0);
    }

    @Override
    public void messagesQueued(int intents, int queries, int events) {
        queue.add((metrics, value) -> metrics.messagesQueued(intents, queries, events), 0);
    }

    @Override
    public void closed() {
        queue.set(CLOSED, 0);
    }
}
