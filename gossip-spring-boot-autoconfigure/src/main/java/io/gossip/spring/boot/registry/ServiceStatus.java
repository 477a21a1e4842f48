package io.gossip.spring.boot.registry;

import io.gossip.internal.Internal;

/** Changes the status of the service that this application registers. It does not need Spring Cloud's classes. */
@FunctionalInterface
@Internal
public interface ServiceStatus {

    /**
     * Sets the status, as {@link GossipServiceRegistry#setStatus} does.
     *
     * @param status {@code UP}, {@code OUT_OF_SERVICE} or {@code DOWN}; case does not matter
     * @throws IllegalArgumentException for any other status
     */
    void set(String status);
}
