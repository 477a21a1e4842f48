package io.gossip.memberlist;

import io.gossip.internal.Internal;
import io.gossip.wire.NodeState;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The internal state of a node at one moment, for simulators, tests and support. Immutable.
 *
 * @param incarnation the incarnation that this node announced last
 * @param state this node's state in its own table
 * @param leaving whether it has announced that it leaves
 * @param healthScore how much it distrusts its own failure detection; 0 is healthy
 * @param probe the open probe, or null
 * @param pendingAnswers number of pings of all kinds that wait for an answer
 * @param indirectPings how many of these it sent on behalf of others
 * @param knownNodes number of nodes in its table, including those that are gone but not yet removed
 * @param unansweredQuestions number of questions and messages waiting for the application; 0 if its delegates run on
 *     the event loop
 * @param queuedBroadcasts number of broadcasts waiting to be gossiped, in all queues
 * @param streams number of streams opened by other nodes that are not closed yet
 * @param pushPulls how many of these are push/pulls
 * @param streamBytes number of buffered bytes of incomplete requests
 * @param suspicions the suspicions whose timeout is running
 * @param inDoubt whether it is asking others if they can reach it, which adds one ping that waits for an answer
 * @param withdrawn whether it does not announce itself because others cannot reach it
 * @param probesOutOfTurn the open probes of members that may have failed, beside the regular one
 */
@Internal
public record Inspection(
        long incarnation,
        NodeState state,
        boolean leaving,
        int healthScore,
        @Nullable OpenProbe probe,
        int pendingAnswers,
        int indirectPings,
        int knownNodes,
        int unansweredQuestions,
        int queuedBroadcasts,
        int streams,
        int pushPulls,
        long streamBytes,
        List<RunningSuspicion> suspicions,
        boolean inDoubt,
        boolean withdrawn,
        List<OpenProbe> probesOutOfTurn) {

    /**
     * Creates the state of a node that is announced and reachable.
     *
     * @param incarnation the incarnation that this node announced last
     * @param state this node's state in its own table
     * @param leaving whether it has announced that it leaves
     * @param healthScore how much it distrusts its own failure detection
     * @param probe the open probe, or null
     * @param pendingAnswers number of pings of all kinds that wait for an answer
     * @param indirectPings how many of these it sent on behalf of others
     * @param knownNodes number of nodes in its table
     * @param unansweredQuestions number of questions and messages waiting for the application
     * @param queuedBroadcasts number of broadcasts waiting to be gossiped
     * @param streams number of streams opened by other nodes that are not closed yet
     * @param pushPulls how many of these are push/pulls
     * @param streamBytes number of buffered bytes of incomplete requests
     * @param suspicions the suspicions whose timeout is running
     */
    public Inspection(
            long incarnation,
            NodeState state,
            boolean leaving,
            int healthScore,
            @Nullable OpenProbe probe,
            int pendingAnswers,
            int indirectPings,
            int knownNodes,
            int unansweredQuestions,
            int queuedBroadcasts,
            int streams,
            int pushPulls,
            long streamBytes,
            List<RunningSuspicion> suspicions) {
        this(
                incarnation,
                state,
                leaving,
                healthScore,
                probe,
                pendingAnswers,
                indirectPings,
                knownNodes,
                unansweredQuestions,
                queuedBroadcasts,
                streams,
                pushPulls,
                streamBytes,
                suspicions,
                false,
                false,
                List.of());
    }

    /**
     * All open probes.
     *
     * @return the regular one, if any, and those out of turn
     */
    public List<OpenProbe> probes() {
        if (probesOutOfTurn.isEmpty()) {
            return probe == null ? List.of() : List.of(probe);
        }
        return Stream.concat(Stream.ofNullable(probe), probesOutOfTurn.stream()).toList();
    }

    /**
     * A probe without a result so far.
     *
     * @param node name of the probed node
     * @param sequence sequence number of its pings
     * @param startedAtNanos when the timeout started, in event loop time: when the ping was sent, later if requests to
     *     helpers were delayed, earlier without {@link Refinement#CLOCK_WAITS_FOR_SENDING}; zero until something has
     *     been sent
     * @param intervalNanos how long the probe may take from then on
     */
    public record OpenProbe(String node, long sequence, long startedAtNanos, long intervalNanos) {}

    /**
     * A suspicion whose timeout is running.
     *
     * @param node name of the suspected node
     * @param startedAtNanos when it started, in event loop time; postponed by the length of any pause since then
     * @param timeoutNanos the whole timeout with the current number of confirmations
     * @param confirmations number of other nodes that agree
     * @param expected number of confirmations that reduce the timeout to its minimum
     * @param undecided whether the application is still deciding about the node; until then, the suspicion starts again
     *     each time it expires
     */
    public record RunningSuspicion(
            String node, long startedAtNanos, long timeoutNanos, int confirmations, int expected, boolean undecided) {}
}
