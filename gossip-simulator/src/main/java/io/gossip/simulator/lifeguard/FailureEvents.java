package io.gossip.simulator.lifeguard;

import io.gossip.memberlist.Node;
import io.gossip.simulator.Life;
import io.gossip.simulator.Simulation;
import io.gossip.simulator.SimulationListener;
import io.gossip.virtual.VirtualNetwork.Packet;
import io.gossip.wire.NodeState;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** Counts what the paper counts (section V-C): failure events and packets. */
final class FailureEvents implements SimulationListener {

    /** When the first agent reported that an anomalous member failed, and when each healthy agent first did. */
    private record Detection(Duration first, Map<String, Duration> atHealthy) {}

    private final Simulation simulation;
    private final Set<String> anomalous;
    private final int healthy;
    private final Map<String, Detection> detections = new HashMap<>();
    private long falsePositives;
    private long falsePositivesAtHealthy;
    private long packets;
    private long bytes;

    FailureEvents(Simulation simulation, Set<String> anomalous, int healthy) {
        this.simulation = simulation;
        this.anomalous = anomalous;
        this.healthy = healthy;
    }

    @Override
    public void event(Life observer, Kind kind, Node node) {
        if (kind != Kind.LEFT || node.state() != NodeState.DEAD) {
            return;
        }
        boolean atHealthy = !anomalous.contains(observer.name());
        if (!anomalous.contains(node.name())) {
            falsePositives++;
            falsePositivesAtHealthy += atHealthy ? 1 : 0;
        } else if (!node.name().equals(observer.name())) {
            Duration now = simulation.elapsed();
            Detection detection = detections.computeIfAbsent(node.name(), name -> new Detection(now, new HashMap<>()));
            if (atHealthy) {
                detection.atHealthy.putIfAbsent(observer.name(), now);
            }
        }
    }

    @Override
    public void packetSent(Packet packet) {
        packets++;
        bytes += packet.bytes().length;
    }

    /** The result of the run, which ends now. */
    TrialResult outcome(Duration firstAnomaly, long realNanos) {
        return new TrialResult(
                falsePositives,
                falsePositivesAtHealthy,
                packets,
                bytes,
                simulation.elapsed().toNanos(),
                delays(firstAnomaly, detections.values().stream().map(Detection::first)),
                delays(
                        firstAnomaly,
                        detections.values().stream()
                                .map(Detection::atHealthy)
                                .filter(times -> times.size() == healthy)
                                .map(times -> Collections.max(times.values()))),
                realNanos);
    }

    private static List<Long> delays(Duration begin, Stream<Duration> times) {
        return times.map(time -> time.minus(begin).toNanos()).sorted().toList();
    }
}
