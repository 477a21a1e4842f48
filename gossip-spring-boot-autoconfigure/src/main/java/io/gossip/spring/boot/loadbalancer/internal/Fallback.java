package io.gossip.spring.boot.loadbalancer.internal;

import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.loadbalancer.core.ServiceInstanceListSupplier;

/**
 * The fallback of one service, in the context that Spring Cloud has created for that service.
 *
 * @param service what this application knows about the instances of the fallback
 * @param defaultSuppliers this library's chain over those instances, with the settings of the service
 */
public record Fallback(Failover failover, BalancedService service, ServiceInstanceListSupplier defaultSuppliers) {

    /** Whether an instance that a client reports is one of the fallback. */
    public boolean has(ServiceInstance instance) {
        return failover.fallback().equalsIgnoreCase(service.asListed(instance).getServiceId());
    }
}
