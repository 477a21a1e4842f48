package io.gossip.simulator.lifeguard;

import java.util.List;

/**
 * The result of one run.
 *
 * @param falsePositives failure events about members that were not anomalous, the paper's FP
 * @param falsePositivesAtHealthy those of them at members that were not anomalous, FP−
 * @param packets packets sent by all agents
 * @param bytes bytes in these packets
 * @param virtualNanos length of the run in virtual time
 * @param firstDetections nanoseconds from the first anomaly to the first failure event about each anomalous member that has one,
 *     ascending
 * @param fullDisseminations nanoseconds from the first anomaly until all healthy agents had the event, for each anomalous member about
 *     which all had it, ascending
 * @param realNanos how long the simulation took, which differs each time
 */
record TrialResult(
        long falsePositives,
        long falsePositivesAtHealthy,
        long packets,
        long bytes,
        long virtualNanos,
        List<Long> firstDetections,
        List<Long> fullDisseminations,
        long realNanos) {}
