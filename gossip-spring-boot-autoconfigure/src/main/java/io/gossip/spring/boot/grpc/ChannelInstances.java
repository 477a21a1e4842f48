package io.gossip.spring.boot.grpc;

import io.gossip.spring.boot.GossipProperties;
import io.gossip.spring.boot.discovery.PreferredInstances;
import io.gossip.spring.boot.internal.Outcome;
import io.gossip.spring.boot.loadbalancer.internal.BalancedService;
import io.gossip.spring.boot.loadbalancer.internal.Failover;
import io.gossip.spring.boot.loadbalancer.internal.InstanceAddress;
import io.gossip.spring.boot.loadbalancer.internal.Keys;
import io.gossip.spring.boot.loadbalancer.internal.Zones;
import io.gossip.spring.boot.loadbalancer.internal.sickness.Judge;
import io.gossip.spring.boot.loadbalancer.internal.sickness.Ruling;
import io.gossip.spring.boot.loadbalancer.internal.sickness.Trouble;
import io.grpc.EquivalentAddressGroup;
import io.grpc.Metadata;
import java.net.SocketAddress;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.cloud.client.ServiceInstance;

/**
 * Chooses the instances whose addresses one gRPC channel gets, by the rules of a {@link BalancedService}. The channel's
 * own policy distributes the calls among them. So a sick instance is left out while it rests, and has its whole share
 * until its calls show that it needs another rest. With keys or bounded zones, that policy is the {@link RoutingPolicy}.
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
     * @param routes what the {@link RoutingPolicy} needs
     */
    record Choice(
            List<ServiceInstance> instances,
            List<EquivalentAddressGroup> addresses,
            boolean leavesOutSome,
            ChannelRoutes routes) {}

    private final BalancedService service;
    private final Judge<InstanceAddress> judge;
    private final Metadata.@Nullable Key<String> keyHeader;
    private final AtomicInteger turns = new AtomicInteger();

    private Map<ServiceInstance, EquivalentAddressGroup> addresses = Map.of();
    private Map<ServiceInstance, EquivalentAddressGroup> reserve = Map.of();
    private volatile List<ServiceInstance> all = List.of();
    private volatile Map<SocketAddress, ServiceInstance> byAddress = Map.of();
    private volatile Set<InstanceAddress> leftOut = Set.of();
    private volatile boolean spreading;
    private volatile @Nullable Failover failover;

    ChannelInstances(String service, GossipProperties.Loadbalancer settings, Zones zones, LongSupplier nanoTime) {
        this.judge = new Judge<>(nanoTime, () -> ThreadLocalRandom.current().nextDouble());
        this.service = new BalancedService(service + BalancedService.GRPC, settings, null, () -> all, judge, zones);
        this.service.startMovingCalls();
        String header = this.service.keyHeader();
        this.keyHeader = header == null ? null : Metadata.Key.of(header, Metadata.ASCII_STRING_MARSHALLER);
    }

    Zones zones() {
        return service.zones();
    }

    /** Whether the settings ask for more than round robin. */
    boolean isRouted() {
        return keyHeader != null || zones().isBounded();
    }

    /** The key of a call; null if it has none. Of several values the first counts, as in HTTP. */
    @Nullable
    String keyOf(Metadata call) {
        Iterable<String> values = keyHeader == null ? null : call.getAll(keyHeader);
        return values == null ? null : Keys.in(values.iterator().next());
    }

    /**
     * Replaces the instances to choose from.
     *
     * @param reserve the service's own instances if the others are those of its fallback; empty otherwise
     */
    void list(
            Map<ServiceInstance, EquivalentAddressGroup> addresses,
            Map<ServiceInstance, EquivalentAddressGroup> reserve) {
        Map<SocketAddress, ServiceInstance> index = new HashMap<>();
        addresses.forEach((instance, group) -> group.getAddresses().forEach(address -> index.put(address, instance)));
        this.addresses = addresses;
        this.reserve = reserve;
        all = List.copyOf(addresses.keySet());
        byAddress = index;
    }

    /** @param failover counts the calls while the instances are those of the fallback; null otherwise */
    void countCallsIn(@Nullable Failover failover) {
        this.failover = failover;
    }

    Choice choose() {
        service.refresh();
        Set<InstanceAddress> resting = resting();
        leftOut = resting;
        List<ServiceInstance> chosen = service.alive()
                .withUnwell(any -> service.isDrained(any) || resting.contains(InstanceAddress.of(any)))
                .best(all);
        spreading = spreads();
        return choiceOf(chosen, addresses, spreading);
    }

    /** The choice that leaves it to gRPC to find an instance that accepts connections. */
    Choice chooseAll() {
        return choiceOf(all, addresses, spreading);
    }

    /** Whether a choice lacks a listed instance, or one of the reserve. */
    boolean restricts(Choice choice) {
        return choice.leavesOutSome() || !choice.addresses().containsAll(reserve.values());
    }

    /**
     * Adds all other instances to a choice. Calls must reach the chosen ones once these work again, so they stay first for
     * {@code pick_first}, and zones do not apply.
     */
    Choice widen(Choice choice) {
        Map<ServiceInstance, EquivalentAddressGroup> known = new LinkedHashMap<>(addresses);
        known.putAll(reserve);
        return choiceOf(
                Stream.concat(choice.instances().stream(), known.keySet().stream())
                        .distinct()
                        .toList(),
                known,
                true);
    }

    private Choice choiceOf(
            List<ServiceInstance> chosen,
            Map<ServiceInstance, EquivalentAddressGroup> addresses,
            boolean ignoresZones) {
        List<ServiceInstance> owners = keyHeader == null ? List.of() : List.copyOf(addresses.keySet());
        return new Choice(
                chosen,
                chosen.stream()
                        .map(instance -> Objects.requireNonNull(addresses.get(instance)))
                        .distinct()
                        .toList(),
                chosen.size() < all.size(),
                new ChannelRoutes(
                        this,
                        addresses,
                        owners,
                        owners.stream().filter(PreferredInstances::isSuspected).toList(),
                        chosen,
                        zones().isBounded() && !ignoresZones ? zones().callers() : null));
    }

    /**
     * Records that a call begins. The order of turns is fixed, and may give one instance all calls of a method, so
     * instances are compared only if they get the same methods. A call with a key speaks against no instance.
     */
    void started(SocketAddress socket, String method, Metadata headers, Object call) {
        ServiceInstance instance = byAddress.get(socket);
        List<ServiceInstance> listed = all;
        if (instance == null || listed.isEmpty()) {
            return;
        }
        zones().called(instance);
        Failover counter = failover;
        if (counter != null) {
            counter.countCall();
        }
        if (keyOf(headers) != null) {
            return;
        }
        InstanceAddress address = InstanceAddress.of(instance);
        judge.offered(address, method.hashCode(), zones().isBounded() && zones().isElsewhere(instance));
        judge.started(address, call);
        Ruling<InstanceAddress> ruling = judge.ruling();
        InstanceAddress turn = InstanceAddress.of(listed.get(Math.floorMod(turns.getAndIncrement(), listed.size())));
        Trouble trouble = ruling.avoided().get(turn);
        if (trouble != null && leftOut.contains(turn)) {
            judge.moved(trouble, turn, address, 1);
        }
        if (ruling.spreads() && !zones().isBounded()) {
            judge.foundNoOtherZone();
        }
    }

    /** Records that a call has ended, and returns whether the choice may now be another one. */
    boolean ended(Object call, Outcome outcome) {
        service.ended(call, outcome);
        return !resting().equals(leftOut) || spreads() != spreading;
    }

    /** Whether calls ignore the zones for a while, because the own zone fails as a whole. */
    private boolean spreads() {
        return zones().isBounded() && judge.ruling().spreads();
    }

    private Set<InstanceAddress> resting() {
        Set<InstanceAddress> avoided = judge.ruling().avoided().keySet();
        return avoided.isEmpty()
                ? avoided
                : avoided.stream().filter(judge::rests).collect(Collectors.toSet());
    }
}
