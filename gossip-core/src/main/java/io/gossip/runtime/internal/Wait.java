package io.gossip.runtime.internal;

import io.gossip.runtime.EventLoop;
import io.gossip.runtime.Timer;
import java.util.ArrayList;
import java.util.List;

/** Runs a task once: when all parts of some work have ended, or at the first of its time limits. Only used on the event loop. */
public final class Wait {

    private final EventLoop loop;
    private final Runnable done;
    private final List<Timer> limits = new ArrayList<>();
    private int parts;
    private boolean over;

    public Wait(EventLoop loop, int parts, Runnable done) {
        this.loop = loop;
        this.parts = parts;
        this.done = done;
    }

    /** Ends the wait after this time at the latest, and then calls {@code expired} first. */
    public void limit(long nanos, Runnable expired) {
        if (!over) {
            limits.add(loop.schedule(nanos, () -> {
                expired.run();
                over();
            }));
        }
    }

    public void partEnded() {
        if (--parts == 0) {
            over();
        }
    }

    /** Ends the wait now. */
    public void over() {
        if (!over) {
            over = true;
            limits.forEach(Timer::cancel);
            done.run();
        }
    }
}
