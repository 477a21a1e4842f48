package io.gossip.spring.boot.loadbalancer.internal.choice;

import io.gossip.spring.boot.loadbalancer.internal.ListCache;
import io.gossip.spring.boot.loadbalancer.internal.ZoneShares;
import io.gossip.spring.boot.loadbalancer.internal.Zones;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.cloud.client.ServiceInstance;

/**
 * Gives each zone its {@linkplain ZoneShares share} of the calls, and lets its instances take turns. Each zone has
 * {@linkplain WeightedRoundRobin turns} of its own, because one counter for lists of different sizes would favour some
 * instances.
 *
 * <p>A sick instance still counts for its zone, because it needs its turns for trials. The calls that are moved away
 * from it go to the healthy instances of all zones.
 */
final class ZoneRoundRobin {

    private final Zones zones;
    private final Supplier<WeightedRoundRobin> newTurns;
    private final ListCache<ZoneShares> shares;
    private final Map<Integer, WeightedRoundRobin> byPlace = new ConcurrentHashMap<>();
    private final AtomicLong calls;

    /** @param first the number of the first call, which should differ between callers */
    ZoneRoundRobin(Zones zones, Supplier<WeightedRoundRobin> newTurns, long first) {
        WeightedRoundRobin any = newTurns.get();
        this.zones = zones;
        this.newTurns = newTurns;
        this.shares = new ListCache<>(instances -> zones.shares(instances, any::shareOf));
        this.calls = new AtomicLong(first);
    }

    ZoneShares sharesAmong(List<ServiceInstance> instances) {
        return shares.in(zones.callers(), instances);
    }

    /** Null if no instance accepts in the zone whose turn it is. */
    @Nullable
    ServiceInstance next(ZoneShares among, Predicate<ServiceInstance> accepts) {
        int place = among.placeFor(calls.getAndIncrement());
        WeightedRoundRobin known = byPlace.get(place);
        WeightedRoundRobin turns = known != null ? known : byPlace.computeIfAbsent(place, unknown -> newTurns.get());
        return turns.next(among.zones().get(place).instances(), accepts);
    }
}
