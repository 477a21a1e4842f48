package io.gossip.spring.boot.discovery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.Mockito.doReturn;
import static org.mockito.Mockito.verify;

import io.gossip.spring.boot.GossipAutoConfiguration;
import io.gossip.spring.boot.loadbalancer.GossipLoadBalancerAutoConfiguration;
import io.gossip.spring.boot.test.VirtualMembers;
import java.util.List;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.cloud.client.DefaultServiceInstance;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.cloud.client.discovery.ReactiveDiscoveryClient;
import org.springframework.cloud.client.discovery.composite.CompositeDiscoveryClientAutoConfiguration;
import org.springframework.cloud.client.discovery.composite.reactive.ReactiveCompositeDiscoveryClientAutoConfiguration;
import org.springframework.cloud.loadbalancer.config.LoadBalancerAutoConfiguration;
import org.springframework.cloud.loadbalancer.support.LoadBalancerClientFactory;
import org.springframework.context.annotation.Configuration;
import org.springframework.test.context.bean.override.mockito.MockitoBean;
import org.springframework.test.context.bean.override.mockito.MockitoSpyBean;
import org.springframework.test.context.junit.jupiter.SpringJUnitConfig;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** The tests that applications already have: they replace a discovery client, and share a context between methods. */
class ReplacedClientsTest {

    @Configuration(proxyBeanMethods = false)
    @ImportAutoConfiguration({
        GossipAutoConfiguration.class,
        GossipDiscoveryClientAutoConfiguration.class,
        GossipReactiveDiscoveryClientAutoConfiguration.class,
        GossipDiscoveryEventsAutoConfiguration.class,
        GossipLoadBalancerAutoConfiguration.class,
        CompositeDiscoveryClientAutoConfiguration.class,
        ReactiveCompositeDiscoveryClientAutoConfiguration.class,
        LoadBalancerAutoConfiguration.class
    })
    static class Application {}

    @SpringJUnitConfig(Application.class)
    abstract static class Replaced {

        @Autowired
        private LoadBalancerClientFactory balancers;

        abstract void answer(ServiceInstance instance);

        @ParameterizedTest
        @ValueSource(ints = {8081, 8082})
        void balancedCallsUseTheAnswerOfTheCurrentTest(int port) {
            ServiceInstance instance = new DefaultServiceInstance("1", "stock", "127.0.0.1", port, false);
            answer(instance);

            assertThat(Mono.from(balancers.getInstance("stock").choose())
                            .block()
                            .getServer())
                    .isEqualTo(instance);
        }
    }

    @Nested
    class Mock extends Replaced {

        @MockitoBean
        private DiscoveryClient client;

        @Override
        void answer(ServiceInstance instance) {
            doReturn(List.of(instance)).when(client).getInstances("stock");
        }
    }

    @Nested
    class Spy extends Replaced {

        @MockitoSpyBean
        private DiscoveryClient client;

        @Override
        void answer(ServiceInstance instance) {
            doReturn(List.of(instance)).when(client).getInstances("stock");
        }

        @Test
        void listsTheClusterUnlessItIsToldOtherwise(@Autowired VirtualMembers members) {
            members.add("billing", "http://10.0.0.1:8080");

            assertThat(client.getInstances("billing")).hasSize(1);
            verify(client).getInstances("billing");
        }
    }

    @Nested
    class ReactiveMock extends Replaced {

        @MockitoBean
        private ReactiveDiscoveryClient client;

        @Override
        void answer(ServiceInstance instance) {
            doReturn(Flux.just(instance)).when(client).getInstances("stock");
        }
    }

    @Nested
    class ReactiveSpy extends Replaced {

        @MockitoSpyBean
        private ReactiveDiscoveryClient client;

        @Override
        void answer(ServiceInstance instance) {
            doReturn(Flux.just(instance)).when(client).getInstances("stock");
        }
    }

    @Nested
    class MockOfAnotherRegistry extends Replaced {

        @MockitoBean(name = "anotherRegistry")
        private DiscoveryClient client;

        @Override
        void answer(ServiceInstance instance) {
            doReturn(List.of(instance)).when(client).getInstances("stock");
        }
    }
}
