package io.gossip.discovery;

import io.gossip.discovery.internal.ProxiedInstance;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * The offers for one service, and the instances that callers see.
 *
 * @param offers in the order of the members
 */
record Service(String name, List<Offer> offers, List<ServiceInstance> instances) {

    private record Endpoint(String host, int port) {}

    static Service empty(String name) {
        return new Service(name, List.of(), List.of());
    }

    /**
     * Replaces the offers of some members. Instances that do not change stay the same objects, and so does their list.
     *
     * @param added in the order of the members
     */
    Service replace(Set<String> members, List<Offer> added) {
        List<Offer> next = new ArrayList<>(offers.size() + added.size());
        int taken = 0;
        for (Offer offer : offers) {
            String member = offer.source().member();
            while (taken < added.size() && added.get(taken).source().member().compareTo(member) < 0) {
                next.add(added.get(taken++));
            }
            if (!members.contains(member)) {
                next.add(offer);
            }
        }
        next.addAll(added.subList(taken, added.size()));
        List<ServiceInstance> listed = list(next, false);
        if (listed.stream().allMatch(ServiceInstance::suspected)) {
            listed = list(next, true);
        }
        return new Service(name, next, areSame(listed, instances) ? instances : List.copyOf(listed));
    }

    private List<ServiceInstance> list(List<Offer> all, boolean withLost) {
        List<ServiceInstance> listed = new ArrayList<>(all.size());
        List<ServiceInstance> lost = new ArrayList<>();
        List<Offer.Proxied> proxied = new ArrayList<>();
        for (Offer offer : all) {
            if (withLost || !offer.source().lost()) {
                if (offer instanceof Offer.Own own) {
                    (own.source().lost() ? lost : listed).add(own.instance());
                } else if (offer instanceof Offer.Proxied copy) {
                    proxied.add(copy);
                }
            }
        }
        listed.addAll(lost);
        if (!proxied.isEmpty()) {
            addProxied(proxied, listed);
        }
        return listed;
    }

    /** Adds each instance once, however many members offer it, unless its process is a member too. */
    private void addProxied(List<Offer.Proxied> copies, List<ServiceInstance> listed) {
        Map<String, ProxiedInstance> latest = new TreeMap<>();
        Set<String> unsuspected = new HashSet<>();
        for (Offer.Proxied copy : copies) {
            latest.merge(copy.instance().id(), copy.instance(), ProxiedInstance::orLater);
            if (!copy.source().suspected()) {
                unsuspected.add(copy.instance().id());
            }
        }
        Set<Endpoint> members = new HashSet<>();
        for (ServiceInstance own : listed) {
            members.add(new Endpoint(own.host(), own.port()));
            latest.remove(own.instanceId());
        }
        Map<String, ServiceInstance> before = new HashMap<>();
        instances.forEach(instance -> before.put(instance.instanceId(), instance));
        latest.forEach((id, one) -> {
            if (one.status().equals(ProxiedInstance.UP)
                    && !members.contains(new Endpoint(one.host(), one.port()))
                    && !members.contains(new Endpoint(one.ip(), one.port()))) {
                ServiceInstance now = new ServiceInstance(
                        id, name, one.host(), one.port(), one.secure(), one.metadata(), "", !unsuspected.contains(id));
                ServiceInstance known = before.get(id);
                listed.add(known != null && isSame(known, now) ? known : now);
            }
        });
    }

    /** Unlike equality, this compares whether the instances are suspected. */
    @SuppressWarnings("ReferenceEquality") // a shortcut
    static boolean areSame(List<ServiceInstance> some, List<ServiceInstance> others) {
        boolean same = some.size() == others.size();
        for (int i = 0; same && some != others && i < some.size(); i++) {
            same = isSame(some.get(i), others.get(i));
        }
        return same;
    }

    private static boolean isSame(ServiceInstance one, ServiceInstance other) {
        return one.suspected() == other.suspected() && one.equals(other);
    }
}
