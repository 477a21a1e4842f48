package io.gossip.spring.boot.loadbalancer.internal.choice;

import io.gossip.spring.boot.loadbalancer.internal.BalancedService;
import io.gossip.spring.boot.loadbalancer.internal.Connectivity;
import io.gossip.spring.boot.loadbalancer.internal.FakeHosts;
import io.gossip.spring.boot.loadbalancer.internal.Hints;
import java.net.URI;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.loadbalancer.DefaultRequest;
import org.springframework.cloud.client.loadbalancer.RequestData;
import org.springframework.cloud.client.loadbalancer.RequestDataContext;
import org.springframework.cloud.loadbalancer.core.ServiceInstanceListSupplier;
import org.springframework.cloud.loadbalancer.support.ServiceInstanceListSuppliers;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpMethod;
import org.springframework.util.LinkedMultiValueMap;
import reactor.core.publisher.Mono;

/** A ranking load balancer on fake hosts. The first turn is that of the first instance. */
public final class Balancer {

    public final FakeHosts hosts = new FakeHosts();
    public final Connectivity connectivity = hosts.connectivity(true);
    public final Map<String, Object> attributes = new HashMap<>();
    final HttpHeaders headers = new HttpHeaders();
    final LinkedMultiValueMap<String, String> cookies = new LinkedMultiValueMap<>();
    public final BalancedService service;
    List<ServiceInstance> members = List.of();
    private final RankingLoadBalancer balancer;
    private int turn;

    Balancer(ServiceInstanceListSupplier supplier) {
        this(supplier, false);
    }

    Balancer(ServiceInstanceListSupplier supplier, boolean useWeights) {
        service = hosts.service(connectivity, useWeights, () -> members);
        balancer = new RankingLoadBalancer(service, () -> turn++, () -> supplier, new Hints(null), connectivity);
    }

    /** With instances at the ports from 1 on. */
    public Balancer(int instances) {
        this(ServiceInstanceListSuppliers.from(
                "inventory",
                IntStream.rangeClosed(1, instances)
                        .mapToObj(FakeHosts::instance)
                        .toArray(ServiceInstance[]::new)));
    }

    public Mono<Integer> choice(String method) {
        RequestData call = new RequestData(
                HttpMethod.valueOf(method), URI.create("http://inventory/"), headers, cookies, attributes);
        return Mono.defer(() -> balancer.choose(new DefaultRequest<>(new RequestDataContext(call, ""))))
                .map(response -> response.getServer().getPort());
    }

    /** Makes it the first instance's turn again. */
    Balancer rewind() {
        turn = 0;
        return this;
    }

    public int choose(String method) {
        return choice(method).block();
    }
}
