package io.gossip.runtime;

import io.gossip.internal.Internal;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/** Creates named threads that do not keep the JVM alive. */
@Internal
public final class DaemonThreadFactory implements ThreadFactory {

    private static final long IDLE_SECONDS = 10;

    private final String name;
    private final AtomicInteger made = new AtomicInteger();

    /**
     * Creates a factory for threads with the same purpose.
     *
     * @param name name of the first thread; a number is added to the names of further ones
     */
    public DaemonThreadFactory(String name) {
        this.name = name;
    }

    /**
     * Creates an executor whose threads end after ten idle seconds, so that it does not have to be shut down.
     *
     * @param name name of the first thread
     * @param threads maximum number of threads
     * @param waiting maximum number of waiting tasks; further ones are rejected
     * @return a new executor
     */
    public static ThreadPoolExecutor executor(String name, int threads, int waiting) {
        ThreadPoolExecutor executor = new ThreadPoolExecutor(
                threads,
                threads,
                IDLE_SECONDS,
                TimeUnit.SECONDS,
                new LinkedBlockingQueue<>(waiting),
                new DaemonThreadFactory(name));
        executor.allowCoreThreadTimeOut(true);
        return executor;
    }

    @Override
    public Thread newThread(Runnable task) {
        int number = made.incrementAndGet();
        Thread thread = new Thread(task, number == 1 ? name : name + "-" + number);
        thread.setDaemon(true);
        return thread;
    }
}
