package io.gossip.spring.boot.loadbalancer;

import io.gossip.spring.boot.loadbalancer.internal.BalancedService;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.loadbalancer.LoadBalancerClientsProperties;
import org.springframework.cloud.loadbalancer.config.LoadBalancerZoneConfig;
import org.springframework.cloud.loadbalancer.core.ServiceInstanceListSupplier;
import org.springframework.cloud.loadbalancer.support.LoadBalancerClientFactory;
import reactor.core.publisher.Flux;

/** The starter's chain of suppliers, for tests in other packages. */
public final class DefaultChain {

    private static final LoadBalancerClientFactory FACTORY =
            new LoadBalancerClientFactory(new LoadBalancerClientsProperties());

    private DefaultChain() {}

    public static ServiceInstanceListSupplier of(
            Supplier<List<ServiceInstance>> members, BalancedService service, @Nullable String zone) {
        ServiceInstanceListSupplier all = new ServiceInstanceListSupplier() {
            @Override
            public String getServiceId() {
                return service.name().called();
            }

            @Override
            public Flux<List<ServiceInstance>> get() {
                return Flux.just(members.get());
            }
        };
        return GossipLoadBalancerClientConfiguration.chain(all, service, new LoadBalancerZoneConfig(zone), FACTORY);
    }
}
