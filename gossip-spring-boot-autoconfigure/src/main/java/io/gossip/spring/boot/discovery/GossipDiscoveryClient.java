package io.gossip.spring.boot.discovery;

import io.gossip.discovery.ServiceCatalog;
import java.util.List;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.discovery.DiscoveryClient;

/**
 * Lists the services of the members that are alive, from memory and without network calls. The returned lists stay the
 * same objects until a service changes. Right after the start, a look-up may wait a few seconds for the first join.
 *
 * <p>If no service has exactly the given name, case is ignored.
 */
public final class GossipDiscoveryClient implements DiscoveryClient {

    private final CatalogView view;

    /**
     * Creates a client.
     *
     * @param catalog the services of the cluster
     */
    public GossipDiscoveryClient(ServiceCatalog catalog) {
        this(new CatalogView(catalog));
    }

    GossipDiscoveryClient(CatalogView view) {
        this.view = view;
    }

    @Override
    public String description() {
        return "Gossip Discovery Client";
    }

    @Override
    public List<ServiceInstance> getInstances(String serviceId) {
        List<ServiceInstance> instances = view.instances(serviceId);
        if (!instances.isEmpty()) {
            return instances;
        }
        view.awaitJoin();
        return view.instances(serviceId);
    }

    @Override
    public List<String> getServices() {
        view.awaitJoin();
        return view.services();
    }

    /** Does nothing: the catalog is in memory and always available. */
    @Override
    public void probe() {}
}
