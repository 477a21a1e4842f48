package io.gossip.spring.boot.internal.source;

import io.gossip.discovery.Catalog;
import io.gossip.discovery.ServiceInstance;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * A node that starts again knows no member at first, and the other nodes may still be stopped. So the lists from before
 * are kept, and serve the services of which the cluster has no instance yet.
 */
public final class KeptLists extends ListedSource {

    /** Keeps the lists of a node that is about to stop. Those of the emergency file are better, and stay. */
    public synchronized void keep(Catalog catalog) {
        Map<String, List<ServiceInstance>> kept = copy();
        catalog.services().forEach(service -> kept.putIfAbsent(service, catalog.instances(service)));
        set(kept);
    }

    /** Keeps the lists of an emergency file that stops the node, which are still needed when the file is gone. */
    synchronized void overwrite(Map<String, List<ServiceInstance>> better) {
        Map<String, List<ServiceInstance>> kept = copy();
        kept.putAll(better);
        set(kept);
    }

    /** Drops the lists of the services that the cluster offers again. */
    public synchronized void release(Catalog catalog) {
        Map<String, List<ServiceInstance>> kept = copy();
        catalog.services().forEach(kept::remove);
        set(kept);
    }

    public synchronized void releaseAll() {
        set(Map.of());
    }

    private Map<String, List<ServiceInstance>> copy() {
        Map<String, List<ServiceInstance>> kept = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        kept.putAll(lists());
        return kept;
    }
}
