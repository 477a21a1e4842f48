package io.gossip.spring.boot.loadbalancer.retry;

import io.gossip.spring.boot.loadbalancer.GossipServiceInstanceListSupplier;
import io.gossip.spring.boot.loadbalancer.PreferredInstanceListSupplier;
import io.gossip.spring.boot.loadbalancer.internal.Ranking;
import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.loadbalancer.Request;
import org.springframework.cloud.loadbalancer.core.CachingServiceInstanceListSupplier;
import org.springframework.cloud.loadbalancer.core.DelegatingServiceInstanceListSupplier;
import org.springframework.cloud.loadbalancer.core.HintBasedServiceInstanceListSupplier;
import org.springframework.cloud.loadbalancer.core.NoopServiceInstanceListSupplier;
import org.springframework.cloud.loadbalancer.core.SelectedInstanceCallback;
import org.springframework.cloud.loadbalancer.core.ServiceInstanceListSupplier;
import org.springframework.util.function.SingletonSupplier;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * The suppliers of one service, asked for the best instances for a call.
 *
 * <p>If all instances that the chain offers are bad, it is asked what it would offer if they did not exist. So no
 * supplier has to be known or skipped: a preference, such as a zone or a sticky session, gives way by itself, and a
 * restriction still holds.
 *
 * <p>For that, the {@link Ranking} must apply below the suppliers. The chain of this library has a place for it. Spring
 * Cloud offers no way into other chains, so they get a {@link Gate} below each supplier by reflection, and only when a
 * call first needs it.
 */
@SuppressWarnings("rawtypes") // as Spring Cloud declares Request
final class SupplierChain {

    private static final Logger log = LoggerFactory.getLogger(SupplierChain.class);

    private final SingletonSupplier<ServiceInstanceListSupplier> top;
    private final SingletonSupplier<ServiceInstanceListSupplier> rankable;

    SupplierChain(ObjectProvider<ServiceInstanceListSupplier> suppliers) {
        this.top = SingletonSupplier.of(() -> suppliers.getIfAvailable(NoopServiceInstanceListSupplier::new));
        this.rankable = SingletonSupplier.of(this::withGates);
    }

    /** The instances that the chain allows for a request and that rank best. */
    Mono<List<ServiceInstance>> best(Request request, Ranking ranking) {
        return first(() -> top.obtain().get(request))
                .map(ranking::best)
                .flatMap(offered -> offered.stream().allMatch(ranking::avoids)
                        ? ranking.applyTo(first(() -> rankable.obtain().get(request)))
                                .onErrorReturn(List.of())
                                .map(others -> better(offered, others, ranking))
                        : Mono.just(offered));
    }

    /** False if the service is known to have a single instance. The source of another chain may be costly to ask. */
    Mono<Boolean> hasChoice() {
        List<ServiceInstanceListSupplier> links = links();
        return links.get(links.size() - 1) instanceof GossipServiceInstanceListSupplier source
                ? first(source).map(all -> all.size() > 1)
                : Mono.just(true);
    }

    /** Tells suppliers that remember the last choice. */
    void selected(ServiceInstance instance) {
        if (top.obtain() instanceof SelectedInstanceCallback callback) {
            callback.selectedServiceInstance(instance);
        }
    }

    private static Mono<List<ServiceInstance>> first(Supplier<Flux<List<ServiceInstance>>> lists) {
        return Flux.defer(lists).next().defaultIfEmpty(List.of());
    }

    private static List<ServiceInstance> better(
            List<ServiceInstance> offered, List<ServiceInstance> others, Ranking ranking) {
        return ranking.best(Stream.concat(offered.stream(), others.stream()).toList());
    }

    private List<ServiceInstanceListSupplier> links() {
        List<ServiceInstanceListSupplier> links = new ArrayList<>(List.of(top.obtain()));
        while (links.get(links.size() - 1) instanceof DelegatingServiceInstanceListSupplier link) {
            links.add(link.getDelegate());
        }
        return links;
    }

    /** Stops at a hint, which is an explicit request but would give way like a preference. */
    private ServiceInstanceListSupplier withGates() {
        List<ServiceInstanceListSupplier> links = links();
        if (links.stream().anyMatch(PreferredInstanceListSupplier.class::isInstance)) {
            return top.obtain();
        }
        try {
            Field delegate = DelegatingServiceInstanceListSupplier.class.getDeclaredField("delegate");
            delegate.setAccessible(true);
            for (int i = 0;
                    i < links.size() - 1 && !(links.get(i) instanceof HintBasedServiceInstanceListSupplier);
                    i++) {
                delegate.set(links.get(i), new Gate(links.get(i + 1)));
            }
        } catch (ReflectiveOperationException | RuntimeException e) {
            log.warn(
                    "Calls to {} stay with the instances that its suppliers prefer, even if those refuse connections: {}",
                    top.obtain().getServiceId(),
                    e.toString());
        }
        return new Gate(top.obtain());
    }

    /** Passes on the best instances of a supplier if the look-up has a ranking, and otherwise changes nothing. */
    private static final class Gate extends DelegatingServiceInstanceListSupplier {

        Gate(ServiceInstanceListSupplier delegate) {
            super(delegate);
        }

        @Override
        public Flux<List<ServiceInstance>> get() {
            return ranked(delegate.get());
        }

        @Override
        public Flux<List<ServiceInstance>> get(Request request) {
            return ranked(delegate.get(request));
        }

        /** Bypasses a cache, which must neither answer for one call nor store what is ranked for it. */
        private Flux<List<ServiceInstance>> ranked(Flux<List<ServiceInstance>> usual) {
            return Flux.deferContextual(context -> {
                Ranking ranking = Ranking.in(context);
                if (ranking == null) {
                    return usual;
                }
                return (delegate instanceof CachingServiceInstanceListSupplier cache
                                ? cache.getDelegate().get()
                                : usual)
                        .map(ranking::best);
            });
        }
    }
}
