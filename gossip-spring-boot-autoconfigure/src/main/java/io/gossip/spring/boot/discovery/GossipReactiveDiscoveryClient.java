package io.gossip.spring.boot.discovery;

import io.gossip.discovery.ServiceCatalog;
import java.util.List;
import java.util.function.Supplier;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.discovery.ReactiveDiscoveryClient;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

/** The reactive form of {@link GossipDiscoveryClient}. Reads the catalog on each subscription and never blocks. */
public final class GossipReactiveDiscoveryClient implements ReactiveDiscoveryClient {

    private final CatalogView view;

    /**
     * Creates a client.
     *
     * @param catalog the services of the cluster
     */
    public GossipReactiveDiscoveryClient(ServiceCatalog catalog) {
        this(new CatalogView(catalog));
    }

    GossipReactiveDiscoveryClient(CatalogView view) {
        this.view = view;
    }

    @Override
    public String description() {
        return "Gossip Reactive Discovery Client";
    }

    @Override
    public Flux<ServiceInstance> getInstances(String serviceId) {
        return Flux.defer(() -> view.instances(serviceId).isEmpty()
                ? afterJoin(() -> view.instances(serviceId))
                : Flux.fromIterable(view.instances(serviceId)));
    }

    @Override
    public Flux<String> getServices() {
        return Flux.defer(() -> afterJoin(view::services));
    }

    private <T> Flux<T> afterJoin(Supplier<List<T>> lookup) {
        return view.isJoining()
                ? Mono.fromRunnable(view::awaitJoin)
                        .subscribeOn(Schedulers.boundedElastic())
                        .thenMany(Flux.defer(() -> Flux.fromIterable(lookup.get())))
                : Flux.fromIterable(lookup.get());
    }

    /** Does nothing: the catalog is in memory and always available. */
    @Override
    public Mono<Void> reactiveProbe() {
        return Mono.empty();
    }
}
