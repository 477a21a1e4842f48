package io.gossip.spring.boot.loadbalancer;

import io.gossip.spring.boot.loadbalancer.internal.BalancedService;
import io.gossip.spring.boot.loadbalancer.internal.ListCache;
import io.gossip.spring.boot.loadbalancer.internal.Ranking;
import io.gossip.spring.boot.loadbalancer.internal.ZoneShares;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.loadbalancer.LoadBalancerProperties;
import org.springframework.cloud.client.loadbalancer.Request;
import org.springframework.cloud.client.loadbalancer.reactive.ReactiveLoadBalancer;
import org.springframework.cloud.loadbalancer.config.LoadBalancerZoneConfig;
import org.springframework.cloud.loadbalancer.core.ServiceInstanceListSupplier;
import org.springframework.cloud.loadbalancer.core.ZonePreferenceServiceInstanceListSupplier;
import reactor.core.publisher.Flux;

/**
 * Prefers the instances in the caller's zone like its superclass, but does not search the list for each call. It offers
 * all zones if the load balancer divides the calls among them, or looks for the owner of a key.
 */
final class ZonedInstanceListSupplier extends ZonePreferenceServiceInstanceListSupplier {

    private final BalancedService service;
    private final LoadBalancerZoneConfig zone;
    private final boolean passesRequest;
    private final ListCache<List<ServiceInstance>> inZone = new ListCache<>(this::inZone);

    ZonedInstanceListSupplier(
            ServiceInstanceListSupplier delegate,
            BalancedService service,
            LoadBalancerZoneConfig zone,
            ReactiveLoadBalancer.Factory<ServiceInstance> factory) {
        super(delegate, zone, factory);
        LoadBalancerProperties properties = factory.getProperties(delegate.getServiceId());
        this.service = service;
        this.zone = zone;
        this.passesRequest = properties == null || properties.isCallGetWithRequestOnDelegates();
    }

    @Override
    public Flux<List<ServiceInstance>> get() {
        return preferZone(delegate.get(), null);
    }

    @Override
    @SuppressWarnings("rawtypes") // as Spring Cloud declares it
    public Flux<List<ServiceInstance>> get(Request request) {
        return preferZone(passesRequest ? delegate.get(request) : delegate.get(), request);
    }

    /** The zone may be set after the first calls, for instance by Eureka's client. */
    private Flux<List<ServiceInstance>> preferZone(Flux<List<ServiceInstance>> lists, @Nullable Request<?> request) {
        String own = zone.getZone();
        if (own == null || service.choosesAmongAllZones(request)) {
            return lists;
        }
        return lists.handle((all, result) -> {
            // With a ranking, the list lacks instances that only this call cannot use.
            if (!result.contextView().hasKey(Ranking.class)) {
                service.zones().preferredStrictly(all);
            }
            result.next(inZone.in(own, all));
        });
    }

    private List<ServiceInstance> inZone(List<ServiceInstance> all) {
        List<ServiceInstance> near = all.stream().filter(this::isInZone).toList();
        return near.isEmpty() ? all : near;
    }

    private boolean isInZone(ServiceInstance instance) {
        String other = ZoneShares.zoneOf(instance);
        return !other.isEmpty() && other.equalsIgnoreCase(zone.getZone());
    }
}
