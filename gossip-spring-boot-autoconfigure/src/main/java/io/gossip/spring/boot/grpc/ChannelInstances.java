package io.gossip.spring.boot.grpc;

import io.gossip.spring.boot.GossipProperties;
import io.gossip.spring.boot.internal.Outcome;
import io.gossip.spring.boot.loadbalancer.internal.InstanceAddress;
import io.gossip.spring.boot.loadbalancer.internal.BalancedService;
import io.gossip.spring.boot.loadbalancer.internal.sickness.Judge;
import io.gossip.spring.boot.loadbalancer.internal.sickness.Ruling;
import io.gossip.spring.boot.loadbalancer.internal.sickness.Trouble;
import io.grpc.EquivalentAddressGroup;
import java.net.SocketAddress;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import org.springframework.cloud.client.ServiceInstance;

/**
 * Chooses the instances whose addresses one gRPC channel gets, by the rules of a {@link BalancedService}. The channel's
 * own policy distributes the calls among them. So a sick instance is left out while it rests, and has its whole share
 * until its calls show that it needs another rest.
 *
 * <p>Calls are recorded on any thread; everything else runs in the channel's synchronization context.
 */
final class ChannelInstances {

    /**
     * The instances to call.
     *
     * @param instances empty only if none is listed
     * @param addresses their addresses
     * @param leavesOutSome whether there are more, so that the choice may change as time passes
     */
    record Choice(List<ServiceInstance> instances, List<EquivalentAddressGroup> addresses, boolean leavesOutSome) {}

    private final BalancedService service;
    private final Judge<InstanceAddress> judge;
    private final AtomicInteger turns = new AtomicInteger();

    private Map<ServiceInstance, EquivalentAddressGroup> addresses = Map.of();
    private volatile List<ServiceInstance> all = List.of();
    private volatile Map<SocketAddress, InstanceAddress> byAddress = Map.of();
    private volatile Set<InstanceAddress> leftOut = Set.of();

    ChannelInstances(String service, GossipProperties.Loadbalancer settings, LongSupplier nanoTime) {
        this.judge = new Judge<>(nanoTime, () -> ThreadLocalRandom.current().nextDouble());
        this.service = new BalancedService(service + BalancedService.GRPC, settings, null, () -> all, judge);
        this.service.startMovingCalls();
    }

    /** Replaces the instances to choose from. */
    void list(Map<ServiceInstance, EquivalentAddressGroup> addresses) {
        Map<SocketAddress, InstanceAddress> index = new HashMap<>();
        addresses.forEach(
                (instance, group) -> group.getAddresses().forEach(address -> index.put(address, InstanceAddress.of(instance))));
        this.addresses = addresses;
        all = List.copyOf(addresses.keySet());
        byAddress = index;
    }

    Choice choose() {
        service.refresh();
        Set<InstanceAddress> resting = resting();
        leftOut = resting;
        List<ServiceInstance> chosen = service.alive()
                .withUnwell(any -> service.isDrained(any) || resting.contains(InstanceAddress.of(any)))
                .best(all);
        return new Choice(
                chosen,
                chosen.stream()
                        .map(instance -> Objects.requireNonNull(addresses.get(instance)))
                        .distinct()
                        .toList(),
                chosen.size() < all.size());
    }

    /**
     * Records that a call begins. The order of turns is fixed, and may give one instance all calls of a method, so
     * instances are compared only if they get the same methods.
     */
    void started(SocketAddress socket, String method, Object call) {
        InstanceAddress address = byAddress.get(socket);
        List<ServiceInstance> listed = all;
        if (address == null || listed.isEmpty()) {
            return;
        }
        judge.offered(address, method.hashCode());
        judge.started(address, call);
        Ruling<InstanceAddress> ruling = judge.ruling();
        InstanceAddress turn = InstanceAddress.of(listed.get(Math.floorMod(turns.getAndIncrement(), listed.size())));
        Trouble trouble = ruling.avoided().get(turn);
        if (trouble != null && leftOut.contains(turn)) {
            judge.moved(trouble, turn, address, 1);
        }
        if (ruling.spreads()) {
            judge.foundNoOtherZone();
        }
    }

    /** Records that a call has ended, and returns whether the choice may now be another one. */
    boolean ended(Object call, Outcome outcome) {
        service.ended(call, outcome);
        return !resting().equals(leftOut);
    }

    private Set<InstanceAddress> resting() {
        Set<InstanceAddress> avoided = judge.ruling().avoided().keySet();
        return avoided.isEmpty()
                ? avoided
                : avoided.stream().filter(judge::rests).collect(Collectors.toSet());
    }
}
