package io.gossip.spring.boot;

import io.gossip.GossipNode;
import io.gossip.runtime.ConfigurationException;
import java.time.Duration;
import java.util.List;

/** With {@code gossip.fail-fast}, stops the start of an application whose node finds no cluster. */
final class FailFast {

    /** The timeouts of the node's profile end the attempt earlier. */
    private static final Duration TIMEOUT = Duration.ofMinutes(5);

    private FailFast() {}

    /**
     * Waits for the first join of a node that has just connected. The nodes of tests do not connect, and pass.
     *
     * @throws ConfigurationException with the reason why the node is alone
     */
    static void check(GossipNode node, GossipProperties properties) {
        if (!properties.failFast() || !node.isConnected()) {
            return;
        }
        List<String> seeds = properties.seeds();
        node.firstJoin(TIMEOUT).join().ifPresent(reason -> {
            throw new ConfigurationException(
                    "gossip.seeds",
                    seeds == null ? "not set" : seeds,
                    "running nodes of the cluster, because gossip.fail-fast is true (" + reason + ")");
        });
    }
}
