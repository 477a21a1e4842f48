package io.gossip.spring.boot.test;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.discovery.internal.ProxiedInstance;
import io.gossip.discovery.internal.ProxiedInstances;
import io.gossip.serf.Serf;
import java.util.List;
import java.util.Map;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.context.SpringBootTest.WebEnvironment;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.cloud.client.loadbalancer.LoadBalancerClient;
import org.springframework.test.annotation.DirtiesContext;

/** What members offer beyond their tags, as an application sees it. */
@DirtiesContext // a cached context would stay in gRPC's global registry
@SpringBootTest(
        webEnvironment = WebEnvironment.NONE,
        properties = {"spring.application.name=checkout", "spring.main.banner-mode=off"})
class LargeMetadataTest {

    @SpringBootConfiguration
    @EnableAutoConfiguration
    static class Application {}

    @Autowired
    VirtualMembers members;

    @Autowired
    DiscoveryClient discovery;

    @Autowired
    LoadBalancerClient loadBalancer;

    @Test
    void anAddedMemberIsListedWithAllItsMetadata() {
        Map<String, String> metadata = Map.of("zone", "a", "routes", "x".repeat(16_000));

        members.add("inventory", "http://10.0.0.1:8080", metadata);

        assertThat(discovery.getInstances("inventory"))
                .extracting(ServiceInstance::getMetadata)
                .containsExactly(metadata);
    }

    @Test
    void anInstanceThatAnAgentOffersIsChosen() {
        Serf agent = members.add("agent", "http://10.0.0.1:8080");
        ProxiedInstance old = new ProxiedInstance(
                "legacy", "one", "10.0.0.2", "", 80, false, ProxiedInstance.UP, 1, Map.of(), Map.of());

        new ProxiedInstances(agent).offer(List.of(old)).join();

        Awaitility.await().until(() -> discovery.getServices().contains("legacy"));
        assertThat(loadBalancer.choose("legacy").getUri()).hasToString("http://10.0.0.2:80");
    }

    @Test
    void aChangeConvertsOnlyTheInstanceThatHasChanged() {
        members.add("inventory", "http://10.0.0.1:8080");
        members.add("billing", "http://10.0.0.2:8080");
        ServiceInstance first = discovery.getInstances("inventory").get(0);
        ServiceInstance other = discovery.getInstances("billing").get(0);

        members.add("inventory", "http://10.0.0.3:8080");

        assertThat(discovery.getInstances("inventory")).hasSize(2).first().isSameAs(first);
        assertThat(discovery.getInstances("billing")).singleElement().isSameAs(other);
    }
}
