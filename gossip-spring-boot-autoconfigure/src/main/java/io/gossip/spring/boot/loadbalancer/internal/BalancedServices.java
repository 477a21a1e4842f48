package io.gossip.spring.boot.loadbalancer.internal;

import io.gossip.spring.boot.GossipProperties;
import io.gossip.spring.boot.internal.AvoidedInstances;
import io.gossip.spring.boot.loadbalancer.internal.sickness.Judge;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.springframework.cloud.client.ServiceInstance;

/** The services that this application calls, one for each load balancer that Spring Cloud has created. */
public final class BalancedServices implements AvoidedInstances {

    private final Function<String, BalancedService> create;
    private final Map<String, BalancedService> services = new ConcurrentHashMap<>();
    private final List<Consumer<BalancedService>> listeners = new ArrayList<>();

    /** @param members returns the instances of a service that members of the cluster offer */
    public BalancedServices(
            GossipProperties.Loadbalancer settings,
            Connectivity connectivity,
            Function<String, List<ServiceInstance>> members,
            Function<String, Zones> zones,
            LongSupplier nanoTime) {
        this.create = name -> new BalancedService(
                name,
                settings,
                connectivity,
                () -> members.apply(name),
                new Judge<>(nanoTime, () -> ThreadLocalRandom.current().nextDouble()),
                zones.apply(name));
    }

    /** Finds or creates a service. */
    public synchronized BalancedService of(String name) {
        BalancedService service = services.get(name);
        if (service == null) {
            BalancedService created = create.apply(name);
            services.put(name, created);
            listeners.forEach(listener -> listener.accept(created));
            return created;
        }
        return service;
    }

    /**
     * Calls a listener once for each service.
     *
     * @param listener gets the present services now, and later ones when they are created
     */
    public synchronized void forEach(Consumer<BalancedService> listener) {
        listeners.add(listener);
        services.values().forEach(listener);
    }

    @Override
    public List<Avoided> all() {
        return services.values().stream()
                .flatMap(service -> service.avoided().stream())
                .sorted(Comparator.comparing(Avoided::service).thenComparing(Avoided::address))
                .toList();
    }
}
