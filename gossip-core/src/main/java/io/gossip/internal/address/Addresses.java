package io.gossip.internal.address;

import io.gossip.memberlist.SeedAddress;
import io.gossip.runtime.ConfigurationException;
import io.gossip.runtime.Settings;
import io.gossip.transport.IpLiteral;
import io.gossip.wire.Address;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.List;

/** Reads the addresses in a node's settings. */
public final class Addresses {

    public static final int DEFAULT_PORT = 7946;

    private Addresses() {}

    /** Parses a literal IP address, of which one for IPv6 may be in brackets. Anything else is an invalid setting. */
    public static InetAddress literal(String setting, String text) {
        String address = text.startsWith("[") && text.endsWith("]") ? text.substring(1, text.length() - 1) : text;
        try {
            if (IpLiteral.isLiteral(address)) {
                return InetAddress.getByName(address);
            }
        } catch (UnknownHostException malformed) {
            // reported below
        }
        throw new ConfigurationException(setting, "'" + text + "'", "a literal IP address");
    }

    public static int port(String setting, int port) {
        Settings.between(setting, port, 0, Address.MAX_PORT);
        return port;
    }

    /** The port at which nodes with the same settings are expected. */
    public static int usualPort(int bindPort) {
        return bindPort == 0 ? DEFAULT_PORT : bindPort;
    }

    /** Adds the configured port to seeds without one, because this node may get a different port. */
    public static List<String> withPort(List<String> seeds, int bindPort) {
        return parse(seeds, bindPort).stream().map(SeedAddress::toString).toList();
    }

    /** Whether a seed is on another machine, as far as that is known without resolving names. */
    public static boolean areElsewhere(List<String> seeds) {
        return !parse(seeds, 0).stream().allMatch(SeedAddress::isLoopback);
    }

    static List<SeedAddress> parse(List<String> seeds, int bindPort) {
        return seeds.stream()
                .map(seed -> SeedAddress.parse(seed, usualPort(bindPort)))
                .toList();
    }
}
