package io.gossip.internal.address;

import io.gossip.internal.address.AdvertiseAddress.Candidate;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.InterfaceAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Asks the operating system. A connected UDP socket reports the source address of a route; no packet is sent. */
final class SystemInterfaces implements Interfaces {

    private static final Logger log = LoggerFactory.getLogger(SystemInterfaces.class);

    private static final Path LINUX_ROUTES = Path.of("/proc/net/route");
    private static final Path LINUX_INTERFACES = Path.of("/sys/class/net");
    private static final String DEFAULT_ROUTE = "00000000";

    @Override
    public @Nullable InetAddress sourceFor(InetSocketAddress target) {
        try (DatagramSocket socket = new DatagramSocket()) {
            socket.connect(target);
            InetAddress source = socket.getLocalAddress();
            return AdvertiseAddress.isReachableForOthers(source) ? source : null;
        } catch (IOException | UncheckedIOException e) {
            log.debug("No route to {}: {}", target, e.getMessage());
            return null;
        }
    }

    @Override
    public boolean has(InetAddress ip) {
        try {
            return NetworkInterface.getByInetAddress(ip) != null;
        } catch (SocketException e) {
            log.debug("Cannot check whether this machine has the address {}", ip, e);
            return true;
        }
    }

    @Override
    public boolean hasSeveralAddresses() {
        try {
            long addresses = NetworkInterface.networkInterfaces()
                    .flatMap(NetworkInterface::inetAddresses)
                    .filter(AdvertiseAddress::isReachableForOthers)
                    .count();
            return addresses > 1;
        } catch (SocketException e) {
            log.debug("Cannot count the addresses of this machine", e);
            return false;
        }
    }

    @Override
    public List<Candidate> candidates() {
        List<Candidate> candidates = new ArrayList<>();
        try {
            Set<String> defaultRoutes = interfacesWithDefaultRoute();
            for (NetworkInterface networkInterface : Collections.list(NetworkInterface.getNetworkInterfaces())) {
                String name = networkInterface.getName();
                boolean defaultRoute = defaultRoutes.contains(name);
                if (!networkInterface.isUp() || (isLinuxBridge(name) && !defaultRoute)) {
                    continue;
                }
                for (InterfaceAddress address : networkInterface.getInterfaceAddresses()) {
                    candidates.add(new Candidate(address.getAddress(), address.getNetworkPrefixLength(), defaultRoute));
                }
            }
        } catch (SocketException e) {
            log.warn("Cannot list the network interfaces", e);
        }
        return candidates;
    }

    private static boolean isLinuxBridge(String name) {
        return Files.exists(LINUX_INTERFACES.resolve(name).resolve("bridge"));
    }

    /** Only known on Linux; elsewhere all interfaces count the same. */
    private static Set<String> interfacesWithDefaultRoute() {
        Set<String> names = new HashSet<>();
        try {
            for (String line : Files.readAllLines(LINUX_ROUTES, StandardCharsets.US_ASCII)) {
                String[] columns = line.split("\\s+", 3);
                if (columns.length == 3 && columns[1].equals(DEFAULT_ROUTE)) {
                    names.add(columns[0]);
                }
            }
        } catch (IOException e) {
            log.debug("No routing table at {}", LINUX_ROUTES);
        }
        return names;
    }
}
