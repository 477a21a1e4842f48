package io.gossip.internal.address;

import io.gossip.memberlist.SeedAddress;
import io.gossip.memberlist.internal.join.RoutedAddress;
import io.gossip.runtime.DaemonThreadFactory;
import io.gossip.runtime.EventLoop;
import io.gossip.runtime.internal.Tasks;
import io.gossip.transport.AddressLookup;
import io.gossip.transport.IpLiteral;
import io.gossip.wire.Address;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Chooses the address that a node announces if it listens on all interfaces and no address to advertise is set: the local address from
 * which this machine reaches the seeds.
 *
 * <p>If no seed gives an answer, the address comes from the network interfaces, in this order of preference: private addresses, the
 * interface with the default route, IPv4, the larger network. Linux bridges for local containers and virtual machines are ignored. A
 * machine without a network gets the loopback address until it has one.
 *
 * <p>The choice is repeated when this machine loses the address. {@code Relocation} corrects a wrong choice.
 *
 * <p>A node that listens on all interfaces encodes an IPv4 address in 4 bytes, whereas Go uses 16. Both forms are
 * valid.
 */
public final class AdvertiseAddress implements RoutedAddress {

    private static final Logger log = LoggerFactory.getLogger(AdvertiseAddress.class);

    /** How long the start waits until the seeds' names are resolved. */
    private static final Duration TIMEOUT = Duration.ofSeconds(2);

    private static final InetAddress LOOPBACK = Addresses.literal("advertise", "127.0.0.1");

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
    private final Interfaces interfaces;
    private final Executor background;

    /**
     * Chooses the address for one node.
     *
     * @param seeds the node's seeds
     * @param lookup finds their addresses
     * @param loop the node's event loop, which is never blocked
     */
    public AdvertiseAddress(List<String> seeds, AddressLookup lookup, EventLoop loop) {
        this(
                seeds,
                lookup,
                loop,
                new SystemInterfaces(),
                task -> new DaemonThreadFactory("gossip-address")
                        .newThread(task)
                        .start());
    }

    AdvertiseAddress(
            List<String> seeds, AddressLookup lookup, EventLoop loop, Interfaces interfaces, Executor background) {
        this.interfaces = interfaces;
        this.background = background;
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
        background.execute(() -> found.complete(best()));
        try {
            return found.get(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
        } catch (TimeoutException slow) {
            return choose(interfaces.candidates());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return choose(interfaces.candidates());
        } catch (ExecutionException impossible) {
            throw new AssertionError("the future is never failed", impossible);
        }
    }

    @Override
    public void review(Address announced, Consumer<Address> then) {
        background.execute(() -> {
            Address reviewed = review(announced);
            Tasks.executeUnlessClosed(loop, () -> then.accept(reviewed));
        });
    }

    private Address review(Address announced) {
        InetAddress ip = announced.socketAddress().getAddress();
        if (!ip.isLoopbackAddress() && interfaces.has(ip)) {
            return announced;
        }
        InetAddress best = best();
        return best.isLoopbackAddress() ? announced : Address.of(new InetSocketAddress(best, announced.port()));
    }

    @Override
    public void routesTo(List<InetSocketAddress> targets, Consumer<List<Route>> then, Runnable noChoice) {
        background.execute(() -> {
            if (!interfaces.hasSeveralAddresses()) {
                Tasks.executeUnlessClosed(loop, noChoice);
                return;
            }
            List<Route> routes = new ArrayList<>();
            for (InetSocketAddress target : targets) {
                InetAddress source = interfaces.sourceFor(target);
                if (source != null) {
                    routes.add(new Route(target, source));
                }
            }
            Tasks.executeUnlessClosed(loop, () -> then.accept(routes));
        });
    }

    private InetAddress best() {
        InetAddress route = routeToSeeds();
        return route == null ? choose(interfaces.candidates()) : route;
    }

    /** Prefers seeds on other machines: this node's own address may be among the seeds. */
    private @Nullable InetAddress routeToSeeds() {
        InetAddress itself = null;
        for (SeedAddress seed : seeds) {
            for (InetSocketAddress address : lookUp(seed)) {
                InetAddress source = interfaces.sourceFor(address);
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

    static boolean isReachableForOthers(InetAddress ip) {
        return !ip.isLoopbackAddress() && !ip.isLinkLocalAddress() && !ip.isAnyLocalAddress();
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
}
