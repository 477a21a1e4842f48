package io.gossip.spring.boot.internal.source;

import io.gossip.discovery.Catalog;
import io.gossip.discovery.ServiceInstance;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * A node that starts again knows no member at first, and the other nodes may still be stopped. So the lists from before
 * are kept, and serve the services of which the cluster has no instance yet.
 */
public final class KeptLists extends ListedSource {

    private final boolean enabled;

    /**
     * @param enabled false for a remote caller: its node may stay alone for ever, and the lists would hide the export
     */
    public KeptLists(boolean enabled) {
        this.enabled = enabled;
    }

    /** Keeps the lists of a node that is about to stop. Those of the emergency file are better, and stay. */
    public void keep(Catalog catalog) {
        edit(kept -> catalog.services().forEach(service -> kept.putIfAbsent(service, catalog.instances(service))));
    }

    /** Keeps the lists of an emergency file that stops the node, which are still needed when the file is gone. */
    void overwrite(Map<String, List<ServiceInstance>> better) {
        edit(kept -> kept.putAll(better));
    }

    /** Drops the lists of the services that the cluster offers again. */
    public void release(Catalog catalog) {
        edit(kept -> catalog.services().forEach(kept::remove));
    }

    public void releaseAll() {
        edit(Map::clear);
    }

    private synchronized void edit(Consumer<Map<String, List<ServiceInstance>>> change) {
        if (!enabled) {
            return;
        }
        Map<String, List<ServiceInstance>> kept = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        kept.putAll(lists());
        change.accept(kept);
        set(kept);
    }
}
