package io.gossip.spring.boot.loadbalancer.retry;

import static java.util.function.Predicate.not;

import io.gossip.runtime.Printable;
import io.gossip.spring.boot.internal.NonBlockingThreads;
import io.gossip.spring.boot.loadbalancer.internal.Address;
import io.gossip.spring.boot.loadbalancer.internal.BalancedService;
import io.gossip.spring.boot.loadbalancer.internal.ConnectionTests.Result;
import io.gossip.spring.boot.loadbalancer.internal.Connectivity;
import io.gossip.spring.boot.loadbalancer.internal.Hints;
import io.gossip.spring.boot.loadbalancer.internal.Ranking;
import io.gossip.spring.boot.loadbalancer.internal.Requests;
import io.gossip.spring.boot.loadbalancer.internal.Turns;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.loadbalancer.DefaultResponse;
import org.springframework.cloud.client.loadbalancer.EmptyResponse;
import org.springframework.cloud.client.loadbalancer.Request;
import org.springframework.cloud.client.loadbalancer.RequestData;
import org.springframework.cloud.client.loadbalancer.Response;
import org.springframework.cloud.loadbalancer.core.ReactorServiceInstanceLoadBalancer;
import org.springframework.cloud.loadbalancer.core.RoundRobinLoadBalancer;
import org.springframework.http.HttpHeaders;
import org.springframework.util.function.SingletonSupplier;
import reactor.core.publisher.Mono;

/**
 * Gives the instances their {@link Turns}, in place of one of Spring Cloud's load balancers. An instance passes if:
 *
 * <ol>
 *   <li>the {@link Ranking} overrules it, for instance because the call has been sent there already,
 *   <li>it is unwell, and the call is not its trial,
 *   <li>the call might not be repeatable, the instance is not known to accept connections, and a test shows that it
 *       refuses them while another instance does not. No client has seen the call by then, so nothing was sent.
 * </ol>
 */
@SuppressWarnings("rawtypes") // as Spring Cloud declares Request
final class RankingLoadBalancer implements ReactorServiceInstanceLoadBalancer {

    /** Idempotent and without a body, so that every client can repeat them. */
    private static final Set<String> REPEATABLE = Set.of("GET", "HEAD", "OPTIONS", "TRACE");

    /** How many refusing instances one call tests. */
    private static final int MOST_TESTS = 16;

    /** Operators know this warning from the load balancer that this one replaces. */
    private static final Logger log = LoggerFactory.getLogger(RoundRobinLoadBalancer.class);

    private final BalancedService service;
    private final SupplierChain suppliers;
    private final Hints hints;
    private final Connectivity connectivity;
    private final @Nullable RefusedCalls calls;
    private final Supplier<Turns<ServiceInstance>> turns;

    /** For calls that none of the offered instances takes. A shared counter would favour some instances. */
    private final Supplier<Turns<ServiceInstance>> spareTurns;

    /**
     * @param counter returns the number of the next turn
     * @param calls null if refused calls are left to fail
     */
    RankingLoadBalancer(
            BalancedService service,
            IntSupplier counter,
            SupplierChain suppliers,
            Hints hints,
            Connectivity connectivity,
            @Nullable RefusedCalls calls) {
        this.service = service;
        this.suppliers = suppliers;
        this.hints = hints;
        this.connectivity = connectivity;
        this.calls = calls;
        this.turns = SingletonSupplier.of(() -> service.turns(counter, suppliers.isWeighted()));
        this.spareTurns =
                SingletonSupplier.of(() -> service.turns(new AtomicInteger()::getAndIncrement, suppliers.isWeighted()));
    }

    @Override
    public Mono<Response<ServiceInstance>> choose(Request request) {
        Attempts ofThread = calls == null ? null : calls.ofThread();
        return Mono.deferContextual(context -> {
            Attempts ofContext = RefusedCalls.of(context);
            Attempts attempts = ofContext != null ? ofContext : ofThread;
            return suppliers.offered(request).flatMap(offered -> choose(offered, request, attempts));
        });
    }

    private Mono<Response<ServiceInstance>> choose(
            List<ServiceInstance> offered, Request request, @Nullable Attempts attempts) {
        if (offered.isEmpty()) {
            log.warn("No servers available for service: {}", Printable.of(service.name()));
            return Mono.just(new EmptyResponse());
        }
        if (!suppliers.isRanked()) {
            service.refresh();
        }
        Ranking ranking = ranking(request, attempts == null ? Set.of() : attempts.tried());
        RequestData call = Requests.dataOf(request);
        boolean idempotent = call == null
                || call.getHttpMethod() == null
                || Attempts.isIdempotent(call.getHttpMethod().name());
        boolean hasSession = offered.size() == 1 && suppliers.isSticky();
        ServiceInstance next = turns.get()
                .next(
                        offered,
                        any -> !ranking.overrules(any, offered)
                                && service.admits(any, offered, idempotent, hasSession));
        return next != null
                ? respond(next, request, attempts)
                : suppliers
                        .best(offered, request, ranking)
                        .flatMap(best -> respond(spareTurns.get().next(best), request, attempts));
    }

    private Ranking ranking(Request request, Set<Address> tried) {
        return service.ranking().after(tried).barring(instance -> hints.bars(instance, request));
    }

    private Mono<Response<ServiceInstance>> respond(
            ServiceInstance chosen, Request request, @Nullable Attempts attempts) {
        return calls != null && needsTest(chosen, request) && canWait(attempts)
                ? tested(chosen, request, attempts == null ? Set.of() : attempts.tried())
                        .map(instance -> response(instance, request, attempts))
                : Mono.just(response(chosen, request, attempts));
    }

    private Response<ServiceInstance> response(ServiceInstance instance, Request request, @Nullable Attempts attempts) {
        if (attempts != null) {
            if (attempts.isRepeated()) {
                service.countRepeatedCall();
            }
            attempts.add(
                    instance,
                    Mono.defer(() -> untried(request, attempts.tried()).hasElement()));
        }
        suppliers.selected(instance);
        return new DefaultResponse(instance);
    }

    /** The gateway accepts a WebSocket before it connects to the instance, and never reports that this has failed. */
    private boolean needsTest(ServiceInstance instance, @Nullable Request request) {
        RequestData call = Requests.dataOf(request);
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
        Ranking ranking = ranking(request, tried);
        return suppliers
                .offered(request)
                .flatMap(offered -> suppliers.best(offered, request, ranking))
                .map(best -> best.stream().filter(not(ranking::hasTried)).toList())
                .filter(not(List::isEmpty))
                .map(untried -> spareTurns.get().next(untried));
    }
}
