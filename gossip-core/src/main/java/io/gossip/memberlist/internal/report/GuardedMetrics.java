package io.gossip.memberlist.internal.report;

import io.gossip.memberlist.MemberlistMetrics;
import io.gossip.runtime.LogLimiter;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Protects the node from exceptions in the user's metrics. */
public final class GuardedMetrics extends ForwardingMetrics {

    private static final Logger log = LoggerFactory.getLogger(GuardedMetrics.class);

    private volatile MemberlistMetrics metrics;
    private final LogLimiter limiter;

    public GuardedMetrics(MemberlistMetrics metrics, LogLimiter limiter) {
        this.metrics = metrics;
        this.limiter = limiter;
    }

    /** Drops all further reports. May be called from any thread. */
    public void detach() {
        metrics = NONE;
    }

    @Override
    protected void add(Report report, long value) {
        try {
            report.deliver(metrics, value);
        } catch (Exception | LinkageError e) {
            failed(e);
        }
    }

    @Override
    protected void set(Report report, long value) {
        add(report, value);
    }

    private void failed(Throwable cause) {
        limiter.log(
                "metrics",
                metrics.getClass(),
                suppressed -> log.warn(
                        "{} failed to record a metric ({} more like this)",
                        metrics.getClass().getName(),
                        suppressed,
                        cause));
    }
}
