package io.gossip.agent;

import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Offers a process while its check passes. */
final class SidecarMonitor implements Runnable {

    private static final Logger log = LoggerFactory.getLogger(SidecarMonitor.class);

    private final String name;
    private final Supplier<Optional<String>> check;
    private final Consumer<Boolean> ready;

    /** Null before the first check. */
    private @Nullable Boolean passed;

    /**
     * Withholds the process until the first check has passed.
     *
     * @param name of the check, for the log
     * @param check returns the problem, if there is one
     * @param ready is told whether the process may get calls
     */
    SidecarMonitor(String name, Supplier<Optional<String>> check, Consumer<Boolean> ready) {
        this.name = name;
        this.check = check;
        this.ready = ready;
        ready.accept(false);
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
        ready.accept(problem.isEmpty());
        passed = problem.isEmpty();
    }
}
