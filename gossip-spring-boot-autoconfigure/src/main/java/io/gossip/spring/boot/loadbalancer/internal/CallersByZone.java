package io.gossip.spring.boot.loadbalancer.internal;

import io.gossip.discovery.Catalog;
import io.gossip.discovery.ServiceCatalog;
import io.gossip.serf.Member;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Counts the instances of this application's own service in each zone, because they make the same calls. Suspected ones
 * probably make none, and those without a zone call all zones alike. Takes no lock.
 */
final class CallersByZone implements Supplier<Map<String, Integer>> {

    private record Counted(Catalog catalog, Map<String, Integer> byZone) {}

    private final ServiceCatalog catalog;
    private final Supplier<Member> self;
    private volatile Counted counted = new Counted(Catalog.EMPTY, Map.of());

    CallersByZone(ServiceCatalog catalog, Supplier<Member> self) {
        this.catalog = catalog;
        this.self = self;
    }

    /** The same object until a number changes; empty if this application offers no service. */
    @Override
    @SuppressWarnings("ReferenceEquality") // a catalog stays the same object until a service changes
    public Map<String, Integer> get() {
        Catalog now = catalog.current();
        Counted known = counted;
        if (known.catalog != now) {
            Map<String, Integer> byZone = catalog.instancesOf(self.get()).stream()
                    .limit(1)
                    .flatMap(own -> now.instances(own.service()).stream())
                    .filter(caller -> !caller.suspected())
                    .map(caller -> caller.metadata().getOrDefault("zone", ""))
                    .filter(zone -> !zone.isEmpty())
                    .collect(Collectors.toUnmodifiableMap(zone -> zone, zone -> 1, Integer::sum));
            known = new Counted(now, byZone.equals(known.byZone) ? known.byZone : byZone);
            counted = known;
        }
        return known.byZone;
    }
}
