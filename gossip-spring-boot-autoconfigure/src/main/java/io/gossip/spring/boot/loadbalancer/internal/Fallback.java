package io.gossip.spring.boot.loadbalancer.internal;

import org.springframework.cloud.loadbalancer.core.ServiceInstanceListSupplier;

/**
 * The fallback of one service, in the context that Spring Cloud has created for that service.
 *
 * @param defaultSuppliers this library's chain over its instances, with the settings of the service
 */
public record Fallback(Failover failover, ServiceInstanceListSupplier defaultSuppliers) {}
