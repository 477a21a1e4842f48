package io.gossip.runtime;

import io.gossip.internal.Internal;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs tasks on any executor, one after another in the order in which they were submitted, and occupies no thread while
 * there are none.
 *
 * <p>The queue is not limited, because dropping an event would give the application wrong information about the
 * members. A slow consumer is reported in the log when 10,000 tasks are waiting, and again each time the number has
 * doubled.
 *
 * <p>After {@link #close}, nothing new reaches the application: tasks submitted earlier still run, later ones are
 * dropped. Therefore complete every future before closing, normally or exceptionally.
 */
@Internal
public final class OrderedDispatcher implements Dispatcher, AutoCloseable {

    private static final Logger log = LoggerFactory.getLogger(OrderedDispatcher.class);

    private static final int FIRST_WARNING = 10_000;

    /** How many tasks run in a row before other users of the executor get a turn. */
    private static final int BATCH = 64;

    private final String name;
    private final Executor executor;
    private final Queue<Runnable> waiting = new ArrayDeque<>();
    private int warnAt = FIRST_WARNING;
    private boolean active;
    private boolean refused;
    private boolean closed;

    /**
     * Creates a dispatcher on an executor.
     *
     * @param name name of this dispatcher in the log
     * @param executor runs the tasks; may be shared, and is never shut down here. It must not run tasks on the caller's
     *     thread, because user code would then run on the event loop
     */
    public OrderedDispatcher(String name, Executor executor) {
        this.name = name;
        this.executor = executor;
    }

    /**
     * Creates a dispatcher with its own daemon thread, named {@code gossip-<node>-events}. The thread ends after ten
     * idle seconds and is started again when needed, so there is nothing to shut down.
     *
     * <p>It does not use the common pool, whose threads may be blocked by user code, and which behaves differently when
     * the JVM shuts down.
     *
     * @param node the node's name
     * @return a new dispatcher
     */
    public static OrderedDispatcher onOwnThread(String node) {
        String name = "gossip-" + node + "-events";
        return new OrderedDispatcher(name, DaemonThreadFactory.executor(name, 1, Integer.MAX_VALUE));
    }

    @Override
    public void dispatch(Runnable task) {
        int behind = 0;
        boolean idle;
        synchronized (waiting) {
            if (closed) {
                log.debug("{} is closed, dropped: {}", name, task);
                return;
            }
            waiting.add(task);
            if (waiting.size() >= warnAt) {
                behind = waiting.size();
                warnAt *= 2;
            }
            idle = !active;
            active = true;
        }
        if (behind > 0) {
            log.warn("{}: {} events are waiting, because the application handles them too slowly", name, behind);
        }
        if (idle) {
            start();
        }
    }

    /** Runs the waiting tasks and drops those submitted later. Does not wait. Has no effect when repeated. */
    @Override
    public void close() {
        synchronized (waiting) {
            closed = true;
        }
    }

    /**
     * Number of waiting tasks.
     *
     * @return 0 or more
     */
    public int waiting() {
        synchronized (waiting) {
            return waiting.size();
        }
    }

    private void start() {
        try {
            executor.execute(this::runBatch);
        } catch (Throwable e) {
            // Shut down, full, or out of threads. The next task, if there is one, also starts the waiting ones.
            boolean known;
            synchronized (waiting) {
                active = false;
                known = refused;
                refused = true;
            }
            if (!known) {
                log.error("{}: the executor rejected a task; {} events are waiting", name, waiting(), e);
            }
        }
    }

    private void runBatch() {
        for (int i = 0; i < BATCH; i++) {
            Runnable task = next();
            if (task == null) {
                return;
            }
            try {
                task.run();
            } catch (Throwable e) {
                log.error("{}: the application failed to handle an event", name, e);
            }
        }
        start();
    }

    private @Nullable Runnable next() {
        synchronized (waiting) {
            refused = false;
            Runnable task = waiting.poll();
            if (task == null) {
                active = false;
                warnAt = FIRST_WARNING;
            }
            return task;
        }
    }
}
