package io.gossip.benchmarks.crowd;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/** Waits in real time. */
final class Pause {

    private Pause() {}

    static void seconds(int seconds) {
        until(System.nanoTime(), TimeUnit.SECONDS.toMillis(seconds));
    }

    /** Waits until so many milliseconds after a moment, so that a sequence of pauses does not drift. */
    static void until(long beginNanos, long millis) {
        long end = beginNanos + TimeUnit.MILLISECONDS.toNanos(millis);
        while (end - System.nanoTime() > 0) {
            LockSupport.parkNanos(end - System.nanoTime());
        }
    }

    /** Waits for a condition, but gives up after a minute. */
    static void until(BooleanSupplier condition) {
        long begin = System.nanoTime();
        for (int millis = 20; millis <= 60_000 && !condition.getAsBoolean(); millis += 20) {
            until(begin, millis);
        }
    }
}
