package io.gossip.spring.boot.grpc;

import io.gossip.spring.boot.loadbalancer.internal.Failover;
import io.gossip.spring.boot.loadbalancer.internal.Failover.Standing;
import io.gossip.spring.boot.loadbalancer.internal.InstanceAddress;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.springframework.cloud.client.ServiceInstance;

/**
 * Decides whether a channel gets the addresses of the fallback, so that it fails over with any load balancing policy. gRPC
 * does not tell a resolver which instances refuse connections, so they are tested after the channel has lost one.
 *
 * @param refuses tests an address, and may block for a moment
 */
record ChannelFailover(Failover failover, Predicate<InstanceAddress> refuses) {

    /** @param tests whether to test connections */
    boolean failsOver(List<ServiceInstance> own, Supplier<List<ServiceInstance>> fallback, boolean tests) {
        Predicate<ServiceInstance> refusing = any ->
                tests && refuses.test(new InstanceAddress(any.getHost(), GossipNameResolver.port(any.getMetadata())));
        Standing here = failover.standing(own, refusing);
        // Calls fail while this runs, so a distant fallback is not tested if there is nothing to lose.
        return here != Standing.USABLE
                && failover.standing(fallback.get(), here == Standing.UNREACHABLE ? any -> false : refusing)
                        .isBetterThan(here);
    }
}
