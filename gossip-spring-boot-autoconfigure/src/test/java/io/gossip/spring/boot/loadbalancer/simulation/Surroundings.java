package io.gossip.spring.boot.loadbalancer.simulation;

import io.gossip.spring.boot.GossipProperties.Loadbalancer;
import io.gossip.spring.boot.loadbalancer.internal.BalancedServices;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.springframework.cloud.client.ServiceInstance;

/**
 * What a simulated application gives its load balancer in place of a node and a clock.
 *
 * @param zone null if it has none
 * @param members finds the instances of a service
 * @param callersByZone counts the application's own instances in each zone
 */
public record Surroundings(
        Loadbalancer settings,
        String zone,
        Function<String, List<ServiceInstance>> members,
        Supplier<Map<String, Integer>> callersByZone,
        LongSupplier nanoTime) {

    public static final String KEY_HEADER = "key";

    public BalancedServices services(SplittableRandom random) {
        return new BalancedServices(settings, members, callersByZone, nanoTime, random::nextDouble);
    }
}
