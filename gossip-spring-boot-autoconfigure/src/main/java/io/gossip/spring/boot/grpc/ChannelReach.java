package io.gossip.spring.boot.grpc;

import io.gossip.spring.boot.loadbalancer.internal.ConnectionTests.Result;
import io.gossip.spring.boot.loadbalancer.internal.InstanceAddress;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.springframework.cloud.client.ServiceInstance;

/**
 * Finds out which instances accept the connections of one channel. gRPC tells a resolver that it has lost a connection or failed
 * to open one, but not which. So instances are tested, and a passed test holds until the next such loss. Thread-safe.
 */
final class ChannelReach {

    private final Function<InstanceAddress, CompletableFuture<Result>> tests;

    /** Replaced and not cleared, so that a test from before a loss adds to the old set. */
    private volatile Set<InstanceAddress> passed = ConcurrentHashMap.newKeySet();

    ChannelReach(Function<InstanceAddress, CompletableFuture<Result>> tests) {
        this.tests = tests;
    }

    void lostConnection() {
        passed = ConcurrentHashMap.newKeySet();
    }

    /** Whether one of the instances has passed a test that still holds. */
    boolean hasReachedAny(List<ServiceInstance> instances) {
        return instances.stream().map(ChannelReach::addressOf).anyMatch(passed::contains);
    }

    /** Completes normally within half a second. */
    CompletableFuture<Result> test(ServiceInstance instance) {
        InstanceAddress address = addressOf(instance);
        Set<InstanceAddress> current = passed;
        return tests.apply(address).thenApply(result -> {
            if (result == Result.ACCEPTED) {
                current.add(address);
            } else {
                current.remove(address);
            }
            return result;
        });
    }

    private static InstanceAddress addressOf(ServiceInstance instance) {
        return new InstanceAddress(instance.getHost(), GossipNameResolver.port(instance.getMetadata()));
    }
}
