package io.gossip.spring.boot.grpc;

import io.gossip.spring.boot.GossipProperties;
import io.gossip.spring.boot.loadbalancer.internal.ConnectionTests;
import io.gossip.spring.boot.loadbalancer.internal.ConnectionTests.Result;
import io.gossip.spring.boot.loadbalancer.internal.InstanceAddress;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Predicate;
import org.springframework.cloud.client.ServiceInstance;

/**
 * Finds out which instances accept the connections of one channel. gRPC tells a resolver that it has lost a connection or failed
 * to open one, but not which. So instances are tested, and a result holds until the next such loss. Thread-safe.
 */
final class ChannelReach {

    private final Function<InstanceAddress, CompletableFuture<Result>> tests;
    private final Predicate<InstanceAddress> trusted;

    /** Replaced and not cleared, so that a test from before a loss adds to the old map. */
    private volatile Map<InstanceAddress, Result> results = new ConcurrentHashMap<>();

    /**
     * Creates an object that has tested nothing.
     *
     * @param tests tests an address
     * @param trusted matches the addresses that must not lose their calls because of a test
     */
    ChannelReach(Function<InstanceAddress, CompletableFuture<Result>> tests, Predicate<InstanceAddress> trusted) {
        this.tests = tests;
        this.trusted = trusted;
    }

    /** Trusts the instances that cannot be tested, and all if the settings say that refused connections do not count. */
    static ChannelReach of(ConnectionTests tests, GossipProperties.Loadbalancer settings) {
        boolean refusalsCount = settings.retryRefused() || settings.learnFromCalls();
        return new ChannelReach(tests::test, address -> !refusalsCount || !tests.mayTest(address));
    }

    void lostConnection() {
        results = new ConcurrentHashMap<>();
    }

    /** Whether one of the instances is trusted, or has a matching result that still holds. */
    boolean knowsAny(List<ServiceInstance> instances, Predicate<Result> matching) {
        return instances.stream().map(ChannelReach::addressOf).anyMatch(address -> {
            Result result = results.get(address);
            return trusted.test(address) || (result != null && matching.test(result));
        });
    }

    /** Blocks for up to half a second. */
    boolean refuses(ServiceInstance instance) {
        return !trusted.test(addressOf(instance)) && test(instance).join() == Result.REFUSED;
    }

    /** Completes normally within half a second. */
    CompletableFuture<Result> test(ServiceInstance instance) {
        InstanceAddress address = addressOf(instance);
        Map<InstanceAddress, Result> current = results;
        return tests.apply(address).thenApply(result -> {
            current.put(address, result);
            return result;
        });
    }

    private static InstanceAddress addressOf(ServiceInstance instance) {
        return new InstanceAddress(instance.getHost(), GossipNameResolver.port(instance.getMetadata()));
    }
}
