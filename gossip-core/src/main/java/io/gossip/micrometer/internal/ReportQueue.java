package io.gossip.micrometer.internal;

import io.gossip.memberlist.MemberlistMetrics;
import io.gossip.memberlist.internal.report.ForwardingMetrics.Report;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Delivers reports in order, on another thread. Adding one never waits for the receiver and normally allocates nothing.
 *
 * <p>The thread takes all waiting reports at once and then pauses briefly, because waking it for each packet would cost
 * more than the packet.
 */
final class ReportQueue {

    /** Ten seconds of a busy node, in less than a megabyte. */
    static final int MAX_WAITING = 65_536;

    private static final Logger log = LoggerFactory.getLogger(ReportQueue.class);

    private static final long PAUSE_MILLIS = 10;
    private static final long FLUSH_MILLIS = 1_000;

    private static final class Reports {
        final List<Report> reports = new ArrayList<>();
        long[] values = new long[64];
        /** The states that were reported while the list was full, in the order of their last change. */
        final Map<Report, Long> states = new LinkedHashMap<>();

        long dropped;
    }

    private final MemberlistMetrics receiver;
    private final Executor executor;
    private final Semaphore hurry = new Semaphore(0);

    /** Never held while the receiver runs. */
    private final Object lock = new Object();

    private Reports waiting = new Reports();
    private boolean paused;
    private boolean delivering;

    // Only used by the delivering thread.
    private Reports spare = new Reports();
    private long failures;
    private long overflows;

    ReportQueue(MemberlistMetrics receiver, Executor executor, boolean paused) {
        this.receiver = receiver;
        this.executor = executor;
        this.paused = paused;
    }

    /** Adds a report, or drops it if too many wait. */
    void add(Report report, long value) {
        synchronized (lock) {
            if (!append(report, value)) {
                waiting.dropped++;
            }
        }
    }

    /** Adds a report that must not be lost. If too many wait, it replaces the last one with the same {@code report}. */
    void set(Report report, long value) {
        synchronized (lock) {
            if (!append(report, value)) {
                waiting.states.remove(report);
                waiting.states.put(report, value);
            }
        }
    }

    private boolean append(Report report, long value) {
        int size = waiting.reports.size();
        if (size == MAX_WAITING) {
            return false;
        }
        if (size == waiting.values.length) {
            waiting.values = Arrays.copyOf(waiting.values, 2 * size);
        }
        waiting.values[size] = value;
        waiting.reports.add(report);
        startDelivery();
        return true;
    }

    private void startDelivery() {
        if (!paused && !delivering) {
            executor.execute(this::deliverAll);
            delivering = true;
        }
    }

    void resume() {
        synchronized (lock) {
            paused = false;
            startDelivery();
        }
    }

    /** Waits until the reports added so far are delivered, but for at most a second, and not at all while paused. */
    void flush() {
        CountDownLatch delivered = new CountDownLatch(1);
        synchronized (lock) {
            if (!delivering) {
                return;
            }
            set((metrics, value) -> delivered.countDown(), 0);
        }
        hurry.release();
        try {
            if (!delivered.await(FLUSH_MILLIS, TimeUnit.MILLISECONDS)) {
                log.debug("Not waiting any longer for the meter registry");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void deliverAll() {
        while (true) {
            Reports batch;
            synchronized (lock) {
                if (waiting.reports.isEmpty()) {
                    delivering = false;
                    return;
                }
                batch = waiting;
                waiting = spare;
            }
            deliver(batch);
            spare = batch;
            pause();
        }
    }

    private void deliver(Reports batch) {
        for (int i = 0; i < batch.reports.size(); i++) {
            deliver(batch.reports.get(i), batch.values[i]);
        }
        batch.states.forEach(this::deliver);
        if (batch.dropped > 0 && isWorthLogging(++overflows)) {
            log.warn(
                    "The meters of this node lack {} measurements, because the meter registry did not take them in time",
                    batch.dropped);
        }
        batch.reports.clear();
        batch.states.clear();
        batch.dropped = 0;
    }

    private void deliver(Report report, long value) {
        try {
            report.deliver(receiver, value);
        } catch (Throwable e) {
            // Everything is caught, because the following reports must still arrive.
            if (isWorthLogging(++failures)) {
                log.error("A meter failed to record a measurement ({} so far)", failures, e);
            }
        }
    }

    /** The first, second, fourth, eighth time and so on. */
    private static boolean isWorthLogging(long times) {
        return Long.bitCount(times) == 1;
    }

    private void pause() {
        try {
            boolean unused = hurry.tryAcquire(PAUSE_MILLIS, TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            log.debug("A meter has interrupted the thread that records it", e);
        }
    }
}
