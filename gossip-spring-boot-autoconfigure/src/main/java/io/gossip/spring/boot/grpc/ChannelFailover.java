package io.gossip.spring.boot.grpc;

import static java.util.function.Predicate.not;

import io.gossip.spring.boot.loadbalancer.internal.ConnectionTests.Result;
import io.gossip.spring.boot.loadbalancer.internal.Failover;
import io.gossip.spring.boot.loadbalancer.internal.Failover.Standing;
import io.gossip.spring.boot.loadbalancer.internal.InstanceAddress;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.cloud.client.ServiceInstance;

/**
 * Decides whether one channel gets the addresses of the fallback, so that it fails over with any load balancing policy. gRPC
 * does not tell a resolver which instances refuse connections, so they are tested. Thread-safe.
 */
final class ChannelFailover {

    /** Instances of which one has passed a test. That holds until they change, or the channel loses a connection. */
    private record Passed(List<ServiceInstance> instances, long losses) {}

    private final Failover failover;
    private final Function<InstanceAddress, CompletableFuture<Result>> tests;
    private final AtomicLong losses = new AtomicLong();
    private volatile @Nullable Passed passed;

    ChannelFailover(Failover failover, Function<InstanceAddress, CompletableFuture<Result>> tests) {
        this.failover = failover;
        this.tests = tests;
    }

    Failover failover() {
        return failover;
    }

    void lostConnection() {
        losses.incrementAndGet();
    }

    /** Whether the service had a usable instance at the last decision. */
    boolean isSettled() {
        return passed != null;
    }

    /** May block for the tests. */
    boolean failsOver(List<ServiceInstance> own, Supplier<List<ServiceInstance>> fallback) {
        Passed now = new Passed(own.stream().filter(not(failover::isDoubtful)).toList(), losses.get());
        Standing here = now.equals(passed)
                ? Standing.USABLE
                : failover.standing(own, any -> test(any).join() == Result.REFUSED);
        passed = here == Standing.USABLE ? now : null;
        return switch (here) {
            case USABLE -> false;
            case DOUBTFUL -> failover.accepts(fallback.get(), this::test).join();
            case UNREACHABLE -> !fallback.get().isEmpty();
        };
    }

    private CompletableFuture<Result> test(ServiceInstance instance) {
        return tests.apply(new InstanceAddress(instance.getHost(), GossipNameResolver.port(instance.getMetadata())));
    }
}
