package io.gossip.spring.boot.loadbalancer.internal.choice;

import static io.gossip.spring.boot.loadbalancer.internal.FakeHosts.instance;
import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.Mockito.mock;

import io.gossip.spring.boot.loadbalancer.internal.Connectivity;
import io.gossip.spring.boot.loadbalancer.internal.FakeHosts;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.cloud.client.loadbalancer.DefaultRequest;
import org.springframework.cloud.loadbalancer.core.RandomLoadBalancer;
import org.springframework.cloud.loadbalancer.core.ReactorServiceInstanceLoadBalancer;
import org.springframework.cloud.loadbalancer.core.RoundRobinLoadBalancer;
import org.springframework.cloud.loadbalancer.support.LoadBalancerClientFactory;
import org.springframework.cloud.loadbalancer.support.ServiceInstanceListSuppliers;
import reactor.core.publisher.Mono;

class BalancerWrapperTest {

    private final FakeHosts hosts = new FakeHosts();
    private final Connectivity connectivity = hosts.connectivity(true);
    private final DefaultListableBeanFactory beans = new DefaultListableBeanFactory();
    private final BalancerWrapper wrapper = new BalancerWrapper(beans, () -> true);

    BalancerWrapperTest() {
        beans.registerSingleton("connectivity", connectivity);
        beans.registerSingleton("service", hosts.service(connectivity, false, List::of));
        beans.registerSingleton("factory", mock(LoadBalancerClientFactory.class));
        beans.registerSingleton(
                "supplier", ServiceInstanceListSuppliers.from("inventory", instance(1), instance(2), instance(3)));
    }

    static Stream<ReactorServiceInstanceLoadBalancer> balancersWithTwoOfTheInstances() {
        var two = ServiceInstanceListSuppliers.toProvider("inventory", instance(1), instance(2));
        return Stream.of(new RoundRobinLoadBalancer(two, "inventory"), new RandomLoadBalancer(two, "inventory"));
    }

    @ParameterizedTest
    @MethodSource("balancersWithTwoOfTheInstances")
    void keepsTheClassAndTheInstancesOfABalancer(ReactorServiceInstanceLoadBalancer balancer) {
        hosts.killed.add("node-1");

        var wrapped = (ReactorServiceInstanceLoadBalancer) wrapper.postProcessAfterInitialization(balancer, "balancer");

        assertThat(wrapped).isInstanceOf(balancer.getClass());
        for (int call = 0; call < 50; call++) {
            assertThat(wrapped.choose(new DefaultRequest<>()).block().getServer())
                    .isEqualTo(instance(2));
        }
    }

    @Test
    void leavesABalancerOfTheApplicationAlone() {
        ReactorServiceInstanceLoadBalancer own = request -> Mono.empty();

        assertThat(wrapper.postProcessAfterInitialization(own, "balancer")).isSameAs(own);
    }
}
