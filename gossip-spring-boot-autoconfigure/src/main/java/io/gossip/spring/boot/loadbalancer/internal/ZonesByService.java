package io.gossip.spring.boot.loadbalancer.internal;

import io.gossip.spring.boot.GossipProperties;
import io.gossip.spring.boot.internal.OverloadedZones;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The {@link Zones} of each service that this application calls, by HTTP or gRPC. */
public final class ZonesByService implements OverloadedZones {

    private final GossipProperties.Loadbalancer settings;
    private final Supplier<Map<String, Integer>> fellows;
    private final Map<String, Zones> services = new ConcurrentSkipListMap<>();
    private final List<Consumer<Zones>> listeners = new ArrayList<>();

    /** @param fellows returns {@link Callers#instances} */
    public ZonesByService(GossipProperties.Loadbalancer settings, Supplier<Map<String, Integer>> fellows) {
        this.settings = settings;
        this.fellows = fellows;
    }

    /** Finds or creates the zones of a service. */
    public synchronized Zones of(String service, Supplier<@Nullable String> ownZone) {
        Zones known = services.get(service);
        if (known != null) {
            return known;
        }
        Zones created = new Zones(service, settings, ownZone, fellows, System::nanoTime);
        services.put(service, created);
        listeners.forEach(listener -> listener.accept(created));
        return created;
    }

    /** Calls a listener for the present services now, and for later ones when they are created. */
    synchronized void forEach(Consumer<Zones> listener) {
        listeners.add(listener);
        services.values().forEach(listener);
    }

    @Override
    public List<Overload> all() {
        return services.values().stream()
                .map(Zones::overload)
                .filter(Objects::nonNull)
                .toList();
    }
}
