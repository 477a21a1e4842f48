package io.gossip.spring.boot.internal;

import io.gossip.runtime.DaemonThreadFactory;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Repeats a task on a thread of its own, whatever the task throws. An executor would not do: its thread needs memory between
 * the tasks, so an {@link OutOfMemoryError} of the application could end it.
 */
public final class Poller {

    private static final Logger log = LoggerFactory.getLogger(Poller.class);

    private static final long TIMEOUT_MILLIS = 5_000;

    private final Thread thread;
    private volatile boolean stopped;
    private volatile boolean wokenUp;

    /** Starts the thread, which runs the task at once. */
    public Poller(String name, Duration pause, Runnable task) {
        long nanos = pause.toNanos();
        thread = new DaemonThreadFactory(name).newThread(() -> repeat(nanos, task));
        thread.start();
    }

    private void repeat(long nanos, Runnable task) {
        Throwable unreported = null;
        Set<String> reported = new HashSet<>(); // since the last success
        // The flags decide, because a lock inside the task may have used up the permit of unpark.
        for (; !stopped; LockSupport.parkNanos(stopped || wokenUp ? 0 : nanos)) {
            try {
                wokenUp = false;
                Thread.interrupted(); // or it would never pause again
                if (unreported != null) { // in the handler, the log could fail for the same reason
                    Throwable cause = unreported;
                    unreported = null;
                    if (reported.add(origin(cause))) {
                        log.error(
                                "{} has failed, and tries again",
                                Thread.currentThread().getName(),
                                cause);
                    }
                }
                task.run();
                reported.clear();
            } catch (Throwable e) {
                unreported = e;
            }
        }
    }

    /** The type and the place of a failure. Its message may differ each time, and would flood the log. */
    private static String origin(Throwable failure) {
        StackTraceElement[] trace = failure.getStackTrace();
        return failure.getClass().getName() + (trace.length == 0 ? "" : " at " + trace[0]);
    }

    /** Ends the current pause, or skips the next one. Does not block. */
    public void wakeUp() {
        wokenUp = true;
        LockSupport.unpark(thread);
    }

    /** Lets a run that has begun end by itself. It does not interrupt, because that closes the task's files. */
    public void cancel() {
        stopped = true;
        LockSupport.unpark(thread);
    }

    /** Cancels, and waits a few seconds for a run that has begun. */
    public void stop() {
        cancel();
        try {
            thread.join(TIMEOUT_MILLIS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
