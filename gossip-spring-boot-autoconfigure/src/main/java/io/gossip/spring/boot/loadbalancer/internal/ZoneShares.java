package io.gossip.spring.boot.loadbalancer.internal;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.ToDoubleFunction;
import org.springframework.cloud.client.ServiceInstance;

/**
 * Divides the calls of one caller among the zones, so that no instance gets more than a multiple of the average. Each
 * zone keeps as many of its own calls as that bound allows. The rest goes to the zones whose instances would get less
 * than the average, in proportion to what they lack. All callers calculate the same, so they need no message.
 *
 * <p>Let {@code c} be a zone's share of the calling service's instances, and {@code u} its share of the called
 * service's capacity. The zone keeps {@code min(c, bound * u)} of all calls. The other zones are filled up to the
 * average at most, so the bound holds for each calling service, and therefore for their sum. Capacity includes
 * warm-ups, and weights if the caller uses them. Instances without a zone form one more zone, which has no callers.
 *
 * <p>The catalog says where the callers are. Rates of calls are not gossiped, because the tags would change all the
 * time. So the rule assumes that the callers are equally busy, and a zone gets more than the bound if one of them makes
 * most of the calls.
 *
 * <p>The preference does not switch off at some size or imbalance, because users find that unpredictable. The strict
 * preference suits zones that are distant sites, where a call to another zone is worse than a busy instance.
 */
public final class ZoneShares {

    /** 2^64 divided by the golden ratio. Its multiples are spread more evenly than random numbers, even a few of them. */
    private static final long GOLDEN = 0x9e3779b97f4a7c15L;

    /**
     * One zone of the called service.
     *
     * @param name empty for the instances that name none
     * @param capacity its share of the service's capacity
     * @param calls the share of all calls that are made there
     */
    public record Zone(String name, List<ServiceInstance> instances, double capacity, double calls) {}

    private final List<Zone> zones = new ArrayList<>();

    /** The share of this caller's calls for each zone. */
    private final double[] shares;

    private final int own;

    /**
     * @param instances not empty
     * @param capacity the calls that an instance should get, in relation to the others
     * @param bound 1 or more
     */
    public ZoneShares(
            List<ServiceInstance> instances,
            ToDoubleFunction<ServiceInstance> capacity,
            Callers callers,
            double bound) {
        Map<String, List<ServiceInstance>> byZone = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        instances.forEach(any ->
                byZone.computeIfAbsent(zoneOf(any), first -> new ArrayList<>()).add(any));
        ToDoubleFunction<ServiceInstance> size =
                instances.stream().anyMatch(any -> capacity.applyAsDouble(any) > 0) ? capacity : any -> 1;
        double total = instances.stream().mapToDouble(size).sum();
        Map<String, Double> calls = callers.shares();
        int ownPlace = -1;
        for (Map.Entry<String, List<ServiceInstance>> zone : byZone.entrySet()) {
            double part = zone.getValue().stream().mapToDouble(size).sum() / total;
            if (part > 0) {
                ownPlace = zone.getKey().equalsIgnoreCase(callers.ownZone()) ? zones.size() : ownPlace;
                zones.add(new Zone(zone.getKey(), zone.getValue(), part, calls.getOrDefault(zone.getKey(), 0.0)));
            }
        }
        own = ownPlace;
        shares = divide(bound);
    }

    /** The zone of an instance; empty if it names none. */
    public static String zoneOf(ServiceInstance instance) {
        Map<String, String> metadata = instance.getMetadata();
        String zone = metadata == null ? null : metadata.get("zone");
        return zone != null ? zone : "";
    }

    private double[] divide(double bound) {
        double stays = own < 0 ? 0 : Math.min(1, bound * zones.get(own).capacity / zones.get(own).calls);
        double room = zones.stream().mapToDouble(ZoneShares::roomIn).sum();
        double[] parts = new double[zones.size()];
        for (int i = 0; i < parts.length; i++) {
            // If no zone has room, only a rounding error is left to divide.
            parts[i] = (i == own ? stays : 0) + (room > 0 ? (1 - stays) * roomIn(zones.get(i)) / room : 0);
        }
        return parts;
    }

    private static double roomIn(Zone zone) {
        return Math.max(0, zone.capacity - zone.calls);
    }

    /** The zones that can take calls, sorted by name. */
    public List<Zone> zones() {
        return zones;
    }

    /** The place in {@link #zones} of the zone that gets a call. Consecutive numbers give each zone its share. */
    public int placeFor(long call) {
        double position = (double) ((call * GOLDEN) >>> 11) * 0x1p-53;
        for (int i = 0; i < shares.length; i++) {
            position -= shares[i];
            if (position < 0) {
                return i;
            }
        }
        return Math.max(own, 0);
    }

    /** Whether an instance is outside the caller's zone, although that zone can take calls. */
    public boolean isRemote(ServiceInstance instance) {
        return own >= 0 && !zoneOf(instance).equalsIgnoreCase(zones.get(own).name);
    }

    /** The calls of a zone's instances as a multiple of the average, if calls leave only zones without instances. */
    double strictLoadOf(Zone zone) {
        return zone.calls / zone.capacity
                + (1 - zones.stream().mapToDouble(Zone::calls).sum());
    }
}
