package io.gossip.runtime.internal;

import io.gossip.runtime.Timer;
import org.jspecify.annotations.Nullable;

/** For fields that hold a timer at some times, and null at others. */
public final class Timers {

    private Timers() {}

    /** Cancels the timer if there is one. */
    public static void cancel(@Nullable Timer timer) {
        if (timer != null) {
            timer.cancel();
        }
    }
}
