package io.gossip.spring.boot.loadbalancer.internal;

import io.gossip.runtime.Printable;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Warns once of each setting that does not work for the calls to one service. */
public final class IneffectiveSettings {

    /** So many calls show what is usual. The zone may be set after the first ones, and some calls may have no key. */
    private static final int FIRST_CALLS = 100;

    private static final Logger log = LoggerFactory.getLogger("io.gossip.spring.boot.loadbalancer");

    private final BalancedService service;
    private final Set<String> warned = ConcurrentHashMap.newKeySet();
    private final AtomicInteger calls = new AtomicInteger();
    private volatile boolean sawKey;

    IneffectiveSettings(BalancedService service) {
        this.service = service;
    }

    /** Notes that something else than the starter chooses the instances. */
    public void notChosenHere(String because) {
        warnIf(service.settings().useWeights() && !service.name().grpc(), "use-weights", because);
        notRouted(because);
    }

    /** Notes that the starter does not choose among all instances. */
    public void notRouted(String because) {
        warnIf(service.keyHeader() != null, "key-headers", because);
        warnIf(service.settings().zoneOverload() != null, "zone-overload", because);
    }

    void called(boolean hasKey) {
        if (calls.get() >= FIRST_CALLS) {
            return;
        }
        if (hasKey) {
            sawKey = true;
        }
        if (calls.incrementAndGet() == FIRST_CALLS) {
            warnIf(
                    service.keyHeader() != null && !sawKey,
                    "key-headers",
                    "none of the first " + FIRST_CALLS + " calls had the header " + service.keyHeader()
                            + ". Set it before the load balancer runs");
            warnIf(
                    service.settings().zoneOverload() != null
                            && !service.zones().isBounded(),
                    "zone-overload",
                    "this application has no zone. Set gossip.zone");
        }
    }

    private void warnIf(boolean isSet, String setting, String because) {
        if (isSet && !service.name().fallback() && warned.add(setting)) {
            log.warn(
                    "gossip.loadbalancer.{} does not work for the calls to {}, because {}",
                    setting,
                    Printable.of(service.name().toString()),
                    because);
        }
    }
}
