package io.gossip.micrometer.internal;

import io.gossip.memberlist.MemberlistMetrics;
import io.gossip.memberlist.internal.report.ForwardingMetrics;
import io.gossip.runtime.DaemonThreadFactory;
import java.util.concurrent.Executor;

/**
 * Passes the metrics of a node on to meters, on a thread of its own. Recording, registering and removing a meter all run
 * code of the application, which may block: with tracing, for instance, a counter asks Spring for a bean.
 *
 * <p>While the meters block, reports wait. If too many do, further counts and samples are dropped, but gauges still end
 * up with their latest values.
 */
public final class MetricsRelay extends ForwardingMetrics {

    private final ReportQueue queue;

    MetricsRelay(MemberlistMetrics meters, Executor executor, boolean paused) {
        this.queue = new ReportQueue(meters, executor, paused);
    }

    /**
     * Creates a relay.
     *
     * @param meters receive the reports, one at a time and in order
     * @param paused true to keep all reports until {@link #resume} is called
     */
    public MetricsRelay(MemberlistMetrics meters, boolean paused) {
        this(meters, DaemonThreadFactory.executor("gossip-metrics", 1, Integer.MAX_VALUE), paused);
    }

    /** Ends the pause. Idempotent. */
    public void resume() {
        queue.resume();
    }

    /**
     * Waits until the meters show what has been reported so far, but for at most a second, and not at all while paused.
     * Must not be called on the event loop.
     */
    public void flush() {
        queue.flush();
    }

    @Override
    protected void add(Report report, long value) {
        queue.add(report, value);
    }

    @Override
    protected void set(Report report, long value) {
        queue.set(report, value);
    }
}
