package io.gossip.spring.boot.loadbalancer;

import io.gossip.internal.Internal;
import io.gossip.spring.boot.discovery.CatalogView;
import io.gossip.spring.boot.discovery.Registries;
import io.gossip.spring.boot.discovery.UnionReactiveDiscoveryClient;
import java.util.List;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.loadbalancer.core.ServiceInstanceListSupplier;
import reactor.core.publisher.Flux;

/**
 * Reads the current instances for every choice, which takes less than a microsecond, so that an instance that has left
 * is not chosen again. (Spring Cloud's default supplier caches its list for 35 s, and no event clears the cache.)
 */
@Internal
public final class GossipServiceInstanceListSupplier implements ServiceInstanceListSupplier {

    private final String serviceId;
    private final Flux<List<ServiceInstance>> instances;

    /**
     * Creates a supplier for one service.
     *
     * @param serviceId name of the service
     * @param registries the registries to read from
     */
    public GossipServiceInstanceListSupplier(String serviceId, Registries registries) {
        this(serviceId, serviceId, registries);
    }

    /** @param listedAs the name under which the registries list the instances */
    GossipServiceInstanceListSupplier(String serviceId, String listedAs, Registries registries) {
        this.serviceId = serviceId;
        this.instances = UnionReactiveDiscoveryClient.instances(registries, listedAs);
    }

    /**
     * Creates a supplier that uses other instances only if no member offers the service.
     *
     * @param serviceId name of the service
     * @param members the services of the cluster
     * @param others the instances in other registries, subscribed to only if no member offers the service
     * @deprecated the first migrated instance would receive all calls; use
     *     {@link #GossipServiceInstanceListSupplier(String, Registries)}
     */
    @Deprecated
    public GossipServiceInstanceListSupplier(
            String serviceId, CatalogView members, Flux<List<ServiceInstance>> others) {
        this.serviceId = serviceId;
        this.instances = Flux.defer(() -> {
            List<ServiceInstance> found = members.instances(serviceId);
            return found.isEmpty() ? others : Flux.just(found);
        });
    }

    @Override
    public String getServiceId() {
        return serviceId;
    }

    @Override
    public Flux<List<ServiceInstance>> get() {
        return instances;
    }
}
