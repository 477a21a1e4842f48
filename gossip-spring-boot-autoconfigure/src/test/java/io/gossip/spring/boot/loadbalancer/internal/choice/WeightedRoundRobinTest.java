package io.gossip.spring.boot.loadbalancer.internal.choice;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.spring.boot.loadbalancer.internal.InstanceAddress;
import io.gossip.spring.boot.loadbalancer.internal.sickness.OutlierDetector;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.springframework.cloud.client.DefaultServiceInstance;
import org.springframework.cloud.client.ServiceInstance;

class WeightedRoundRobinTest {

    @Test
    void aTurnNeverGoesToAnUnusableInstanceHoweverIdleItIs() {
        ServiceInstance busy = new DefaultServiceInstance("busy", "inventory", "10.0.0.1", 80, false);
        ServiceInstance idle = new DefaultServiceInstance("idle", "inventory", "10.0.0.2", 80, false);
        OutlierDetector<InstanceAddress> detector = new OutlierDetector<>(() -> 0, () -> 0);
        detector.start();
        detector.offered(InstanceAddress.of(idle), 1, false);
        detector.started(InstanceAddress.of(busy), new Object());
        WeightedRoundRobin firstTurn = new WeightedRoundRobin(() -> 0, detector, false, true);

        assertThat(firstTurn.next(List.of(busy, idle), any -> true)).isSameAs(idle);
        assertThat(firstTurn.next(List.of(busy, idle), busy::equals)).isSameAs(busy);
    }
}
