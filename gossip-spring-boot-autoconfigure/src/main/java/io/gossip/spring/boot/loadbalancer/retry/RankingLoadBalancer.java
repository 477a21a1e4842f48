package io.gossip.spring.boot.loadbalancer.retry;

import static java.util.function.Predicate.not;

import io.gossip.spring.boot.internal.NonBlockingThreads;
import io.gossip.spring.boot.loadbalancer.internal.Address;
import io.gossip.spring.boot.loadbalancer.internal.ConnectionTests.Result;
import io.gossip.spring.boot.loadbalancer.internal.Connectivity;
import io.gossip.spring.boot.loadbalancer.internal.Ranking;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import org.jspecify.annotations.Nullable;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.loadbalancer.DefaultResponse;
import org.springframework.cloud.client.loadbalancer.Request;
import org.springframework.cloud.client.loadbalancer.RequestData;
import org.springframework.cloud.client.loadbalancer.RequestDataContext;
import org.springframework.cloud.client.loadbalancer.Response;
import org.springframework.cloud.loadbalancer.core.ReactorServiceInstanceLoadBalancer;
import org.springframework.http.HttpHeaders;
import reactor.core.publisher.Mono;

/**
 * Lets the service's load balancer choose, and replaces its choice in two cases:
 *
 * <ol>
 *   <li>The {@link Ranking} overrules it, for instance because the call has been sent there already.
 *   <li>The call might not be repeatable, the instance is not known to accept connections, and a test shows that it
 *       refuses them while another instance does not. No client has seen the call by then, so nothing was sent.
 * </ol>
 */
@SuppressWarnings("rawtypes") // as Spring Cloud declares Request
final class RankingLoadBalancer implements ReactorServiceInstanceLoadBalancer {

    /** Idempotent and without a body, so that every client can repeat them. */
    private static final Set<String> REPEATABLE = Set.of("GET", "HEAD", "OPTIONS", "TRACE");

    /** How many refusing instances one call tests. */
    private static final int MOST_TESTS = 16;

    private final ReactorServiceInstanceLoadBalancer balancer;
    private final SupplierChain suppliers;
    private final Ranking ranking;
    private final Connectivity connectivity;
    private final RefusedCalls calls;

    RankingLoadBalancer(
            ReactorServiceInstanceLoadBalancer balancer,
            SupplierChain suppliers,
            Ranking ranking,
            Connectivity connectivity,
            RefusedCalls calls) {
        this.balancer = balancer;
        this.suppliers = suppliers;
        this.ranking = ranking;
        this.connectivity = connectivity;
        this.calls = calls;
    }

    @Override
    public Mono<Response<ServiceInstance>> choose(Request request) {
        Attempts ofThread = calls.ofThread();
        return Mono.deferContextual(context -> {
            Attempts ofContext = RefusedCalls.of(context);
            Attempts attempts = ofContext != null ? ofContext : ofThread;
            return balancer.choose(request).flatMap(response -> review(response, request, attempts));
        });
    }

    private Mono<Response<ServiceInstance>> review(
            Response<ServiceInstance> response, Request request, @Nullable Attempts attempts) {
        ServiceInstance chosen = response.getServer();
        if (chosen == null) {
            return Mono.just(response);
        }
        Set<Address> tried = attempts == null ? Set.of() : attempts.tried();
        return ranked(chosen, request, ranking.after(tried))
                .flatMap(instance -> needsTest(instance, request) && canWait(attempts)
                        ? tested(instance, request, tried)
                        : Mono.just(instance))
                .map(instance -> {
                    if (attempts != null) {
                        attempts.add(
                                instance,
                                Mono.defer(
                                        () -> untried(request, attempts.tried()).hasElement()));
                    }
                    if (instance == chosen) {
                        return response;
                    }
                    suppliers.selected(instance);
                    return new DefaultResponse(instance);
                });
    }

    private Mono<ServiceInstance> ranked(ServiceInstance chosen, Request request, Ranking ofCall) {
        if (!ofCall.overrules(chosen)) {
            return Mono.just(chosen);
        }
        Address address = Address.of(chosen);
        return suppliers
                .best(request, ofCall)
                .map(best -> best.isEmpty() || best.stream().map(Address::of).anyMatch(address::equals)
                        ? chosen
                        : anyOf(best));
    }

    /** The gateway accepts a WebSocket before it connects to the instance, and never reports that this has failed. */
    private boolean needsTest(ServiceInstance instance, @Nullable Request request) {
        RequestData call = request != null && request.getContext() instanceof RequestDataContext context
                ? context.getClientRequest()
                : null;
        if (call == null || call.getHttpMethod() == null) {
            return false;
        }
        HttpHeaders headers = call.getHeaders();
        boolean webSocket = headers != null && "websocket".equalsIgnoreCase(headers.getUpgrade());
        return webSocket || (!REPEATABLE.contains(call.getHttpMethod().name()) && connectivity.needsTest(instance));
    }

    /** On an event loop, waiting for a test moves the call to another thread. */
    private static boolean canWait(@Nullable Attempts attempts) {
        return !NonBlockingThreads.includeCurrent() || (attempts != null && attempts.mayChangeThread());
    }

    /**
     * Keeps the instance unless another one does better, and does not avoid it for other calls: the client may reach it
     * in another way, through a proxy.
     */
    private Mono<ServiceInstance> tested(ServiceInstance instance, Request request, Set<Address> tried) {
        return suppliers
                .hasChoice()
                .filter(choice -> choice)
                .flatMap(choice -> firstNotRefusing(instance, request, new HashSet<>(tried)))
                .defaultIfEmpty(instance);
    }

    private Mono<ServiceInstance> firstNotRefusing(ServiceInstance instance, Request request, Set<Address> tried) {
        return RefusedCalls.await(connectivity.test(instance)).flatMap(result -> {
            if (result != Result.REFUSED) {
                return Mono.just(instance);
            }
            tried.add(Address.of(instance));
            return tried.size() < MOST_TESTS
                    ? untried(request, tried).flatMap(next -> firstNotRefusing(next, request, tried))
                    : Mono.empty();
        });
    }

    /** One of the best instances that have not been tried; empty if there is none. */
    private Mono<ServiceInstance> untried(Request request, Set<Address> tried) {
        Ranking ofCall = ranking.after(tried);
        return suppliers
                .best(request, ofCall)
                .map(best -> best.stream().filter(not(ofCall::hasTried)).toList())
                .filter(not(List::isEmpty))
                .map(RankingLoadBalancer::anyOf);
    }

    /** Random, because a second turn of the round robin would favour some instances. */
    private static ServiceInstance anyOf(List<ServiceInstance> instances) {
        return instances.get(ThreadLocalRandom.current().nextInt(instances.size()));
    }
}
