package io.gossip.spring.boot.loadbalancer.internal;

import io.gossip.internal.ProcessWatch;
import io.gossip.spring.boot.GossipProperties.Loadbalancer;
import io.gossip.spring.boot.discovery.GossipServiceInstance;
import io.gossip.spring.boot.loadbalancer.internal.ConnectionTests.Result;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.springframework.cloud.client.ServiceInstance;

/** The ports, processes and clock that a {@link Connectivity} sees. Ports refuse connections unless told otherwise. */
public final class FakeHosts implements ProcessWatch {

    public static final String KEY_HEADER = "X-Key";

    public final Set<Integer> accepting = new HashSet<>();
    public final Set<Integer> silent = new HashSet<>();
    public final List<Integer> tested = new ArrayList<>();
    public final Set<String> watched = new HashSet<>();
    public final Set<String> running = new HashSet<>();
    public final Set<String> killed = new HashSet<>();
    private long version;
    private long nanos = Long.MAX_VALUE - 1; // System.nanoTime() may overflow

    /** An instance that the member "node-PORT" offers. */
    public static ServiceInstance instance(int port, Map<String, String> metadata) {
        return new GossipServiceInstance(new io.gossip.discovery.ServiceInstance(
                "i" + port, "inventory", "127.0.0.1", port, false, metadata, "node-" + port));
    }

    public static ServiceInstance suspected(int port) {
        return new GossipServiceInstance(new io.gossip.discovery.ServiceInstance(
                "i" + port, "inventory", "127.0.0.1", port, false, Map.of(), "node-" + port, true));
    }

    public static ServiceInstance instance(int port) {
        return instance(port, Map.of());
    }

    public Connectivity connectivity(boolean avoids) {
        return new Connectivity(avoids, this, this::test, () -> nanos);
    }

    /** The service "inventory" with these members, a header for keys, and otherwise the default settings unless it uses weights. */
    public BalancedService service(
            Connectivity connectivity, boolean useWeights, Supplier<List<ServiceInstance>> members) {
        Loadbalancer settings = new Loadbalancer(
                true, true, true, true, useWeights, List.of(), null, Map.of("inventory", KEY_HEADER), Map.of());
        return new BalancedServices(
                        settings, name -> members.get(), Map::of, () -> nanos, new SplittableRandom(1)::nextDouble)
                .http("inventory", connectivity, () -> null);
    }

    public long nanoTime() {
        return nanos;
    }

    public void pass(Duration time) {
        nanos += time.toNanos();
    }

    private CompletableFuture<Result> test(InstanceAddress address) {
        tested.add(address.port());
        return CompletableFuture.completedFuture(
                accepting.contains(address.port())
                        ? Result.ACCEPTED
                        : silent.contains(address.port()) ? Result.UNKNOWN : Result.REFUSED);
    }

    @Override
    public void keep(String member) {
        watched.add(member);
    }

    @Override
    public boolean isOpen(String member) {
        return running.contains(member);
    }

    @Override
    public boolean isGone(String member) {
        return killed.contains(member);
    }

    /** Always new, because tests change the set directly. */
    @Override
    public long version() {
        return ++version;
    }
}
