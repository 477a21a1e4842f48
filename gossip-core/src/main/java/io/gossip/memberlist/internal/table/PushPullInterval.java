package io.gossip.memberlist.internal.table;

import io.gossip.memberlist.StreamConfig;

/** How often a node exchanges its state with another one (protocol reference, section 10.3). */
public final class PushPullInterval {

    /** Above this number of nodes the interval grows, which keeps the load per node roughly constant. */
    private static final int SCALE_FROM = 32;

    private PushPullInterval() {}

    /** The time between two exchanges in a cluster of {@code nodes}: doubled above 32, tripled above 64, and so on. */
    public static long nanos(StreamConfig config, int nodes) {
        long interval = config.pushPullInterval().toNanos();
        if (nodes <= SCALE_FROM) {
            return interval;
        }
        int doublings = Integer.SIZE - Integer.numberOfLeadingZeros((nodes - 1) / SCALE_FROM);
        return interval * (doublings + 1);
    }
}
