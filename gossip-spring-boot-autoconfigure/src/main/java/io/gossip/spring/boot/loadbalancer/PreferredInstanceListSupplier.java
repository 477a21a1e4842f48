package io.gossip.spring.boot.loadbalancer;

import io.gossip.internal.Internal;
import io.gossip.spring.boot.loadbalancer.internal.BalancedService;
import io.gossip.spring.boot.loadbalancer.internal.ListCache;
import io.gossip.spring.boot.loadbalancer.internal.Ranking;
import java.util.List;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.loadbalancer.Request;
import org.springframework.cloud.loadbalancer.core.DelegatingServiceInstanceListSupplier;
import org.springframework.cloud.loadbalancer.core.ServiceInstanceListSupplier;
import reactor.core.publisher.Flux;
import reactor.core.publisher.SynchronousSink;

/** Leaves out instances that have probably failed or are unhealthy, while enough others remain. */
@Internal
public final class PreferredInstanceListSupplier extends DelegatingServiceInstanceListSupplier {

    private final BalancedService service;
    private final ListCache<List<ServiceInstance>> best;

    PreferredInstanceListSupplier(ServiceInstanceListSupplier delegate, BalancedService service) {
        super(delegate);
        this.service = service;
        this.best = new ListCache<>(service::offered);
    }

    /**
     * Whether an instance has probably failed, even if it is not left out.
     *
     * @param instance an instance of the service
     * @return true if other instances are preferred to it
     */
    public boolean avoids(ServiceInstance instance) {
        return service.ranking().avoids(instance);
    }

    @Override
    public Flux<List<ServiceInstance>> get() {
        return delegate.get().handle(this::select);
    }

    @Override
    @SuppressWarnings("rawtypes") // as Spring Cloud declares it
    public Flux<List<ServiceInstance>> get(Request request) {
        return delegate.get(request).handle(this::select);
    }

    /** A load balancer that looks beyond the usual instances puts its ranking into the context. */
    private void select(List<ServiceInstance> all, SynchronousSink<List<ServiceInstance>> result) {
        Ranking ofCall = result.contextView().getOrDefault(Ranking.class, null);
        result.next(ofCall != null ? ofCall.best(all) : best.in(service.refresh(), all));
    }
}
