package io.gossip.benchmarks.common;

import java.util.concurrent.Callable;

/** Waits for conditions. */
public final class Polling {

    private static final int MAX_SECONDS = 180;

    private Polling() {}

    /** Returns whether the condition came true in time. */
    public static boolean await(double seconds, int pauseMillis, Callable<Boolean> condition) {
        long end = System.nanoTime() + (long) (seconds * 1e9);
        try {
            while (!condition.call()) {
                if (System.nanoTime() - end > 0) {
                    return false;
                }
                Thread.sleep(pauseMillis);
            }
            return true;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        } catch (Exception e) {
            throw new IllegalStateException(e);
        }
    }

    /** Fails unless the condition comes true within three minutes. */
    public static void require(String what, int pauseMillis, Callable<Boolean> condition) {
        if (!await(MAX_SECONDS, pauseMillis, condition)) {
            throw new IllegalStateException("Waited in vain until " + what);
        }
    }
}
