package io.gossip.spring.boot.loadbalancer.internal;

import io.gossip.runtime.Printable;
import io.gossip.spring.boot.internal.AvoidedInstances.Avoided;
import io.gossip.spring.boot.loadbalancer.internal.sickness.MoveReason;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * The instances of a service that are avoided, as the log has reported them.
 *
 * @param service the name of the service
 * @param avoided the instances
 * @param paused the reasons for which instances are not avoided, because that has not paid
 */
public record AvoidanceLog(String service, Map<InstanceAddress, Avoided> avoided, Set<MoveReason> paused) {

    private static final Logger log = LoggerFactory.getLogger("io.gossip.spring.boot.loadbalancer");

    private static final Set<String> ENDED = Set.of(MoveReason.REFUSING.label(), MoveReason.SUSPECTED.label());

    public static void writeSpreading(String service) {
        log.info("Calling {} in all zones for a while: {}", Printable.of(service), MoveReason.ZONE.explanation());
    }

    AvoidanceLog with(Map<InstanceAddress, MoveReason> reasons, Set<MoveReason> paused) {
        Map<InstanceAddress, Avoided> next = new HashMap<>();
        reasons.forEach((address, reason) -> {
            Avoided before = avoided.get(address);
            Instant since = before != null ? before.since() : Instant.now();
            next.put(address, new Avoided(service, address.toString(), reason.label(), reason.explanation(), since));
        });
        return new AvoidanceLog(service, Map.copyOf(next), paused);
    }

    /** @param removed matches instances that the service no longer has, which do not return */
    void writeChangesSince(AvoidanceLog before, Predicate<InstanceAddress> removed) {
        paused.stream()
                .filter(reason -> !before.paused.contains(reason))
                .forEach(reason -> log.warn(
                        "Calling the {} instances of {} for a while: avoiding them loses more calls than it saves, or"
                                + " makes queues grow at the others",
                        reason.label(),
                        Printable.of(service)));
        avoided.forEach((address, now) -> {
            if (!before.avoided.containsKey(address)) {
                // Instances end all the time, and calls do not suffer from that.
                log.atLevel(ENDED.contains(now.reason()) ? Level.INFO : Level.WARN)
                        .log(
                                "Avoiding the instance {} of {}: {}",
                                Printable.of(now.address()),
                                Printable.of(service),
                                now.explanation());
            }
        });
        before.avoided.forEach((address, earlier) -> {
            if (!avoided.containsKey(address) && !removed.test(address)) {
                log.info(
                        "Calling the instance {} of {} again; it was avoided as {}",
                        Printable.of(earlier.address()),
                        Printable.of(service),
                        earlier.reason());
            }
        });
    }
}
