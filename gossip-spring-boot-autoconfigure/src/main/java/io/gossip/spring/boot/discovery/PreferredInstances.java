package io.gossip.spring.boot.discovery;

import io.gossip.internal.Internal;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.springframework.cloud.client.ServiceInstance;

/**
 * Selects the instances that callers should use: all but those that have probably failed. If that would leave out more
 * than half of them, all are used, because so many instances rarely fail at once, and the others might be overloaded. Those
 * that have probably failed come last then.
 */
@Internal
public final class PreferredInstances {

    private PreferredInstances() {}

    /**
     * Leaves out some instances while enough others remain. Allocates nothing if none is left out.
     *
     * @param all the instances of a service
     * @param avoided whether callers should prefer other instances to this one
     * @return the same list if nothing is left out
     */
    public static List<ServiceInstance> of(List<ServiceInstance> all, Predicate<ServiceInstance> avoided) {
        @Nullable List<ServiceInstance> preferred = null;
        List<ServiceInstance> others = List.of();
        // Test each instance only once: another thread may change the result at any time.
        for (int i = 0; i < all.size(); i++) {
            ServiceInstance instance = all.get(i);
            if (!avoided.test(instance)) {
                if (preferred != null) {
                    preferred.add(instance);
                }
            } else {
                if (preferred == null) {
                    preferred = new ArrayList<>(all.subList(0, i));
                    others = new ArrayList<>();
                }
                others.add(instance);
            }
        }
        if (preferred == null) {
            return all;
        }
        if (preferred.size() < others.size()) {
            preferred.addAll(others);
        }
        return preferred;
    }

    /**
     * Whether the cluster suspects an instance of having failed.
     *
     * @param instance an instance from any registry
     * @return false if no member of the cluster offers the instance
     */
    public static boolean isSuspected(ServiceInstance instance) {
        return instance instanceof GossipServiceInstance ours && ours.suspected();
    }
}
