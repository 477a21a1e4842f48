package io.gossip;

import io.gossip.internal.address.Addresses;
import io.gossip.internal.address.AdvertiseAddress;
import io.gossip.internal.address.NodeName;
import io.gossip.internal.address.PortSearch;
import io.gossip.internal.certificate.CertificateIdentities;
import io.gossip.internal.certificate.CertificateWatch;
import io.gossip.internal.certificate.CurrentCredentials;
import io.gossip.internal.local.LocalSearch;
import io.gossip.keyring.LocalKeys;
import io.gossip.memberlist.Environment;
import io.gossip.memberlist.Identities;
import io.gossip.memberlist.InputConfig;
import io.gossip.memberlist.MemberlistConfig;
import io.gossip.memberlist.OwnAddress;
import io.gossip.micrometer.internal.MetricsRelay;
import io.gossip.runtime.DaemonThreadFactory;
import io.gossip.runtime.EventLoop;
import io.gossip.runtime.ExecutorEventLoop;
import io.gossip.runtime.OrderedDispatcher;
import io.gossip.runtime.netty.NettyEventLoop;
import io.gossip.runtime.netty.NettyEventLoops;
import io.gossip.snapshot.SnapshotFile;
import io.gossip.transport.JdkResolver;
import io.gossip.transport.Transport;
import io.gossip.transport.TransportFactory;
import io.gossip.transport.internal.Disconnected;
import io.gossip.transport.netty.NettyTransport;
import io.gossip.transport.netty.NettyTransportConfig;
import io.gossip.transport.netty.QuicConfig;
import io.gossip.wire.Address;
import io.gossip.wire.FramingConfig;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Opens the threads, sockets and files that a node uses, and closes them again. A node gets new resources whenever it connects or
 * disconnects. The node itself closes its transport.
 */
@SuppressWarnings("NullAway.Init") // each factory method sets the fields before it returns the object
final class NodeResources {

    private static final Logger log = LoggerFactory.getLogger(NodeResources.class);

    private static final Duration LOOKUP_TIMEOUT = Duration.ofSeconds(5);

    /** How a node reaches others. */
    enum Network {
        NONE,
        SOCKETS,
        /** Through an environment of the caller's. */
        GIVEN
    }

    final Network network;

    /** Those of the plan, with the node's name and address. */
    MemberlistConfig settings;

    Environment environment;
    LocalKeys keys;

    /** The address that the node listens on, or would listen on. */
    InetSocketAddress localAddress;

    /** Why the event loop no longer works. */
    Supplier<Optional<Throwable>> failure = Optional::empty;

    @Nullable
    SnapshotFile snapshotFile;

    /** To be started after the node. */
    @Nullable
    LocalSearch search;

    private final NodePlan plan;

    /** What was opened last is closed first. */
    private final Deque<Runnable> closers = new ConcurrentLinkedDeque<>();

    private Runnable closeUnusedTransport = () -> {};

    private NodeResources(NodePlan plan, Network network) {
        this.plan = plan;
        this.network = network;
    }

    /** Binds the sockets. That blocks for a few milliseconds, or until a certificate is valid. */
    static NodeResources connected(NodePlan plan) {
        return connected(plan, plan.name(), plan.bindAddress());
    }

    /** Binds the sockets of a node that has another name or address than planned. */
    static NodeResources connected(NodePlan plan, @Nullable String name, InetSocketAddress address) {
        NodeResources resources = new NodeResources(plan, Network.SOCKETS);
        try {
            resources.connect(name, address);
            return resources;
        } catch (Throwable e) {
            resources.abandon();
            throw e;
        }
    }

    /** Opens no socket, and uses no Netty classes. The node contacts no other node or DNS server. */
    static NodeResources disconnected(NodePlan plan) {
        NodeResources resources = new NodeResources(plan, Network.NONE);
        MemberlistConfig settings = settingsWithoutSockets(plan);
        ScheduledThreadPoolExecutor executor =
                new ScheduledThreadPoolExecutor(1, new DaemonThreadFactory("gossip-" + settings.name()));
        executor.setRemoveOnCancelPolicy(true);
        executor.setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
        resources.closers.push(executor::shutdown);
        ExecutorEventLoop loop = new ExecutorEventLoop(executor);
        resources.failure = loop::failure;
        Disconnected nothing = new Disconnected(loop, plannedAddress(plan));
        SecureRandom random = new SecureRandom();
        OrderedDispatcher dispatcher = resources.openDispatcher(settings.name());
        return resources.use(settings, new Environment(loop, nothing, nothing, random, random, dispatcher));
    }

    /** Uses an environment of the caller's, who also closes it. */
    static NodeResources given(NodePlan plan, Function<MemberlistConfig, Environment> environment) {
        MemberlistConfig settings = settingsWithoutSockets(plan);
        return new NodeResources(plan, Network.GIVEN).use(settings, environment.apply(settings));
    }

    /** Lends sockets to a task that talks to nodes without being one. The transport is not started, so it accepts nothing. */
    static <T> T withoutNode(NodePlan plan, Function<Environment, T> task) {
        NodeResources resources = new NodeResources(plan, Network.SOCKETS);
        try {
            String name = "gossip-lookup";
            // Only QUIC receives its answers at this address.
            InetAddress ip = plan.quic() ? null : InetAddress.getLoopbackAddress();
            NettyEventLoop loop = resources.openLoop(null, name);
            Transport transport = resources.bind(loop, new InetSocketAddress(ip, 0));
            Duration timeout = plan.config().memberlist().streams().timeout();
            JdkResolver resolver = new JdkResolver(loop, JdkResolver.newExecutor(name), timeout, plan.lookup());
            SecureRandom random = new SecureRandom();
            return task.apply(new Environment(loop, transport, resolver, random, random, Runnable::run));
        } finally {
            resources.abandon();
        }
    }

    /** Starts a node with these resources and waits for it. If that fails, closes them and throws the cause. */
    <T> T start(Supplier<CompletableFuture<T>> node) {
        try {
            CompletableFuture<T> started = node.get();
            closeUnusedTransport = () -> {};
            T running = started.join();
            if (network == Network.SOCKETS) {
                log.info(
                        "Node {} listens on {} and advertises {}",
                        settings.name(),
                        Address.of(localAddress),
                        settings.advertisedAddress());
            }
            flushMetrics();
            return running;
        } catch (Throwable e) {
            abandon();
            if (e instanceof CompletionException && e.getCause() instanceof Error cause) {
                throw cause;
            }
            if (e instanceof CompletionException && e.getCause() instanceof RuntimeException cause) {
                throw cause;
            }
            throw e;
        }
    }

    /** Must be called when the node is shut down. Waits up to one second each for the threads and the meters. */
    void close() {
        for (Runnable closer = closers.poll(); closer != null; closer = closers.poll()) {
            closer.run();
        }
        flushMetrics();
    }

    private void abandon() {
        try {
            closeUnusedTransport.run();
        } finally {
            close();
        }
    }

    /** Waits up to one second until the meters show the start or the end of the node. */
    private void flushMetrics() {
        if (plan.metrics() instanceof MetricsRelay relay) {
            relay.flush();
        }
    }

    private void connect(@Nullable String givenName, InetSocketAddress address) {
        NettyEventLoop loop = openLoop(plan.eventLoops(), givenName == null ? "gossip" : "gossip-" + givenName);
        Transport transport = bind(loop, address);
        InetSocketAddress local = transport.localAddress();
        List<String> seeds = plan.config().memberlist().rejoin().seeds();
        InetAddress ip = plan.advertiseIp() == null ? local.getAddress() : plan.advertiseIp();
        OwnAddress ownAddress = OwnAddress.FIXED;
        if (ip.isAnyLocalAddress()) {
            AdvertiseAddress choice = new AdvertiseAddress(seeds, plan.lookup(), loop);
            ip = choice.find();
            ownAddress = choice;
        }
        Address advertised = Address.of(
                new InetSocketAddress(ip, plan.advertisePort() == 0 ? local.getPort() : plan.advertisePort()));
        String name = givenName == null ? NodeName.of(advertised) : givenName;
        SecureRandom random = new SecureRandom(); // also used for the nonces of encrypted messages
        use(
                plan.config().memberlist().toBuilder()
                        .name(name)
                        .advertisedAddress(advertised)
                        .build(),
                new Environment(
                        loop,
                        transport,
                        new JdkResolver(loop, JdkResolver.newExecutor(name), LOOKUP_TIMEOUT, plan.lookup()),
                        random,
                        random,
                        openDispatcher(name),
                        ownAddress,
                        identities(name, loop)));
        warnIfOpen();
        if (ip.isLoopbackAddress() && Addresses.areElsewhere(seeds)) {
            warnOfLoopback(advertised, seeds, ownAddress != OwnAddress.FIXED);
        }
        if (plan.credentials() != null) {
            CertificateWatch watch = new CertificateWatch(loop, plan.credentials());
            closers.push(watch::stop);
            watch.start();
        }
        if (plan.snapshotFile() != null) {
            snapshotFile = SnapshotFile.open(plan.snapshotFile(), loop::nanoTime);
            closers.push(snapshotFile::close);
        }
        if (plan.joinLocalNodes() || Addresses.areElsewhere(seeds)) {
            closers.push(LocalSearch.list(local, plan.joinLocalNodes(), settings));
        }
        if (plan.joinLocalNodes()) {
            search = new LocalSearch(loop, local, settings, address.getPort());
            closers.push(search::stop);
        }
    }

    private NodeResources use(MemberlistConfig named, Environment opened) {
        settings = named;
        environment = opened;
        localAddress = opened.transport().localAddress();
        keys = new LocalKeys(named.framing().keyring(), plan.keyringFile(), LocalKeys.newExecutor(named.name()));
        return this;
    }

    private NettyEventLoop openLoop(@Nullable NettyEventLoops shared, String thread) {
        NettyEventLoops loops = shared == null ? new NettyEventLoops(thread, 1) : shared;
        if (shared == null) {
            closers.push(loops::close);
        }
        NettyEventLoop loop = loops.next();
        failure = loop::failure;
        return loop;
    }

    private OrderedDispatcher openDispatcher(String name) {
        OrderedDispatcher dispatcher = plan.eventExecutor() == null
                ? OrderedDispatcher.onOwnThread(name)
                : new OrderedDispatcher("gossip-" + name + "-events", plan.eventExecutor());
        closers.push(dispatcher::close);
        return dispatcher;
    }

    private Transport bind(NettyEventLoop loop, InetSocketAddress address) {
        if (plan.credentials() != null) {
            plan.credentials().awaitValidity();
        }
        TransportFactory transports = plan.transports() == null ? netty() : plan.transports();
        Transport transport = PortSearch.bind(transports, loop, address, plan.portFallback());
        closeUnusedTransport = () -> {
            CompletableFuture<Void> closed = new CompletableFuture<>();
            loop.execute(() -> transport.close(() -> closed.complete(null)));
            closed.join();
        };
        return transport;
    }

    private TransportFactory netty() {
        Duration streamTimeout = plan.config().memberlist().streams().timeout();
        InputConfig input = plan.config().memberlist().input();
        NettyTransportConfig limits = NettyTransportConfig.defaults()
                .withInboundConnections(input.maxInboundStreams(), input.maxInboundStreamsPerSource())
                .withDeadlines(streamTimeout.multipliedBy(2), streamTimeout);
        CurrentCredentials current = plan.credentials();
        if (current == null) {
            return (loop, address) -> NettyTransport.bind(loop, address, limits);
        }
        QuicConfig quicConfig = plan.quic() ? new QuicConfig(() -> current.get().managers()) : null;
        return (loop, address) -> NettyTransport.bind(
                loop,
                address,
                limits,
                () -> current.get().engine(),
                quicConfig,
                () -> current.get().managers().trusted());
    }

    private Identities identities(String nodeName, EventLoop loop) {
        CurrentCredentials credentials = plan.credentials();
        if (credentials == null || plan.certifiedNames() == CertifiedNames.IGNORED) {
            return Identities.UNCHECKED;
        }
        boolean required = plan.certifiedNames() == CertifiedNames.VERIFIED;
        List<String> labels = plan.config().memberlist().framing().labels();
        credentials.requireValidity();
        CertificateIdentities identities = new CertificateIdentities(credentials, required, labels, nodeName, loop);
        credentials.checkRenewals(identities::requireUsable);
        return identities;
    }

    private static MemberlistConfig settingsWithoutSockets(NodePlan plan) {
        Address address = Address.of(plannedAddress(plan));
        return plan.config().memberlist().toBuilder()
                .name(plan.name() == null ? NodeName.of(address) : plan.name())
                .advertisedAddress(address)
                .allowedNetworks(List.of())
                .seeds(List.of())
                .build();
    }

    /** The configured address, with loopback instead of an address that is only known after binding. */
    private static InetSocketAddress plannedAddress(NodePlan plan) {
        InetSocketAddress bind = plan.bindAddress();
        InetAddress ip = plan.advertiseIp() != null ? plan.advertiseIp() : bind.getAddress();
        return new InetSocketAddress(
                ip.isAnyLocalAddress() ? InetAddress.getLoopbackAddress() : ip, Addresses.usualPort(bind.getPort()));
    }

    private static void warnOfLoopback(Address advertised, List<String> seeds, boolean chosen) {
        if (chosen) {
            log.warn(
                    "This machine has no network yet, so none of the seeds {} can be reached. The node starts on {}"
                            + " and joins them once there is a network",
                    seeds,
                    advertised);
        } else {
            log.warn(
                    "This node advertises {}, which other machines cannot reach, but has the seeds {}: bind or"
                            + " advertise another address",
                    advertised,
                    seeds);
        }
    }

    private void warnIfOpen() {
        FramingConfig framing = settings.framing();
        if (framing.keyring().isEmpty() && plan.credentials() == null) {
            if (!localAddress.getAddress().isLoopbackAddress()) {
                log.warn(
                        "Listening on {} without encryption: anyone who can send to this port can read and forge the"
                                + " membership. Set an encryption key or a certificate, or let only the cluster's nodes reach the port",
                        Address.of(localAddress));
                if (framing.label().isEmpty() && System.getenv("KUBERNETES_SERVICE_HOST") != null) {
                    log.warn(
                            "This node runs on Kubernetes without a label, a key or a certificate. Pods reuse each other's"
                                    + " addresses, so its cluster can merge with that of another namespace, and calls then cross"
                                    + " between them. Set gossip.label to the name of the namespace; a running cluster first needs"
                                    + " gossip.accepted-label");
                }
            }
        } else if (!framing.verifyIncoming() || !framing.verifyOutgoing()) {
            log.warn(
                    "This node could encrypt, but {}. Use this only while migrating the cluster to encryption",
                    framing.verifyOutgoing() ? "accepts unencrypted messages" : "sends unencrypted messages");
        }
        if (framing.labels().size() > 1) {
            String second = framing.labels().get(1);
            log.warn(
                    "This node also accepts nodes {}. Use this only while changing the cluster's label",
                    second.isEmpty() ? "without a label" : "with the label '" + second + "'");
        }
    }
}
