package io.gossip.simulator.internal;

import io.gossip.virtual.VirtualTime;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;

/** What the {@link Pod}s of a simulation have in common: the name of their seeds, and all instances that any of them has offered. */
public final class Pods {

    /** The seed of all pods. Like a headless service, it resolves to the hosts that run at the moment. */
    public static final String SEED = "seeds";

    /** The name resolves to this many hosts at most. */
    public static final int SEEDS = 3;

    private final VirtualTime time;
    private final Map<String, Instance> instances = new LinkedHashMap<>();

    /**
     * Starts without instances.
     *
     * @param time the clock
     */
    public Pods(VirtualTime time) {
        this.time = time;
    }

    /** {@return all instances that have ever served, the oldest first; unmodifiable} */
    public Collection<Instance> instances() {
        return Collections.unmodifiableCollection(instances.values());
    }

    /**
     * {@return an instance that a catalog lists}
     *
     * @param id its id
     */
    public Instance instance(String id) {
        return Objects.requireNonNull(instances.get(id), () -> "no pod has offered " + id);
    }

    Instance add(String id, String service, String member, boolean proxied) {
        Instance instance = new Instance(time, id, service, member, proxied);
        instances.put(id, instance);
        return instance;
    }

    VirtualTime time() {
        return time;
    }
}
