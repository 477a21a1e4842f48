package io.gossip.agent;

import io.gossip.spring.boot.registry.GossipServiceRegistry;
import io.gossip.spring.boot.registry.ServiceStatus;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Offers a process while its check passes. The starter has registered it as out of service. */
final class SidecarMonitor implements Runnable {

    private static final Logger log = LoggerFactory.getLogger(SidecarMonitor.class);

    private final String name;
    private final Supplier<Optional<String>> check;
    private final ServiceStatus status;

    /** Null before the first check. */
    private @Nullable Boolean passed;

    /**
     * Creates a sidecar.
     *
     * @param name of the check, for the log
     * @param check returns the problem, if there is one
     * @param status of the registered service
     */
    SidecarMonitor(String name, Supplier<Optional<String>> check, ServiceStatus status) {
        this.name = name;
        this.check = check;
        this.status = status;
    }

    /** Checks once. */
    @Override
    public void run() {
        Optional<String> problem = check.get();
        if (passed != null && passed == problem.isEmpty()) {
            return;
        }
        problem.ifPresentOrElse(
                reason -> log.warn("The check {} fails: {}", name, reason),
                () -> log.info("The check {} passes", name));
        status.set(problem.isEmpty() ? GossipServiceRegistry.UP : GossipServiceRegistry.OUT_OF_SERVICE);
        passed = problem.isEmpty();
    }
}
