package io.gossip.internal.address;

import io.gossip.discovery.ServiceCatalog;
import io.gossip.discovery.ServiceTags;
import io.gossip.internal.address.VirtualHost.Adapter;
import io.gossip.memberlist.Environment;
import io.gossip.memberlist.MemberlistConfig;
import io.gossip.memberlist.MemberlistMetrics;
import io.gossip.memberlist.OwnAddress;
import io.gossip.serf.Serf;
import io.gossip.serf.SerfConfig;
import io.gossip.transport.AddressLookup;
import io.gossip.transport.IpLiteral;
import io.gossip.transport.Resolver;
import io.gossip.virtual.Fate;
import io.gossip.virtual.LinkRule;
import io.gossip.virtual.VirtualEventLoop;
import io.gossip.virtual.VirtualNetwork;
import io.gossip.virtual.VirtualTime;
import io.gossip.wire.Address;
import io.gossip.wire.FramingConfig;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/** Whole nodes on hosts with several adapters, in virtual time. Each node offers a service with its own name. */
final class VirtualSite {

    enum Rule {
        CURRENT,
        /** The node keeps an address for as long as its machine has it, as in 0.5.0. */
        RELEASED,
        /** The user has set the address. */
        FIXED
    }

    record Node(String name, VirtualHost host, Serf serf, ServiceCatalog catalog, WildcardTransport transport) {

        InetAddress ip() {
            return serf.self().address().socketAddress().getAddress();
        }

        /** Whether this node lists the other one's service at its present address, and reaches it there. */
        boolean canCall(Node other) {
            return host.reaches(other.host, other.ip())
                    && catalog.instances(other.name).stream()
                            .anyMatch(instance ->
                                    instance.host().equals(other.ip().getHostAddress()));
        }
    }

    final VirtualTime time = new VirtualTime();
    final VirtualNetwork net;
    final List<VirtualHost> hosts = new ArrayList<>();
    final List<Node> nodes = new ArrayList<>();
    List<String> seeds = List.of("gossip:7946");

    /** What the seeds' name resolves to on each host. */
    Function<VirtualHost, List<InetAddress>> dns = host -> List.of();

    boolean certificates;
    int lookups;

    private final SplittableRandom random;
    private final Map<InetAddress, VirtualHost> owners = new HashMap<>();

    VirtualSite(long seed) {
        random = new SplittableRandom(seed);
        net = new VirtualNetwork(time, random.split());
        net.setJitter(Duration.ofMillis(1));
        net.add(new LinkRule() {
            @Override
            public void packet(VirtualNetwork.Packet packet, Fate fate) {
                if (!streamsPass(packet.from(), packet.to())) {
                    fate.lose();
                }
            }

            @Override
            public boolean streamsPass(InetSocketAddress from, InetSocketAddress to) {
                VirtualHost sender = owners.get(from.getAddress());
                VirtualHost receiver = owners.get(to.getAddress());
                return sender != null
                        && receiver != null
                        && sender.reaches(
                                receiver, WildcardTransport.onMachine(0, to).getAddress());
            }
        });
    }

    /** Adds a host that has these adapters beside the main one. Machines are numbered from 1. */
    VirtualHost host(int machine, Adapter... further) {
        int place = (int) hosts.stream().filter(host -> host.machine == machine).count();
        VirtualHost host = new VirtualHost(hosts.size() + 1, machine, place);
        host.up.addAll(List.of(further));
        hosts.add(host);
        register(host);
        return host;
    }

    void renumber(VirtualHost host) {
        host.renumber();
        register(host);
        nodes.forEach(node -> node.transport.bindNewAddresses());
    }

    private void register(VirtualHost host) {
        for (Adapter adapter : Adapter.values()) {
            InetSocketAddress address = new InetSocketAddress(host.address(adapter), 0);
            owners.put(WildcardTransport.onMachine(host.machine, address).getAddress(), host);
        }
    }

    Node start(VirtualHost host, Rule rule) {
        int port = 7946
                + (int) nodes.stream().filter(node -> node.host.equals(host)).count();
        String name = "h" + host.number + "-" + port;
        VirtualEventLoop loop = time.eventLoop();
        AddressLookup lookup = (seed, seedPort) -> resolve(host, seed).stream()
                .map(ip -> new InetSocketAddress(ip, seedPort))
                .toList();
        Resolver resolver = (seed, callback) -> loop.execute(() -> {
            try {
                callback.resolved(resolve(host, seed));
            } catch (UnknownHostException e) {
                callback.failed(e);
            }
        });
        AdvertiseAddress choice = new AdvertiseAddress(seeds, lookup, loop, host, Runnable::run);
        OwnAddress ownAddress = switch (rule) {
            case CURRENT -> choice;
            case RELEASED -> (announced, then) -> choice.review(announced, then); // hides the routes
            case FIXED -> OwnAddress.FIXED;
        };
        InetAddress ip = rule == Rule.FIXED ? host.address(Adapter.MAIN) : choice.find();
        SerfConfig config = SerfConfig.builder(MemberlistConfig.lan(name)
                        .advertisedAddress(Address.of(new InetSocketAddress(ip, port)))
                        .seeds(seeds)
                        .framing(FramingConfig.plain().withCompression(false)) // for speed
                        .build())
                .tags(Map.of(ServiceTags.SERVICE, name, ServiceTags.PORT, "8080"))
                .build();
        WildcardTransport transport = new WildcardTransport(net, loop, host, port, certificates);
        Environment environment = new Environment(
                loop, transport, resolver, random.split(), random.split(), time.dispatcher(), ownAddress);
        CompletableFuture<Serf> started = Serf.start(config, environment, MemberlistMetrics.NONE, List.of());
        time.runUntilIdle();
        Node node = new Node(name, host, started.join(), new ServiceCatalog(started.join()), transport);
        nodes.add(node);
        return node;
    }

    private List<InetAddress> resolve(VirtualHost host, String seed) throws UnknownHostException {
        if (IpLiteral.isLiteral(seed)) {
            return List.of(Addresses.literal("seed", seed));
        }
        lookups++;
        List<InetAddress> found = dns.apply(host);
        if (found.isEmpty()) {
            throw new UnknownHostException(seed);
        }
        return found;
    }

    boolean allCanCallEachOther() {
        return nodes.stream().allMatch(caller -> nodes.stream().allMatch(caller::canCall));
    }

    void advance(int seconds) {
        time.advance(Duration.ofSeconds(seconds));
    }
}
