package io.gossip.internal.address;

import io.gossip.wire.Address;

/**
 * Generates the name of a node that has none: {@code web3-10.0.0.7-7946}, or {@code web3-7946} if its address is 127.0.0.1.
 *
 * <p>Address and port make the name unique in the cluster, and a restarted node gets the same name again. The host name is only there for
 * readers.
 *
 * <p>With a new name at each start, a failed member would stay behind for a day. Host name and port alone collide on
 * cloned machines.
 */
public final class NodeName {

    private static final int MAX_HOST_LENGTH = 100;

    private NodeName() {}

    public static String of(Address advertised) {
        return of(HostName.find(), advertised);
    }

    /** Contains only characters that every other member accepts. */
    static String of(String host, Address advertised) {
        String ip = advertised.socketAddress().getAddress().getHostAddress();
        String start = host.substring(0, Math.min(host.length(), MAX_HOST_LENGTH));
        String name = start + (ip.equals("127.0.0.1") ? "" : "-" + ip) + "-" + advertised.port();
        return name.replaceAll("[^A-Za-z0-9.-]", "-");
    }
}
