package io.gossip.serf;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.memberlist.CompositeDelegate;
import io.gossip.memberlist.DelegateVersions;
import io.gossip.memberlist.Environment;
import io.gossip.memberlist.Identities;
import io.gossip.memberlist.MemberlistConfig;
import io.gossip.memberlist.MemberlistMetrics;
import io.gossip.memberlist.MemberlistNode;
import io.gossip.memberlist.NodeDelegate;
import io.gossip.memberlist.OwnAddress;
import io.gossip.memberlist.internal.MemberlistLayer;
import io.gossip.runtime.Outbox;
import io.gossip.transport.Transport;
import io.gossip.virtual.VirtualDispatcher;
import io.gossip.virtual.VirtualNetwork;
import io.gossip.virtual.VirtualTime;
import io.gossip.virtual.VirtualTransport;
import io.gossip.wire.Address;
import io.gossip.wire.Bytes;
import io.gossip.wire.FramingConfig;
import io.gossip.wire.Message.Alive;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

/** Serf nodes in virtual time: node {@code n} has the address {@code 10.0.0.n:7946}. */
public final class VirtualCluster {

    public final VirtualTime time = new VirtualTime();
    public final VirtualNetwork net;
    public MemberlistMetrics metrics = MemberlistMetrics.NONE;
    public Identities identities = Identities.UNCHECKED;
    public UnaryOperator<Transport> wrapper = UnaryOperator.identity();
    private final long seed;
    private final Map<String, VirtualTransport> transports = new LinkedHashMap<>();
    private final Map<String, VirtualDispatcher> dispatchers = new LinkedHashMap<>();
    private final Map<String, List<SerfEvent>> events = new LinkedHashMap<>();

    public VirtualCluster(long seed) {
        this.seed = seed;
        this.net = new VirtualNetwork(time, new SplittableRandom(seed));
    }

    public Serf start(String name, int number, UnaryOperator<SerfConfig.Builder> settings) {
        return start(name, "10.0.0." + number, List.of(), settings);
    }

    public Serf start(String name, String host, List<String> seeds, UnaryOperator<SerfConfig.Builder> settings) {
        Environment environment = environment(name, host);
        List<SerfEvent> heard = new ArrayList<>();
        events.put(name, heard);
        SerfConfig config = settings.apply(SerfConfig.builder(
                        MemberlistConfig.lan(name).seeds(seeds).build()))
                .build();
        CompletableFuture<Serf> started = Serf.start(config, environment, metrics, List.of(heard::add));
        time.runUntilIdle();
        return started.join();
    }

    private Environment environment(String name, String host) {
        VirtualTransport transport = net.bind(host, 7946);
        transports.put(name, transport);
        VirtualDispatcher dispatcher = time.dispatcher();
        dispatchers.put(name, dispatcher);
        return new Environment(
                transport.eventLoop(),
                wrapper.apply(transport),
                net.resolver(),
                new SplittableRandom(seed * 1000 + transports.size()),
                new SplittableRandom(-(seed * 1000 + transports.size())),
                dispatcher,
                OwnAddress.FIXED,
                identities);
    }

    /** A member that announces the versions of a Go agent, so that all events are gossiped. Returns the messages that it receives. */
    public List<Bytes> startLikeGo(String name, int number, int seedNumber) {
        List<Bytes> received = new ArrayList<>();
        startWithoutSerf(name, number, seedNumber, 5, () -> Bytes.EMPTY, received::add, fingerprint -> Bytes.EMPTY);
        return received;
    }

    /** A member that announces the versions of the release, which reads batches but passes no attachments on. */
    public MemberlistNode startLikeReleased(
            String name,
            int number,
            int seedNumber,
            Supplier<Bytes> tags,
            Consumer<Bytes> received,
            UnaryOperator<Bytes> pages) {
        return startWithoutSerf(name, number, seedNumber, 13, tags, received, pages);
    }

    private MemberlistNode startWithoutSerf(
            String name,
            int number,
            int seedNumber,
            int highestProtocol,
            Supplier<Bytes> tags,
            Consumer<Bytes> received,
            UnaryOperator<Bytes> pages) {
        NodeDelegate delegate = new NodeDelegate() {
            @Override
            public Bytes meta() {
                return tags.get();
            }

            @Override
            public void messageReceived(Bytes message) {
                received.accept(message);
            }
        };
        MemberlistConfig config = MemberlistConfig.lan(name)
                .delegateVersions(new DelegateVersions(2, highestProtocol, 5))
                .seeds(List.of("10.0.0." + seedNumber))
                .build();
        Environment environment = environment(name, "10.0.0." + number);
        MemberlistLayer.UpperLayer upper = new MemberlistLayer.UpperLayer() {
            @Override
            public CompositeDelegate delegates() {
                return CompositeDelegate.none().withNode(delegate);
            }

            @Override
            public Bytes page(Bytes fingerprint) {
                return pages.apply(fingerprint);
            }
        };
        Outbox outbox = new Outbox(environment.loop(), environment.dispatcher(), () -> false);
        MemberlistNode node = MemberlistNode.withDispatchedFilters(
                config, environment, upper, MemberlistNode.NOBODY, outbox, MemberlistMetrics.NONE);
        environment.loop().execute(node::start);
        time.runUntilIdle();
        return node;
    }

    /** A node whose messages a test can read on the network. */
    public Serf startUncompressed(String name, int number, int seedNumber) {
        MemberlistConfig config = MemberlistConfig.lan(name)
                .seeds(List.of("10.0.0." + seedNumber))
                .framing(FramingConfig.plain().withCompression(false))
                .build();
        CompletableFuture<Serf> started = Serf.start(
                SerfConfig.builder(config).build(),
                environment(name, "10.0." + number / 250 + "." + number % 250),
                metrics,
                List.of());
        time.runUntilIdle();
        return started.join();
    }

    /** A seed that lists many members like the given one. They do not exist. */
    public void startSeedOfCrowd(int number, int size, Member like) {
        List<Alive> crowd = IntStream.range(0, size)
                .mapToObj(i -> new Alive(
                        1,
                        "crowd-" + i,
                        Address.of(VirtualNetwork.address("10.1." + i / 250 + "." + (1 + i % 250), 7946)),
                        Bytes.EMPTY,
                        like.versions()))
                .toList();
        Environment environment = environment("seed", "10.0.0." + number);
        MemberlistConfig config = MemberlistConfig.lan("seed")
                .delegateVersions(new DelegateVersions(2, 5, 5))
                .build();
        MemberlistNode seed = new MemberlistNode(config, environment, CompositeDelegate.none(), MemberlistMetrics.NONE);
        environment.loop().execute(() -> {
            seed.start();
            seed.introduce(crowd);
        });
        time.runUntilIdle();
    }

    public Serf start(String name, int number) {
        return start(name, number, settings -> settings);
    }

    /** A node whose seed is the node of that number. */
    public Serf startWithSeed(String name, int number, int seedNumber) {
        return startWithSeeds(name, number, List.of("10.0.0." + seedNumber));
    }

    public Serf startWithSeeds(String name, int number, List<String> seeds) {
        return start(name, "10.0.0." + number, seeds, settings -> settings);
    }

    public VirtualTransport transport(String name) {
        return transports.get(name);
    }

    /** Runs the listeners of a node. */
    public VirtualDispatcher dispatcher(String name) {
        return dispatchers.get(name);
    }

    /** Kills a node as kill -9 does. */
    public void kill(String name) {
        net.kill(transports.get(name).localAddress());
    }

    /** What the node told its listener about members, as {@code JOIN b}. */
    public List<String> events(String name) {
        return events.get(name).stream()
                .map(MemberEvent.class::cast)
                .map(event -> event.type() + " " + event.member().name())
                .toList();
    }

    /** Waits until something is so, and fails if it does not become so in time. */
    public void await(Duration limit, BooleanSupplier condition) {
        assertThat(time.advanceUntil(condition, limit))
                .as("in " + limit + ": events " + events)
                .isTrue();
    }

    public static MemberStatus status(Serf serf, String name) {
        return serf.member(name).map(Member::status).orElse(null);
    }
}
