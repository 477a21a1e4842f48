package io.gossip.spring.boot.internal;

import java.util.List;

/** Tells the actuator, which works without Spring Cloud, where the strict preference for a zone overloads instances. */
@FunctionalInterface
public interface OverloadedZones {

    /**
     * The busiest zone of a service.
     *
     * @param service the name under which this application calls it
     * @param zone the name of the zone
     * @param factor the calls that its instances get from this application's service, as a multiple of the average
     */
    record Overload(String service, String zone, double factor) {}

    /**
     * The zones whose instances get more than twice the average, as of the last call to each service.
     *
     * @return sorted by service
     */
    List<Overload> overloads();
}
