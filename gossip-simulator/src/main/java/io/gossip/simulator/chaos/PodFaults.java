package io.gossip.simulator.chaos;

import io.gossip.simulator.faults.Fault;
import io.gossip.simulator.faults.Flip;
import java.util.Set;

/** What faults mean for a run with catalogs. */
final class PodFaults {

    /** These reach into a node, change its settings, or start processes that are not pods of the cluster. */
    private static final Set<String> UNFIT = Set.of(
            "delegate",
            "meta",
            "broadcast",
            "send",
            "calls",
            "rollout",
            "rotate",
            "full",
            "crowd",
            "conflict",
            "intruder",
            "takeover");

    private static final Set<String> NORMAL = Set.of("instances", "handshake");

    private PodFaults() {}

    static boolean fits(Fault fault) {
        return !UNFIT.contains(keyword(fault));
    }

    /** Whether healthy clusters have this too, so that catalogs must be right meanwhile. */
    static boolean isNormal(Fault fault) {
        return NORMAL.contains(keyword(fault));
    }

    private static String keyword(Fault fault) {
        return fault instanceof Flip flip
                ? keyword(flip.fault())
                : fault.toString().split(" ", 2)[0];
    }
}
