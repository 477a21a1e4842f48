package io.gossip.spring.boot.grpc;

import io.gossip.spring.boot.loadbalancer.internal.BalancedService;
import io.grpc.Attributes;
import io.grpc.EquivalentAddressGroup;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.cloud.client.ServiceInstance;

/**
 * All instances that a channel may call. The name resolver hands this to the {@link RoutingPolicy}, beside the addresses that it selects
 * for other policies.
 *
 * @param fallback empty if the service has none; null while it is being looked up for the first time
 * @param taken tells the resolver that the channel has this policy, which gRPC does not tell it
 */
record ResolvedInstances(
        BalancedService service,
        Map<ServiceInstance, EquivalentAddressGroup> own,
        @Nullable Map<ServiceInstance, EquivalentAddressGroup> fallback,
        Runnable taken) {

    static final Attributes.Key<ResolvedInstances> KEY = Attributes.Key.create(ResolvedInstances.class.getName());
}
