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

/** What HTTP and gRPC share of routing by key: which header has the key, and which instance owns it. */
public final class Keys {

    private Keys() {}

    /**
     * The header that carries the key of calls to a service, or null. An environment variable cannot spell every name, so
     * case and punctuation matter only if two entries differ in nothing else.
     */
    static @Nullable String headerFor(String service, Map<String, String> headers) {
        return headers.containsKey(service)
                ? headers.get(service)
                : headers.entrySet().stream()
                        .filter(entry -> letters(entry.getKey()).equalsIgnoreCase(letters(service)))
                        .map(Map.Entry::getValue)
                        .findFirst()
                        .orElse(null);
    }

    private static String letters(String name) {
        return name.replaceAll("[-._]", "");
    }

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
