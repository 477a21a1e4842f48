package io.gossip.spring.boot;

import io.gossip.discovery.Catalog;
import org.springframework.boot.context.properties.bind.Binder;

/** Looks up services in the cluster before the application context, and therefore the node, exists. */
public final class EarlyLookup {

    private EarlyLookup() {}

    /**
     * Asks the seeds that this application's node is going to join, as {@link io.gossip.GossipBuilder#lookup} does.
     *
     * @param binder the properties known so far
     * @param service name of a service, in upper or lower case
     * @return the services of the cluster; empty if gossip is disabled or there are no seeds
     * @throws io.gossip.runtime.ConfigurationException if a property is invalid
     * @throws java.io.UncheckedIOException if no seed answers; the message has the reason for each seed
     */
    public static Catalog services(Binder binder, String service) {
        GossipProperties properties = GossipProperties.of(binder);
        if (!properties.enabled()) {
            return Catalog.EMPTY;
        }
        NodeSettings settings = NodeSettings.of(properties, null);
        if (settings.seeds().isEmpty() && !settings.joinLocalNodes()) {
            return Catalog.EMPTY;
        }
        return GossipAutoConfiguration.client(properties, settings, bundle -> NodeCertificate.of(bundle, binder))
                .lookup(service);
    }
}
