package io.gossip.spring.boot.test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gossip.GossipNode;
import io.gossip.serf.Query;
import io.gossip.serf.Serf;
import io.gossip.spring.boot.event.GossipMemberEvent;
import io.gossip.spring.boot.event.GossipMemberFailedEvent;
import io.gossip.spring.boot.event.GossipMemberLeftEvent;
import io.gossip.spring.boot.event.GossipMemberRecoveredEvent;
import io.gossip.spring.boot.event.GossipMemberSuspectedEvent;
import io.gossip.spring.boot.internal.SelfReport;
import io.gossip.wire.Bytes;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.context.SpringBootTest.WebEnvironment;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.cloud.client.discovery.ReactiveDiscoveryClient;
import org.springframework.cloud.client.loadbalancer.LoadBalancerClient;
import org.springframework.context.annotation.Bean;
import org.springframework.context.event.EventListener;
import org.springframework.test.annotation.DirtiesContext;

@DirtiesContext // a cached context would stay in gRPC's global registry
@SpringBootTest(
        webEnvironment = WebEnvironment.NONE,
        properties = {
            "spring.application.name=checkout",
            "spring.main.banner-mode=off",
            "gossip.label=test",
            "gossip.encryption.key=" + VirtualMembersTest.KEY
        })
class VirtualMembersTest {

    static final String KEY = "MDEyMzQ1Njc4OWFiY2RlZg==";

    @Autowired
    VirtualMembers members;

    @Autowired
    GossipNode node;

    @Autowired
    DiscoveryClient discovery;

    @Autowired
    ReactiveDiscoveryClient reactiveDiscovery;

    @Autowired
    LoadBalancerClient loadBalancer;

    @Autowired
    Listener listener;

    /** Every test adds members, and all use the same context. */
    @BeforeEach
    void noMembersAreLeftOfOtherTests() {
        assertThat(node.serf().members()).hasSize(1);
        assertThat(discovery.getServices()).isEmpty();
        listener.events.clear();
    }

    @Test
    void killedInstanceIsNoLongerChosen() {
        Serf first = members.add("inventory", "http://10.0.0.1:8080");
        members.add("inventory", "https://stock.example.com");
        assertThat(chosen()).containsExactlyInAnyOrder("http://10.0.0.1:8080", "https://stock.example.com:443");
        assertThat(found()).hasSize(2);

        members.fail(first);

        assertThat(chosen()).containsExactly("https://stock.example.com:443");
        assertThat(found()).containsExactly("https://stock.example.com:443");
        assertThat(listener.events.get(listener.events.size() - 1)).isInstanceOf(GossipMemberFailedEvent.class);
    }

    @Test
    void unhealthyInstanceStaysListed() {
        Serf member = members.add("inventory", "http://10.0.0.1:8080");

        members.makeUnhealthy(member);
        assertThat(discovery.getInstances("inventory")).singleElement().matches(SelfReport::isUnhealthy);

        members.makeHealthy(member);
        assertThat(discovery.getInstances("inventory"))
                .extracting(instance -> SelfReport.of(instance.getMetadata()))
                .containsExactly(SelfReport.NONE);
    }

    @Test
    void lastInstanceCanFailAsWell() {
        members.fail(members.add("inventory", "http://10.0.0.1:8080"));

        assertThat(discovery.getInstances("inventory")).isEmpty();
    }

    @Test
    void suspectedInstanceIsAvoidedUntilItRecovers() {
        Serf first = members.add("inventory", "http://10.0.0.1:8080");
        members.add("inventory", "http://10.0.0.2:8080");

        members.suspect(first);
        assertThat(chosen()).containsExactly("http://10.0.0.2:8080");
        assertThat(found()).hasSize(2);

        members.recover(first);
        assertThat(chosen()).hasSize(2);
        assertThat(listener.events)
                .hasAtLeastOneElementOfType(GossipMemberSuspectedEvent.class)
                .hasAtLeastOneElementOfType(GossipMemberRecoveredEvent.class)
                .doesNotHaveAnyElementsOfTypes(GossipMemberFailedEvent.class);
    }

    @Test
    void instanceCanLeave() {
        Serf only = members.add("inventory", "http://10.0.0.1:8080", Map.of("zone", "a"));
        assertThat(discovery.getInstances("inventory"))
                .singleElement()
                .satisfies(instance -> assertThat(instance.getMetadata()).containsEntry("zone", "a"));

        members.leave(only);

        assertThat(discovery.getInstances("inventory")).isEmpty();
        assertThat(listener.events).hasAtLeastOneElementOfType(GossipMemberLeftEvent.class);
    }

    @Test
    void applicationAndMembersExchangeMessages() {
        Serf stock = members.add("inventory", "http://10.0.0.1:8080");
        stock.onQuery("stock", query -> query.answer(Bytes.of(new byte[] {42})));
        node.serf().onQuery("stock", query -> query.answer(Bytes.EMPTY));

        assertThat(node.serf().query(Query.of("stock", Bytes.EMPTY)).join().answers())
                .containsEntry("inventory-1", Bytes.of(new byte[] {42}));
    }

    @Test
    void rejectsInvalidInstances() {
        assertThatThrownBy(() -> members.add("inventory", "localhost:8080"))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("localhost:8080");
        assertThatThrownBy(() -> members.fail(node.serf())).isInstanceOf(IllegalArgumentException.class);
    }

    /** Where twenty calls in a row would go. */
    private Set<String> chosen() {
        Set<String> chosen = new HashSet<>();
        for (int i = 0; i < 20; i++) {
            chosen.add(loadBalancer.choose("inventory").getUri().toString());
        }
        return chosen;
    }

    private List<String> found() {
        List<ServiceInstance> found = discovery.getInstances("inventory");
        assertThat(reactiveDiscovery.getInstances("inventory").collectList().block())
                .isEqualTo(found);
        return found.stream().map(instance -> instance.getUri().toString()).toList();
    }

    static class Listener {

        final List<Object> events = new CopyOnWriteArrayList<>();

        @EventListener({GossipMemberEvent.class, GossipMemberSuspectedEvent.class, GossipMemberRecoveredEvent.class})
        void on(Object event) {
            events.add(event);
        }
    }

    @SpringBootConfiguration
    @EnableAutoConfiguration
    static class Application {

        @Bean
        Listener listener() {
            return new Listener();
        }
    }
}
