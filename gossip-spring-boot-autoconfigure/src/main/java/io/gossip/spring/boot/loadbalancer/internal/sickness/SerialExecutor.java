package io.gossip.spring.boot.loadbalancer.internal.sickness;

import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Runs short tasks one after another on the threads that submit them. No thread waits: one that finds another at work
 * leaves its task to that one.
 */
final class SerialExecutor {

    private final Queue<Runnable> waiting = new ConcurrentLinkedQueue<>();
    private final AtomicBoolean busy = new AtomicBoolean();

    void run(Runnable task) {
        if (waiting.isEmpty() && busy.compareAndSet(false, true)) {
            runAndRelease(task);
        } else {
            waiting.add(task);
        }
        while (!waiting.isEmpty() && busy.compareAndSet(false, true)) {
            runAndRelease(Objects.requireNonNullElse(waiting.poll(), () -> {}));
        }
    }

    private void runAndRelease(Runnable task) {
        try {
            task.run();
        } finally {
            busy.set(false);
        }
    }
}
