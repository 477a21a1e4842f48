package io.gossip.transport.netty;

import io.gossip.internal.Access;
import io.gossip.runtime.Timer;
import io.gossip.runtime.netty.NettyEventLoop;
import io.gossip.transport.ConnectionHandler;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.quic.QuicChannel;
import io.netty.handler.codec.quic.QuicConnectionCloseEvent;
import io.netty.handler.codec.quic.QuicConnectionPathStats;
import io.netty.handler.codec.quic.QuicConnectionStats;
import io.netty.handler.codec.quic.QuicDatagramExtensionEvent;
import io.netty.handler.codec.quic.QuicStreamChannel;
import io.netty.util.concurrent.Promise;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.security.cert.CertificateException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.ToLongFunction;
import javax.net.ssl.SSLHandshakeException;
import org.jspecify.annotations.Nullable;

/**
 * The QUIC connection to one peer, which carries packets as datagrams (RFC 9221), and streams.
 *
 * <p><b>A connection must never make a live member look dead.</b> A peer that was killed and restarted ignores the
 * old connection, and after a partition QUIC waits ever longer before it sends again. So a connection on which the
 * peer acknowledges nothing is <i>retired</i> long before a probe times out: its packets are sent again outside QUIC,
 * and streams that are not open yet move to a new connection. A retired connection still receives, and is closed when
 * its streams have ended.
 */
@SuppressWarnings("FutureReturnValueIgnored") // a datagram may get lost, and there is nothing to do if closing fails
final class QuicConnection extends InboundHandler {

    /** How long an acknowledgement may take, in addition to two round trips. */
    private static final long SILENCE_NANOS = Duration.ofMillis(100).toNanos();

    private static final long HANDSHAKE_NANOS = Duration.ofSeconds(5).toNanos();
    private static final long LOSS_CHECK_NANOS = Duration.ofMillis(100).toNanos();
    private static final int MAX_REPEATED_PACKETS = 16;

    private enum State {
        HANDSHAKE,
        OPEN,
        RETIRED,
        CLOSED
    }

    final InetSocketAddress peer;
    final Promise<Void> handshakeEnded;

    private final QuicEndpoint endpoint;
    private final NettyEventLoop loop;
    private final boolean accepted;
    private final Set<QuicStream> streams = new LinkedHashSet<>();
    private final List<byte[]> unacknowledged = new ArrayList<>();
    private @Nullable QuicChannel channel;
    private State state = State.HANDSHAKE;
    private @Nullable Access peerAccess;
    private int maxDatagramBytes;
    private Timer deadline;
    private @Nullable Timer silence;
    private long receivedBefore;
    private Timer lossCheck = () -> {};
    private long lostBefore;

    /**
     * Starts the deadline of the handshake.
     *
     * @param accepted whether the peer opens the connection
     */
    QuicConnection(QuicEndpoint endpoint, InetSocketAddress peer, boolean accepted) {
        this.endpoint = endpoint;
        this.loop = endpoint.node.loop();
        this.peer = peer;
        this.accepted = accepted;
        this.handshakeEnded = loop.nettyLoop().newPromise();
        this.deadline = loop.schedule(HANDSHAKE_NANOS, () -> failed(QuicStream.noAnswer()));
    }

    /** The size of the largest datagram, on which both ends have agreed; 0 during the handshake. */
    int maxDatagramBytes() {
        return maxDatagramBytes;
    }

    @Nullable
    Access peerAccess() {
        return peerAccess;
    }

    /** Whether packets and new streams may use this connection. Retires it if the peer's certificate is no longer valid. */
    boolean isUsable() {
        if (state == State.OPEN
                && (peerAccess == null || !peerAccess.holds(loop.calendarTime(), endpoint.node.authorities()))) {
            retire();
        }
        return state == State.HANDSHAKE || state == State.OPEN;
    }

    /**
     * Sends a datagram.
     *
     * @return false if the connection is not open, or the packet is too large for it
     */
    boolean send(ByteBuffer packet) {
        if (!isUsable() || state != State.OPEN || packet.remaining() > maxDatagramBytes) {
            return false;
        }
        byte[] bytes = new byte[packet.remaining()];
        packet.get(packet.position(), bytes);
        expectAcknowledgement();
        if (unacknowledged.size() < MAX_REPEATED_PACKETS) {
            unacknowledged.add(bytes);
        }
        channel().writeAndFlush(Unpooled.wrappedBuffer(bytes));
        return true;
    }

    /** Opens a stream, at once or after the handshake. */
    void open(ConnectionHandler opener, long timeoutNanos) {
        QuicStream stream = newStream();
        stream.requested(opener, timeoutNanos, state == State.OPEN);
        if (state == State.OPEN) {
            expectAcknowledgement();
            stream.openOn(channel());
        }
    }

    private QuicStream newStream() {
        QuicStream stream = new QuicStream(endpoint, this);
        streams.add(stream);
        stream.ended.addListener(done -> streams.remove(stream));
        checkForLossIn(LOSS_CHECK_NANOS);
        return stream;
    }

    /**
     * Makes sure that lost packets of streams are sent again. If Netty 4.2.20 finds its timer overdue while it sends, it
     * declares packets lost, but repeats them only when it next has a reason to send, which a waiting stream never
     * gives it. The checks go on after the last stream, at growing intervals, because the peer may still lack its end.
     */
    private void checkForLossIn(long nanos) {
        lossCheck.cancel();
        if (state == State.CLOSED) {
            return;
        }
        lossCheck = loop.schedule(nanos, () -> {
            long lost = state == State.HANDSHAKE ? 0 : count(QuicConnectionStats::lost);
            if (lost > lostBefore) {
                lostBefore = lost;
                endpoint.resumeSending();
            }
            if (!streams.isEmpty()) {
                checkForLossIn(LOSS_CHECK_NANOS);
            } else if (nanos < endpoint.node.config().closeTimeout().toNanos() / 2) {
                checkForLossIn(2 * nanos);
            }
        });
    }

    /** Stops using an open connection for anything new. */
    void retire() {
        if (state == State.OPEN) {
            state = State.RETIRED;
            endpoint.retired(this);
            List.copyOf(streams).forEach(QuicStream::connectionRetired);
            closeWhenUnused();
        }
    }

    private void closeWhenUnused() {
        deadline = loop.schedule(NettyConnection.LINGER_NANOS, () -> {
            if (streams.isEmpty()) {
                close(closedException());
            } else {
                closeWhenUnused();
            }
        });
    }

    /** Measures the silence from the first thing that is sent after the peer's last packet. */
    private void expectAcknowledgement() {
        long received = count(QuicConnectionStats::recv);
        if (silence != null) {
            if (received == receivedBefore) {
                return;
            }
            silence.cancel();
            unacknowledged.clear();
        }
        receivedBefore = received;
        QuicConnectionPathStats path = channel().collectPathStats(0).getNow();
        silence = loop.schedule(SILENCE_NANOS + (path == null ? 0 : 2 * path.rtt()), () -> {
            silence = null;
            if (count(QuicConnectionStats::recv) == received) {
                repeatPackets();
                retire();
            }
            unacknowledged.clear();
        });
    }

    private long count(ToLongFunction<QuicConnectionStats> packets) {
        QuicConnectionStats stats = channel().collectStats().getNow();
        return stats == null ? 0 : packets.applyAsLong(stats);
    }

    private void repeatPackets() {
        unacknowledged.forEach(packet -> endpoint.sendOutsideQuic(peer, packet));
    }

    /** Closes the connection in a separate task, because Netty may be using its native memory right now. */
    void failed(Throwable cause) {
        loop.execute(() -> {
            CertificateException rejection = channel == null ? null : QuicTls.rejection(channel);
            Throwable reason = cause;
            if (rejection != null) {
                reason = TlsFailure.explainRejection(rejection);
            } else if (cause instanceof SSLHandshakeException) {
                reason = TlsFailure.explain(cause);
            }
            if (state == State.HANDSHAKE && accepted) {
                endpoint.node.onInsecure().accept(peer, reason.getMessage() + " (QUIC handshake)");
            }
            close(reason);
        });
    }

    void close(Throwable cause) {
        if (state == State.CLOSED) {
            return;
        }
        state = State.CLOSED;
        endpoint.closed(this);
        handshakeEnded.trySuccess(null);
        deadline.cancel();
        lossCheck.cancel();
        if (silence != null) {
            silence.cancel();
            repeatPackets();
        }
        List.copyOf(streams).forEach(stream -> stream.cut(cause));
        if (channel != null) {
            channel.close();
        }
    }

    @Override
    public void handlerAdded(ChannelHandlerContext ctx) {
        channel = (QuicChannel) ctx.channel();
    }

    @Override
    public void channelActive(ChannelHandlerContext ctx) {
        if (state == State.HANDSHAKE) {
            state = State.OPEN;
            peerAccess = QuicTls.access(channel());
            deadline.cancel();
            handshakeEnded.trySuccess(null);
            endpoint.opened(this);
            List.copyOf(streams).forEach(stream -> stream.openOn(channel()));
        }
    }

    @Override
    public void channelRead(ChannelHandlerContext ctx, Object message) {
        if (message instanceof QuicStreamChannel inbound) {
            QuicStream stream = newStream();
            inbound.config().setAutoRead(false);
            inbound.pipeline().addLast(stream);
            ctx.fireChannelRead(inbound); // registers it
            if (isUsable()) {
                endpoint.accept(stream);
            } else {
                stream.abort(); // the peer tries again on a new connection
            }
            return;
        }
        ByteBuf datagram = (ByteBuf) message;
        try {
            endpoint.received(peer, datagram);
        } finally {
            datagram.release();
        }
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext ctx, Object event) {
        if (event instanceof QuicDatagramExtensionEvent datagrams) {
            maxDatagramBytes = datagrams.maxLength();
        } else if (event instanceof QuicConnectionCloseEvent close) {
            failed(
                    close.isTlsError()
                            ? TlsFailure.explainAlert(QuicConnectionCloseEvent.extractTlsError(close.error()))
                            : closedException());
        }
    }

    @Override
    public void channelUnregistered(ChannelHandlerContext ctx) {
        if (state != State.CLOSED) {
            failed(closedException());
        }
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
        if (cause instanceof Error) {
            loop.failed(this, cause);
        }
        failed(cause);
    }

    private static IOException closedException() {
        return new IOException("the QUIC connection was closed");
    }

    private QuicChannel channel() {
        return Objects.requireNonNull(channel);
    }
}
