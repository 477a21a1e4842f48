package io.gossip.spring.boot.loadbalancer.internal.choice;

import static java.util.function.Predicate.not;

import io.gossip.runtime.Printable;
import io.gossip.spring.boot.loadbalancer.internal.Attempts;
import io.gossip.spring.boot.loadbalancer.internal.BalancedService;
import io.gossip.spring.boot.loadbalancer.internal.ConnectionTests.Result;
import io.gossip.spring.boot.loadbalancer.internal.Connectivity;
import io.gossip.spring.boot.loadbalancer.internal.Hints;
import io.gossip.spring.boot.loadbalancer.internal.InstanceAddress;
import io.gossip.spring.boot.loadbalancer.internal.Ranking;
import io.gossip.spring.boot.loadbalancer.internal.choice.Chooser.Call;
import io.gossip.spring.boot.loadbalancer.internal.choice.Chooser.Choice;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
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
import org.springframework.cloud.loadbalancer.core.ServiceInstanceListSupplier;
import org.springframework.http.HttpHeaders;
import org.springframework.util.function.SingletonSupplier;
import reactor.core.publisher.Mono;

/**
 * Takes the place of one of Spring Cloud's load balancers. It asks the suppliers for the instances, lets the {@link Chooser} decide, and
 * does the waiting: for the instances beyond the preferred ones, and for connection tests.
 *
 * <p>An instance is tested if the call might not be repeatable, and the instance is not known to accept connections. If it refuses them
 * while another instance does not, the call goes there. No client has seen the call by then, so nothing was sent.
 *
 * <p>A {@code WebClient} call that starts on an event loop gets no test before its first attempt. If a dead instance
 * stays listed, as in a static list, one such {@code POST} fails whenever the caller tries that instance again.
 * {@code LoadBalancerClient.choose} has no method or headers, and so gets neither a test nor a key.
 */
@SuppressWarnings("rawtypes") // as Spring Cloud declares Request
public final class RankingLoadBalancer implements ReactorServiceInstanceLoadBalancer {

    /** May answer a call instead if all instances refuse its test, and gets their addresses. */
    interface RefusalFallback extends Function<Set<InstanceAddress>, Mono<Response<ServiceInstance>>> {}

    /** Idempotent and without a body, so that every client can repeat them. */
    private static final Set<String> REPEATABLE = Set.of("GET", "HEAD", "OPTIONS", "TRACE");

    /** Operators know this warning from the load balancer that this one replaces. */
    private static final Logger log = LoggerFactory.getLogger(RoundRobinLoadBalancer.class);

    private final BalancedService service;
    private final SupplierChain suppliers;
    private final Hints hints;
    private final @Nullable Connectivity connectivity;
    private final Supplier<Chooser> chooser;

    /**
     * @param counter returns the number of the next turn
     * @param connectivity null if connections are not tested
     */
    public RankingLoadBalancer(
            BalancedService service,
            IntSupplier counter,
            Supplier<ServiceInstanceListSupplier> chain,
            Hints hints,
            @Nullable Connectivity connectivity) {
        this.service = service;
        this.suppliers = new SupplierChain(chain);
        this.hints = hints;
        this.connectivity = connectivity;
        this.chooser = SingletonSupplier.of(() -> newChooser(counter));
        service.startMovingCalls();
    }

    /** Not before the first call, because the suppliers may not exist earlier. */
    private Chooser newChooser(IntSupplier counter) {
        suppliers
                .narrowingPreference()
                .ifPresent(supplier -> service.ineffective()
                        .notRouted("Spring Cloud's " + supplier
                                + " narrows the list of instances first. Remove it, for instance from"
                                + " spring.cloud.loadbalancer.configurations"));
        return new Chooser(service, counter, suppliers.traits().weighted());
    }

    @Override
    public Mono<Response<ServiceInstance>> choose(Request request) {
        Lookup lookup = lookUp(request);
        return lookup.offered().flatMap(offered -> choose(offered, lookup, null));
    }

    Lookup lookUp(Request request) {
        Lookup lookup = suppliers.lookUp(request);
        return suppliers.traits().constantLists()
                ? lookup
                : new Lookup(request, lookup.lists().map(service::current));
    }

    /** @param elsewhere null if the service has no fallback, or the call must not go there */
    Mono<Response<ServiceInstance>> choose(
            List<ServiceInstance> offered, Lookup lookup, @Nullable RefusalFallback elsewhere) {
        if (offered.isEmpty()) {
            String name = service.name().toString();
            log.warn("No servers available for service: {}", Printable.of(name));
            return Mono.just(new EmptyResponse());
        }
        // A call has few attempts, and must not spend them all before it learns that it should go elsewhere.
        boolean isRetry = !lookup.tried().isEmpty();
        boolean testsAll = isRetry && elsewhere != null && connectivity != null;
        return pick(offered, lookup)
                .flatMap(chosen -> testsAll || (needsTest(chosen, lookup.request()) && lookup.canWait())
                        ? tested(chosen, lookup, elsewhere)
                        : Mono.just(response(chosen, lookup)));
    }

    /** One of the best instances that the call has not been sent to and that does not refuse a test; empty if there is none. */
    Mono<Response<ServiceInstance>> chooseTested(Lookup lookup) {
        return untried(lookup, lookup.tried())
                .flatMap(first -> firstNotRefusing(first, lookup, new HashSet<>(lookup.tried())))
                .map(instance -> response(instance, lookup));
    }

    /** Finds out, on each subscription, whether an instance is left for another attempt. */
    Mono<Boolean> hasUntried(Lookup lookup) {
        return Mono.defer(() -> untried(lookup, lookup.tried()).hasElement());
    }

    /** Whether a call must not go to an instance, or cannot reach it. */
    boolean rulesOut(ServiceInstance instance, Request request) {
        return hints.bars(instance, request) || service.alive().rulesOut(instance);
    }

    private Mono<ServiceInstance> pick(List<ServiceInstance> offered, Lookup lookup) {
        Request request = lookup.request();
        if (!suppliers.traits().ranked()) {
            service.refresh();
        }
        String key = service.keyOf(request);
        Ranking ranking = ranking(request, lookup.tried());
        boolean hasSession = offered.size() == 1 && suppliers.traits().sticky();
        Call call = new Call(ranking, key, isIdempotent(request), hasSession);
        Choice choice = chooser.get().choose(offered, call);
        if (choice == null) {
            return lookup.best(offered, ranking).map(best -> chooser.get().oneOf(best, key));
        }
        return choice.leaves() == null
                ? Mono.just(choice.instance())
                : beyond(offered, lookup).map(far -> chooser.get().leave(choice, offered, call, far));
    }

    static boolean isIdempotent(Request request) {
        RequestData call = Attempts.dataOf(request);
        return call == null
                || call.getHttpMethod() == null
                || Attempts.isIdempotent(call.getHttpMethod().name());
    }

    /** The usable instances that the suppliers would offer without those that they prefer. */
    private Mono<List<ServiceInstance>> beyond(List<ServiceInstance> offered, Lookup lookup) {
        Set<InstanceAddress> hidden = new HashSet<>(lookup.tried());
        offered.forEach(instance -> hidden.add(InstanceAddress.of(instance)));
        Ranking ranking = service.alive().after(hidden, any -> hints.bars(any, lookup.request()));
        return lookup.ranked(ranking)
                .map(all -> all.stream()
                        .filter(any -> !ranking.avoids(any) && !service.isDrained(any))
                        .toList());
    }

    private Ranking ranking(Request request, Set<InstanceAddress> tried) {
        Ranking usual = service.keyOf(request) == null ? service.ranking() : service.alive();
        return usual.after(tried, any -> hints.bars(any, request));
    }

    private Response<ServiceInstance> response(ServiceInstance instance, Lookup lookup) {
        Attempts attempts = lookup.attempts();
        if (attempts != null) {
            if (attempts.isRepeated()) {
                service.countRepeatedCall();
            }
            attempts.add(instance, hasUntried(lookup));
        }
        suppliers.selected(instance);
        service.called(instance, service.keyOf(lookup.request()) != null);
        return new DefaultResponse(instance);
    }

    /** The gateway accepts a WebSocket before it connects to the instance, and never reports that this has failed. */
    private boolean needsTest(ServiceInstance instance, @Nullable Request request) {
        RequestData call = Attempts.dataOf(request);
        if (connectivity == null || call == null || call.getHttpMethod() == null) {
            return false;
        }
        HttpHeaders headers = call.getHeaders();
        boolean webSocket = headers != null && "websocket".equalsIgnoreCase(headers.getUpgrade());
        return webSocket || (!REPEATABLE.contains(call.getHttpMethod().name()) && connectivity.needsTest(instance));
    }

    /**
     * Keeps the instance unless another one does better, and does not avoid it for other calls: the client may reach it
     * in another way, through a proxy.
     */
    private Mono<Response<ServiceInstance>> tested(
            ServiceInstance chosen, Lookup lookup, @Nullable RefusalFallback elsewhere) {
        Set<InstanceAddress> passed = new HashSet<>(lookup.tried());
        return (elsewhere == null ? suppliers.hasChoice() : Mono.just(true))
                .filter(choice -> choice)
                .flatMap(choice -> firstNotRefusing(chosen, lookup, passed))
                .map(instance -> response(instance, lookup))
                .switchIfEmpty(Mono.defer(() -> {
                    passed.removeAll(lookup.tried());
                    return elsewhere == null ? Mono.empty() : elsewhere.apply(passed);
                }))
                .switchIfEmpty(Mono.fromSupplier(() -> response(chosen, lookup)));
    }

    private Mono<ServiceInstance> firstNotRefusing(
            ServiceInstance instance, Lookup lookup, Set<InstanceAddress> tried) {
        return Attempts.await(Objects.requireNonNull(connectivity).test(instance))
                .flatMap(result -> {
                    if (result != Result.REFUSED) {
                        return Mono.just(instance);
                    }
                    tried.add(InstanceAddress.of(instance));
                    return tried.size() < Connectivity.MAX_TESTS
                            ? untried(lookup, tried).flatMap(next -> firstNotRefusing(next, lookup, tried))
                            : Mono.empty();
                });
    }

    /** One of the best instances that have not been tried; empty if there is none. */
    private Mono<ServiceInstance> untried(Lookup lookup, Set<InstanceAddress> tried) {
        Ranking ranking = ranking(lookup.request(), tried);
        return lookup.offered()
                .onErrorComplete()
                .flatMap(offered -> lookup.best(offered, ranking))
                .map(best -> best.stream().filter(not(ranking::hasTried)).toList())
                .filter(not(List::isEmpty))
                .map(untried -> chooser.get().oneOf(untried, service.keyOf(lookup.request())));
    }
}
