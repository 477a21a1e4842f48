package io.gossip.spring.boot.loadbalancer.simulation;

import io.gossip.spring.boot.GossipProperties.Loadbalancer;
import io.gossip.spring.boot.internal.Outcome;
import io.gossip.spring.boot.internal.SelfReport;
import io.gossip.spring.boot.loadbalancer.DefaultChain;
import io.gossip.spring.boot.loadbalancer.internal.InstanceAddress;
import io.gossip.spring.boot.loadbalancer.internal.BalancedService;
import io.gossip.spring.boot.loadbalancer.internal.Hints;
import io.gossip.spring.boot.loadbalancer.internal.choice.RankingLoadBalancer;
import io.gossip.spring.boot.loadbalancer.internal.sickness.Judge;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicInteger;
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
            service = new BalancedService(
                    "inventory",
                    new Loadbalancer(true, true, true, true, traffic.weighted),
                    null,
                    traffic::members,
                    new Judge<>(traffic::nanos, random::nextDouble));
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
                near = near.isEmpty() ? members : near;
                double largest =
                        near.stream().mapToDouble(RoundRobin::share).max().orElseThrow();
                parts = near.stream().mapToDouble(any -> share(any) / largest).toArray();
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

        private static double share(ServiceInstance instance) {
            return (double) SelfReport.weightOf(instance) * SelfReport.warmthOf(instance);
        }
    }
}
