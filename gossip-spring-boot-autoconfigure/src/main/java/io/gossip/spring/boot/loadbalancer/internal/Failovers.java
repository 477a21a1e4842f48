package io.gossip.spring.boot.loadbalancer.internal;

import io.gossip.spring.boot.GossipProperties;
import io.gossip.spring.boot.internal.ServiceSettings;
import org.jspecify.annotations.Nullable;

/** The {@link Failover} of each called service that has a fallback. */
public final class Failovers extends PerService<Failover> {

    private final GossipProperties.Loadbalancer settings;

    public Failovers(GossipProperties.Loadbalancer settings) {
        this.settings = settings;
    }

    /** Takes the name of a service in the log, and returns null if the service has no fallback. */
    public @Nullable Failover of(String service) {
        String name = service.replace(BalancedService.GRPC, "");
        String fallback = ServiceSettings.find(name, settings.fallbacks());
        // A key ignores punctuation, so the one of "order-service" also matches its fallback "orderservice".
        return fallback == null || fallback.equalsIgnoreCase(name)
                ? null
                : findOrCreate(service, () -> new Failover(service, fallback, settings, System::nanoTime));
    }
}
