package io.gossip.spring.boot.loadbalancer.internal.choice;

import io.gossip.spring.boot.loadbalancer.DefaultChain;
import io.gossip.spring.boot.loadbalancer.internal.BalancedService;
import io.gossip.spring.boot.loadbalancer.internal.Connectivity;
import io.gossip.spring.boot.loadbalancer.internal.Failover;
import io.gossip.spring.boot.loadbalancer.internal.Hints;
import io.gossip.spring.boot.loadbalancer.simulation.Surroundings;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import org.springframework.cloud.loadbalancer.core.ReactorServiceInstanceLoadBalancer;

/** The HTTP load balancer of the service "inventory" with the default suppliers, as an application has it. */
public final class WholeBalancer {

    public final BalancedService service;

    /** Null if there is none. */
    public final BalancedService fallback;

    public final ReactorServiceInstanceLoadBalancer balancer;

    public WholeBalancer(Surroundings world, Connectivity connectivity, SplittableRandom random) {
        Function<BalancedService, RankingLoadBalancer> balancers = any -> new RankingLoadBalancer(
                any,
                new AtomicInteger(random.nextInt(1000))::incrementAndGet,
                () -> DefaultChain.of(any::listed, any, world.zone()),
                new Hints(null),
                connectivity);
        service = world.services(random).http("inventory", connectivity, world::zone);
        Failover failover = service.failover();
        fallback = failover == null ? null : failover.fallback();
        balancer = failover == null
                ? balancers.apply(service)
                : new FailoverLoadBalancer(
                        balancers.apply(service), balancers.apply(fallback), failover, connectivity, world.nanoTime());
    }
}
