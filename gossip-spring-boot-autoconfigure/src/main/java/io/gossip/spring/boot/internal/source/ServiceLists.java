package io.gossip.spring.boot.internal.source;

import io.gossip.discovery.Catalog;
import io.gossip.discovery.ServiceInstance;
import io.gossip.discovery.internal.ServiceNames;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/**
 * What a source lists at one moment.
 *
 * @param services the sorted names of the services that have instances
 * @param byName gives the instances for the exact name of a service
 */
public record ServiceLists(List<String> services, Function<String, List<ServiceInstance>> byName) {

    public static final ServiceLists NONE = new ServiceLists(List.of(), service -> List.of());

    public static ServiceLists of(Catalog catalog) {
        return new ServiceLists(catalog.services(), catalog::instances);
    }

    /** The map must not change, nor contain an empty list. */
    public static ServiceLists of(Map<String, List<ServiceInstance>> lists) {
        return lists.isEmpty()
                ? NONE
                : new ServiceLists(
                        lists.keySet().stream().sorted().toList(), service -> lists.getOrDefault(service, List.of()));
    }

    /** The instances of a service. Case matters only if two services differ in nothing else. */
    public List<ServiceInstance> find(String service) {
        return byName.apply(ServiceNames.asListed(service, services));
    }
}
