package io.gossip.spring.boot.loadbalancer.simulation;

import io.gossip.spring.boot.GossipProperties.Loadbalancer;
import io.gossip.spring.boot.internal.Outcome;
import io.gossip.spring.boot.internal.SelfReport;
import io.gossip.spring.boot.loadbalancer.DefaultChain;
import io.gossip.spring.boot.loadbalancer.internal.BalancedService;
import io.gossip.spring.boot.loadbalancer.internal.Hints;
import io.gossip.spring.boot.loadbalancer.internal.InstanceAddress;
import io.gossip.spring.boot.loadbalancer.internal.Zones;
import io.gossip.spring.boot.loadbalancer.internal.choice.RankingLoadBalancer;
import io.gossip.spring.boot.loadbalancer.internal.sickness.Judge;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.ToDoubleFunction;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.loadbalancer.DefaultRequest;
import org.springframework.cloud.client.loadbalancer.Request;
import org.springframework.cloud.client.loadbalancer.RequestData;
import org.springframework.cloud.client.loadbalancer.RequestDataContext;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpMethod;
import org.springframework.util.LinkedMultiValueMap;

/** The load balancer of one simulated application. Both kinds follow the same zone, weights and warm-ups. */
interface Caller {

    ServiceInstance start(Object call);

    void end(Object call, Outcome outcome);

    /** The code that applications run. */
    final class Starter implements Caller {

        final BalancedService service;
        private final RankingLoadBalancer balancer;
        private final Request<?> request;

        Starter(Traffic traffic, String zone, SplittableRandom random) {
            Loadbalancer settings = new Loadbalancer(
                    true, true, true, true, traffic.weighted, List.of(), traffic.zoneOverload, Map.of(), Map.of());
            service = new BalancedService(
                    "inventory",
                    settings,
                    null,
                    traffic::members,
                    new Judge<>(traffic::nanos, random::nextDouble),
                    new Zones("inventory", settings, () -> zone, () -> traffic.callersByZone, traffic::nanos));
            balancer = new RankingLoadBalancer(
                    service,
                    new AtomicInteger(random.nextInt(1000))::incrementAndGet,
                    () -> DefaultChain.of(traffic::members, service, zone),
                    new Hints(null),
                    null);
            HttpMethod method = traffic.idempotent ? HttpMethod.GET : HttpMethod.POST;
            request = new DefaultRequest<>(new RequestDataContext(
                    new RequestData(
                            method,
                            URI.create("http://inventory"),
                            HttpHeaders.EMPTY,
                            new LinkedMultiValueMap<>(),
                            Map.of()),
                    ""));
        }

        @Override
        public ServiceInstance start(Object call) {
            ServiceInstance chosen = balancer.choose(request).block().getServer();
            service.judge().started(InstanceAddress.of(chosen), call);
            return chosen;
        }

        @Override
        public void end(Object call, Outcome outcome) {
            service.ended(call, outcome);
        }
    }

    /** Shares no code with the starter. */
    final class RoundRobin implements Caller {

        private final Traffic traffic;
        private final String zone;
        private List<ServiceInstance> members = List.of();
        private List<ServiceInstance> near = List.of();
        private double[] parts = {};
        private final double[] credit = new double[1000];
        private int turn;

        RoundRobin(Traffic traffic, String zone, SplittableRandom random) {
            this.traffic = traffic;
            this.zone = zone;
            this.turn = random.nextInt(1000);
        }

        @Override
        @SuppressWarnings("ReferenceEquality") // a list stays the same object until an instance changes
        public ServiceInstance start(Object call) {
            if (members != traffic.members()) {
                members = traffic.members();
                near = members.stream()
                        .filter(any -> any.getMetadata().get("zone").equals(zone))
                        .toList();
                boolean bounded = zone != null && traffic.zoneOverload != null;
                near = near.isEmpty() || bounded ? members : near;
                ToDoubleFunction<ServiceInstance> share = bounded ? this::boundedShare : RoundRobin::share;
                double largest = near.stream().mapToDouble(share).max().orElseThrow();
                parts = near.stream()
                        .mapToDouble(any -> share.applyAsDouble(any) / largest)
                        .toArray();
            }
            while (true) {
                int place = ++turn % near.size();
                int port = near.get(place).getPort();
                credit[port] += parts[place];
                if (credit[port] >= 1) {
                    credit[port]--;
                    return near.get(place);
                }
            }
        }

        @Override
        public void end(Object call, Outcome outcome) {}

        /** The own zone gets what it can keep, and the others the rest, by what they lack of the average. */
        private double boundedShare(ServiceInstance instance) {
            String its = instance.getMetadata().get("zone");
            double stays = Math.min(1, traffic.zoneOverload * capacity(zone) / calls(zone));
            double lacking = members.stream()
                    .map(any -> any.getMetadata().get("zone"))
                    .distinct()
                    .mapToDouble(any -> Math.max(0, capacity(any) - calls(any)))
                    .sum();
            double lacks = Math.max(0, capacity(its) - calls(its));
            double part = its.equals(zone) ? stays : lacks > 0 ? (1 - stays) * lacks / lacking : 0;
            return part * share(instance) / capacity(its);
        }

        private double capacity(String name) {
            return members.stream()
                            .filter(any -> any.getMetadata().get("zone").equals(name))
                            .mapToDouble(RoundRobin::share)
                            .sum()
                    / members.stream().mapToDouble(RoundRobin::share).sum();
        }

        private double calls(String name) {
            return (double) traffic.callersByZone.getOrDefault(name, 0) / traffic.callers.size();
        }

        private static double share(ServiceInstance instance) {
            return (double) SelfReport.weightOf(instance) * SelfReport.warmthOf(instance);
        }
    }
}
