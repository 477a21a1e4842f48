package io.gossip.spring.boot.loadbalancer.retry;

import static org.assertj.core.api.Assertions.assertThat;
import static org.springframework.aot.hint.predicate.RuntimeHintsPredicates.reflection;

import org.junit.jupiter.api.Test;
import org.springframework.aot.hint.RuntimeHints;
import org.springframework.cloud.loadbalancer.core.DelegatingServiceInstanceListSupplier;
import org.springframework.cloud.loadbalancer.core.RandomLoadBalancer;
import org.springframework.cloud.loadbalancer.core.RoundRobinLoadBalancer;

class RetryHintsTest {

    @Test
    void aNativeImageHasTheFieldsThatTheWorkaroundsUse() {
        RuntimeHints hints = new RuntimeHints();

        new GossipRetryAutoConfiguration.ReflectionHints().registerHints(hints, null);

        assertThat(hints)
                .matches(reflection().onFieldAccess(DelegatingServiceInstanceListSupplier.class, "delegate"))
                .matches(reflection().onFieldAccess(RoundRobinLoadBalancer.class, "position"))
                .matches(reflection().onFieldAccess(RandomLoadBalancer.class, "serviceInstanceListSingletonSupplier"));
    }
}
