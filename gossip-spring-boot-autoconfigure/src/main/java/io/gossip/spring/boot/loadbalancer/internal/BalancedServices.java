package io.gossip.spring.boot.loadbalancer.internal;

import io.gossip.serf.internal.CallReport;
import io.gossip.spring.boot.GossipProperties;
import io.gossip.spring.boot.internal.AvoidedInstances;
import io.gossip.spring.boot.internal.OverloadedZones;
import io.gossip.spring.boot.internal.ServiceSettings;
import io.gossip.spring.boot.internal.calls.CalledServices;
import io.gossip.spring.boot.loadbalancer.internal.sickness.OutlierDetector;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.DoubleSupplier;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.cloud.client.ServiceInstance;

/** The services that this application calls, by HTTP or gRPC. Each is created when it is first needed. Readers take no lock. */
public final class BalancedServices implements AvoidedInstances, CalledServices, OverloadedZones {

    private final GossipProperties.Loadbalancer settings;
    private final Function<String, List<ServiceInstance>> members;
    private final Supplier<Map<String, Integer>> callersByZone;
    private final LongSupplier nanoTime;
    private final DoubleSupplier random;
    private final Map<ServiceName, BalancedService> services = new ConcurrentHashMap<>();
    private final List<Consumer<BalancedService>> listeners = new ArrayList<>();

    /**
     * @param members returns the instances of a service that members of the cluster offer
     * @param callersByZone returns {@link Callers#instances}
     * @param random returns numbers from 0 to 1
     */
    public BalancedServices(
            GossipProperties.Loadbalancer settings,
            Function<String, List<ServiceInstance>> members,
            Supplier<Map<String, Integer>> callersByZone,
            LongSupplier nanoTime,
            DoubleSupplier random) {
        this.settings = settings;
        this.members = members;
        this.callersByZone = callersByZone;
        this.nanoTime = nanoTime;
        this.random = random;
    }

    public BalancedService http(String name, Connectivity connectivity, Supplier<@Nullable String> ownZone) {
        return of(new ServiceName(name, false, false), name, connectivity, ownZone);
    }

    /** All channels to a service share it, so what they have learned outlasts an idle channel. */
    public BalancedService grpc(String name, Supplier<@Nullable String> ownZone) {
        return of(new ServiceName(name, true, false), name, null, ownZone);
    }

    private synchronized BalancedService of(
            ServiceName name,
            String listedAs,
            @Nullable Connectivity connectivity,
            Supplier<@Nullable String> ownZone) {
        BalancedService known = services.get(name);
        if (known != null) {
            return known;
        }
        String other = ServiceSettings.find(listedAs, settings.fallbacks());
        Failover failover = null;
        // A key ignores punctuation, so the one of "order-service" also matches its fallback "orderservice".
        if (other != null && !name.fallback() && !other.equalsIgnoreCase(listedAs)) {
            BalancedService fallback = of(new ServiceName(listedAs, name.grpc(), true), other, connectivity, ownZone);
            failover = new Failover(name.toString(), other, fallback, nanoTime);
        }
        BalancedService created = new BalancedService(
                name,
                settings,
                connectivity,
                () -> members.apply(listedAs),
                new OutlierDetector<>(nanoTime, random),
                new Zones(name.toString(), settings, ownZone, callersByZone, nanoTime),
                failover);
        // It may never have an instance of its own. But a request can spell the name in many ways, so the first one
        // counts.
        if (failover != null
                && services.keySet().stream()
                        .noneMatch(any -> !any.fallback()
                                && any.grpc() == name.grpc()
                                && ServiceSettings.areAlike(any.called(), listedAs))) {
            created.noteThatItExists();
        }
        services.put(name, created);
        listeners.forEach(listener -> listener.accept(created));
        return created;
    }

    /** Calls a listener for the present services now, and for later ones when they are created. */
    synchronized void forEach(Consumer<BalancedService> listener) {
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

    @Override
    public List<CallReport.Row> calls() {
        return services.values().stream().flatMap(BalancedService::calls).toList();
    }

    @Override
    public List<Overload> overloads() {
        return services.values().stream()
                .map(service -> service.zones().overload())
                .filter(Objects::nonNull)
                .sorted(Comparator.comparing(Overload::service))
                .toList();
    }
}
