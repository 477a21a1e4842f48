package io.gossip.spring.boot.loadbalancer.internal;

import io.gossip.spring.boot.GossipProperties;
import io.gossip.spring.boot.internal.AvoidedInstances;
import io.gossip.spring.boot.loadbalancer.internal.sickness.Judge;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.springframework.cloud.client.ServiceInstance;

/** The services that this application calls, one for each load balancer that Spring Cloud has created. */
public final class BalancedServices extends PerService<BalancedService> implements AvoidedInstances {

    private final BiFunction<String, String, BalancedService> create;

    /** @param members returns the instances of a service that members of the cluster offer */
    public BalancedServices(
            GossipProperties.Loadbalancer settings,
            Connectivity connectivity,
            Function<String, List<ServiceInstance>> members,
            Function<String, Zones> zones,
            LongSupplier nanoTime) {
        this.create = (name, listed) -> new BalancedService(
                name,
                settings,
                connectivity,
                () -> members.apply(listed),
                new Judge<>(nanoTime, () -> ThreadLocalRandom.current().nextDouble()),
                zones.apply(name));
    }

    /** Finds or creates a service. */
    public BalancedService of(String name) {
        return findOrCreate(name, () -> create.apply(name, name));
    }

    /** The instances of the fallback of a service, which are judged apart from its own, but with its settings. */
    public BalancedService fallbackOf(String name, String fallback) {
        String inLog = name + BalancedService.FALLBACK;
        return findOrCreate(inLog, () -> create.apply(inLog, fallback));
    }

    @Override
    public List<Avoided> all() {
        return stream()
                .flatMap(service -> service.avoided().stream())
                .sorted(Comparator.comparing(Avoided::service).thenComparing(Avoided::address))
                .toList();
    }
}
