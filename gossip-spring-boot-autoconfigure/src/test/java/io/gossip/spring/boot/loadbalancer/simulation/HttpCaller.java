package io.gossip.spring.boot.loadbalancer.simulation;

import io.gossip.internal.ProcessWatch;
import io.gossip.spring.boot.internal.Outcome;
import io.gossip.spring.boot.loadbalancer.internal.Attempts;
import io.gossip.spring.boot.loadbalancer.internal.BalancedService;
import io.gossip.spring.boot.loadbalancer.internal.ConnectionTests.Result;
import io.gossip.spring.boot.loadbalancer.internal.Connectivity;
import io.gossip.spring.boot.loadbalancer.internal.InstanceAddress;
import io.gossip.spring.boot.loadbalancer.internal.choice.WholeBalancer;
import java.net.URI;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.loadbalancer.DefaultRequest;
import org.springframework.cloud.client.loadbalancer.Request;
import org.springframework.cloud.client.loadbalancer.RequestData;
import org.springframework.cloud.client.loadbalancer.RequestDataContext;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpMethod;
import org.springframework.util.LinkedMultiValueMap;

/** The starter's load balancer, with a client that reports its results and repeats refused calls as the real ones do. */
final class HttpCaller implements Caller {

    private static final URI URL = URI.create("http://inventory");

    final BalancedService service;
    private final Traffic traffic;
    private final Connectivity connectivity;
    private final WholeBalancer starter;

    HttpCaller(Traffic traffic, String zone, SplittableRandom random) {
        this.traffic = traffic;
        connectivity = new Connectivity(
                true,
                new NothingWatched(),
                address -> CompletableFuture.completedFuture(
                        traffic.atPort(address.port()).refuses ? Result.REFUSED : Result.ACCEPTED),
                traffic::nanos);
        starter = new WholeBalancer(traffic.surroundings(zone), connectivity, random);
        service = starter.service;
    }

    @Override
    public Sent send(String key) {
        HttpMethod method = traffic.idempotent ? HttpMethod.GET : HttpMethod.POST;
        Attempts attempts = new Attempts(method.name());
        HttpHeaders headers = key == null ? HttpHeaders.EMPTY : new HttpHeaders();
        if (key != null) {
            headers.set(Surroundings.KEY_HEADER, key);
        }
        RequestData data = new RequestData(
                method, URL, headers, new LinkedMultiValueMap<>(), Map.of(Attempts.ATTRIBUTE, attempts));
        while (true) {
            Request<?> request = new DefaultRequest<>(new RequestDataContext(data, ""));
            ServiceInstance chosen = starter.balancer.choose(request).block().getServer();
            Instance instance = traffic.atPort(chosen.getPort());
            BalancedService called = instance.ofFallback ? starter.fallback : service;
            if (key == null) {
                called.detector().started(InstanceAddress.of(chosen), request);
            }
            if (!instance.refuses) {
                return new Sent(instance, outcome -> {
                    connectivity.answered(chosen);
                    called.ended(request, outcome);
                });
            }
            connectivity.confirmRefusal(chosen).join();
            called.ended(request, Outcome.UNSENT);
            if (attempts.lastIfRepeatable().block() == null) {
                return new Sent(instance);
            }
            attempts.repeat();
        }
    }

    private static final class NothingWatched implements ProcessWatch {

        @Override
        public void keep(String member) {}

        @Override
        public boolean isOpen(String member) {
            return false;
        }

        @Override
        public boolean isGone(String member) {
            return false;
        }

        @Override
        public long version() {
            return 0;
        }
    }
}
