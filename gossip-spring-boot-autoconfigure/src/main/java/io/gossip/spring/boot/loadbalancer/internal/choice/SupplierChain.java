package io.gossip.spring.boot.loadbalancer.internal.choice;

import io.gossip.spring.boot.internal.SpringCloudWorkarounds;
import io.gossip.spring.boot.loadbalancer.GossipServiceInstanceListSupplier;
import io.gossip.spring.boot.loadbalancer.PreferredInstanceListSupplier;
import io.gossip.spring.boot.loadbalancer.internal.Ranking;
import io.gossip.spring.boot.loadbalancer.internal.migration.OriginalInstanceListSupplier;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.loadbalancer.Request;
import org.springframework.cloud.loadbalancer.core.CachingServiceInstanceListSupplier;
import org.springframework.cloud.loadbalancer.core.DelegatingServiceInstanceListSupplier;
import org.springframework.cloud.loadbalancer.core.RequestBasedStickySessionServiceInstanceListSupplier;
import org.springframework.cloud.loadbalancer.core.RetryAwareServiceInstanceListSupplier;
import org.springframework.cloud.loadbalancer.core.SameInstancePreferenceServiceInstanceListSupplier;
import org.springframework.cloud.loadbalancer.core.SelectedInstanceCallback;
import org.springframework.cloud.loadbalancer.core.ServiceInstanceListSupplier;
import org.springframework.cloud.loadbalancer.core.WeightedServiceInstanceListSupplier;
import org.springframework.cloud.loadbalancer.core.ZonePreferenceServiceInstanceListSupplier;
import org.springframework.util.function.SingletonSupplier;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * The suppliers of one service, asked for the best instances for a call.
 *
 * <p>If all instances that the chain offers are bad, it is asked again, with the {@link Ranking} applied below its
 * preferences. A zone or a sticky session then gives way by itself, and no supplier is skipped, so every restriction
 * still holds.
 *
 * <p>The chain of this library has a place for the ranking. Spring Cloud offers no way into other chains, so its own
 * suppliers there get a new delegate by reflection, as late as possible. Suppliers of the application are never
 * changed, and get their usual instances while one of the preferred ones is good: they may choose a shard by its position.
 *
 * <p>A supplier of the application keeps its delegate, so a cache directly below it cannot be bypassed. If that cache
 * lies above a preference, calls stay with the preferred instances even if they all refuse. The application avoids that
 * by adding the cache first, as in {@code .withCaching().withZonePreference()}.
 */
@SuppressWarnings("rawtypes") // as Spring Cloud declares Request
final class SupplierChain {

    private static final Logger log = LoggerFactory.getLogger(SupplierChain.class);

    private static final Set<Class<?>> PREFERENCES = Set.of(
            ZonePreferenceServiceInstanceListSupplier.class,
            SameInstancePreferenceServiceInstanceListSupplier.class,
            RequestBasedStickySessionServiceInstanceListSupplier.class);

    /**
     * @param sticky whether the chain keeps a session with its instance
     * @param ranked whether it has a place for the ranking, which also refreshes the service for each call
     * @param weighted whether it repeats each instance according to its weight
     * @param constantLists whether each list is known to stay as it is, so that it needs no copy. Weighted lists would
     *     be too long to copy.
     * @param originals whether it offers the objects of another registry unless it is told not to
     */
    record Traits(
            boolean sticky,
            boolean ranked,
            boolean weighted,
            boolean constantLists,
            boolean allSpringClouds,
            boolean originals) {}

    private final SingletonSupplier<ServiceInstanceListSupplier> top;
    private final SingletonSupplier<ServiceInstanceListSupplier> rankable;
    private final SingletonSupplier<Traits> traits;

    SupplierChain(Supplier<ServiceInstanceListSupplier> chain) {
        this.top = SingletonSupplier.of(chain);
        this.rankable = SingletonSupplier.of(this::withGates);
        this.traits = SingletonSupplier.of(() -> new Traits(
                has(RequestBasedStickySessionServiceInstanceListSupplier.class),
                has(PreferredInstanceListSupplier.class),
                has(WeightedServiceInstanceListSupplier.class),
                has(WeightedServiceInstanceListSupplier.class) || isOurs(kinds().get(0)),
                links().stream().allMatch(SupplierChain::isSpringClouds),
                has(OriginalInstanceListSupplier.class)));
    }

    Traits traits() {
        return traits.obtain();
    }

    /** Call this on the thread of the caller. Spring Cloud's suppliers read no thread-local values, so they may also be asked later. */
    Lookup lookUp(Request request) {
        if (!traits().allSpringClouds) {
            Flux<List<ServiceInstance>> lists = rankable.obtain().get(request);
            return new Lookup(
                    request, traits().originals ? lists.contextWrite(OriginalInstanceListSupplier.BYPASS) : lists);
        }
        Flux<List<ServiceInstance>> usual = top.obtain().get(request);
        return new Lookup(
                request,
                Flux.deferContextual(context ->
                        context.hasKey(Ranking.class) ? rankable.obtain().get(request) : usual));
    }

    /** The name of a supplier that hides instances from all calls, whatever their key and the load of the zones. */
    Optional<String> narrowingPreference() {
        return kinds().stream()
                .filter(kind -> PREFERENCES.contains(kind)
                        && kind != RequestBasedStickySessionServiceInstanceListSupplier.class)
                .map(Class::getSimpleName)
                .findFirst();
    }

    private static boolean isOurs(Class<?> supplier) {
        return supplier.getPackageName().equals(PreferredInstanceListSupplier.class.getPackageName());
    }

    /** The classes that decide which instances a first attempt may go to, from the top of the chain. */
    List<Class<?>> kinds() {
        return links().stream()
                .filter(link -> !(link instanceof RetryAwareServiceInstanceListSupplier
                        || link instanceof OriginalInstanceListSupplier
                        || link instanceof Link))
                .<Class<?>>map(Object::getClass)
                .toList();
    }

    private boolean has(Class<?> link) {
        return links().stream().anyMatch(link::isInstance);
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

    private List<ServiceInstanceListSupplier> links() {
        List<ServiceInstanceListSupplier> links = new ArrayList<>(List.of(top.obtain()));
        while (links.get(links.size() - 1) instanceof DelegatingServiceInstanceListSupplier link) {
            links.add(link.getDelegate());
        }
        return links;
    }

    /** Goes up the chain, puts a gate below each preference, and a bypass around each cache above one. */
    private ServiceInstanceListSupplier withGates() {
        List<ServiceInstanceListSupplier> links = links();
        if (traits().ranked) {
            return top.obtain();
        }
        ServiceInstanceListSupplier below = links.get(links.size() - 1);
        boolean gated = false;
        for (int i = links.size() - 2; i >= 0; i--) {
            ServiceInstanceListSupplier link = links.get(i);
            if (PREFERENCES.contains(link.getClass())) {
                setDelegate(link, gate(link, below));
                gated = true;
            } else if (below instanceof Link && isSpringClouds(link)) {
                setDelegate(link, below);
            }
            below = gated && link instanceof CachingServiceInstanceListSupplier cache ? bypass(cache) : link;
        }
        return below;
    }

    private static boolean isSpringClouds(ServiceInstanceListSupplier supplier) {
        return supplier.getClass().getName().startsWith("org.springframework.cloud.loadbalancer.");
    }

    private static void setDelegate(ServiceInstanceListSupplier supplier, ServiceInstanceListSupplier delegate) {
        try {
            SpringCloudWorkarounds.setDelegate(supplier, delegate);
        } catch (ReflectiveOperationException | RuntimeException e) {
            log.warn(
                    "Calls to {} stay with the instances that its suppliers prefer, even if those refuse connections: {}",
                    supplier.getServiceId(),
                    e.toString());
        }
    }

    /** Hides bad instances from a preference if it would offer no others. */
    private static Link gate(ServiceInstanceListSupplier preference, ServiceInstanceListSupplier below) {
        return new Link(
                below,
                (ranking, usual, ask) -> first(() -> ask.apply(preference))
                        .contextWrite(context -> context.delete(Ranking.class))
                        .flatMapMany(preferred -> usual.map(all -> hideIfBad(preferred, all, ranking))));
    }

    /** Judges the delegate's objects, because the preference may have kept one with outdated reports. */
    private static List<ServiceInstance> hideIfBad(
            List<ServiceInstance> preferred, List<ServiceInstance> all, Ranking ranking) {
        return all.stream().filter(preferred::contains).allMatch(ranking::avoids) ? ranking.best(all) : all;
    }

    /** Goes around a cache, which must neither answer for one call nor store what is ranked for it. */
    private static Link bypass(CachingServiceInstanceListSupplier cache) {
        return new Link(cache, (ranking, usual, ask) -> cache.getDelegate().get());
    }

    /** Asks a supplier in the way that a link was asked, but perhaps on another thread. */
    private interface SupplierCall extends Function<ServiceInstanceListSupplier, Flux<List<ServiceInstance>>> {}

    private interface RankedAnswer {

        /** @param usual the answer of the link's delegate */
        Flux<List<ServiceInstance>> to(Ranking ranking, Flux<List<ServiceInstance>> usual, SupplierCall ask);
    }

    /** Asks its delegate as usual, unless the look-up has a ranking. */
    private static final class Link extends DelegatingServiceInstanceListSupplier {

        private final RankedAnswer ranked;

        Link(ServiceInstanceListSupplier delegate, RankedAnswer ranked) {
            super(delegate);
            this.ranked = ranked;
        }

        @Override
        public Flux<List<ServiceInstance>> get() {
            return answer(ServiceInstanceListSupplier::get);
        }

        @Override
        public Flux<List<ServiceInstance>> get(Request request) {
            return answer(supplier -> supplier.get(request));
        }

        private Flux<List<ServiceInstance>> answer(SupplierCall ask) {
            Flux<List<ServiceInstance>> usual = ask.apply(delegate); // at once, since it may read thread-local values
            return Flux.deferContextual(context ->
                    context.hasKey(Ranking.class) ? ranked.to(context.get(Ranking.class), usual, ask) : usual);
        }
    }
}
