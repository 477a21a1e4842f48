package io.gossip.spring.boot.internal;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;

/**
 * Tells from the calls that an application serves whether it is failing: five calls in a row have ended in a server
 * error. Recording a call takes no lock, and a success after a success writes nothing.
 *
 * <p>A series that successful calls end may be due to one broken path or caller, and would come again and again. Each
 * one doubles the number of errors that it takes, until there has been no series for ten minutes. Such an application
 * therefore stops causing gossip after a few reports, and is still reported if all its calls fail.
 */
public final class ServedCalls {

    private static final int SERIES = 5;

    /** Longer than the pause between the trial calls of a caller, so that these keep the report alive. */
    private static final long EXPIRY = Duration.ofSeconds(30).toNanos();

    private static final long CALM = Duration.ofMinutes(10).toNanos();

    private final LongSupplier nanoTime;
    private final AtomicLong errors = new AtomicLong();
    private volatile long lastError;
    private volatile long lastSeries;
    private volatile long needed = SERIES;
    private volatile Runnable alarm = () -> {};
    private boolean failing;

    /**
     * Creates a record without calls.
     *
     * @param nanoTime the clock
     */
    public ServedCalls(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
    }

    /**
     * Records a call. One that is the fault of its caller neither continues nor ends a series.
     *
     * @param outcome how it has ended
     */
    public void record(Outcome outcome) {
        if (outcome == Outcome.FAILED) {
            failed();
        } else if (outcome == Outcome.SUCCEEDED && errors.get() != 0) {
            errors.set(0);
        }
    }

    private void failed() {
        long now = nanoTime.getAsLong();
        if (now - lastError > EXPIRY) {
            errors.set(0);
        }
        lastError = now;
        long inARow = errors.incrementAndGet();
        if (inARow == SERIES) {
            if (now - lastSeries > CALM) {
                needed = SERIES;
            }
            lastSeries = now;
        }
        if (inARow == needed) {
            alarm.run();
        }
    }

    /**
     * Sets what happens when {@link #isFailing} may have become true.
     *
     * @param action runs on the thread of a call, and must not block
     */
    public void onAlarm(Runnable action) {
        alarm = action;
    }

    /**
     * Decides whether the application is failing now. For one thread only.
     *
     * @return true from a series of errors until calls succeed, or none has failed for 30 seconds
     */
    public boolean isFailing() {
        long inARow = errors.get();
        if (nanoTime.getAsLong() - lastError > EXPIRY) {
            failing = false;
        } else if (!failing) {
            failing = inARow >= needed;
        } else if (inARow < needed) {
            failing = false;
            long before = needed;
            needed = 2 * before;
        }
        return failing;
    }
}
