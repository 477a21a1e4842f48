package io.gossip.spring.boot.registry;

import java.time.Duration;

/** Runs tasks one after the other, on a clock that tests can replace. */
interface Scheduler {

    long nanoTime();

    /** Runs a task later. May be called from any thread. */
    void after(Duration delay, Runnable task);
}
