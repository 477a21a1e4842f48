package io.gossip.spring.boot.loadbalancer.internal.choice;

import static io.gossip.spring.boot.loadbalancer.internal.FakeHosts.instance;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Named.named;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.cache.concurrent.ConcurrentMapCacheManager;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.loadbalancer.LoadBalancerProperties;
import org.springframework.cloud.loadbalancer.config.LoadBalancerZoneConfig;
import org.springframework.cloud.loadbalancer.core.CachingServiceInstanceListSupplier;
import org.springframework.cloud.loadbalancer.core.DelegatingServiceInstanceListSupplier;
import org.springframework.cloud.loadbalancer.core.HintBasedServiceInstanceListSupplier;
import org.springframework.cloud.loadbalancer.core.RequestBasedStickySessionServiceInstanceListSupplier;
import org.springframework.cloud.loadbalancer.core.RetryAwareServiceInstanceListSupplier;
import org.springframework.cloud.loadbalancer.core.ServiceInstanceListSupplier;
import org.springframework.cloud.loadbalancer.core.WeightedServiceInstanceListSupplier;
import org.springframework.cloud.loadbalancer.core.ZonePreferenceServiceInstanceListSupplier;
import org.springframework.cloud.loadbalancer.support.LoadBalancerClientFactory;
import org.springframework.cloud.loadbalancer.support.ServiceInstanceListSuppliers;
import reactor.core.publisher.Flux;
import reactor.core.scheduler.Schedulers;

/** Chains of the application, while the instances that they prefer are dead. */
class SupplierChainTest {

    private static ServiceInstanceListSupplier all() {
        return ServiceInstanceListSuppliers.from(
                "inventory",
                instance(1, Map.of("zone", "near", "version", "2", "hint", "canary")),
                instance(2, Map.of("zone", "near", "version", "2")),
                instance(3, Map.of("zone", "far", "version", "2")),
                instance(4, Map.of("zone", "far", "version", "1")));
    }

    static Stream<Named<ServiceInstanceListSupplier>> chainsThatPreferAZoneAndRequireAVersion() {
        return Stream.of(
                named("filter below the zone", zone(version(all()))),
                named("filter above the zone", version(zone(all()))),
                named("cache below", version(zone(cache(all())))),
                named("cache above", cache(version(zone(all())))),
                named("cache in between", new RetryAwareServiceInstanceListSupplier(cache(zone(version(all()))))),
                named("hints above", hints(zone(version(all())))),
                named("Spring's retry", new RetryAwareServiceInstanceListSupplier(zone(version(cache(all()))))),
                named("weights", new WeightedServiceInstanceListSupplier(zone(version(all())))));
    }

    @ParameterizedTest
    @MethodSource("chainsThatPreferAZoneAndRequireAVersion")
    void leavesThePreferenceOnlyWhileItIsDeadAndNeverTheRestriction(ServiceInstanceListSupplier chain) {
        Balancer balancer = new Balancer(chain);

        balancer.hosts.killed.add("node-1");
        assertThat(choices(balancer)).containsOnly(2);

        balancer.hosts.killed.add("node-2");
        assertThat(choices(balancer)).containsOnly(3);

        balancer.hosts.killed.add("node-3");
        assertThat(choices(balancer)).doesNotContain(4);

        balancer.hosts.killed.clear();
        assertThat(chain.get().blockFirst())
                .extracting(ServiceInstance::getPort)
                .containsOnly(1, 2);
    }

    @Test
    void aHintHoldsEvenIfItsInstanceIsDead() {
        Balancer balancer = new Balancer(hints(zone(all())));
        balancer.headers.set("X-SC-LB-Hint", "canary");
        balancer.hosts.killed.add("node-1");

        assertThat(choices(balancer)).containsOnly(1);
    }

    @Test
    void leavesAStickySessionWhoseInstanceIsDeadButNotItsZone() {
        Balancer balancer =
                new Balancer(new RequestBasedStickySessionServiceInstanceListSupplier(zone(all()), factory()));
        balancer.cookies.add("sc-lb-instance-id", "i2");
        assertThat(choices(balancer)).containsOnly(2);

        balancer.hosts.killed.add("node-2");
        assertThat(choices(balancer)).containsOnly(1);
    }

    @Test
    void aCallNeverMovesToAnotherShard() {
        UnaryOperator<List<ServiceInstance>> firstShard = list -> list.subList(0, 1);
        for (ServiceInstanceListSupplier chain :
                List.of(own(all(), firstShard), own(zone(all()), firstShard), zone(own(all(), firstShard)))) {
            Balancer balancer = new Balancer(chain);
            balancer.hosts.killed.add("node-1");

            assertThat(choices(balancer)).containsOnly(1);
        }
    }

    @Test
    void aRestrictionByAThreadLocalValueHoldsIfTheLookupEndsOnAnotherThread() {
        ThreadLocal<String> version = ThreadLocal.withInitial(() -> "1");
        UnaryOperator<ServiceInstanceListSupplier> ofThread =
                below -> new DelegatingServiceInstanceListSupplier(below) {
                    @Override
                    public Flux<List<ServiceInstance>> get() {
                        String wanted = version.get();
                        return delegate.get()
                                .subscribeOn(Schedulers.boundedElastic())
                                .map(list -> list.stream()
                                        .filter(any ->
                                                any.getMetadata().get("version").equals(wanted))
                                        .toList());
                    }
                };
        version.set("2");
        for (ServiceInstanceListSupplier chain : List.of(ofThread.apply(zone(all())), zone(ofThread.apply(all())))) {
            Balancer balancer = new Balancer(chain);
            balancer.hosts.killed.addAll(List.of("node-1", "node-2"));

            assertThat(choices(balancer)).doesNotContain(4);
        }
    }

    @Test
    void aChainKeepsItsKindsWhenItGivesUpAPreference() {
        ServiceInstanceListSupplier chain = zone(all());
        List<Class<?>> before = new SupplierChain(() -> chain).kinds();
        Balancer balancer = new Balancer(chain);
        balancer.hosts.killed.addAll(List.of("node-1", "node-2"));

        assertThat(choices(balancer)).containsOnly(3, 4);
        assertThat(new SupplierChain(() -> chain).kinds()).isEqualTo(before);
    }

    @Test
    void neverChangesASupplierOfTheApplication() {
        ServiceInstanceListSupplier below = cache(zone(all()));
        DelegatingServiceInstanceListSupplier chain = own(below, list -> list);
        Balancer balancer = new Balancer(chain);
        balancer.hosts.killed.addAll(List.of("node-1", "node-2"));

        assertThat(choices(balancer)).isNotEmpty();
        assertThat(chain.getDelegate()).isSameAs(below);
    }

    @Test
    void doesNotTouchAChainThatOffersALiveInstance() {
        ServiceInstanceListSupplier source = all();
        ZonePreferenceServiceInstanceListSupplier chain = zone(source);
        Balancer balancer = new Balancer(chain);
        balancer.hosts.killed.add("node-1");

        assertThat(choices(balancer)).containsOnly(2);
        assertThat(chain.getDelegate()).isSameAs(source);
    }

    private static List<Integer> choices(Balancer balancer) {
        return Stream.generate(() -> balancer.choose("GET")).limit(20).toList();
    }

    private static ZonePreferenceServiceInstanceListSupplier zone(ServiceInstanceListSupplier delegate) {
        return new ZonePreferenceServiceInstanceListSupplier(delegate, new LoadBalancerZoneConfig("near"));
    }

    private static ServiceInstanceListSupplier hints(ServiceInstanceListSupplier delegate) {
        return new HintBasedServiceInstanceListSupplier(delegate, factory());
    }

    private static LoadBalancerClientFactory factory() {
        LoadBalancerClientFactory factory = mock();
        when(factory.getProperties(any())).thenReturn(new LoadBalancerProperties());
        return factory;
    }

    private static ServiceInstanceListSupplier cache(ServiceInstanceListSupplier delegate) {
        return new CachingServiceInstanceListSupplier(delegate, new ConcurrentMapCacheManager());
    }

    private static ServiceInstanceListSupplier version(ServiceInstanceListSupplier delegate) {
        return own(
                delegate,
                list -> list.stream()
                        .filter(instance ->
                                instance.getMetadata().get("version").equals("2"))
                        .toList());
    }

    private static DelegatingServiceInstanceListSupplier own(
            ServiceInstanceListSupplier below, UnaryOperator<List<ServiceInstance>> filter) {
        return new DelegatingServiceInstanceListSupplier(below) {
            @Override
            public Flux<List<ServiceInstance>> get() {
                return delegate.get().map(filter);
            }
        };
    }
}
