package io.gossip.runtime;

import io.gossip.internal.Internal;
import java.util.Optional;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * An event loop on a single-threaded scheduled executor, for transports that have their own threads.
 *
 * <p>Such a transport passes on what it receives with {@link #execute}. Tasks from other threads therefore count as
 * input, which a delayed loop handles before its overdue timers (see {@link TimerQueue}). The executor belongs to the
 * caller, who also shuts it down.
 */
@Internal
public final class ExecutorEventLoop implements EventLoop {

    private final ScheduledExecutorService executor;
    private final LoopFailures failures = new LoopFailures(this);
    private final TimerQueue timers = new TimerQueue(new Driver());
    private volatile @Nullable Thread running;

    /**
     * Creates a loop on an executor.
     *
     * @param executor runs one task at a time, in order
     */
    public ExecutorEventLoop(ScheduledExecutorService executor) {
        this.executor = executor;
    }

    /**
     * The reason why a node on this loop is not reliable: the executor was shut down, or tasks {@linkplain LoopFailures
     * fail}. May be called from any thread.
     *
     * @return empty if there is no problem
     */
    public Optional<Throwable> failure() {
        if (failures.fatal().isEmpty() && executor.isShutdown()) {
            return Optional.of(new IllegalStateException("the event loop has ended"));
        }
        return failures.fatal();
    }

    @Override
    public long nanoTime() {
        return System.nanoTime();
    }

    @Override
    public void execute(Runnable task) {
        if (inEventLoop()) {
            executor.execute(() -> run(task));
        } else {
            executor.execute(() -> {
                timers.inputHandled();
                run(task);
            });
        }
    }

    @Override
    public Timer schedule(long delayNanos, Runnable task) {
        return timers.schedule(delayNanos, task);
    }

    @Override
    public boolean inEventLoop() {
        return Thread.currentThread() == running;
    }

    @Override
    public void onStall(StallListener listener) {
        timers.onStall(listener);
    }

    /** Catches exceptions, which the executor would put into a future that nothing reads. */
    private void run(Runnable task) {
        running = Thread.currentThread();
        try {
            task.run();
        } catch (Throwable e) {
            report(task, e);
        } finally {
            running = null;
        }
    }

    /** The last tasks of a loop that is shut down may ask for further ones, which is no fault. */
    private void report(Object task, Throwable cause) {
        if (!(cause instanceof RejectedExecutionException && executor.isShutdown())) {
            failures.add(task, cause);
        }
    }

    private final class Driver implements TimerQueue.Driver {

        @Override
        public long nanoTime() {
            return System.nanoTime();
        }

        @Override
        public boolean inEventLoop() {
            return ExecutorEventLoop.this.inEventLoop();
        }

        @Override
        public void execute(Runnable task) {
            executor.execute(() -> run(task));
        }

        @Override
        public Timer wakeUp(long delayNanos, Runnable wakeUp) {
            ScheduledFuture<?> future = executor.schedule(() -> run(wakeUp), delayNanos, TimeUnit.NANOSECONDS);
            return () -> future.cancel(false);
        }

        @Override
        public void afterNextInput(Runnable round) {
            // After everything that was submitted until now.
            executor.execute(() -> run(round));
        }

        @Override
        public void failed(Object task, Throwable cause) {
            report(task, cause);
        }
    }
}
