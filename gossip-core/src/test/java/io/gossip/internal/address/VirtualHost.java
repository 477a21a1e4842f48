package io.gossip.internal.address;

import io.gossip.internal.address.AdvertiseAddress.Candidate;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The adapters and routes of a laptop, a server or a container in a {@link VirtualSite}. */
final class VirtualHost implements Interfaces {

    enum Adapter {
        /** In the cluster's network, 10.1/16: a VPN, an overlay or a cable. */
        MAIN,
        /** In 10.2/16, which a router connects to the cluster's network: Wi-Fi beside the cable. */
        SECOND,
        /** In 172.18/16, which ends at the machine: Docker's gateway bridge, or the adapter of WSL. */
        LOCAL;

        static @Nullable Adapter inNetworkOf(InetAddress ip) {
            return switch (ip.getAddress()[1]) {
                case 1 -> MAIN;
                case 2 -> SECOND;
                case 18 -> LOCAL;
                default -> null;
            };
        }
    }

    final int number;
    final int machine;
    final Set<Adapter> up = EnumSet.of(Adapter.MAIN);

    /** Adapters that keep their address but have neither routes nor traffic. */
    final Set<Adapter> unplugged = EnumSet.noneOf(Adapter.class);

    Adapter defaultRoute = Adapter.LOCAL;

    /** The adapter through which the cluster's network is routed if there is a choice. */
    Adapter preferred = Adapter.MAIN;

    private final Map<Adapter, InetAddress> addresses = new EnumMap<>(Adapter.class);
    private int leases;

    /** Hosts with the same place on different machines have the same local address. */
    VirtualHost(int number, int machine, int place) {
        this.number = number;
        this.machine = machine;
        addresses.put(Adapter.SECOND, Addresses.literal("ip", "10.2." + number + ".1"));
        addresses.put(Adapter.LOCAL, Addresses.literal("ip", "172.18.0." + (2 + place)));
        renumber();
    }

    void renumber() {
        leases++;
        addresses.put(Adapter.MAIN, Addresses.literal("ip", "10.1." + number + "." + leases));
    }

    InetAddress address(Adapter adapter) {
        return Objects.requireNonNull(addresses.get(adapter));
    }

    boolean works(Adapter adapter) {
        return up.contains(adapter) && !unplugged.contains(adapter);
    }

    boolean isOnline() {
        return works(Adapter.MAIN) || works(Adapter.SECOND);
    }

    /** Whether other machines reach this host at an address. */
    boolean isReachableAt(InetAddress ip) {
        Adapter adapter = Adapter.inNetworkOf(ip);
        return adapter != null && adapter != Adapter.LOCAL && has(ip) && works(adapter);
    }

    boolean reaches(VirtualHost other, InetAddress ip) {
        if (other.number == number) {
            return has(ip);
        }
        if (Adapter.inNetworkOf(ip) == Adapter.LOCAL) {
            return machine == other.machine && works(Adapter.LOCAL) && other.has(ip);
        }
        return isOnline() && other.isReachableAt(ip);
    }

    @Override
    public boolean has(InetAddress ip) {
        Adapter adapter = Adapter.inNetworkOf(ip);
        return adapter != null && up.contains(adapter) && address(adapter).equals(ip);
    }

    @Override
    public boolean hasSeveralAddresses() {
        return up.size() > 1;
    }

    @Override
    public List<Candidate> candidates() {
        return up.stream()
                .filter(this::works)
                .map(adapter -> new Candidate(address(adapter), 16, adapter == defaultRoute))
                .toList();
    }

    @Override
    public @Nullable InetAddress sourceFor(InetSocketAddress target) {
        if (has(target.getAddress())) {
            return target.getAddress();
        }
        Adapter network = Adapter.inNetworkOf(target.getAddress());
        List<Adapter> routes = network == null || network == Adapter.LOCAL
                ? List.of(network == null ? defaultRoute : network, defaultRoute)
                : List.of(preferred, Adapter.MAIN, Adapter.SECOND, defaultRoute);
        for (Adapter adapter : routes) {
            if (works(adapter)) {
                return address(adapter);
            }
        }
        return null;
    }
}
