package io.gossip.spring.boot.loadbalancer.internal;

import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.loadbalancer.core.ServiceInstanceListSupplier;

/**
 * The fallback of one service, in the context that Spring Cloud has created for that service. The fallback has no context of
 * its own, which would be created in the moment of trouble.
 *
 * @param service what this application knows about the instances of the fallback
 * @param suppliers selects among those instances
 * @param ownInstances all instances of the service itself, whatever its suppliers select
 * @param instances all instances of the fallback
 */
public record Fallback(
        Failover failover,
        BalancedService service,
        ServiceInstanceListSupplier suppliers,
        ServiceInstanceListSupplier ownInstances,
        ServiceInstanceListSupplier instances) {

    /** Whether an instance that a client reports is one of the fallback. */
    public boolean has(ServiceInstance instance) {
        return failover.fallback().equalsIgnoreCase(service.asListed(instance).getServiceId());
    }
}
