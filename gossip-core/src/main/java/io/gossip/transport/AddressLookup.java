package io.gossip.transport;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.List;
import java.util.stream.Stream;

/**
 * Finds the addresses behind a seed. The application can provide its own, for example for a cloud's inventory or a file of
 * addresses.
 */
@FunctionalInterface
public interface AddressLookup {

    /**
     * Finds the nodes that a seed stands for. Called whenever a node looks for its seeds, on a thread that may block; a
     * result that takes longer than five seconds is ignored.
     *
     * @param host the host of the seed; never a literal IP address
     * @param port the port of the seed, or the default port if it has none
     * @return resolved addresses
     * @throws Exception if there are none; logged and tried again later
     */
    List<InetSocketAddress> find(String host, int port) throws Exception;

    /**
     * Looks up a name like the JVM: hosts file, DNS and its cache.
     *
     * @param host a host name or a literal address
     * @param port the port for all addresses
     * @return the addresses of all A and AAAA records
     * @throws UnknownHostException if there are none
     */
    static List<InetSocketAddress> byName(String host, int port) throws UnknownHostException {
        if (host.isBlank()) {
            // The JVM would return the loopback address, but an empty name is a missing setting.
            throw new UnknownHostException("the host name is empty");
        }
        return Stream.of(InetAddress.getAllByName(host))
                .map(ip -> new InetSocketAddress(ip, port))
                .toList();
    }
}
