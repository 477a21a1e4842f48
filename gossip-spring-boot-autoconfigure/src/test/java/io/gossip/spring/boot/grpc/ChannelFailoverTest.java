package io.gossip.spring.boot.grpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.Mockito.doReturn;
import static org.mockito.Mockito.spy;

import io.gossip.spring.boot.GossipProperties.Loadbalancer;
import io.gossip.spring.boot.loadbalancer.internal.ConnectionTests;
import io.gossip.spring.boot.loadbalancer.internal.ConnectionTests.Result;
import io.gossip.spring.boot.loadbalancer.internal.Failover;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.springframework.cloud.client.DefaultServiceInstance;
import org.springframework.cloud.client.ServiceInstance;

class ChannelFailoverTest {

    private final Map<String, Result> results = new HashMap<>();
    private final List<String> tested = new ArrayList<>();

    private final ChannelReach reach = new ChannelReach(
            address -> {
                tested.add(address.host());
                return CompletableFuture.completedFuture(results.getOrDefault(address.host(), Result.ACCEPTED));
            },
            address -> false);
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

    @Test
    void waitsForASilentInstanceOnce() {
        results.put("a", Result.UNKNOWN);

        assertThat(failsOver(instance("a", true))).isFalse();
        assertThat(failsOver(instance("a", true))).isFalse();

        assertThat(tested).containsExactly("a");
    }

    @ParameterizedTest
    @CsvSource({"true, false, true", "false, true, true", "false, false, false"})
    void aRefusedConnectionIsNoReasonIfBothSwitchesAreOff(boolean retry, boolean learn, boolean failsOver) {
        ConnectionTests refusing = spy(new ConnectionTests(false));
        doReturn(CompletableFuture.completedFuture(Result.REFUSED))
                .when(refusing)
                .test(any());
        Loadbalancer settings = new Loadbalancer(true, learn, retry);
        ChannelFailover switched = new ChannelFailover(
                new Failover("billing", "billing-west", settings, () -> 0), ChannelReach.of(refusing, settings));

        for (boolean healthy : List.of(true, false)) {
            assertThat(switched.failsOver(List.of(instance("a", healthy)), () -> List.of(instance("far", true))))
                    .isEqualTo(failsOver);
        }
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
