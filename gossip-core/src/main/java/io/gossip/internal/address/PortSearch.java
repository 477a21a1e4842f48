package io.gossip.internal.address;

import io.gossip.runtime.netty.NettyEventLoop;
import io.gossip.transport.BindFailedException;
import io.gossip.transport.Transport;
import io.gossip.transport.TransportFactory;
import io.gossip.wire.Address;
import java.net.InetSocketAddress;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Binds the first free port, starting with the configured one. */
public final class PortSearch {

    private static final Logger log = LoggerFactory.getLogger(PortSearch.class);

    private PortSearch() {}

    /**
     * Binds a port.
     *
     * @param transports bind an address
     * @param first the configured address; port 0 lets the operating system choose
     * @param fallback how many of the following ports to try if the port is taken
     * @throws BindFailedException if none of them could be bound
     */
    public static Transport bind(
            TransportFactory transports, NettyEventLoop loop, InetSocketAddress first, int fallback) {
        int port = first.getPort();
        int last = port == 0 ? 0 : port + Math.min(fallback, Address.MAX_PORT - port);
        while (true) {
            try {
                Transport bound = transports.bind(loop, new InetSocketAddress(first.getAddress(), port));
                if (port != first.getPort()) {
                    log.info("Port {} is taken; using port {}", first.getPort(), port);
                }
                return bound;
            } catch (BindFailedException e) {
                if (port == last || !e.isAddressInUse()) {
                    throw e;
                }
                port++;
            }
        }
    }
}
