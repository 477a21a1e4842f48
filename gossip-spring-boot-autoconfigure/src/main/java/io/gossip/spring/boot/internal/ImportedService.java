package io.gossip.spring.boot.internal;

import io.gossip.discovery.ServiceInstance;
import io.gossip.discovery.internal.ProxiedInstance;
import java.util.Map;
import java.util.Optional;

/**
 * What one agent says about a service that it imports from another cluster. It travels among the agent's instances, as one
 * that takes no calls, so the protocol between members does not know of imports.
 *
 * @param service the name of the service in this cluster
 * @param cluster the name of the import
 * @param confirmedMillis the time of day at which the agent's list was last known to be right, or {@link #LINKED}; 0 if the
 *     agent has no list, or copies that of a linked agent
 */
public record ImportedService(String service, String cluster, long confirmedMillis) {

    /** Metadata of an imported instance, with the name of the import. */
    public static final String IMPORTED_FROM = "gossip-imported-from";

    /** Metadata that is {@code true} while no agent hears from the other cluster. */
    public static final String STALE = "gossip-stale";

    /** The time of an agent that hears from the other cluster. It is constant, so that a working link causes no news. */
    public static final long LINKED = Long.MAX_VALUE;

    private static final String STATUS = "IMPORT";

    /** Reads an entry of an agent's list; empty for a real instance. */
    public static Optional<ImportedService> of(ProxiedInstance entry) {
        return Optional.ofNullable(entry.notes().get(STATUS))
                .map(cluster -> new ImportedService(entry.service(), cluster, entry.version()));
    }

    /** The entry in the agent's list. */
    public ProxiedInstance toProxied() {
        return new ProxiedInstance(
                service,
                "gossip-import",
                "localhost",
                "",
                0,
                false,
                STATUS,
                confirmedMillis,
                Map.of(),
                Map.of(STATUS, cluster));
    }

    /** Whether an instance runs in another cluster. */
    public static boolean isImported(ServiceInstance instance) {
        return instance.member().isEmpty() && instance.metadata().containsKey(IMPORTED_FROM);
    }

    /** Whether the metadata is that of an instance which may have ended unnoticed. */
    public static boolean isStale(Map<String, String> metadata) {
        return metadata.containsKey(STALE);
    }
}
