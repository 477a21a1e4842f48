package io.gossip.serf;

import io.gossip.internal.Internal;
import java.util.List;

/**
 * The internal state of a node's serf layer at one moment, for simulators, tests and support. Immutable.
 *
 * <p>All times are Lamport times, unsigned 64-bit numbers.
 *
 * @param memberTime the clock of join and leave intents
 * @param eventTime the clock of user events
 * @param queryTime the clock of queries
 * @param members the known members, sorted by name, including those that are gone but not removed yet
 */
@Internal
public record SerfInspection(long memberTime, long eventTime, long queryTime, List<KnownMember> members) {

    /**
     * The state of a member that only serf knows.
     *
     * @param name its name
     * @param status the status this node assigns to it
     * @param statusTime time of its newest accepted intent; 0 if there was none
     * @param mayBeLeave whether that time comes from a push/pull, which does not say whether it is that of a leave intent
     */
    public record KnownMember(String name, MemberStatus status, long statusTime, boolean mayBeLeave) {}
}
