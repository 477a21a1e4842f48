package io.gossip.spring.boot;

import io.gossip.internal.Internal;
import io.gossip.internal.address.Addresses;
import io.gossip.wire.Address;
import java.util.List;

/**
 * The ports that a node tries in turn; it listens on the first free one.
 *
 * @param first the first port to try; 0 means any free port
 * @param fallback number of further ports to try
 */
@Internal
public record GossipPorts(int first, int fallback) {

    /**
     * The ports that the properties allow. If a port is set, only that one, unless a fallback is set as well. Otherwise
     * any port will do, since nodes on one machine find each other whatever their ports.
     *
     * @param properties the user's settings
     * @return the ports, none of them above 65535
     */
    public static GossipPorts of(GossipProperties properties) {
        Integer port = properties.bindPort();
        Integer fallback = properties.portFallback();
        int first = port != null ? port : Addresses.DEFAULT_PORT;
        int wanted = fallback != null ? fallback : port != null ? 0 : Address.MAX_PORT;
        return new GossipPorts(first, Math.min(wanted, Address.MAX_PORT - first));
    }

    /**
     * Adds a port to the seeds that have none: the configured one, not the one that this node fell back to.
     *
     * @param seeds as written by the user
     * @return the same nodes, each with its port
     */
    public List<String> withPort(List<String> seeds) {
        return Addresses.withPort(seeds, first);
    }

    /**
     * The last port to try.
     *
     * @return the first port if there is no fallback
     */
    public int last() {
        return first + fallback;
    }
}
