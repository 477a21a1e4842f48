package io.gossip.spring.boot.loadbalancer.internal;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.springframework.cloud.client.DefaultServiceInstance;
import org.springframework.cloud.client.ServiceInstance;

class RefusedInstancesTest {

    private static final Duration MIN_AVOIDANCE = RefusedInstances.MIN_AVOIDANCE;

    private long now = Long.MAX_VALUE - 1; // System.nanoTime() may overflow
    private final RefusedInstances refused = new RefusedInstances(() -> now);
    private final ServiceInstance one = instance(8080);

    @Test
    void avoidsOnlyTheRefusedInstanceForAWhile() {
        refused.add(one);

        assertThat(refused.isAvoided(one)).isTrue();
        assertThat(refused.isAvoided(instance(8080)))
                .as("another object for the same instance")
                .isTrue();
        assertThat(refused.isAvoided(instance(8081))).isFalse();
        pass(MIN_AVOIDANCE.minusNanos(1));
        assertThat(refused.isAvoided(one)).isTrue();
        pass(Duration.ofNanos(1));
        assertThat(refused.isAvoided(one)).isFalse();
    }

    @Test
    void doublesTheTimeAfterEachRefusalUpToALimit() {
        Duration expected = MIN_AVOIDANCE;
        for (int refusal = 0; refusal < 10; refusal++) {
            refused.add(one);
            pass(expected.minusNanos(1));
            assertThat(refused.isAvoided(one)).as("%s", expected).isTrue();
            pass(Duration.ofNanos(1));
            assertThat(refused.isAvoided(one)).as("%s", expected).isFalse();
            Duration twice = expected.multipliedBy(2);
            expected = twice.compareTo(RefusedInstances.MAX_AVOIDANCE) < 0 ? twice : RefusedInstances.MAX_AVOIDANCE;
        }
        assertThat(expected).isEqualTo(RefusedInstances.MAX_AVOIDANCE);
    }

    @Test
    void simultaneousRefusalsCountOnce() {
        for (int call = 0; call < 50; call++) {
            refused.add(one);
        }
        pass(MIN_AVOIDANCE);
        assertThat(refused.isAvoided(one)).isFalse();
    }

    @Test
    void aResponseResetsTheTime() {
        refused.add(one);
        pass(MIN_AVOIDANCE);
        refused.add(one);
        refused.remove(one);
        assertThat(refused.isAvoided(one)).isFalse();

        refused.add(one);
        pass(MIN_AVOIDANCE);
        assertThat(refused.isAvoided(one)).isFalse();
    }

    @Test
    void limitsTheNumberOfEntries() {
        for (int port = 1; port <= RefusedInstances.MAX_INSTANCES + 1; port++) {
            refused.add(instance(port));
        }
        assertThat(refused.isAvoided(instance(1))).isFalse();
        assertThat(refused.isAvoided(instance(2))).isTrue();
        assertThat(refused.isAvoided(instance(RefusedInstances.MAX_INSTANCES + 1)))
                .isTrue();
    }

    private void pass(Duration time) {
        now += time.toNanos();
    }

    private static ServiceInstance instance(int port) {
        return new DefaultServiceInstance("id-" + port, "billing", "10.0.0.1", port, false);
    }
}
