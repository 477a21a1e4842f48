package io.gossip.internal.address;

import io.gossip.memberlist.OwnAddress;
import io.gossip.memberlist.SeedAddress;
import io.gossip.runtime.DaemonThreadFactory;
import io.gossip.runtime.EventLoop;
import io.gossip.runtime.internal.Tasks;
import io.gossip.transport.AddressLookup;
import io.gossip.transport.IpLiteral;
import io.gossip.wire.Address;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.DatagramSocket;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.InterfaceAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Chooses the address that a node announces if it listens on all interfaces and no address to advertise is set: the local address from
 * which this machine reaches the seeds. A connected UDP socket reports that address; no packet is sent.
 *
 * <p>If no seed gives an answer, the address comes from the network interfaces, in this order of preference: private addresses, the
 * interface with the default route, IPv4, the larger network. Linux bridges for local containers and virtual machines are ignored. A
 * machine without a network gets the loopback address until it has one.
 *
 * <p>The address stays the same as long as this machine has it, whatever interfaces are added.
 *
 * <p>A node that listens on all interfaces encodes an IPv4 address in 4 bytes, whereas Go uses 16. Both forms are
 * valid.
 */
public final class AdvertiseAddress implements OwnAddress {

    private static final Logger log = LoggerFactory.getLogger(AdvertiseAddress.class);

    /** How long the start waits until the seeds' names are resolved. */
    private static final Duration TIMEOUT = Duration.ofSeconds(2);

    private static final InetAddress LOOPBACK = Addresses.literal("advertise", "127.0.0.1");

    private static final Path LINUX_ROUTES = Path.of("/proc/net/route");
    private static final Path LINUX_INTERFACES = Path.of("/sys/class/net");
    private static final String DEFAULT_ROUTE = "00000000";

    /**
     * An address of this machine.
     *
     * @param ip the address
     * @param prefixLength length of the network prefix in bits; shorter means a larger network
     * @param defaultRoute whether its interface has the default route
     */
    record Candidate(InetAddress ip, int prefixLength, boolean defaultRoute) {

        private boolean isPrivate() {
            byte[] bytes = ip.getAddress();
            int first = bytes[0] & 0xFF;
            int second = bytes[1] & 0xFF;
            if (bytes.length > 4) {
                return (first & 0xFE) == 0xFC;
            }
            return first == 10
                    || (first == 172 && (second & 0xF0) == 16)
                    || (first == 192 && second == 168)
                    || (first == 100 && (second & 0xC0) == 64)
                    || (first == 198 && (second & 0xFE) == 18);
        }

        private boolean isIpv6() {
            return !(ip instanceof Inet4Address);
        }
    }

    private final List<SeedAddress> seeds;
    private final AddressLookup lookup;
    private final EventLoop loop;

    /**
     * Chooses the address for one node.
     *
     * @param seeds the node's seeds
     * @param lookup finds their addresses
     * @param loop the node's event loop, which is never blocked
     */
    public AdvertiseAddress(List<String> seeds, AddressLookup lookup, EventLoop loop) {
        this.lookup = lookup;
        // Seeds with literal addresses first, so that a slow DNS server does not delay them.
        this.seeds = Addresses.parse(seeds, 0).stream()
                .sorted(Comparator.comparing(seed -> !IpLiteral.isLiteral(seed.host())))
                .toList();
        this.loop = loop;
    }

    /** The address to start with; a loopback address if this machine has no other. Blocks for at most two seconds. */
    public InetAddress find() {
        CompletableFuture<InetAddress> found = new CompletableFuture<>();
        inBackground(() -> found.complete(best()));
        try {
            return found.get(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
        } catch (TimeoutException slow) {
            return choose(candidates());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return choose(candidates());
        } catch (ExecutionException impossible) {
            throw new AssertionError("the future is never failed", impossible);
        }
    }

    @Override
    public void review(Address announced, Consumer<Address> then) {
        inBackground(() -> {
            Address reviewed = review(announced);
            Tasks.executeUnlessClosed(loop, () -> then.accept(reviewed));
        });
    }

    private Address review(Address announced) {
        InetAddress ip = announced.socketAddress().getAddress();
        if (!ip.isLoopbackAddress() && isOfThisMachine(ip)) {
            return announced;
        }
        InetAddress best = best();
        return best.isLoopbackAddress() ? announced : Address.of(new InetSocketAddress(best, announced.port()));
    }

    private static void inBackground(Runnable task) {
        new DaemonThreadFactory("gossip-address").newThread(task).start();
    }

    private InetAddress best() {
        InetAddress route = routeToSeeds();
        return route == null ? choose(candidates()) : route;
    }

    /** Prefers seeds on other machines: this node's own address may be among the seeds. */
    private @Nullable InetAddress routeToSeeds() {
        InetAddress itself = null;
        for (SeedAddress seed : seeds) {
            for (InetSocketAddress address : lookUp(seed)) {
                InetAddress source = sourceFor(address);
                if (source != null && !source.equals(address.getAddress())) {
                    return source;
                }
                itself = itself == null ? source : itself;
            }
        }
        return itself;
    }

    private List<InetSocketAddress> lookUp(SeedAddress seed) {
        AddressLookup way = IpLiteral.isLiteral(seed.host()) ? AddressLookup::byName : lookup;
        try {
            return way.find(seed.host(), seed.port());
        } catch (Exception e) {
            log.debug("Cannot resolve seed {} yet: {}", seed, e.toString());
            return List.of();
        }
    }

    /**
     * The local address from which packets to the target would be sent; null if there is no route or other machines cannot reach that
     * address.
     */
    static @Nullable InetAddress sourceFor(InetSocketAddress target) {
        try (DatagramSocket socket = new DatagramSocket()) {
            socket.connect(target);
            InetAddress source = socket.getLocalAddress();
            return isReachableForOthers(source) ? source : null;
        } catch (IOException | UncheckedIOException e) {
            log.debug("No route to {}: {}", target, e.getMessage());
            return null;
        }
    }

    private static boolean isReachableForOthers(InetAddress ip) {
        return !ip.isLoopbackAddress() && !ip.isLinkLocalAddress() && !ip.isAnyLocalAddress();
    }

    private static boolean isOfThisMachine(InetAddress ip) {
        try {
            return NetworkInterface.getByInetAddress(ip) != null;
        } catch (SocketException e) {
            log.debug("Cannot check whether this machine has the address {}", ip, e);
            return true;
        }
    }

    static InetAddress choose(List<Candidate> candidates) {
        return candidates.stream()
                .filter(candidate -> isReachableForOthers(candidate.ip()))
                .min(Comparator.comparing((Candidate candidate) -> !candidate.isPrivate())
                        .thenComparing(candidate -> !candidate.defaultRoute())
                        .thenComparing(Candidate::isIpv6)
                        .thenComparing(Candidate::prefixLength))
                .map(Candidate::ip)
                .orElse(LOOPBACK);
    }

    private static List<Candidate> candidates() {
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
