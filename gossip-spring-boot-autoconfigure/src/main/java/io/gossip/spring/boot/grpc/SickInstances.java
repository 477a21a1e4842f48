package io.gossip.spring.boot.grpc;

import io.gossip.spring.boot.internal.SelfReport;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.cloud.client.ServiceInstance;

/** Leaves the instances out of a gRPC channel that are unhealthy or failing. */
final class SickInstances {

    private static final Logger log = LoggerFactory.getLogger(SickInstances.class);

    private final String service;

    /** The addresses that the log has called avoided. */
    private final Set<String> logged = new HashSet<>();

    SickInstances(String service) {
        this.service = service;
    }

    /**
     * Leaves out unhealthy instances while one remains that nothing speaks against, and failing ones while half of all
     * remain.
     *
     * @param candidates the instances that would be called otherwise
     * @param all the number of instances, including those that are already left out
     * @param suspected whether an instance may be dead
     * @param failing whether an instance reports errors, and this channel has seen one
     */
    synchronized List<ServiceInstance> leaveOut(
            List<ServiceInstance> candidates,
            int all,
            Predicate<ServiceInstance> suspected,
            Predicate<ServiceInstance> failing) {
        List<ServiceInstance> kept = new ArrayList<>(candidates);
        Predicate<ServiceInstance> unhealthy =
                instance -> SelfReport.of(instance).unhealthy();
        if (!kept.stream().allMatch(unhealthy.or(suspected).or(failing))) {
            kept.stream().filter(unhealthy).forEach(instance -> avoid(instance, "it is unhealthy"));
            kept.removeIf(unhealthy);
        }
        if (2 * kept.stream().filter(failing.or(suspected).negate()).count() >= all) {
            kept.stream().filter(failing).forEach(instance -> avoid(instance, "it answers with errors"));
            kept.removeIf(failing);
        }
        // A trial of an instance that still reports errors is not worth a line.
        for (ServiceInstance instance : kept) {
            if (!SelfReport.of(instance).failing() && logged.remove(address(instance))) {
                log.info("A gRPC channel calls {} at {} again", service, address(instance));
            }
        }
        logged.retainAll(candidates.stream().map(SickInstances::address).collect(Collectors.toSet()));
        return kept;
    }

    private void avoid(ServiceInstance instance, String reason) {
        if (logged.add(address(instance))) {
            log.info("A gRPC channel avoids {} at {}: {}", service, address(instance), reason);
        }
    }

    private static String address(ServiceInstance instance) {
        return instance.getHost() + ":" + instance.getPort();
    }
}
