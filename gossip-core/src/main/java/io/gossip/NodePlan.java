package io.gossip;

import io.gossip.keyring.KeyringFile;
import io.gossip.keyring.LocalKeys;
import io.gossip.memberlist.Environment;
import io.gossip.memberlist.Identities;
import io.gossip.memberlist.InputConfig;
import io.gossip.memberlist.MemberlistConfig;
import io.gossip.memberlist.MemberlistMetrics;
import io.gossip.memberlist.OwnAddress;
import io.gossip.memberlist.SeedAddress;
import io.gossip.micrometer.internal.MetricsRelay;
import io.gossip.runtime.ConfigurationException;
import io.gossip.runtime.EventLoop;
import io.gossip.runtime.OrderedDispatcher;
import io.gossip.runtime.Settings;
import io.gossip.runtime.netty.NettyEventLoop;
import io.gossip.runtime.netty.NettyEventLoops;
import io.gossip.serf.SerfConfig;
import io.gossip.serf.SerfEvent;
import io.gossip.transport.AddressLookup;
import io.gossip.transport.IpLiteral;
import io.gossip.transport.JdkResolver;
import io.gossip.transport.Transport;
import io.gossip.transport.TransportFactory;
import io.gossip.transport.netty.NettyTransport;
import io.gossip.transport.netty.NettyTransportConfig;
import io.gossip.transport.netty.QuicConfig;
import io.gossip.wire.Address;
import io.gossip.wire.FramingConfig;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * All settings of a node, checked. Starting it can only fail for external reasons, such as a port that is taken.
 *
 * @param name the node's name, or null to generate one from host name, address and port
 * @param bindAddress the address to listen on; port 0 lets the operating system choose
 * @param portFallback how many of the following ports to try if the port is taken
 * @param advertiseIp the IP address at which other nodes reach this one; null if it is the bound one
 * @param advertisePort the port at which other nodes reach this one; 0 if it is the bound one
 * @param config the other settings; their name and address are placeholders
 * @param keyringFile the file from which the keys were read and to which changes are written, or null
 * @param snapshotFile where the node remembers its cluster, or null
 * @param listeners get all events; see {@link io.gossip.serf.Serf#subscribe}
 * @param metrics receives the membership layer's metrics
 * @param eventExecutor runs user code; null for a thread of the node's own
 * @param eventLoops run the node; null for a thread of the node's own
 * @param credentials the current certificate; null if the node has none
 * @param certifiedNames what the names in certificates mean
 * @param quic whether the node uses QUIC with members that do so, too
 * @param transports bind the address; null for UDP and TCP
 * @param lookup finds the addresses of seeds
 */
record NodePlan(
        @Nullable String name,
        InetSocketAddress bindAddress,
        int portFallback,
        @Nullable InetAddress advertiseIp,
        int advertisePort,
        SerfConfig config,
        @Nullable KeyringFile keyringFile,
        @Nullable Path snapshotFile,
        List<Consumer<? super SerfEvent>> listeners,
        MemberlistMetrics metrics,
        @Nullable Executor eventExecutor,
        @Nullable NettyEventLoops eventLoops,
        @Nullable CurrentCredentials credentials,
        CertifiedNames certifiedNames,
        boolean quic,
        @Nullable TransportFactory transports,
        AddressLookup lookup) {

    private static final Logger log = LoggerFactory.getLogger(NodePlan.class);

    private static final Duration LOOKUP_TIMEOUT = Duration.ofSeconds(5);
    static final int DEFAULT_PORT = 7946;

    NodePlan {
        Settings.atLeast("portFallback", portFallback, 0);
        if (advertiseIp != null && advertiseIp.isAnyLocalAddress()) {
            throw new ConfigurationException(
                    "advertise", advertiseIp.getHostAddress(), "the address at which others reach this node");
        }
        if (certifiedNames != CertifiedNames.IGNORED && credentials == null) {
            throw new ConfigurationException("certifiedNames", certifiedNames, "IGNORED without credentials");
        }
        if (quic && credentials == null) {
            throw new ConfigurationException("quic", true, "false without credentials");
        }
        if (transports != null && credentials != null) {
            throw new ConfigurationException("credentials", "set", "absent with a transport of the application's own");
        }
        if (eventExecutor != null) {
            checkLeavesTheCaller(eventExecutor);
        }
        listeners = List.copyOf(listeners);
    }

    /** May be called on a thread of that same executor. The task then runs later, so the check still passes. */
    private static void checkLeavesTheCaller(Executor executor) {
        Thread caller = Thread.currentThread();
        AtomicBoolean stayed = new AtomicBoolean();
        try {
            executor.execute(() -> stayed.set(Thread.currentThread() == caller));
        } catch (RejectedExecutionException e) {
            throw new ConfigurationException("eventExecutor", executor, "one that accepts tasks");
        }
        if (stayed.get()) {
            throw new ConfigurationException(
                    "eventExecutor", executor, "one that does not run tasks on the calling thread");
        }
    }

    /** Waits up to one second until the meters show a start or an end of the node. Must not be called on the event loop. */
    void flushMetrics() {
        if (metrics instanceof MetricsRelay relay) {
            relay.flush();
        }
    }

    /** Returns a copy with another name and address to listen on. */
    NodePlan with(String newName, InetSocketAddress newBindAddress) {
        return new NodePlan(
                newName,
                newBindAddress,
                portFallback,
                advertiseIp,
                advertisePort,
                config,
                keyringFile,
                snapshotFile,
                listeners,
                metrics,
                eventExecutor,
                eventLoops,
                credentials,
                certifiedNames,
                quic,
                transports,
                lookup);
    }

    /**
     * Parses a literal IP address. An IPv6 address may be in brackets.
     *
     * @throws ConfigurationException if the text is something else, such as a host name
     */
    static InetAddress literal(String property, String text) {
        try {
            String address = text.startsWith("[") && text.endsWith("]") ? text.substring(1, text.length() - 1) : text;
            if (IpLiteral.isLiteral(address)) {
                return InetAddress.getByName(address);
            }
        } catch (UnknownHostException e) {
            log.debug("Unusable IP address {}", text, e);
        }
        throw new ConfigurationException(property, "'" + text + "'", "a literal IP address");
    }

    static int port(String property, int port) {
        Settings.between(property, port, 0, Address.MAX_PORT);
        return port;
    }

    /** Starts a node with the resources opened for it. */
    interface Starter<T> {
        CompletableFuture<T> start(MemberlistConfig settings, Environment environment, NodeResources resources);
    }

    /**
     * Binds the sockets and announces the node. Binding blocks for a few milliseconds, and a certificate that is about to become valid is
     * waited for.
     *
     * @return completes on the event loop; if it fails, all resources have been closed
     */
    <T> CompletableFuture<T> start(Starter<T> starter) {
        awaitCertificate();
        NodeLoops loops = NodeLoops.of(eventLoops, name == null ? "gossip" : "gossip-" + name);
        try {
            Transport transport = PortSearch.bind(transportFactory(), loops.loop(), bindAddress, portFallback);
            try {
                return start(starter, loops, transport);
            } catch (Throwable e) {
                close(transport, loops.loop()).join();
                throw e;
            }
        } catch (Throwable e) {
            loops.close();
            throw e;
        }
    }

    void awaitCertificate() {
        if (credentials != null) {
            credentials.awaitValidity();
        }
    }

    static CompletableFuture<Void> close(Transport transport, NettyEventLoop loop) {
        CompletableFuture<Void> closed = new CompletableFuture<>();
        loop.execute(() -> transport.close(() -> closed.complete(null)));
        return closed;
    }

    private <T> CompletableFuture<T> start(Starter<T> starter, NodeLoops loops, Transport transport) {
        NettyEventLoop loop = loops.loop();
        InetSocketAddress local = transport.localAddress();
        OwnAddress ownAddress = OwnAddress.FIXED;
        Address advertised;
        if (advertiseIp == null && local.getAddress().isAnyLocalAddress()) {
            AdvertiseAddress choice = new AdvertiseAddress(seeds(), lookup, loop);
            advertised = Address.of(new InetSocketAddress(choice.find(), local.getPort()));
            ownAddress = choice;
        } else {
            advertised = configuredAddress(local);
        }
        String nodeName = name == null ? NodeName.of(advertised) : name;
        OrderedDispatcher dispatcher = eventExecutor == null
                ? OrderedDispatcher.onOwnThread(nodeName)
                : new OrderedDispatcher("gossip-" + nodeName + "-events", eventExecutor);
        SecureRandom random = new SecureRandom(); // also used for the nonces of encrypted messages
        Environment environment = new Environment(
                loop,
                transport,
                new JdkResolver(loop, JdkResolver.newExecutor(nodeName), LOOKUP_TIMEOUT, lookup),
                random,
                random,
                dispatcher,
                ownAddress,
                identities(nodeName, loop));
        MemberlistConfig memberlist = config.memberlist().toBuilder()
                .name(nodeName)
                .advertisedAddress(advertised)
                .build();
        LocalKeys keys = new LocalKeys(memberlist.framing().keyring(), keyringFile, LocalKeys.newExecutor(nodeName));
        warnIfOpen(local);
        warnIfUnreachable(advertised, ownAddress != OwnAddress.FIXED);
        NodeResources resources = new NodeResources(keys, local, dispatcher, loops);
        if (credentials != null) {
            CertificateWatch watch = new CertificateWatch(loop, credentials);
            resources.onRelease(watch::stop);
            watch.start();
        }
        return starter.start(memberlist, environment, resources)
                .thenApply(node -> {
                    log.info("Node {} listens on {} and advertises {}", nodeName, Address.of(local), advertised);
                    return node;
                })
                .exceptionallyCompose(failure -> {
                    resources.runReleaseActions();
                    dispatcher.close();
                    // The caller may retry at once on the same port, so fail only after it is free.
                    return loops.closeAsync().thenCompose(closed -> CompletableFuture.failedFuture(failure));
                });
    }

    TransportFactory transportFactory() {
        if (transports != null) {
            return transports;
        }
        Duration streamTimeout = config.memberlist().streams().timeout();
        InputConfig input = config.memberlist().input();
        NettyTransportConfig limits = NettyTransportConfig.defaults()
                .withInboundConnections(input.maxInboundStreams(), input.maxInboundStreamsPerSource())
                .withDeadlines(streamTimeout.multipliedBy(2), streamTimeout);
        Supplier<Credentials> current = credentials;
        if (current == null) {
            return (loop, address) -> NettyTransport.bind(loop, address, limits);
        }
        QuicConfig quicConfig = quic ? new QuicConfig(() -> current.get().managers()) : null;
        return (loop, address) -> NettyTransport.bind(
                loop,
                address,
                limits,
                () -> current.get().engine(),
                quicConfig,
                () -> current.get().managers().trusted());
    }

    private Identities identities(String nodeName, EventLoop loop) {
        if (credentials == null || certifiedNames == CertifiedNames.IGNORED) {
            return Identities.UNCHECKED;
        }
        boolean required = certifiedNames == CertifiedNames.VERIFIED;
        String label = config.memberlist().framing().label();
        credentials.requireValidity();
        CertificateIdentities identities = new CertificateIdentities(credentials, required, label, nodeName, loop);
        credentials.checkRenewals(identities::requireUsable);
        return identities;
    }

    private Address configuredAddress(InetSocketAddress bound) {
        return Address.of(
                advertiseIp == null
                        ? bound
                        : new InetSocketAddress(advertiseIp, advertisePort == 0 ? bound.getPort() : advertisePort));
    }

    private List<SeedAddress> seeds() {
        return config.memberlist().rejoin().seeds().stream()
                .map(seed -> SeedAddress.parse(seed, DEFAULT_PORT))
                .toList();
    }

    /** Adds the configured port to seeds without one, because this node may get a different port. */
    static List<String> withPort(List<String> seeds, int bindPort) {
        int port = bindPort == 0 ? DEFAULT_PORT : bindPort;
        return seeds.stream()
                .map(seed -> SeedAddress.parse(seed, port).toString())
                .toList();
    }

    private void warnIfUnreachable(Address advertised, boolean chosen) {
        List<SeedAddress> seeds = seeds();
        if (!advertised.socketAddress().getAddress().isLoopbackAddress()
                || seeds.stream().allMatch(SeedAddress::isLoopback)) {
            return;
        }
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

    private void warnIfOpen(InetSocketAddress bound) {
        FramingConfig framing = config.memberlist().framing();
        if (framing.keyring().isEmpty() && credentials == null) {
            if (!bound.getAddress().isLoopbackAddress()) {
                log.warn(
                        "Listening on {} without encryption: anyone who can send to this port can read and forge the"
                                + " membership. Set an encryption key or a certificate, or let only the cluster's nodes reach the port",
                        Address.of(bound));
            }
        } else if (!framing.verifyIncoming() || !framing.verifyOutgoing()) {
            log.warn(
                    "This node could encrypt, but {}. Use this only while migrating the cluster to encryption",
                    framing.verifyOutgoing() ? "accepts unencrypted messages" : "sends unencrypted messages");
        }
    }
}
