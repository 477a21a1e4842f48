package io.gossip.spring.boot.loadbalancer.internal.choice;

import static java.util.function.Predicate.not;

import io.gossip.spring.boot.loadbalancer.internal.Attempts;
import io.gossip.spring.boot.loadbalancer.internal.Connectivity;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.springframework.cloud.client.ServiceInstance;
import reactor.core.publisher.Mono;

/**
 * Finds out when refusing instances of a service are back, while its calls go to another service. Otherwise the calls themselves
 * would show that, because they go to a refusing instance if no other is left.
 */
final class RecoveryCheck {

    private static final long INTERVAL = Duration.ofMillis(100).toNanos();

    private final Connectivity connectivity;
    private final LongSupplier nanoTime;
    private volatile long testedAt;

    RecoveryCheck(Connectivity connectivity, LongSupplier nanoTime) {
        this.connectivity = connectivity;
        this.nanoTime = nanoTime;
        this.testedAt = nanoTime.getAsLong() - INTERVAL;
    }

    /**
     * Whether one of the instances no longer counts as refusing. A test that outlasts the timeout serves later calls.
     */
    Mono<Boolean> anyIsBack(Collection<ServiceInstance> refusing, Duration timeout) {
        long now = nanoTime.getAsLong();
        if (refusing.isEmpty() || now - testedAt < INTERVAL) {
            return Mono.just(false);
        }
        testedAt = now;
        List<ServiceInstance> order = new ArrayList<>(refusing);
        Collections.shuffle(order); // one round may not get to all of them
        CompletableFuture<Boolean> test = connectivity.anyAccepts(order.stream());
        Mono<Boolean> waited = test.isDone() || timeout.isZero()
                ? Mono.just(false)
                : Attempts.await(test.completeOnTimeout(false, timeout.toNanos(), TimeUnit.NANOSECONDS));
        return waited.map(any -> order.stream().anyMatch(not(connectivity::isRefusing)));
    }
}
