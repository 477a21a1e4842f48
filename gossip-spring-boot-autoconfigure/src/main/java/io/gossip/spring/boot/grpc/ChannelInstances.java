package io.gossip.spring.boot.grpc;

import io.gossip.spring.boot.GossipProperties;
import io.gossip.spring.boot.internal.SelfReport;
import io.gossip.spring.boot.loadbalancer.internal.Address;
import io.gossip.spring.boot.loadbalancer.internal.BalancedService;
import io.gossip.spring.boot.loadbalancer.internal.Outcome;
import io.grpc.EquivalentAddressGroup;
import java.net.SocketAddress;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.cloud.client.ServiceInstance;

/**
 * Chooses the instances whose addresses one gRPC channel gets, by the rules of a {@link BalancedService}. The channel's
 * own policy distributes the calls among them. So an instance is on trial not for one call, but until one has ended.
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
    private final Set<Address> onTrial = ConcurrentHashMap.newKeySet();

    private Map<ServiceInstance, EquivalentAddressGroup> addresses = Map.of();
    private volatile List<ServiceInstance> all = List.of();
    private volatile Map<SocketAddress, ServiceInstance> byAddress = Map.of();
    private volatile long versionOfChoice;

    ChannelInstances(String service, GossipProperties.Loadbalancer settings, LongSupplier nanoTime) {
        this.service = new BalancedService(service + " (gRPC)", settings, () -> all, nanoTime);
    }

    /** Replaces the instances to choose from. */
    void list(Map<ServiceInstance, EquivalentAddressGroup> addresses) {
        Map<SocketAddress, ServiceInstance> index = new HashMap<>();
        addresses.forEach((instance, group) -> group.getAddresses().forEach(address -> index.put(address, instance)));
        this.addresses = addresses;
        all = List.copyOf(addresses.keySet());
        byAddress = index;
        onTrial.retainAll(all.stream().map(Address::of).collect(Collectors.toSet()));
    }

    Choice choose() {
        service.refresh();
        List<ServiceInstance> offered = service.rankingOfSuppliers().best(all);
        List<ServiceInstance> chosen = new ArrayList<>();
        for (ServiceInstance instance : offered) {
            if (onTrial.contains(Address.of(instance))) {
                chosen.add(instance);
            } else if (service.admits(instance, offered, true, false)) {
                chosen.add(instance);
                if (service.isSick(instance)) {
                    onTrial.add(Address.of(instance));
                }
            }
        }
        if (chosen.isEmpty()) {
            chosen.addAll(service.ranking().best(all));
        }
        versionOfChoice = service.refresh();
        return new Choice(
                chosen,
                chosen.stream()
                        .map(instance -> Objects.requireNonNull(addresses.get(instance)))
                        .distinct()
                        .toList(),
                chosen.size() < all.size());
    }

    /** Records that a call begins, and returns its instance; null if that is no longer listed. */
    @Nullable
    ServiceInstance started(SocketAddress address, Object call) {
        ServiceInstance instance = byAddress.get(address);
        if (instance != null) {
            service.started(instance, call);
        }
        return instance;
    }

    /** Records that a call has ended, and returns whether the choice may now be another one. */
    boolean ended(ServiceInstance instance, Object call, Outcome outcome) {
        service.ended(instance, call, outcome);
        return onTrial.remove(Address.of(instance))
                || (outcome == Outcome.FAILED && SelfReport.isFailing(instance))
                || service.refresh() != versionOfChoice;
    }
}
