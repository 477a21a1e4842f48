package io.gossip.runtime.internal;

import io.gossip.runtime.EventLoop;
import io.gossip.runtime.Timer;
import java.util.concurrent.RejectedExecutionException;
import org.jspecify.annotations.Nullable;

/** Handles timers that may not exist, and tasks for an event loop that may have ended. */
public final class Tasks {

    private Tasks() {}

    /** Cancels the timer if there is one. */
    public static void cancel(@Nullable Timer timer) {
        if (timer != null) {
            timer.cancel();
        }
    }

    /** Runs a task on the loop, unless the node has been closed. For results that another thread has worked out for the node. */
    public static void executeUnlessClosed(EventLoop loop, Runnable task) {
        try {
            loop.execute(task);
        } catch (RejectedExecutionException closed) {
            // a closed node needs no results
        }
    }
}
