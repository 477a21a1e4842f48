package io.gossip.spring.boot.grpc;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.spring.boot.GossipProperties.Loadbalancer;
import io.gossip.spring.boot.loadbalancer.internal.ConnectionTests.Result;
import io.gossip.spring.boot.loadbalancer.internal.Failover;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.springframework.cloud.client.DefaultServiceInstance;
import org.springframework.cloud.client.ServiceInstance;

class ChannelFailoverTest {

    private final Map<String, Result> results = new HashMap<>();
    private final List<String> tested = new ArrayList<>();

    private final ChannelReach reach = new ChannelReach(address -> {
        tested.add(address.host());
        return CompletableFuture.completedFuture(results.getOrDefault(address.host(), Result.ACCEPTED));
    });
    private final ChannelFailover rule = new ChannelFailover(
            new Failover("billing", "billing-west", new Loadbalancer(true, true, true), () -> 0), reach);

    @Test
    void testsAgainOnlyAfterALostConnectionOrAChange() {
        assertThat(failsOver(instance("a", true))).isFalse();
        results.put("a", Result.REFUSED);
        assertThat(failsOver(instance("a", true))).isFalse();
        assertThat(tested).containsExactly("a");

        reach.lostConnection();
        assertThat(failsOver(instance("a", true))).isTrue();
        assertThat(failsOver(instance("a", true), instance("b", true))).isFalse();
        assertThat(failsOver(instance("a", true), instance("b", false))).isTrue();
    }

    @ParameterizedTest
    @EnumSource
    void anUnhealthyInstanceKeepsItsCallsUnlessTheFallbackAcceptsConnections(Result ofFallback) {
        results.put("far", ofFallback);

        assertThat(failsOver(instance("a", false))).isEqualTo(ofFallback == Result.ACCEPTED);
    }

    private boolean failsOver(ServiceInstance... own) {
        return rule.failsOver(List.of(own), () -> List.of(instance("far", true)));
    }

    private static ServiceInstance instance(String host, boolean healthy) {
        return new DefaultServiceInstance(
                host,
                "billing",
                host,
                8080,
                false,
                Map.of("gRPC_port", "9090", "gossip-unhealthy", String.valueOf(!healthy)));
    }
}
