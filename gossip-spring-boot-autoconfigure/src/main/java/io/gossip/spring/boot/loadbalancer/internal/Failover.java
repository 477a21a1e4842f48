package io.gossip.spring.boot.loadbalancer.internal;

import io.gossip.runtime.Printable;
import io.gossip.spring.boot.GossipProperties;
import io.gossip.spring.boot.discovery.PreferredInstances;
import io.gossip.spring.boot.internal.ImportedService;
import io.gossip.spring.boot.internal.SelfReport;
import io.gossip.spring.boot.loadbalancer.internal.ConnectionTests.Result;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.cloud.client.ServiceInstance;

/**
 * The rule by which calls go to the fallback of a service, by HTTP or gRPC: they do so if the fallback has a better
 * {@link Standing}. To take calls from instances that may work, it must also {@linkplain #accepts accept a connection}.
 * Errors and slow answers play no part, because a bad request would then travel to every region. Takes no lock.
 */
public final class Failover {

    /** How good the best instance of a service is, the best first. */
    public enum Standing {
        /** Nothing speaks against it. */
        USABLE,
        /** It may work: it is suspected, unhealthy or stale, or has the weight 0. */
        DOUBTFUL,
        /** There is none, or it refuses connections. */
        UNREACHABLE;

        public boolean isBetterThan(Standing other) {
            return compareTo(other) < 0;
        }
    }

    /** A refusing instance is tried again now and then. For the log, that must not end the failover. */
    public static final Duration ENDS_AFTER = Duration.ofSeconds(1);

    private static final int TESTS_AT_ONCE = 4;
    private static final int MOST_TESTS = 16;

    private static final Logger log = LoggerFactory.getLogger("io.gossip.spring.boot.loadbalancer");

    /** @param backSince when the service was first chosen again; null if the last choice was the fallback */
    private record Ongoing(@Nullable Long backSince) {}

    private static final Ongoing AWAY = new Ongoing(null);

    private final String service;
    private final String fallback;
    private final GossipProperties.Loadbalancer settings;
    private final LongSupplier nanoTime;
    private final AtomicReference<@Nullable Ongoing> ongoing = new AtomicReference<>();
    private final LongAdder calls = new LongAdder();

    /** @param service the name of the service in the log */
    public Failover(String service, String fallback, GossipProperties.Loadbalancer settings, LongSupplier nanoTime) {
        this.service = service;
        this.fallback = fallback;
        this.settings = settings;
        this.nanoTime = nanoTime;
    }

    String service() {
        return service;
    }

    public String fallback() {
        return fallback;
    }

    /**
     * Finds the standing of a service.
     *
     * @param unreachable matches the instances that a call cannot go to; may be costly, and is asked as little as possible
     */
    public Standing standing(List<ServiceInstance> instances, Predicate<ServiceInstance> unreachable) {
        for (int i = 0; i < instances.size(); i++) {
            if (!isDoubtful(instances.get(i)) && !unreachable.test(instances.get(i))) {
                return Standing.USABLE;
            }
        }
        return instances.stream().filter(this::isDoubtful).allMatch(unreachable)
                ? Standing.UNREACHABLE
                : Standing.DOUBTFUL;
    }

    /** Finds out whether one of the usable instances accepts a connection. Completes normally. */
    public CompletableFuture<Boolean> accepts(
            List<ServiceInstance> instances, Function<ServiceInstance, CompletableFuture<Result>> test) {
        return anyAccepts(instances.stream().filter(any -> !isDoubtful(any)), test);
    }

    /** Tests a few instances at once, and another for each that refuses. Silence ends the search, because it takes half a second. */
    public static CompletableFuture<Boolean> anyAccepts(
            Stream<ServiceInstance> instances, Function<ServiceInstance, CompletableFuture<Result>> test) {
        Queue<ServiceInstance> left =
                new ConcurrentLinkedQueue<>(instances.limit(MOST_TESTS).toList());
        CompletableFuture<Boolean> any = new CompletableFuture<>();
        CompletableFuture<?>[] searches = Stream.generate(() -> testNext(left, test))
                .limit(TESTS_AT_ONCE)
                .map(search -> search.thenApply(accepts -> accepts && any.complete(true)))
                .toArray(CompletableFuture<?>[]::new);
        var unused = CompletableFuture.allOf(searches).thenRun(() -> any.complete(false));
        return any;
    }

    private static CompletableFuture<Boolean> testNext(
            Queue<ServiceInstance> left, Function<ServiceInstance, CompletableFuture<Result>> test) {
        ServiceInstance next = left.poll();
        return next == null
                ? CompletableFuture.completedFuture(false)
                : test.apply(next)
                        .thenCompose(result -> result == Result.REFUSED
                                ? testNext(left, test)
                                : CompletableFuture.completedFuture(result == Result.ACCEPTED));
    }

    /** Whether an instance is no better than {@link Standing#DOUBTFUL}. */
    public boolean isDoubtful(ServiceInstance instance) {
        Map<String, String> metadata = instance.getMetadata();
        return (settings.avoidSuspected() && PreferredInstances.isSuspected(instance))
                || SelfReport.isUnhealthy(instance)
                || (metadata != null && ImportedService.isStale(metadata))
                || (settings.useWeights() && SelfReport.weightOf(instance) == 0);
    }

    /** Notes a choice between the service and its fallback, and logs when a failover begins or ends. */
    public void chose(boolean theFallback) {
        Ongoing before = ongoing.get();
        if (theFallback) {
            if (!AWAY.equals(before) && hasEnded(ongoing.getAndSet(AWAY))) {
                log.warn(
                        "Calling {} in place of {}, which has no usable instance",
                        Printable.of(fallback),
                        Printable.of(service));
            }
        } else if (before != null) {
            if (before.backSince == null) {
                ongoing.compareAndSet(before, new Ongoing(nanoTime.getAsLong()));
            } else if (hasEnded(before) && ongoing.compareAndSet(before, null)) {
                log.info("Calling {} again, and no longer {}", Printable.of(service), Printable.of(fallback));
            }
        }
    }

    /** If calls are rare, a failover can end without a call that would log it. */
    private boolean hasEnded(@Nullable Ongoing failover) {
        return failover == null
                || (failover.backSince != null && nanoTime.getAsLong() - failover.backSince >= ENDS_AFTER.toNanos());
    }

    /** Whether the log has reported the beginning of a failover, but not its end. */
    public boolean isOngoing() {
        return ongoing.get() != null;
    }

    /** Counts a call to the fallback. */
    public void countCall() {
        calls.increment();
    }

    public long calls() {
        return calls.sum();
    }
}
