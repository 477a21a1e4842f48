package io.gossip.runtime;

import java.time.Instant;

/**
 * The single thread of a node, with a clock and timers. Tasks run one after another.
 *
 * <p>All components of a node run here and nowhere else. A task must not block or throw; exceptions are nevertheless
 * caught and logged.
 */
public interface EventLoop {

    /**
     * The monotonic time, unrelated to the calendar; may be called from any thread.
     *
     * @return nanoseconds since an arbitrary instant
     */
    long nanoTime();

    /**
     * The date and time: it may be wrong or jump, so durations must be measured with {@link #nanoTime()}. May be called
     * from any thread.
     *
     * @return the time of the system clock in milliseconds, unless this loop has a time of its own
     */
    default Instant calendarTime() {
        return Instant.ofEpochMilli(System.currentTimeMillis());
    }

    /**
     * Runs a task on this loop after everything that is already queued; may be called from any thread.
     *
     * @param task what to run
     * @throws java.util.concurrent.RejectedExecutionException if the loop has ended
     */
    void execute(Runnable task);

    /**
     * Runs a task on this loop after a delay; may be called from any thread.
     *
     * @param delayNanos nanoseconds from now; zero or less means as soon as possible, but never before this call
     *     returns
     * @param task what to run
     * @return cancels the timer
     * @throws java.util.concurrent.RejectedExecutionException if the loop has ended, and the caller is not on it
     */
    Timer schedule(long delayNanos, Runnable task);

    /**
     * Whether the caller is on this loop.
     *
     * @return true on the loop's own thread
     */
    boolean inEventLoop();

    /**
     * Adds a listener that is called after every pause of this loop, for as long as the loop exists; must be called on
     * the loop.
     *
     * @param listener the listener
     */
    void onStall(StallListener listener);
}
