package io.gossip.discovery;

import io.gossip.runtime.NamedList;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Collects the changes of some members, and computes only those services again that they concern. */
final class CatalogUpdate {

    /**
     * The state after an update.
     *
     * @param services may have changed although the catalog has not: callers do not see every offer
     */
    record Result(NamedList<Service> services, Catalog catalog) {}

    private record Change(Set<String> members, List<Offer> added) {}

    private final NamedList<Service> services;
    private final Catalog catalog;
    private final Map<String, Change> changes = new HashMap<>();

    CatalogUpdate(NamedList<Service> services, Catalog catalog) {
        this.services = services;
        this.catalog = catalog;
    }

    /** Notes what a member has offered, and offers now. Must be called in the order of the members. */
    void replace(String member, List<Offer> before, List<Offer> now) {
        Map<String, List<Offer>> old = before.stream().collect(Collectors.groupingBy(Offer::service));
        now.stream().collect(Collectors.groupingBy(Offer::service)).forEach((service, offers) -> {
            if (!offers.equals(old.remove(service))) {
                change(service, member).added.addAll(offers);
            }
        });
        old.keySet().forEach(service -> change(service, member));
    }

    private Change change(String service, String member) {
        Change change = changes.computeIfAbsent(service, name -> new Change(new HashSet<>(), new ArrayList<>()));
        change.members.add(member);
        return change;
    }

    @SuppressWarnings("ReferenceEquality") // a service keeps its list of instances until they change
    Result apply() {
        NamedList<Service> next = services;
        boolean instancesChanged = false;
        boolean namesChanged = false;
        for (Map.Entry<String, Change> change : changes.entrySet()) {
            String name = change.getKey();
            Service known = services.find(name);
            Service before = known != null ? known : Service.empty(name);
            Service now = before.replace(change.getValue().members, change.getValue().added);
            next = now.offers().isEmpty() ? next.without(name) : next.with(now);
            instancesChanged |= now.instances() != before.instances();
            namesChanged |= now.instances().isEmpty() != before.instances().isEmpty();
        }
        if (!instancesChanged) {
            return new Result(next, catalog);
        }
        List<String> names = namesChanged ? namesIn(next) : catalog.services();
        return new Result(next, names.isEmpty() ? Catalog.EMPTY : new Catalog(next, names));
    }

    private static List<String> namesIn(NamedList<Service> services) {
        return services.all().stream()
                .filter(service -> !service.instances().isEmpty())
                .map(Service::name)
                .toList();
    }
}
