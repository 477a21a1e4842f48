package io.gossip.memberlist;

import io.gossip.wire.NodeState;
import io.gossip.wire.WireException;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/** Records the metrics of a node. */
public final class RecordedMetrics implements MemberlistMetrics {

    public final List<WireException.Reason> rejected = new ArrayList<>();
    public final List<Integer> healthScores = new ArrayList<>();
    public final List<Integer> streamMessagesReceived = new ArrayList<>();
    public final List<Integer> encryptedFrames = new ArrayList<>();
    public final List<Integer> localStates = new ArrayList<>();
    public final List<Long> probes = new ArrayList<>();
    public final List<Long> gossips = new ArrayList<>();
    public final List<Long> pushPulls = new ArrayList<>();
    public final List<Integer> queueLengths = new ArrayList<>();
    public final List<Integer> disputed = new ArrayList<>();
    public final Map<NodeState, Integer> nodes = new EnumMap<>(NodeState.class);
    public int packetsSent;
    public int packetsReceived;
    public int largestPacket;
    public int streamsAccepted;
    public int streamsConnected;
    public int streamMessagesSent;
    public int alive;
    public int suspected;
    public int died;
    public int degradedProbes;
    public int degradedSuspicions;
    int foldedEvents;
    int closed;

    @Override
    public void packetSent(int bytes) {
        packetsSent++;
        largestPacket = Math.max(largestPacket, bytes);
    }

    @Override
    public void packetReceived(int bytes) {
        packetsReceived++;
    }

    @Override
    public void streamAccepted() {
        streamsAccepted++;
    }

    @Override
    public void streamConnected() {
        streamsConnected++;
    }

    @Override
    public void streamSent(int bytes) {
        streamMessagesSent++;
    }

    @Override
    public void streamReceived(int bytes) {
        streamMessagesReceived.add(bytes);
    }

    @Override
    public void encryptedFrameReceived(int bytes) {
        encryptedFrames.add(bytes);
    }

    @Override
    public void localStateSent(int bytes) {
        localStates.add(bytes);
    }

    @Override
    public void inputRejected(WireException.Reason reason) {
        rejected.add(reason);
    }

    @Override
    public void aliveAccepted() {
        alive++;
    }

    @Override
    public void suspected() {
        suspected++;
    }

    @Override
    public void died() {
        died++;
    }

    @Override
    public void nodesCounted(NodeState state, int count) {
        nodes.put(state, count);
    }

    @Override
    public void probeEnded(long nanos) {
        probes.add(nanos);
    }

    @Override
    public void probeDegraded() {
        degradedProbes++;
    }

    @Override
    public void eventFolded() {
        foldedEvents++;
    }

    @Override
    public void suspicionDegraded() {
        degradedSuspicions++;
    }

    @Override
    public void healthScore(int score) {
        healthScores.add(score);
    }

    @Override
    public void gossipEnded(long nanos) {
        gossips.add(nanos);
    }

    @Override
    public void pushPullEnded(long nanos) {
        pushPulls.add(nanos);
    }

    @Override
    public void statesCompared(int members) {
        disputed.add(members);
    }

    @Override
    public void broadcastsQueued(int broadcasts) {
        queueLengths.add(broadcasts);
    }

    @Override
    public void closed() {
        closed++;
    }
}
