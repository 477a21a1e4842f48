package io.gossip.memberlist.internal.join;

import io.gossip.memberlist.OwnAddress;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.function.Consumer;

/** An address that was chosen by the routes of this machine, and may therefore be the wrong one of several. */
public interface RoutedAddress extends OwnAddress {

    /**
     * How this machine reaches a seed.
     *
     * @param seed an address of a seed
     * @param source the local address from which packets to it are sent
     */
    record Route(InetSocketAddress seed, InetAddress source) {

        boolean leavesThisMachine() {
            return !source.equals(seed.getAddress());
        }
    }

    /**
     * Finds the routes to seeds without blocking, and calls one of the two callbacks on the event loop.
     *
     * @param then receives the routes that exist, in the order of the seeds
     * @param noChoice called instead if this machine has at most one address
     */
    void routesTo(List<InetSocketAddress> seeds, Consumer<List<Route>> then, Runnable noChoice);
}
