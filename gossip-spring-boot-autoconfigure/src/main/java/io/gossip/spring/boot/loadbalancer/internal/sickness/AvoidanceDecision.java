package io.gossip.spring.boot.loadbalancer.internal.sickness;

import java.util.Map;
import java.util.Set;

/**
 * What the calls of a service do now.
 *
 * @param avoided the instances that they avoid, and why
 * @param unready those of them that have never been healthy, and so do not count as a part of the service
 * @param spreads whether they are spread over all zones
 * @param paused the reasons for which no instance is avoided, because that has not paid
 */
public record AvoidanceDecision<K>(
        Map<K, MoveReason> avoided, Set<K> unready, boolean spreads, Set<MoveReason> paused) {}
