package io.gossip.spring.boot.internal.source;

import io.gossip.discovery.ServiceInstance;
import io.gossip.runtime.Subscription;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;

/** A source beside the catalog, which holds its lists itself and reports their changes. */
public class ListedSource implements InstanceSource {

    private final List<Runnable> listeners = new CopyOnWriteArrayList<>();
    private volatile Map<String, List<ServiceInstance>> lists = Map.of();
    private volatile ServiceLists current = ServiceLists.NONE;

    @Override
    public final ServiceLists current() {
        return current;
    }

    /** The lists by the exact names of their services. None is empty. */
    public final Map<String, List<ServiceInstance>> lists() {
        return lists;
    }

    @Override
    public final Subscription onChange(Runnable listener) {
        listeners.add(listener);
        return () -> listeners.remove(listener);
    }

    /** One thread at a time may call this. */
    protected final void set(Map<String, List<ServiceInstance>> next) {
        Map<String, List<ServiceInstance>> copy = Map.copyOf(next);
        if (!copy.equals(lists)) {
            current = ServiceLists.of(copy);
            lists = copy;
            listeners.forEach(Runnable::run);
        }
    }
}
