package io.gossip.transport.netty;

import io.gossip.transport.ConnectionHandler;
import io.gossip.transport.Transport;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.socket.DatagramPacket;
import io.netty.handler.codec.quic.QuicChannel;
import io.netty.handler.codec.quic.QuicClientCodecBuilder;
import io.netty.handler.codec.quic.QuicCodecBuilder;
import io.netty.handler.codec.quic.QuicConnectionAddress;
import io.netty.handler.codec.quic.QuicConnectionIdGenerator;
import io.netty.handler.codec.quic.QuicServerCodecBuilder;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The QUIC connections of a node, all on the UDP socket that also carries its ordinary packets (protocol reference,
 * section 6.10). Both peers use a connection, whichever of them has opened it.
 *
 * <p>A packet never waits for a handshake, because a probe would then measure the handshake. Until a connection is
 * open, packets are sent outside QUIC; the packet keys encrypt them in either case.
 *
 * <p>QUIC does not replace ordinary packets for two more reasons. A probe could go into a connection that a restarted
 * peer has forgotten, and a large cluster would start with a handshake for each pair of nodes.
 */
@SuppressWarnings("FutureReturnValueIgnored") // like any packet, one that is sent again may get lost
final class QuicEndpoint {

    /** Above this number of connections, the oldest one is closed. */
    static final int MAX_CONNECTIONS = 2_048;

    /** Packets start one handshake in this time, so that a cluster that starts is not busy with n² of them at once. */
    private static final long HANDSHAKE_PAUSE_NANOS = Duration.ofSeconds(1).toNanos();

    /** The handshake proves that the path carries this size. With larger packets, streams would stall in some tunnels. */
    private static final int PACKET_BYTES = QuicPackets.MIN_BYTES;

    private static final long RESUME_DELAY_NANOS = Duration.ofMillis(100).toNanos();
    private static final Duration IDLE_TIMEOUT = Duration.ofMinutes(10);
    private static final int WINDOW_BYTES = 1024 * 1024;
    private static final int QUEUED_DATAGRAMS = 256;

    final StreamContext node;

    private final QuicTls tls;
    private final Channel udp;
    private final InboundLimit limit;
    private final DatagramReceiver packets;

    /** Netty has a codec for each role. These pass a packet to the codec that follows them in the pipeline. */
    private final ChannelHandlerContext beforeServer;

    private final ChannelHandlerContext beforeClient;

    /** The connection that is used for each peer, open or not yet. */
    private final Map<InetSocketAddress, QuicConnection> byPeer = new HashMap<>();

    /** The connections that are open and not retired, the oldest first. */
    private final Set<QuicConnection> open = new LinkedHashSet<>();

    private final Set<QuicConnection> all = new HashSet<>();
    private Transport.@Nullable Handler handler;
    private long nextHandshakeAt;
    private boolean sendAtOnce;
    private boolean resumeScheduled;

    /** Adds QUIC to a socket that is not being read yet. */
    QuicEndpoint(QuicConfig config, StreamContext node, Channel udp, InboundLimit limit, DatagramReceiver packets) {
        this.node = node;
        this.tls = new QuicTls(config.certificates());
        this.udp = udp;
        this.limit = limit;
        this.packets = packets;
        this.nextHandshakeAt = node.loop().nanoTime();
        ChannelHandler server = configure(new QuicServerCodecBuilder())
                .sslEngineProvider(tls::serverEngine)
                .tokenHandler(new RetryTokens(node.loop()::nanoTime, limit::admits))
                .handler(new ChannelInitializer<QuicChannel>() {
                    @Override
                    protected void initChannel(QuicChannel channel) {
                        accept(channel);
                    }
                })
                .build();
        ChannelHandler client = configure(new QuicClientCodecBuilder())
                .sslEngineProvider(tls::clientEngine)
                .build();
        udp.pipeline().addLast(server, client);
        this.beforeServer = udp.pipeline().context(packets);
        this.beforeClient = udp.pipeline().context(server);
        packets.shareWith(this);
    }

    private <B extends QuicCodecBuilder<B>> B configure(B codec) {
        return codec.sslTaskExecutor(Objects.requireNonNull(node.tls()).executor())
                .localConnectionIdLength(QuicPackets.ID_BYTES)
                .activeMigration(false)
                .maxIdleTimeout(IDLE_TIMEOUT.toSeconds(), TimeUnit.SECONDS)
                .maxSendUdpPayloadSize(PACKET_BYTES)
                .maxRecvUdpPayloadSize(PACKET_BYTES)
                .datagram(QUEUED_DATAGRAMS, QUEUED_DATAGRAMS)
                .initialMaxData(WINDOW_BYTES)
                .initialMaxStreamDataBidirectionalLocal(WINDOW_BYTES)
                .initialMaxStreamDataBidirectionalRemote(WINDOW_BYTES)
                .initialMaxStreamsBidirectional(node.config().maxInboundConnectionsPerPeer());
    }

    /** Starts to accept connections. */
    void start(Transport.Handler receiver) {
        handler = receiver;
    }

    /** Handles a QUIC packet and releases it. */
    void read(DatagramPacket packet) {
        if (sendAtOnce) {
            readComplete();
        }
        if (QuicPackets.isForClient(packet.content())) {
            beforeClient.fireChannelRead(packet);
        } else if (handler != null) {
            beforeServer.fireChannelRead(packet);
        } else {
            packet.release();
        }
    }

    /** Sends the end of a stream before another packet is read, because that packet may make quiche forget the stream. */
    void sendBeforeNextRead() {
        sendAtOnce = true;
    }

    /** Lets the connections answer the packets that were read in a row, with one acknowledgement for all of them. */
    void readComplete() {
        sendAtOnce = false;
        beforeServer.fireChannelReadComplete();
        beforeClient.fireChannelReadComplete(); // the server's codec does not pass the event on
    }

    /** Makes Netty send what it has queued. It can only do that for all connections, so requests are collected first. */
    void resumeSending() {
        if (!resumeScheduled) {
            resumeScheduled = true;
            node.loop().schedule(RESUME_DELAY_NANOS, () -> {
                resumeScheduled = false;
                udp.pipeline().fireChannelWritabilityChanged();
            });
        }
    }

    /** The size of the largest packet that the connection to a peer carries; unlimited while none is open. */
    int maxPacketBytes(InetSocketAddress to) {
        QuicConnection connection = byPeer.get(to);
        return connection != null && connection.maxDatagramBytes() > 0
                ? connection.maxDatagramBytes()
                : Integer.MAX_VALUE;
    }

    /**
     * Sends a packet as a QUIC datagram if that is possible at once.
     *
     * @return false if it has to be sent outside QUIC
     */
    boolean send(InetSocketAddress to, ByteBuffer packet) {
        if (handler == null || !handler.readsQuic(to)) {
            return false;
        }
        QuicConnection connection = byPeer.get(to);
        if (connection != null) {
            return connection.send(packet);
        }
        long now = node.loop().nanoTime();
        if (now - nextHandshakeAt >= 0) {
            nextHandshakeAt = now + HANDSHAKE_PAUSE_NANOS;
            node.loop().execute(() -> {
                if (handler != null) {
                    connectionTo(to); // after the packet, which may be a ping
                }
            });
        }
        return false;
    }

    void sendOutsideQuic(InetSocketAddress to, byte[] packet) {
        if (handler != null && udp.isWritable()) {
            udp.writeAndFlush(new DatagramPacket(Unpooled.wrappedBuffer(packet), to));
        }
    }

    /** Opens a stream, and a connection for it if there is none. */
    void connect(InetSocketAddress to, long timeoutNanos, ConnectionHandler opener) {
        udp.config().setAutoRead(true); // a transport that only asks others is never started
        connectionTo(to).open(opener, timeoutNanos);
    }

    private QuicConnection connectionTo(InetSocketAddress peer) {
        QuicConnection known = byPeer.get(peer);
        if (known != null && known.isUsable()) {
            return known;
        }
        QuicConnection connection = new QuicConnection(this, peer, false);
        all.add(connection);
        byPeer.put(peer, connection);
        long random =
                QuicConnectionIdGenerator.randomGenerator().newId(Long.BYTES).getLong();
        QuicChannel.newBootstrap(udp)
                .option(ChannelOption.CONNECT_TIMEOUT_MILLIS, 0) // the connection has its own deadline
                .handler(connection)
                .remoteAddress(peer)
                .localConnectionAddress(new QuicConnectionAddress(QuicPackets.clientId(random)))
                .connect()
                .addListener(outcome -> {
                    if (!outcome.isSuccess()) {
                        connection.failed(outcome.cause());
                    }
                });
        return connection;
    }

    /** A handshake counts as an inbound stream while it lasts. */
    private void accept(QuicChannel channel) {
        InetSocketAddress peer = (InetSocketAddress) Objects.requireNonNull(channel.remoteSocketAddress());
        QuicConnection connection = new QuicConnection(this, peer, true);
        all.add(connection);
        limit.count(peer, connection.handshakeEnded);
        channel.pipeline().addLast(connection);
    }

    /** Passes a stream that a peer has opened to the node, if the limits allow it. */
    void accept(QuicStream stream) {
        Transport.Handler acceptor = handler;
        if (acceptor == null || !limit.admits(stream.remoteAddress())) {
            stream.abort();
            return;
        }
        limit.count(stream.remoteAddress(), stream.ended);
        stream.accepted(acceptor);
    }

    void received(InetSocketAddress peer, ByteBuf datagram) {
        packets.deliver(peer, datagram);
    }

    /** The latest connection to a peer is used, because the peer may have been restarted since the one before. */
    void opened(QuicConnection connection) {
        byPeer.put(connection.peer, connection);
        open.add(connection);
        if (open.size() > MAX_CONNECTIONS) {
            open.iterator().next().retire();
        }
        reportConnections();
    }

    void retired(QuicConnection connection) {
        byPeer.remove(connection.peer, connection);
        if (open.remove(connection)) {
            reportConnections();
        }
    }

    void closed(QuicConnection connection) {
        retired(connection);
        all.remove(connection);
    }

    private void reportConnections() {
        if (handler != null) {
            handler.quicConnectionsCounted(open.size());
        }
    }

    boolean isClosed() {
        return !udp.isOpen();
    }

    /**
     * Closes all connections, so that the peers are told, and then the socket. Uses a separate task, because a node may
     * shut down while it handles a packet of a connection.
     */
    ChannelFuture close() {
        handler = null;
        node.loop().execute(() -> {
            List.copyOf(all).forEach(connection -> connection.close(new ClosedChannelException()));
            udp.close();
        });
        return udp.closeFuture();
    }
}
