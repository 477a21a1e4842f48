package io.gossip.spring.boot.loadbalancer.retry;

import io.gossip.spring.boot.loadbalancer.internal.Connectivity;
import io.gossip.spring.boot.loadbalancer.internal.FakeHosts;
import io.gossip.spring.boot.loadbalancer.internal.Ranking;
import java.net.URI;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.loadbalancer.DefaultRequest;
import org.springframework.cloud.client.loadbalancer.DefaultResponse;
import org.springframework.cloud.client.loadbalancer.RequestData;
import org.springframework.cloud.client.loadbalancer.RequestDataContext;
import org.springframework.cloud.loadbalancer.core.ServiceInstanceListSupplier;
import org.springframework.cloud.loadbalancer.support.ServiceInstanceListSuppliers;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpMethod;
import org.springframework.util.LinkedMultiValueMap;
import reactor.core.publisher.Mono;

/** A ranking load balancer on fake hosts. The balancer that it wraps always chooses the first instance. */
final class Balancer {

    final FakeHosts hosts = new FakeHosts();
    final Set<Integer> suspected = new HashSet<>();
    final Connectivity connectivity = hosts.connectivity(true);
    final RefusedCalls calls = new RefusedCalls(connectivity);
    final HttpHeaders headers = new HttpHeaders();
    final LinkedMultiValueMap<String, String> cookies = new LinkedMultiValueMap<>();
    private final RankingLoadBalancer balancer;

    Balancer(ServiceInstanceListSupplier supplier) {
        balancer = new RankingLoadBalancer(
                request -> supplier.get(request).next().map(all -> new DefaultResponse(all.get(0))),
                new SupplierChain(() -> supplier),
                new Ranking(connectivity::isRefusing, instance -> suspected.contains(instance.getPort())),
                connectivity,
                calls);
    }

    /** With instances at the ports from 1 on. */
    Balancer(int instances) {
        this(ServiceInstanceListSuppliers.from(
                "inventory",
                IntStream.rangeClosed(1, instances)
                        .mapToObj(FakeHosts::instance)
                        .toArray(ServiceInstance[]::new)));
    }

    Mono<Integer> choice(String method) {
        RequestData call = new RequestData(
                HttpMethod.valueOf(method), URI.create("http://inventory/"), headers, cookies, Map.of());
        return balancer.choose(new DefaultRequest<>(new RequestDataContext(call, "")))
                .map(response -> response.getServer().getPort());
    }

    int choose(String method) {
        return choice(method).block();
    }
}
