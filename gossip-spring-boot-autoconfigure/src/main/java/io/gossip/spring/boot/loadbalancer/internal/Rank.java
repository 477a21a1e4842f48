package io.gossip.spring.boot.loadbalancer.internal;

/**
 * How good the best instance of a service is, the best first. A call goes to the fallback if that has a better rank than the service.
 * Errors and slow answers play no part, because a bad request would then travel to every region.
 *
 * <p>With {@code avoid-suspected=false}, a suspicion does not lower the rank. If both {@code learn-from-calls} and
 * {@code retry-refused} are false, a refused connection does not lower it.
 */
public enum Rank {

    /** Nothing speaks against it. */
    USABLE,

    /**
     * It may work: it is suspected, unhealthy or stale, or has the weight 0. So it keeps its calls until a better instance has accepted a
     * connection.
     */
    DOUBTFUL,

    /** It refuses connections. */
    UNREACHABLE,

    /** There is none. */
    MISSING;

    public boolean isBetterThan(Rank other) {
        return compareTo(other) < 0;
    }
}
