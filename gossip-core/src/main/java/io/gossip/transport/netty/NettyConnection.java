package io.gossip.transport.netty;

import io.gossip.internal.Access;
import io.gossip.internal.ConnectListener;
import io.gossip.internal.HoldableStream;
import io.gossip.runtime.Timer;
import io.gossip.transport.Connection;
import io.gossip.transport.ConnectionHandler;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelException;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOption;
import io.netty.channel.ConnectTimeoutException;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.netty.channel.socket.SocketChannel;
import io.netty.handler.codec.DecoderException;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.concurrent.Future;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Stream;
import javax.net.ssl.SSLPeerUnverifiedException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One stream, from the first attempt to connect to the last byte.
 *
 * <p><b>Closing.</b> A socket that is closed before all received bytes have been read, or that receives more
 * afterwards, sends a reset, and a reset can destroy an answer that the peer has not read yet. Therefore {@link #close}
 * sends what is queued, then only ends its own direction, and ignores everything it still receives until the peer
 * closes as well or {@link #LINGER_NANOS} have passed. The handler is notified as soon as everything has been sent, and
 * learns nothing of the rest.
 *
 * <p>A peer that ends its direction is considered to have closed the stream, because memberlist has no half-closed
 * streams. What is queued for it is still sent.
 */
@SuppressWarnings("FutureReturnValueIgnored") // channelInactive() reports the result of a close
final class NettyConnection extends InboundHandler implements Connection, HoldableStream, Access.Source {

    private static final Logger log = LoggerFactory.getLogger(NettyConnection.class);

    /** How long to wait for the peer to close as well. */
    static final long LINGER_NANOS = Duration.ofSeconds(2).toNanos();

    /** Large messages are split into pieces of a size that the buffer pool has available. */
    private static final int PIECE_BYTES = 65_536;

    private enum State {
        /** Bytes are sent and received. */
        OPEN,
        /** Only queued bytes are still sent. */
        CLOSING,
        /** Everything has been sent and the handler has been notified; waits for the peer to close. */
        LINGERING,
        /** The stream is closed. */
        CLOSED
    }

    private final SocketChannel channel;
    private final InetSocketAddress remote;
    private final StreamContext node;
    private final ChannelFutureListener cutIfUnsent;

    private @Nullable ConnectionHandler handler;
    private State state = State.OPEN;
    private boolean ended;
    private @Nullable Throwable endedBy;
    private boolean peerEnded;
    private @Nullable Function<Connection, ConnectionHandler> acceptor;
    private @Nullable InboundLimit countedBy;
    private @Nullable SslHandler tls;
    private @Nullable Access peerAccess;
    private boolean handshaking;
    private Timer deadline = () -> {};
    private Timer closing = () -> {};

    /**
     * Creates a stream without opening it.
     *
     * @param channel the socket
     * @param remote the address of the peer
     * @param node common to all streams
     * @param handler the handler of a stream opened by this node, or null for one opened by the peer
     */
    NettyConnection(
            SocketChannel channel, InetSocketAddress remote, StreamContext node, @Nullable ConnectionHandler handler) {
        this.channel = channel;
        this.remote = remote;
        this.node = node;
        this.handler = handler;
        this.cutIfUnsent = written -> {
            if (!written.isSuccess()) {
                cut(written.cause());
            }
        };
    }

    /**
     * Starts the deadline of a stream opened by a peer, and assigns a handler to it. If this node has a certificate, the
     * handler is assigned when the first bytes have shown whether the stream uses TLS.
     */
    void accepted(Function<Connection, ConnectionHandler> acceptor, InboundLimit countedBy) {
        this.countedBy = countedBy;
        Duration limit = node.config().inboundDeadline();
        deadline = node.loop()
                .schedule(
                        limit.toNanos(),
                        () -> cut(new SocketTimeoutException(
                                "stream from " + remote + " was still open after " + limit)));
        if (node.tls() == null) {
            introduce(acceptor);
        } else {
            this.acceptor = acceptor;
        }
    }

    private void introduce(Function<Connection, ConnectionHandler> acceptor) {
        guarded(() -> {
            ConnectionHandler found = acceptor.apply(this);
            handler = found;
            if (ended) {
                inform(found); // it was closed before it had a handler
            }
        });
    }

    /** Handles the result of an attempt to connect, and adds TLS if there is a time limit for its handshake. */
    void connected(Future<? super Void> outcome, long tlsTimeoutMillis) {
        ConnectionHandler opener = handler;
        if (!outcome.isSuccess()) {
            Throwable cause = outcome.cause();
            // Netty also reports a timeout as a refused connection.
            cut(cause instanceof ConnectTimeoutException ? new SocketTimeoutException(cause.getMessage()) : cause);
        } else if (state == State.OPEN && opener != null) {
            if (tlsTimeoutMillis == 0) {
                guarded(() -> opener.opened(this));
            } else {
                if (opener instanceof ConnectListener listener) {
                    guarded(listener::connected);
                }
                secure(true, tlsTimeoutMillis, () -> guarded(() -> opener.opened(this)));
            }
        }
    }

    /** Adds TLS, and continues when both ends have accepted each other's certificate. */
    private void secure(boolean client, long timeoutMillis, Runnable then) {
        guarded(() -> {
            SslHandler added = Objects.requireNonNull(node.tls()).addTo(channel, client, timeoutMillis);
            tls = added;
            handshaking = true;
            added.handshakeFuture().addListener(outcome -> {
                handshaking = false;
                if (!outcome.isSuccess()) {
                    insecure(TlsFailure.explain(outcome.cause()), !client);
                } else if (state == State.OPEN) {
                    peerAccess = accessOf(added);
                    then.run();
                }
            });
        });
    }

    private @Nullable Access accessOf(SslHandler secured) {
        try {
            return node.authorities()
                    .accessOf(Stream.of(secured.engine().getSession().getPeerCertificates())
                            .map(X509Certificate.class::cast)
                            .toList());
        } catch (SSLPeerUnverifiedException e) {
            return null;
        }
    }

    @Override
    public @Nullable Access peerAccess() {
        return peerAccess;
    }

    /** The handler of TLS closes the socket, after it has sent the reason. */
    private void insecure(IOException why, boolean accepted) {
        if (state != State.CLOSED) {
            state = State.CLOSED;
            tell(why);
            if (accepted) {
                node.onInsecure().accept(remote, String.valueOf(why.getMessage()));
            }
        }
    }

    @Override
    public void hold() {
        deadline.cancel();
        if (countedBy != null) {
            countedBy.release(channel.closeFuture());
        }
    }

    @Override
    public boolean isSecure() {
        return tls != null;
    }

    @Override
    public InetSocketAddress remoteAddress() {
        return remote;
    }

    @Override
    public void send(ByteBuffer bytes) {
        if (state != State.OPEN) {
            return;
        }
        ByteBuffer source = bytes.duplicate();
        if (source.remaining() >= channel.bytesBeforeUnwritable()) {
            cut(new IOException(
                    "more than " + node.config().writeBufferBytes() + " bytes wait to be sent to " + remote));
            return;
        }
        while (source.hasRemaining()) {
            int length = Math.min(source.remaining(), PIECE_BYTES);
            ByteBuf piece = channel.alloc().ioBuffer(length, length);
            piece.writeBytes(source.slice(source.position(), length));
            source.position(source.position() + length);
            channel.write(piece).addListener(cutIfUnsent);
        }
        channel.flush();
    }

    @Override
    public void close() {
        if (state != State.OPEN) {
            return;
        }
        state = State.CLOSING;
        closing = node.loop()
                .schedule(
                        node.config().closeTimeout().toNanos(),
                        () -> cut(new SocketTimeoutException("could not send everything to " + remote + " in "
                                + node.config().closeTimeout())));
        // Sent after everything queued: if this succeeds, so has the rest.
        ChannelFuture last = tls == null ? channel.writeAndFlush(Unpooled.EMPTY_BUFFER) : tls.closeOutbound();
        last.addListener(flushed -> {
            if (flushed.isSuccess()) {
                linger();
            } else {
                cut(flushed.cause());
            }
        });
    }

    @Override
    public void abort() {
        cut(new IOException("stream with " + remote + " was aborted"));
    }

    /** Ends the stream immediately with a reset, so that the peer does not mistake a partial message for a complete one. */
    void cut(Throwable cause) {
        if (state == State.CLOSED) {
            return;
        }
        state = State.CLOSED;
        try {
            channel.config().setOption(ChannelOption.SO_LINGER, 0);
        } catch (ChannelException e) {
            log.debug("{} is already closed", remote, e);
        }
        closeSocket();
        tell(cause);
    }

    /** Closes the socket at once: the handler of TLS, which is the first one, would wait for the peer. */
    private void closeSocket() {
        ChannelHandlerContext first = channel.pipeline().firstContext();
        if (first == null) {
            channel.close();
        } else {
            first.close();
        }
    }

    private void linger() {
        if (state != State.CLOSING) {
            return;
        }
        state = State.LINGERING;
        tell(null);
        if (peerEnded) {
            closeSocket();
            return;
        }
        channel.shutdownOutput();
        closing.cancel();
        closing = node.loop().schedule(LINGER_NANOS, this::closeSocket);
    }

    @Override
    public void channelRead(ChannelHandlerContext ctx, Object message) {
        node.loop().inputHandled();
        ByteBuf bytes = (ByteBuf) message;
        Function<Connection, ConnectionHandler> waiting = acceptor;
        if (waiting != null && bytes.isReadable()) {
            acceptor = null;
            if (bytes.getUnsignedByte(bytes.readerIndex()) == TlsStreams.HANDSHAKE_RECORD) {
                secure(false, node.config().inboundDeadline().toMillis(), () -> introduce(waiting));
                channel.pipeline().fireChannelRead(bytes);
                return;
            }
            introduce(waiting);
        }
        try {
            while (bytes.isReadable() && state == State.OPEN && handler != null) {
                ConnectionHandler receiver = handler;
                guarded(() -> receiver.received(this, node.nextPiece(bytes)));
            }
        } finally {
            bytes.release();
        }
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext ctx, Object event) {
        if (event == ChannelInputShutdownEvent.INSTANCE) {
            node.loop().inputHandled();
            peerEnded = true;
            if (handshaking) {
                cut(TlsFailure.closedEarly());
            } else if (state == State.OPEN) {
                close();
            } else if (state != State.CLOSING) {
                closeSocket();
            }
        }
        ctx.fireUserEventTriggered(event);
    }

    @Override
    public void channelInactive(ChannelHandlerContext ctx) {
        boolean early = state == State.OPEN || state == State.CLOSING;
        state = State.CLOSED;
        if (early) {
            tell(new IOException("stream with " + remote + " was interrupted"));
        }
        deadline.cancel();
        closing.cancel();
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
        node.loop().inputHandled();
        if (cause instanceof Error) {
            node.loop().failed(this, cause);
        }
        cut(tls == null || !(cause instanceof DecoderException) ? cause : TlsFailure.explain(cause));
    }

    /** Notifies the handler that the stream has ended. */
    private void tell(@Nullable Throwable cause) {
        if (ended) {
            return;
        }
        ended = true;
        endedBy = cause;
        if (handler != null) {
            inform(handler);
        }
    }

    /** Uses a separate task, so that the handler is not notified while one of its own calls is running. */
    private void inform(ConnectionHandler informed) {
        Throwable cause = endedBy;
        node.loop().execute(() -> informed.closed(cause));
    }

    private void guarded(Runnable call) {
        node.guard(this, call, this::cut);
    }
}
