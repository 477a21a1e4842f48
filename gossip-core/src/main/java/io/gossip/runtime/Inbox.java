package io.gossip.runtime;

import io.gossip.internal.Internal;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Passes requests from any thread to the event loop, and returns futures that always complete: at the latest when the
 * node is closed and running user code has finished.
 *
 * <p>The futures are completed through the {@link Outbox}, and therefore after all earlier events.
 */
@Internal
public final class Inbox {

    private static final Logger log = LoggerFactory.getLogger(Inbox.class);

    /** More time than closing the sockets ever takes. */
    private static final Duration SHUTDOWN_TIMEOUT = Duration.ofSeconds(2);

    /**
     * A working loop gives up earlier than the caller, by the limit divided by this number, so that it can still close
     * the node.
     */
    private static final int LOOP_IS_SOONER_BY = 4;

    private final EventLoop loop;
    private final Outbox outbox;
    private final Promises promises;
    private final Consumer<Runnable> shutdown;
    private final Duration shutdownLimit;
    private volatile boolean closed;

    /**
     * Creates an open inbox.
     *
     * @param loop runs the requests
     * @param outbox completes the futures
     * @param shutdown closes the node on the loop, and then runs the callback; may be called several times
     */
    public Inbox(EventLoop loop, Outbox outbox, Consumer<Runnable> shutdown) {
        this(loop, outbox, shutdown, SHUTDOWN_TIMEOUT);
    }

    Inbox(EventLoop loop, Outbox outbox, Consumer<Runnable> shutdown, Duration shutdownLimit) {
        this.loop = loop;
        this.outbox = outbox;
        this.promises = new Promises(outbox);
        this.shutdown = shutdown;
        this.shutdownLimit = shutdownLimit;
    }

    /**
     * Runs a request on the loop.
     *
     * @param <T> type of the result
     * @param step receives the promise that it has to complete; an exception fails the future
     * @return fails with an {@link IllegalStateException} if the node is closed before the future completes
     */
    public <T> CompletableFuture<T> submit(Consumer<Promises.Promise<T>> step) {
        CompletableFuture<T> future = new CompletableFuture<>();
        if (closed) {
            // Completed here, because the dispatcher may be closed as well.
            future.completeExceptionally(closedException());
            return future;
        }
        onLoop(
                () -> {
                    Promises.Promise<T> promise = promises.take(future);
                    if (closed) {
                        promise.fail(closedException());
                        return;
                    }
                    try {
                        step.accept(promise);
                    } catch (Throwable e) {
                        promise.fail(e);
                    }
                },
                () -> future.completeExceptionally(closedException()));
        return future;
    }

    /**
     * Closes the node. Unfinished requests fail.
     *
     * @return completes when the node is closed, also if it was closed before
     */
    public CompletableFuture<Void> shutdown() {
        CompletableFuture<Void> future = new CompletableFuture<>();
        onLoop(() -> shutdown(() -> outbox.run(() -> future.complete(null))), () -> future.complete(null));
        return future;
    }

    /** Like {@link #shutdown()}, but waits for at most two seconds, unless called on the event loop. */
    public void shutdownAndWait() {
        closeAndWait(Duration.ZERO, Runnable::run);
    }

    /**
     * Runs a first step, closes the node and waits for both: for at most the limit plus two seconds, whatever the loop
     * is doing. Does not wait if called on the event loop. An interrupt does not end the wait. Has no effect when
     * repeated.
     *
     * @param limit how long the first step may take
     * @param first runs the first step on the loop, and then the callback
     */
    public void closeAndWait(Duration limit, Consumer<Runnable> first) {
        CompletableFuture<Void> done = new CompletableFuture<>();
        Duration whole = (limit.compareTo(Settings.FOREVER) < 0 ? limit : Settings.FOREVER).plus(shutdownLimit);
        onLoop(
                () -> {
                    long timeoutNanos = whole.minus(shutdownLimit.dividedBy(LOOP_IS_SOONER_BY))
                            .toNanos();
                    Timer timeout = loop.schedule(timeoutNanos, () -> {
                        log.warn("The graceful shutdown takes too long; closing the node now");
                        shutdown(() -> {});
                        done.complete(null);
                    });
                    first.accept(() -> shutdown(() -> {
                        timeout.cancel();
                        done.complete(null);
                    }));
                },
                () -> done.complete(null));
        if (!loop.inEventLoop()) {
            await(done, whole);
        }
    }

    /** Does not use {@code join()}: a loop that is blocked by user code or has died does not even run its own timers. */
    private void await(CompletableFuture<Void> done, Duration limit) {
        long end = System.nanoTime() + limit.toNanos();
        boolean interrupted = false;
        while (!done.isDone()) {
            try {
                done.get(end - System.nanoTime(), TimeUnit.NANOSECONDS);
            } catch (InterruptedException e) {
                interrupted = true;
            } catch (TimeoutException e) {
                log.warn("The event loop does not respond; no longer waiting for it to close the node");
                closed = true;
                break;
            } catch (ExecutionException e) {
                throw new AssertionError("it is only ever completed", e);
            }
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    /**
     * The exception with which requests to a closed node fail.
     *
     * @return a new exception
     */
    public static IllegalStateException closedException() {
        return new IllegalStateException("this node is closed");
    }

    private void shutdown(Runnable done) {
        closed = true;
        promises.failAll(closedException()); // first, or interrupted requests would count as successful
        shutdown.accept(() -> {
            outbox.flush();
            done.run();
        });
    }

    private void onLoop(Runnable task, Runnable loopEnded) {
        try {
            loop.execute(task);
        } catch (RejectedExecutionException e) {
            loopEnded.run();
        }
    }
}
