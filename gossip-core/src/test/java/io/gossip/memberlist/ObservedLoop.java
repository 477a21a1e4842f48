package io.gossip.memberlist;

import io.gossip.runtime.EventLoop;
import io.gossip.runtime.StallListener;
import io.gossip.runtime.Timer;
import java.time.Duration;
import java.time.Instant;
import java.util.function.LongUnaryOperator;

/** An event loop that counts the timers that wait on it, and whose tasks can take time. */
public final class ObservedLoop implements EventLoop {

    private final EventLoop loop;
    private int waiting;
    private long spentNanos;
    private LongUnaryOperator calendar = nanos -> nanos;

    ObservedLoop(EventLoop loop) {
        this.loop = loop;
    }

    /** Timers that have neither run nor been cancelled. */
    public int waitingTimers() {
        return waiting;
    }

    /** Advances the clock as if the running task took this long. */
    void spend(Duration duration) {
        spentNanos += duration.toNanos();
    }

    @Override
    public long nanoTime() {
        return loop.nanoTime() + spentNanos;
    }

    /** Sets how the nanoseconds since 1970 follow from those of the loop. */
    public void calendar(LongUnaryOperator newCalendar) {
        calendar = newCalendar;
    }

    @Override
    public Instant calendarTime() {
        return Instant.EPOCH.plusNanos(calendar.applyAsLong(nanoTime()));
    }

    @Override
    public void execute(Runnable task) {
        loop.execute(task);
    }

    @Override
    public Timer schedule(long delayNanos, Runnable task) {
        waiting++;
        boolean[] over = new boolean[1];
        Runnable end = () -> {
            if (!over[0]) {
                over[0] = true;
                waiting--;
            }
        };
        Timer timer = loop.schedule(delayNanos, () -> {
            end.run();
            task.run();
        });
        return () -> {
            end.run();
            timer.cancel();
        };
    }

    @Override
    public boolean inEventLoop() {
        return loop.inEventLoop();
    }

    @Override
    public void onStall(StallListener listener) {
        loop.onStall(listener);
    }
}
