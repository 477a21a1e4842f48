package io.gossip.memberlist.internal.swim;

import io.gossip.memberlist.MemberlistMetrics;

/**
 * Lifeguard's local health multiplier: how much this node distrusts its own failure detection.
 *
 * <p>A node that gets no answers may itself be the slow one. Each sign of that increases the score, each answered probe
 * decreases it, and the probe interval is multiplied by the score plus one (Lifeguard, section IV-A; protocol
 * reference, section 9.4).
 */
public final class LocalHealth {

    /** How many probes an average is made of. */
    private static final double PROBES = 50;

    /** After this many answered pings, refusals are believed again, however many were wrong before. */
    private static final int MAX_DISTRUST = 16;

    private final int maxScore;
    private final MemberlistMetrics metrics;
    private volatile int score;
    private volatile double unanswered;
    private int distrust;

    /** Creates the score of a healthy node; the multiplier never exceeds {@code maxMultiplier}. */
    public LocalHealth(int maxMultiplier, MemberlistMetrics metrics) {
        this.maxScore = maxMultiplier - 1;
        this.metrics = metrics;
    }

    /** Changes the score within its bounds; positive values mean poor health. */
    public void adjust(int delta) {
        int before = score;
        int after = Math.max(0, Math.min(maxScore, before + delta));
        if (after != before) {
            score = after;
            metrics.healthScore(after);
        }
    }

    /** Must be called at the end of each probe. */
    public void probed(boolean pingAnswered) {
        double before = unanswered;
        unanswered = before + ((pingAnswered ? 0 : 1) - before) / PROBES;
        if (pingAnswered && distrust > 0) {
            distrust--;
        }
    }

    /** Called when a member has answered a probe although its host refused the connection. Outweighs that answer. */
    public void refusalWasWrong() {
        distrust = Math.min(MAX_DISTRUST, distrust + 2);
    }

    /** Whether live members have refused this node lately, so that the next refusal probably comes from a firewall too. */
    public boolean distrustsRefusals() {
        return distrust > 0;
    }

    /** The share of the last pings that got no answer in time, from 0 to 1; may be read from any thread. */
    public double unanswered() {
        return unanswered;
    }

    /** The current score, 0 is healthy; may be read from any thread. */
    public int score() {
        return score;
    }

    /** Multiplies a duration by the current score plus one. */
    public long stretch(long nanos) {
        return nanos * (score + 1L);
    }
}
