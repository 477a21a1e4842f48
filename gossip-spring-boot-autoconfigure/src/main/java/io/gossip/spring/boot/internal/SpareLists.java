package io.gossip.spring.boot.internal;

import io.gossip.discovery.Catalog;
import io.gossip.discovery.ServiceInstance;
import io.gossip.discovery.internal.ServiceNames;
import io.gossip.runtime.Subscription;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * The lists of instances that callers use although the node's catalog does not have them. Readers take no lock.
 *
 * <p>A node that starts again knows no member at first, and the other nodes may still be stopped. So the lists from before are
 * kept, and serve the services of which the cluster has no instance yet.
 */
public final class SpareLists {

    /**
     * The lists at one moment, by the names of their services. None is empty.
     *
     * @param replacing those of the emergency file, which precede all registries
     * @param kept those from before the node was stopped or replaced
     * @param remote those of a cluster that this application calls from outside
     */
    public record Lists(
            Map<String, List<ServiceInstance>> replacing,
            Map<String, List<ServiceInstance>> kept,
            Map<String, List<ServiceInstance>> remote) {}

    private final List<Runnable> listeners = new CopyOnWriteArrayList<>();
    private volatile Lists lists = new Lists(Map.of(), Map.of(), Map.of());

    /** The same object until a list changes. */
    public Lists current() {
        return lists;
    }

    /** Adds a listener, which must not block. */
    public Subscription onChange(Runnable listener) {
        listeners.add(listener);
        return () -> listeners.remove(listener);
    }

    /** @param alsoKeep whether the node is stopped, so that these lists are still needed when they have left the file */
    synchronized void replace(Map<String, List<ServiceInstance>> replacing, boolean alsoKeep) {
        Map<String, List<ServiceInstance>> kept = new HashMap<>(lists.kept);
        if (alsoKeep) {
            kept.keySet().removeIf(old -> replacing.keySet().stream().anyMatch(old::equalsIgnoreCase));
            kept.putAll(replacing);
        }
        set(replacing, kept);
    }

    /** Keeps the lists of a node that is about to stop. Those of the emergency file are better, and stay. */
    public synchronized void keep(Catalog catalog) {
        Map<String, List<ServiceInstance>> kept = new HashMap<>(lists.kept);
        for (String service : catalog.services()) {
            if (kept.keySet().stream().noneMatch(service::equalsIgnoreCase)) {
                kept.put(service, catalog.instances(service));
            }
        }
        set(lists.replacing, kept);
    }

    /** Drops the kept lists of the services that the cluster offers again. */
    public synchronized void release(Catalog catalog) {
        Map<String, List<ServiceInstance>> kept = new HashMap<>(lists.kept);
        kept.keySet()
                .removeIf(service -> catalog.services().contains(ServiceNames.asListed(service, catalog.services())));
        set(lists.replacing, kept);
    }

    /** Replaces the lists of the remote cluster. */
    public synchronized void remote(Map<String, List<ServiceInstance>> remote) {
        set(new Lists(lists.replacing, lists.kept, Map.copyOf(remote)));
    }

    /** Drops all kept lists. */
    public synchronized void releaseAll() {
        set(lists.replacing, Map.of());
    }

    private void set(Map<String, List<ServiceInstance>> replacing, Map<String, List<ServiceInstance>> kept) {
        set(new Lists(Map.copyOf(replacing), Map.copyOf(kept), lists.remote));
    }

    private void set(Lists next) {
        if (!next.equals(lists)) {
            lists = next;
            listeners.forEach(Runnable::run);
        }
    }
}
