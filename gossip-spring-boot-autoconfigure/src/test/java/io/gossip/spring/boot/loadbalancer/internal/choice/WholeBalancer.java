package io.gossip.spring.boot.loadbalancer.internal.choice;

import io.gossip.spring.boot.GossipProperties.Loadbalancer;
import io.gossip.spring.boot.loadbalancer.DefaultChain;
import io.gossip.spring.boot.loadbalancer.internal.BalancedService;
import io.gossip.spring.boot.loadbalancer.internal.Connectivity;
import io.gossip.spring.boot.loadbalancer.internal.Failover;
import io.gossip.spring.boot.loadbalancer.internal.Fallback;
import io.gossip.spring.boot.loadbalancer.internal.Hints;
import io.gossip.spring.boot.loadbalancer.internal.Zones;
import io.gossip.spring.boot.loadbalancer.internal.sickness.Judge;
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
        Loadbalancer settings = world.settings();
        Function<String, BalancedService> services = name -> new BalancedService(
                "inventory",
                settings,
                connectivity,
                () -> world.members().apply(name),
                new Judge<>(world.nanoTime(), random::nextDouble),
                new Zones("inventory", settings, world::zone, world.fellows(), world.nanoTime()));
        Function<BalancedService, RankingLoadBalancer> balancers = any -> new RankingLoadBalancer(
                any,
                new AtomicInteger(random.nextInt(1000))::incrementAndGet,
                () -> DefaultChain.of(any::listed, any, world.zone()),
                new Hints(null),
                connectivity);
        String name = settings.fallbacks().get("inventory");
        service = services.apply("inventory");
        fallback = name == null ? null : services.apply(name);
        balancer = name == null
                ? balancers.apply(service)
                : new FailoverLoadBalancer(
                        balancers.apply(service),
                        balancers.apply(fallback),
                        new Fallback(new Failover("inventory", name, settings, world.nanoTime()), fallback, null),
                        connectivity,
                        world.nanoTime());
    }
}
