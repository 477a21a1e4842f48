package io.gossip.spring.boot.grpc;

import io.gossip.discovery.internal.Rendezvous;
import io.gossip.spring.boot.loadbalancer.internal.Callers;
import io.gossip.spring.boot.loadbalancer.internal.Keys;
import io.gossip.spring.boot.loadbalancer.internal.ZoneShares;
import io.grpc.Attributes;
import io.grpc.ConnectivityState;
import io.grpc.EquivalentAddressGroup;
import io.grpc.Metadata;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.cloud.client.ServiceInstance;

/**
 * Where the calls of a gRPC channel go. The name resolver hands this to the {@link RoutingPolicy} whenever it differs
 * from the last one.
 *
 * @param channel the choice that these routes come from
 * @param addresses those of all instances
 * @param owners the instances that may own keys, including those that this caller finds sick
 * @param suspected those among them that the cluster suspects, which their equality ignores
 * @param inTurn the instances for calls without a key
 * @param callers null if calls without a key ignore zones
 */
record ChannelRoutes(
        ChannelInstances channel,
        Map<ServiceInstance, EquivalentAddressGroup> addresses,
        List<ServiceInstance> owners,
        List<ServiceInstance> suspected,
        List<ServiceInstance> inTurn,
        @Nullable Callers callers) {

    static final Attributes.Key<ChannelRoutes> KEY = Attributes.Key.create(ChannelRoutes.class.getName());

    /** gRPC adds this to the metadata of a retry, and of a hedged attempt. */
    private static final Metadata.Key<String> EARLIER_ATTEMPTS =
            Metadata.Key.of("grpc-previous-rpc-attempts", Metadata.ASCII_STRING_MARSHALLER);

    private static final Pattern COUNT = Pattern.compile("\\d{1,2}");

    EquivalentAddressGroup addressOf(ServiceInstance instance) {
        return Objects.requireNonNull(addresses.get(instance));
    }

    /**
     * Prepares the choice of an instance for each call, by its metadata. A key waits while its owner is being connected,
     * or the first calls would all go to the instance that answers first. Other calls take the connections that are ready.
     *
     * @param states tells the state of the connection to an instance at this moment
     * @param overdue matches the instances whose connection takes so long that keys no longer wait for it
     */
    Function<Metadata, ServiceInstance> choice(
            Function<ServiceInstance, ConnectivityState> states, Predicate<ServiceInstance> overdue) {
        Supplier<ServiceInstance> turns = turns(connected(states));
        Predicate<ServiceInstance> reachable = owners.stream()
                .filter(any -> states.apply(any) != ConnectivityState.TRANSIENT_FAILURE && !overdue.test(any))
                .collect(Collectors.toSet())::contains;
        Predicate<ServiceInstance> substitutes =
                inTurn.stream().filter(reachable).collect(Collectors.toSet())::contains;
        Rendezvous<ServiceInstance> byKey = Keys.owners(owners, addresses.keySet());
        return metadata -> {
            String key = channel.keyOf(metadata);
            if (key == null) {
                return turns.get();
            }
            ServiceInstance owner = byKey.owner(key, reachable);
            if (owner == null) {
                return turns.get();
            }
            int earlier = earlierAttempts(metadata);
            return earlier == 0 ? owner : substitute(byKey, key, owner, substitutes, earlier);
        };
    }

    /** Each further attempt of a call goes to the next substitute, and after the last one to the owner again. */
    private static ServiceInstance substitute(
            Rendezvous<ServiceInstance> byKey,
            String key,
            ServiceInstance owner,
            Predicate<ServiceInstance> usable,
            int earlier) {
        List<ServiceInstance> ranked = new ArrayList<>();
        for (ServiceInstance next = owner;
                next != null && ranked.size() <= earlier;
                next = byKey.owner(key, any -> usable.test(any) && !ranked.contains(any))) {
            ranked.add(next);
        }
        return ranked.get(earlier % ranked.size());
    }

    /** An application may pass on the metadata of its own caller, so the value can be any text. */
    private static int earlierAttempts(Metadata call) {
        String count = call.get(EARLIER_ATTEMPTS);
        return count != null && COUNT.matcher(count).matches() ? Integer.parseInt(count) : 0;
    }

    /** Those that are ready, or else those that may soon be, or else all, so that a call learns why it fails. */
    private List<ServiceInstance> connected(Function<ServiceInstance, ConnectivityState> states) {
        return Stream.of(ConnectivityState.READY, ConnectivityState.CONNECTING, ConnectivityState.IDLE)
                .map(state -> inTurn.stream()
                        .filter(any -> states.apply(any) == state)
                        .toList())
                .filter(some -> !some.isEmpty())
                .findFirst()
                .orElse(inTurn);
    }

    private Supplier<ServiceInstance> turns(List<ServiceInstance> instances) {
        if (callers == null) {
            return roundRobin(instances);
        }
        ZoneShares shares = channel.zones().shares(instances, any -> 1);
        List<Supplier<ServiceInstance>> byPlace = shares.zones().stream()
                .map(zone -> roundRobin(zone.instances()))
                .toList();
        AtomicLong calls = counter();
        return () -> byPlace.get(shares.placeFor(calls.getAndIncrement())).get();
    }

    private static Supplier<ServiceInstance> roundRobin(List<ServiceInstance> instances) {
        AtomicLong calls = counter();
        return () -> instances.get(Math.floorMod(calls.getAndIncrement(), instances.size()));
    }

    /** Begins anywhere, so that frequent changes favour no instance. */
    private static AtomicLong counter() {
        return new AtomicLong(ThreadLocalRandom.current().nextInt());
    }
}
