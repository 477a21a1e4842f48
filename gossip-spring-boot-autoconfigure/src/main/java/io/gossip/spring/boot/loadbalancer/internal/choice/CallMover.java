package io.gossip.spring.boot.loadbalancer.internal.choice;

import io.gossip.spring.boot.loadbalancer.internal.AvoidanceLog;
import io.gossip.spring.boot.loadbalancer.internal.BalancedService;
import io.gossip.spring.boot.loadbalancer.internal.InstanceAddress;
import io.gossip.spring.boot.loadbalancer.internal.sickness.MoveReason;
import io.gossip.spring.boot.loadbalancer.internal.sickness.OutlierDetector;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import org.springframework.cloud.client.ServiceInstance;

/**
 * Moves calls away from the instance whose turn it is, as an {@link OutlierDetector} demands. They take turns of their
 * own, so all other calls keep theirs.
 *
 * <p>Since moved calls have their own turns, the caller knows which calls it has treated differently from round robin,
 * and can measure whether that helps.
 *
 * <p>The limit on moves counts weights. So an instance that outweighs all others together keeps its calls while it is
 * unhealthy or slow.
 */
final class CallMover {

    private final BalancedService service;
    private final OutlierDetector<InstanceAddress> detector;
    private final WeightedRoundRobin turns;
    private final AtomicBoolean leftZone = new AtomicBoolean();

    CallMover(BalancedService service, WeightedRoundRobin turns) {
        this.service = service;
        this.detector = service.detector();
        this.turns = turns;
    }

    /** Takes the next turn of the calls that have been moved, for any reason. */
    ServiceInstance next(List<ServiceInstance> instances) {
        return turns.next(instances);
    }

    /** Notes that a call stays with the instance whose turn it is. */
    void stays() {
        if (leftZone.get() && !detector.decision().spreads()) {
            leftZone.set(false);
        }
    }

    /** Whether a moved call may leave the instances that the suppliers prefer. */
    boolean leave(List<ServiceInstance> offered) {
        List<ServiceInstance> counted = counted(offered);
        return detector.decision().spreads()
                || counted.isEmpty()
                || 2 * counted.stream().filter(service::isSick).count() > counted.size();
    }

    private List<ServiceInstance> counted(List<ServiceInstance> instances) {
        Set<InstanceAddress> unready = detector.decision().unready();
        return instances.stream()
                .filter(any -> !unready.contains(InstanceAddress.of(any)))
                .toList();
    }

    /**
     * Chooses another instance for a call, or the same one if there is no better. Moves give no instance more than
     * twice its share, or three times if the others fail.
     *
     * @param near the usable instances that the suppliers prefer
     * @param far the other usable instances if the call may {@link #leave}
     */
    ServiceInstance from(
            ServiceInstance turn, MoveReason reason, List<ServiceInstance> near, List<ServiceInstance> far) {
        List<ServiceInstance> all = new ArrayList<>(counted(near));
        double nearby = all.size();
        all.addAll(counted(far));
        if (reason == MoveReason.ZONE && far.isEmpty()) {
            detector.foundNoOtherZone();
            return turn;
        }
        List<ServiceInstance> well =
                all.stream().filter(any -> !service.isSick(any)).toList();
        if (well.isEmpty() || turns.weightOf(all) > (reason == MoveReason.FAILING ? 3 : 2) * turns.weightOf(well)) {
            return turn;
        }
        if (reason == MoveReason.ZONE && !leftZone.getAndSet(true)) {
            AvoidanceLog.writeSpreading(service.name().toString());
        }
        ServiceInstance next = turns.next(well);
        detector.moved(
                reason,
                InstanceAddress.of(turn),
                InstanceAddress.of(next),
                near.contains(next) ? 1 : nearby / all.size());
        return next;
    }
}
