package io.gossip.spring.boot.internal;

/** Changes the weight of the service that this application registers. It does not need Spring Cloud's classes. */
@FunctionalInterface
public interface ServiceWeight {

    /**
     * Announces the metadata {@code weight}.
     *
     * @param weight the share of calls in relation to the other instances
     * @throws IllegalArgumentException if it is negative, or the tags have no room for it
     */
    void set(int weight);
}
