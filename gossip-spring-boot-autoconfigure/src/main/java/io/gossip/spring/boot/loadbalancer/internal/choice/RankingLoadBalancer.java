package io.gossip.spring.boot.loadbalancer.internal.choice;

import static java.util.function.Predicate.not;

import io.gossip.discovery.internal.Rendezvous;
import io.gossip.runtime.Printable;
import io.gossip.spring.boot.internal.NonBlockingThreads;
import io.gossip.spring.boot.internal.SelfReport;
import io.gossip.spring.boot.loadbalancer.internal.Attempts;
import io.gossip.spring.boot.loadbalancer.internal.BalancedService;
import io.gossip.spring.boot.loadbalancer.internal.ConnectionTests.Result;
import io.gossip.spring.boot.loadbalancer.internal.Connectivity;
import io.gossip.spring.boot.loadbalancer.internal.Hints;
import io.gossip.spring.boot.loadbalancer.internal.InstanceAddress;
import io.gossip.spring.boot.loadbalancer.internal.Keys;
import io.gossip.spring.boot.loadbalancer.internal.ListCache;
import io.gossip.spring.boot.loadbalancer.internal.Ranking;
import io.gossip.spring.boot.loadbalancer.internal.ZoneShares;
import io.gossip.spring.boot.loadbalancer.internal.sickness.Trouble;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.IntSupplier;
import java.util.function.Predicate;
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
 * Gives the instances their {@link Turns}, in place of one of Spring Cloud's load balancers. An instance passes if:
 *
 * <ol>
 *   <li>the {@link Ranking} overrules it, for instance because the call has been sent there already,
 *   <li>it is unwell, and the call is not its trial,
 *   <li>the call might not be repeatable, the instance is not known to accept connections, and a test shows that it
 *       refuses them while another instance does not. No client has seen the call by then, so nothing was sent.
 * </ol>
 *
 * <p>If the load of zones is bounded, the zones take {@linkplain ZoneTurns turns} first. A call with a key takes no turn,
 * but goes to the {@linkplain Keys owner} of the key. The second rule does not apply to it, because each caller has its
 * own opinion of which instances are unwell.
 */
@SuppressWarnings("rawtypes") // as Spring Cloud declares Request
public final class RankingLoadBalancer implements ReactorServiceInstanceLoadBalancer {

    /** Idempotent and without a body, so that every client can repeat them. */
    private static final Set<String> REPEATABLE = Set.of("GET", "HEAD", "OPTIONS", "TRACE");

    /** How many refusing instances one call tests. */
    static final int MOST_TESTS = 16;

    /** Operators know this warning from the load balancer that this one replaces. */
    private static final Logger log = LoggerFactory.getLogger(RoundRobinLoadBalancer.class);

    private final BalancedService service;
    private final SupplierChain suppliers;
    private final Hints hints;
    private final @Nullable Connectivity connectivity;
    private final Supplier<Turns> turns;
    private final Supplier<Moves> moves;
    private final Supplier<ZoneTurns> zoneTurns;
    private final ListCache<Rendezvous<ServiceInstance>> owners;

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
        this.owners = new ListCache<>(offered -> Keys.owners(offered, service.listed()));
        this.connectivity = connectivity;
        this.turns = SingletonSupplier.of(() -> turns(counter));
        this.moves = SingletonSupplier.of(() -> new Moves(service, turns(new AtomicInteger()::getAndIncrement)));
        this.zoneTurns = SingletonSupplier.of(() -> new ZoneTurns(
                service.zones(),
                () -> turns(new AtomicInteger(counter.getAsInt())::getAndIncrement),
                counter.getAsInt()));
        service.startMovingCalls();
    }

    /** Spring Cloud's weighted lists already repeat each instance according to its weight. */
    private Turns turns(IntSupplier counter) {
        return new Turns(counter, service.judge()::order, service.usesWeights() && !suppliers.isWeighted());
    }

    @Override
    public Mono<Response<ServiceInstance>> choose(Request request) {
        Attempts attempts = Attempts.of(request);
        Lookup lookup = lookUp(request);
        return lookup.offered().flatMap(offered -> choose(offered, lookup, attempts, null));
    }

    Lookup lookUp(Request request) {
        return suppliers.lookUp(request);
    }

    /** @param elsewhere may answer a call instead if all instances refuse its test, and gets their addresses; null if nothing can */
    Mono<Response<ServiceInstance>> choose(
            List<ServiceInstance> offered,
            Lookup lookup,
            @Nullable Attempts attempts,
            @Nullable Function<Set<InstanceAddress>, Mono<Response<ServiceInstance>>> elsewhere) {
        if (offered.isEmpty()) {
            log.warn("No servers available for service: {}", Printable.of(service.name()));
            return Mono.just(new EmptyResponse());
        }
        // A call has few attempts, and must not spend them all before it learns that it should go elsewhere.
        boolean testsAll =
                elsewhere != null && connectivity != null && !tried(attempts).isEmpty();
        return pick(offered, lookup, tried(attempts))
                .flatMap(chosen -> testsAll || (needsTest(chosen, lookup.request()) && canWait(attempts))
                        ? tested(chosen, lookup, attempts, elsewhere)
                        : Mono.just(response(chosen, lookup, attempts)));
    }

    /** One of the best instances that the call has not been sent to and that does not refuse a test; empty if there is none. */
    Mono<Response<ServiceInstance>> chooseTested(Lookup lookup, @Nullable Attempts attempts) {
        return untried(lookup, tried(attempts))
                .flatMap(first -> firstNotRefusing(first, lookup, new HashSet<>(tried(attempts))))
                .map(instance -> response(instance, lookup, attempts));
    }

    /** Finds out, on each subscription, whether an instance is left for another attempt. */
    Mono<Boolean> hasUntried(Lookup lookup, Attempts attempts) {
        return Mono.defer(() -> untried(lookup, attempts.tried()).hasElement());
    }

    /** Whether a call must not go to an instance, or cannot reach it. */
    boolean rulesOut(ServiceInstance instance, Request request) {
        return hints.bars(instance, request) || service.alive().rulesOut(instance);
    }

    static Set<InstanceAddress> tried(@Nullable Attempts attempts) {
        return attempts == null ? Set.of() : attempts.tried();
    }

    private Mono<ServiceInstance> pick(List<ServiceInstance> offered, Lookup lookup, Set<InstanceAddress> tried) {
        Request request = lookup.request();
        if (!suppliers.isRanked()) {
            service.refresh();
        }
        Ranking ranking = ranking(request, tried);
        boolean hasSession = offered.size() == 1 && suppliers.isSticky();
        String key = service.keyOf(request);
        if (key != null && !hasSession) {
            return owner(key, offered, lookup, ranking);
        }
        Predicate<ServiceInstance> usable =
                any -> !ranking.overrules(any, offered) && (hasSession || !service.isDrained(any));
        ZoneShares shares = service.zones().isBounded() ? zoneTurns.get().sharesAmong(offered) : null;
        ServiceInstance turn = shares == null
                ? turns.get().next(offered, usable)
                : zoneTurns.get().next(shares, usable);
        if (turn == null) {
            return lookup.best(offered, ranking).map(best -> oneOf(best, request));
        }
        InstanceAddress address = InstanceAddress.of(turn);
        if (tried.isEmpty() && !hasSession) {
            service.judge().offered(address, pool(turn, offered), shares != null && shares.isRemote(turn));
        }
        // The errors of a session's instance may be those of other users.
        Trouble trouble = hasSession && !SelfReport.isUnhealthy(turn)
                ? null
                : service.judge().objection(address, isIdempotent(request));
        if (trouble == null) {
            moves.get().stays();
            return Mono.just(turn);
        }
        List<ServiceInstance> near = offered.stream().filter(usable).toList();
        if (shares != null && shares.zones().size() > 1) {
            // The zone may be at its bound already. Equal parts for all instances raise each by as much as the average.
            List<ServiceInstance> inZone =
                    near.stream().filter(not(shares::isRemote)).toList();
            List<ServiceInstance> far = near.stream().filter(shares::isRemote).toList();
            return Mono.just(moves.get().from(turn, trouble, inZone, far));
        }
        return (moves.get().leave(near) ? beyond(offered, lookup, tried) : Mono.just(List.<ServiceInstance>of()))
                .map(far -> moves.get().from(turn, trouble, near, far));
    }

    /** The owner of a key, or its first substitute that the call can go to. */
    private Mono<ServiceInstance> owner(String key, List<ServiceInstance> offered, Lookup lookup, Ranking ranking) {
        ServiceInstance owner = owners.in(service.listed(), offered).owner(key, any -> !ranking.rulesOut(any));
        return owner != null
                ? Mono.just(owner)
                : lookup.best(offered, ranking).map(best -> oneOf(best, lookup.request()));
    }

    /** Chooses among the instances that are left for a call, of which there is at least one. */
    private ServiceInstance oneOf(List<ServiceInstance> left, Request request) {
        String key = service.keyOf(request);
        return key == null
                ? moves.get().next(left)
                : Objects.requireNonNull(Keys.owners(left, service.listed()).owner(key));
    }

    /** Instances that a hint or a filter selects may get other kinds of calls than the rest. */
    private static int pool(ServiceInstance turn, List<ServiceInstance> offered) {
        return 31
                        * (31 * Hints.of(turn).hashCode()
                                + InstanceAddress.of(offered.get(0)).hashCode())
                + offered.size();
    }

    static boolean isIdempotent(Request request) {
        RequestData call = Attempts.dataOf(request);
        return call == null
                || call.getHttpMethod() == null
                || Attempts.isIdempotent(call.getHttpMethod().name());
    }

    /** The usable instances that the suppliers would offer without those that they prefer. */
    private Mono<List<ServiceInstance>> beyond(
            List<ServiceInstance> offered, Lookup lookup, Set<InstanceAddress> tried) {
        Set<InstanceAddress> hidden = new HashSet<>(tried);
        offered.forEach(instance -> hidden.add(InstanceAddress.of(instance)));
        Ranking ranking = service.alive().after(hidden).barring(instance -> hints.bars(instance, lookup.request()));
        return lookup.ranked(ranking)
                .map(all -> all.stream()
                        .filter(any -> !ranking.avoids(any) && !service.isDrained(any))
                        .toList());
    }

    private Ranking ranking(Request request, Set<InstanceAddress> tried) {
        return (service.keyOf(request) == null ? service.ranking() : service.alive())
                .after(tried)
                .barring(instance -> hints.bars(instance, request));
    }

    private Response<ServiceInstance> response(ServiceInstance instance, Lookup lookup, @Nullable Attempts attempts) {
        if (attempts != null) {
            if (attempts.isRepeated()) {
                service.countRepeatedCall();
            }
            attempts.add(instance, hasUntried(lookup, attempts));
        }
        suppliers.selected(instance);
        service.zones().called(instance);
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

    /** On an event loop, waiting for a test moves the call to another thread. */
    static boolean canWait(@Nullable Attempts attempts) {
        return !NonBlockingThreads.includeCurrent() || (attempts != null && attempts.mayChangeThread());
    }

    /**
     * Keeps the instance unless another one does better, and does not avoid it for other calls: the client may reach it
     * in another way, through a proxy.
     */
    private Mono<Response<ServiceInstance>> tested(
            ServiceInstance chosen,
            Lookup lookup,
            @Nullable Attempts attempts,
            @Nullable Function<Set<InstanceAddress>, Mono<Response<ServiceInstance>>> elsewhere) {
        Set<InstanceAddress> passed = new HashSet<>(tried(attempts));
        return (elsewhere == null ? suppliers.hasChoice() : Mono.just(true))
                .filter(choice -> choice)
                .flatMap(choice -> firstNotRefusing(chosen, lookup, passed))
                .map(instance -> response(instance, lookup, attempts))
                .switchIfEmpty(Mono.defer(() -> {
                    passed.removeAll(tried(attempts));
                    return elsewhere == null ? Mono.empty() : elsewhere.apply(passed);
                }))
                .switchIfEmpty(Mono.fromSupplier(() -> response(chosen, lookup, attempts)));
    }

    private Mono<ServiceInstance> firstNotRefusing(
            ServiceInstance instance, Lookup lookup, Set<InstanceAddress> tried) {
        return Attempts.await(Objects.requireNonNull(connectivity).test(instance))
                .flatMap(result -> {
                    if (result != Result.REFUSED) {
                        return Mono.just(instance);
                    }
                    tried.add(InstanceAddress.of(instance));
                    return tried.size() < MOST_TESTS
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
                .map(untried -> oneOf(untried, lookup.request()));
    }
}
