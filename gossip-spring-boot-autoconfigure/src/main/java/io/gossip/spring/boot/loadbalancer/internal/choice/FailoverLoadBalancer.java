package io.gossip.spring.boot.loadbalancer.internal.choice;

import io.gossip.spring.boot.loadbalancer.internal.Attempts;
import io.gossip.spring.boot.loadbalancer.internal.ConnectionTests.Result;
import io.gossip.spring.boot.loadbalancer.internal.Connectivity;
import io.gossip.spring.boot.loadbalancer.internal.Failover;
import io.gossip.spring.boot.loadbalancer.internal.Failover.Standing;
import io.gossip.spring.boot.loadbalancer.internal.Fallback;
import io.gossip.spring.boot.loadbalancer.internal.InstanceAddress;
import io.gossip.spring.boot.loadbalancer.internal.Ranking;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.loadbalancer.Request;
import org.springframework.cloud.client.loadbalancer.Response;
import org.springframework.cloud.client.loadbalancer.RetryableRequestContext;
import org.springframework.cloud.loadbalancer.core.ReactorServiceInstanceLoadBalancer;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * Hands each attempt of a call to the load balancer of a service or to that of its fallback, by the rule of {@link Failover}.
 * It repeats nothing: a call reaches the fallback after a refusal just as it would reach another instance.
 */
@SuppressWarnings("rawtypes") // as Spring Cloud declares Request
final class FailoverLoadBalancer implements ReactorServiceInstanceLoadBalancer {

    private static final long TEST_AGAIN_AFTER = Duration.ofSeconds(1).toNanos();
    private static final long TEST_HOLDS_FOR = Duration.ofMinutes(1).toNanos();

    /** How often calls test whether the service's own instances still refuse connections, and how long they wait for that. */
    private static final long RETEST_AFTER = Duration.ofMillis(100).toNanos();

    private static final Duration RETEST_WAIT = Duration.ofMillis(20);

    /** How long a call that has an instance waits for those of the fallback, which another registry may have to supply. */
    private static final Duration LOOKUP_WAIT = Duration.ofMillis(500);

    /** @param before the result of the test before, which counts until this one has ended; null if there is no recent one */
    private record Reach(
            long nanos,
            CompletableFuture<Boolean> accepts,
            @Nullable Boolean before) {}

    private final RankingLoadBalancer own;
    private final RankingLoadBalancer other;
    private final Fallback fallback;
    private final Failover failover;
    private final Connectivity connectivity;
    private final LongSupplier nanoTime;
    private final AtomicBoolean prepared = new AtomicBoolean();
    private volatile @Nullable Reach reach;
    private volatile long retestedAt;
    private volatile long slowLookupAt;

    FailoverLoadBalancer(
            RankingLoadBalancer own,
            RankingLoadBalancer other,
            Fallback fallback,
            Connectivity connectivity,
            LongSupplier nanoTime) {
        this.own = own;
        this.other = other;
        this.fallback = fallback;
        this.failover = fallback.failover();
        this.connectivity = connectivity;
        this.nanoTime = nanoTime;
        this.retestedAt = nanoTime.getAsLong() - RETEST_AFTER;
        this.slowLookupAt = nanoTime.getAsLong() - TEST_HOLDS_FOR;
    }

    @Override
    public Mono<Response<ServiceInstance>> choose(Request request) {
        Attempts attempts = Attempts.of(request);
        if (!prepared.get() && !prepared.getAndSet(true)) {
            // A first lookup may take time and another thread, which should not happen in the moment of trouble.
            var unused =
                    Mono.defer(() -> other.offered(request)).onErrorComplete().subscribe();
        }
        return own.offered(request)
                .flatMap(
                        offered -> refusing(attempts).flatMap(refusing -> choose(offered, request, attempts, refusing)))
                .doOnNext(response -> record(response.getServer(), request, attempts));
    }

    private Mono<Response<ServiceInstance>> choose(
            List<ServiceInstance> offered,
            Request request,
            @Nullable Attempts attempts,
            Set<InstanceAddress> refusing) {
        return failsOver(offered, request, attempts, refusing)
                .flatMap(away -> away
                        ? hasRecovered(offered, attempts)
                                .flatMap(has -> has ? failsOver(offered, request, attempts, refusing) : Mono.just(true))
                        : Mono.just(false))
                .flatMap(away -> (away ? other.offered(request) : Mono.just(offered))
                        .flatMap(list -> (away ? other : own).choose(list, request, attempts, further -> {
                            Set<InstanceAddress> all = new HashSet<>(refusing);
                            all.addAll(further);
                            return failsOver(offered, request, attempts, all)
                                    .filter(now -> !now.equals(away))
                                    .flatMap(now -> (away ? own : other).chooseTested(request, attempts));
                        })));
    }

    /**
     * Tests the instances that are remembered as refusing. Without a fallback they would get the call, and so show at once that they are
     * back.
     */
    private Mono<Boolean> hasRecovered(List<ServiceInstance> offered, @Nullable Attempts attempts) {
        long now = nanoTime.getAsLong();
        if (now - retestedAt < RETEST_AFTER) {
            return Mono.just(false);
        }
        retestedAt = now;
        CompletableFuture<Boolean> accepts =
                Failover.anyAccepts(offered.stream().filter(connectivity::isRefusing), connectivity::test);
        return accepts.isDone() || !RankingLoadBalancer.canWait(attempts)
                ? Mono.just(accepts.getNow(false))
                : Attempts.await(accepts.completeOnTimeout(false, RETEST_WAIT.toNanos(), TimeUnit.NANOSECONDS));
    }

    /** Tests the instances of the earlier attempts, because an application's own retry does not say why it has repeated one. */
    private Mono<Set<InstanceAddress>> refusing(@Nullable Attempts attempts) {
        return attempts == null || attempts.instances().isEmpty()
                ? Mono.just(Set.of())
                : Flux.fromIterable(List.copyOf(attempts.instances()))
                        .filter(any -> !connectivity.isRefusing(any))
                        .filterWhen(
                                any -> Attempts.await(connectivity.test(any)).map(Result.REFUSED::equals))
                        .map(InstanceAddress::of)
                        .collect(Collectors.toSet());
    }

    /**
     * Compares the instances that the suppliers allow for the call, and not just those that they prefer.
     *
     * @param refusing the instances that have refused a test for this call
     */
    private Mono<Boolean> failsOver(
            List<ServiceInstance> offered,
            Request request,
            @Nullable Attempts attempts,
            Set<InstanceAddress> refusing) {
        ServiceInstance previous = previous(request, attempts);
        if (previous != null && !RankingLoadBalancer.isIdempotent(request)) {
            // Spring's retry for WebClient repeats even a POST that has arrived.
            return Mono.just(fallback.has(previous));
        }
        Predicate<ServiceInstance> unreachable = any ->
                own.rulesOut(any, request) || (!refusing.isEmpty() && refusing.contains(InstanceAddress.of(any)));
        if (failover.standing(offered, unreachable) == Standing.USABLE) {
            return Mono.just(false);
        }
        // Spring Cloud hides the instance that a retry comes from, which may have answered with an error.
        List<ServiceInstance> hidden =
                previous == null || offered.isEmpty() || fallback.has(previous) ? List.of() : List.of(previous);
        Ranking ranking = new Ranking(unreachable, any -> false).withUnwell(failover::isDoubtful);
        return own.ranked(request, ranking).flatMap(allowed -> {
            Standing here = failover.standing(
                    Stream.of(offered, allowed, hidden).flatMap(List::stream).toList(), unreachable);
            Predicate<List<ServiceInstance>> better =
                    there -> failover.standing(there, unreachable).isBetterThan(here);
            return switch (here) {
                case USABLE -> Mono.just(false);
                case DOUBTFUL ->
                    promptly(other.ranked(request, ranking))
                            .flatMap(there -> better.test(there) ? isReachable(there, attempts) : Mono.just(false));
                case UNREACHABLE -> other.ranked(request, ranking).map(better::test);
            };
        });
    }

    /** Finds no instance if the lookup is slow. For a minute after that, no call waits for one. */
    private Mono<List<ServiceInstance>> promptly(Mono<List<ServiceInstance>> lookup) {
        Mono<List<ServiceInstance>> none = Mono.just(List.of());
        return nanoTime.getAsLong() - slowLookupAt < TEST_HOLDS_FOR
                ? Mono.firstWithSignal(lookup, none)
                : lookup.timeout(LOOKUP_WAIT, none.doOnNext(any -> slowLookupAt = nanoTime.getAsLong()));
    }

    /** The instance of the attempt before this one, if any. */
    private @Nullable ServiceInstance previous(@Nullable Request request, @Nullable Attempts attempts) {
        if (attempts != null) {
            return attempts.lastOf(failover);
        }
        return request != null && request.getContext() instanceof RetryableRequestContext retry
                ? retry.getPreviousServiceInstance()
                : null;
    }

    /** Only the first call in a minute waits for the test, since a fallback that is out of reach does not answer it. */
    private Mono<Boolean> isReachable(List<ServiceInstance> there, @Nullable Attempts attempts) {
        Reach last = reach;
        long now = nanoTime.getAsLong();
        if (last == null || now - last.nanos >= TEST_AGAIN_AFTER) {
            Boolean before = (last != null && now - last.nanos < TEST_HOLDS_FOR) ? last.accepts.getNow(false) : null;
            last = new Reach(now, failover.accepts(there, connectivity::test), before);
            reach = last;
        }
        return last.before == null && RankingLoadBalancer.canWait(attempts) && !last.accepts.isDone()
                ? Attempts.await(last.accepts)
                : Mono.just(last.accepts.getNow(Boolean.TRUE.equals(last.before)));
    }

    private void record(@Nullable ServiceInstance chosen, Request request, @Nullable Attempts attempts) {
        if (chosen == null) {
            return;
        }
        boolean away = fallback.has(chosen);
        failover.chose(away);
        if (away) {
            failover.countCall();
        }
        if (attempts != null) {
            attempts.chosenBy(failover, (away ? own : other).hasUntried(request, attempts));
        }
    }
}
