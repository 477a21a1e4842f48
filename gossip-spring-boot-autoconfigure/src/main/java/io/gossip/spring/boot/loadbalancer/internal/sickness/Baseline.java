package io.gossip.spring.boot.loadbalancer.internal.sickness;

import io.gossip.spring.boot.internal.Outcome;

/**
 * What calls lose and how long they take under round robin. It is learned while no instance is sick: at other times,
 * results may include the harm that other callers do by moving their calls.
 */
final class Baseline {

    /** A service that loses this share of its calls has an outage, which is not usual. */
    private static final double OUTAGE = 0.5;

    /** Of the calls to all instances that are not sick. */
    final LatencyEstimate latency = new LatencyEstimate();

    final RecentResults delays = new RecentResults();

    /** The calls that are lost in ways that load can cause. */
    final RecentResults loss = new RecentResults();

    private final RecentResults currentLoss = new RecentResults();

    /** The loss that an instance would have without moved calls. Nothing is known of other zones. */
    double lossOf(CalledInstance instance) {
        return Math.min(loss.usually(-1), instance.remote ? Cusum.NEGLIGIBLE : 1);
    }

    /** See {@link LatencyEstimate#delayOf}. The distance to another zone is no delay. */
    long delayOf(CalledInstance instance, long duration) {
        LatencyEstimate known = instance.latency.isKnown() || instance.remote ? instance.latency : latency;
        return known.isKnown() ? known.delayOf(duration) : 0;
    }

    /**
     * Learns from a result.
     *
     * @param calm whether no instance has been sick for a while; otherwise the usual loss may only fall
     * @param moving whether this caller moves calls; then it has to fall to half
     */
    void add(CalledInstance instance, Outcome outcome, long duration, boolean calm, boolean moving) {
        if (instance.latency.isKnown()
                && currentLoss.now() < (moving ? loss.usually(0) / 2 : calm ? OUTAGE : loss.usually(0))) {
            loss.add(outcome.mayComeFromLoad());
        }
        currentLoss.add(outcome.mayComeFromLoad());
        if (outcome == Outcome.SUCCEEDED && (calm || !instance.latency.isKnown())) {
            delays.add(delayOf(instance, duration) > 0);
            instance.latency.add(duration);
        } else if (outcome == Outcome.SUCCEEDED && !instance.remote) {
            instance.latency.fallTowards(latency, duration); // it may have been cold at first
        }
    }
}
