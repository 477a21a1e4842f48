package io.gossip.spring.boot.loadbalancer.internal;

import java.util.Map;
import java.util.TreeMap;

/**
 * Where the calls of this application's service come from.
 *
 * @param ownZone the zone of this instance
 * @param instances how many instances its service has in each zone; empty if it offers no service
 */
public record Callers(String ownZone, Map<String, Integer> instances) {

    /**
     * Each zone's share of the calls, if all callers are equally busy. A caller that knows of no instance in its own zone
     * counts as the only one, which errs towards even load. The names ignore case.
     */
    Map<String, Double> shares() {
        Map<String, Double> shares = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        double all = instances.values().stream().mapToInt(Integer::intValue).sum();
        instances.forEach((zone, count) -> shares.merge(zone, count / all, Double::sum));
        if (!shares.containsKey(ownZone)) {
            shares.clear();
            shares.put(ownZone, 1.0);
        }
        return shares;
    }
}
