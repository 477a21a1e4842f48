package io.gossip.agent.clusters;

import io.gossip.agent.internal.Complaints;
import io.gossip.runtime.DaemonThreadFactory;
import java.time.Duration;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.slf4j.LoggerFactory;

/** Runs a task on a thread of its own, with pauses, until it is closed. */
final class Ticks implements AutoCloseable {

    /** Short enough not to be noticed beside a link between regions, and a burst of changes still causes few answers. */
    static final Duration PAUSE = Duration.ofMillis(50);

    private final ScheduledExecutorService thread;

    Ticks(String name, Runnable task) {
        Complaints complaints = new Complaints(LoggerFactory.getLogger(Ticks.class));
        thread = Executors.newSingleThreadScheduledExecutor(new DaemonThreadFactory(name));
        Runnable guarded = () -> {
            try {
                task.run();
            } catch (RuntimeException e) {
                complaints.warn(name, "The task " + name + " has failed, and will run again: " + e);
            }
        };
        var unused = thread.scheduleWithFixedDelay(guarded, 0, PAUSE.toNanos(), TimeUnit.NANOSECONDS);
    }

    /** Does not wait for the task, which may be waiting for another cluster. */
    @Override
    public void close() {
        thread.shutdownNow();
    }
}
