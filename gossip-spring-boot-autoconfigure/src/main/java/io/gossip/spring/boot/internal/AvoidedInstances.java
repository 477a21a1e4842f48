package io.gossip.spring.boot.internal;

import java.time.Instant;
import java.util.List;

/** Tells the actuator, which works without Spring Cloud, which instances this application's calls avoid. */
@FunctionalInterface
public interface AvoidedInstances {

    /**
     * An instance that calls avoid.
     *
     * @param service the name under which this application calls it
     * @param address its host and port
     * @param reason one word, such as {@code failing}
     * @param explanation the reason as in the log, such as "its calls fail"
     * @param since when this application began to avoid it
     */
    record Avoided(String service, String address, String reason, String explanation, Instant since) {}

    /**
     * The instances that are avoided now.
     *
     * @return sorted by service and address
     */
    List<Avoided> all();
}
