package io.gossip.spring.boot.loadbalancer.internal;

import io.gossip.discovery.internal.Rendezvous;
import io.gossip.discovery.internal.Rendezvous.Candidate;
import io.gossip.spring.boot.discovery.PreferredInstances;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.springframework.cloud.client.ServiceInstance;

/** What HTTP and gRPC share of routing by key: how a key is read, and which instance owns it. */
public final class Keys {

    private Keys() {}

    /**
     * The key in the value of a header, or null if there is none. Servers remove the blanks around a value, so a gateway
     * and a direct caller agree only if neither counts them.
     */
    public static @Nullable String in(@Nullable String value) {
        return value == null || value.isBlank() ? null : value.strip();
    }

    /** Prepares the choice among instances of any registry. One without an id is known by its address. */
    public static Rendezvous<ServiceInstance> owners(
            List<ServiceInstance> instances, Collection<? extends ServiceInstance> ofService) {
        return new Rendezvous<>(
                instances,
                ofService,
                any -> new Candidate(
                        Objects.requireNonNullElseGet(
                                any.getInstanceId(),
                                () -> InstanceAddress.of(any).toString()),
                        Objects.requireNonNullElse(any.getMetadata(), Map.of()),
                        PreferredInstances.isSuspected(any)));
    }
}
