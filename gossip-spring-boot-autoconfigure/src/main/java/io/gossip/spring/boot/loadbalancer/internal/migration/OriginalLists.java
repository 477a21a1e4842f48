package io.gossip.spring.boot.loadbalancer.internal.migration;

import io.gossip.internal.ReportTags;
import io.gossip.spring.boot.discovery.GossipServiceInstance;
import io.gossip.spring.boot.internal.migration.OriginalInstances;
import io.gossip.spring.boot.loadbalancer.internal.InstanceAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.springframework.cloud.client.DefaultServiceInstance;
import org.springframework.cloud.client.ServiceInstance;

/**
 * Turns a list of instances into the one that a load balancer had before its application got the starter. Nacos's
 * load balancer, and many that teams have written, cast each instance to the class of their registry.
 */
record OriginalLists(OriginalInstances originals) {

    /**
     * Leaves out the instances that use the other registry too, but that it does not list. The cluster knows a new
     * instance seconds earlier, and one such instance would fail all calls. Those that have left the other registry
     * stay in the list, or the last ones there would get all calls.
     *
     * @return the same list if nothing is left out
     */
    List<ServiceInstance> withoutUnlisted(List<ServiceInstance> all) {
        return all.stream().anyMatch(this::isUnlisted) && all.stream().anyMatch(this::hasClassOfRegistry)
                ? all.stream().filter(any -> !isUnlisted(any)).toList()
                : all;
    }

    /** Returns a new list, which the load balancer may sort. */
    List<ServiceInstance> withOriginals(List<ServiceInstance> all) {
        List<ServiceInstance> copy = new ArrayList<>(all);
        copy.replaceAll(originals::of);
        return copy;
    }

    Map<InstanceAddress, ServiceInstance> byOriginalAddress(List<ServiceInstance> all) {
        return all.stream()
                .collect(Collectors.toMap(
                        any -> InstanceAddress.of(originals.of(any)), any -> any, (first, other) -> first));
    }

    private boolean isUnlisted(ServiceInstance instance) {
        return originals.of(instance) instanceof GossipServiceInstance ours
                && ReportTags.isTrue(ours.getMetadata().get(ReportTags.MIGRATING));
    }

    private boolean hasClassOfRegistry(ServiceInstance instance) {
        Class<?> type = originals.of(instance).getClass();
        return type != GossipServiceInstance.class && type != DefaultServiceInstance.class;
    }
}
