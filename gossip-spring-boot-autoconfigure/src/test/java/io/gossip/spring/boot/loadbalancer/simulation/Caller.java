package io.gossip.spring.boot.loadbalancer.simulation;

import io.gossip.spring.boot.internal.Outcome;
import java.util.SplittableRandom;
import java.util.function.Consumer;

/** The load balancer of one simulated application. */
interface Caller {

    interface Factory {

        /** @param zone null if the application has none */
        Caller create(Traffic traffic, String zone, SplittableRandom random);
    }

    /** @param end learns the result; null if the load balancer does not care */
    record Sent(Instance instance, Consumer<Outcome> end) {

        Sent(Instance instance) {
            this(instance, null);
        }
    }

    /** @param key null if the call has none */
    Sent send(String key);

    /** Tells that an instance or its connection has changed. */
    default void listChanged() {}
}
