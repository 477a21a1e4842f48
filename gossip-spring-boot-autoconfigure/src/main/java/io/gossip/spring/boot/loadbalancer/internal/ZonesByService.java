package io.gossip.spring.boot.loadbalancer.internal;

import io.gossip.spring.boot.GossipProperties;
import io.gossip.spring.boot.internal.OverloadedZones;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The {@link Zones} of each service that this application calls, by HTTP or gRPC. */
public final class ZonesByService extends PerService<Zones> implements OverloadedZones {

    private final GossipProperties.Loadbalancer settings;
    private final Supplier<Map<String, Integer>> fellows;

    /** @param fellows returns {@link Callers#instances} */
    public ZonesByService(GossipProperties.Loadbalancer settings, Supplier<Map<String, Integer>> fellows) {
        this.settings = settings;
        this.fellows = fellows;
    }

    /** Finds or creates the zones of a service. */
    public Zones of(String service, Supplier<@Nullable String> ownZone) {
        return findOrCreate(service, () -> new Zones(service, settings, ownZone, fellows, System::nanoTime));
    }

    @Override
    public List<Overload> all() {
        return stream().map(Zones::overload).filter(Objects::nonNull).toList();
    }
}
