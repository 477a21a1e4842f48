package io.gossip.transport.netty;

import io.gossip.runtime.DaemonThreadFactory;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.ChannelPipeline;
import io.netty.channel.ChannelPromise;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.netty.channel.socket.SocketChannel;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.concurrent.Future;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import javax.net.ssl.SSLEngine;

/**
 * Adds TLS to the streams of a node; each end has to show a certificate.
 *
 * <p>Signing and checking certificates takes milliseconds, and a trust manager may even ask other servers. Therefore a
 * thread of its own does both.
 */
final class TlsStreams {

    /** The first byte of every TLS stream. No memberlist stream starts with it. */
    static final int HANDSHAKE_RECORD = 22;

    private final Supplier<SSLEngine> engines;
    private final Executor executor;

    /**
     * Prepares TLS and creates a first engine, so that an unusable certificate fails here and not in a connection.
     *
     * @param engines creates an engine for each stream, with the certificate of this node and those that it trusts
     */
    TlsStreams(Supplier<SSLEngine> engines) {
        this.engines = engines;
        this.executor = DaemonThreadFactory.executor("gossip-tls", 1, Integer.MAX_VALUE);
        newHandler(true, 1);
    }

    /**
     * Adds TLS to a stream, and starts the handshake if this node has opened the stream.
     *
     * @param client whether this node has opened it
     * @return the handler, which reports the result of the handshake
     */
    SslHandler addTo(SocketChannel channel, boolean client, long timeoutMillis) {
        SslHandler handler = newHandler(client, timeoutMillis);
        ChannelPipeline pipeline = channel.pipeline();
        pipeline.addFirst(handler);
        if (!client) {
            pipeline.addFirst(new LateEnd(handler.handshakeFuture()));
        }
        pipeline.addFirst(new LateClose());
        return handler;
    }

    /** The thread that checks certificates. */
    Executor executor() {
        return executor;
    }

    private SslHandler newHandler(boolean client, long timeoutMillis) {
        SSLEngine engine = engines.get();
        engine.setUseClientMode(client);
        if (!client) {
            engine.setNeedClientAuth(true);
        }
        SslHandler handler = new SslHandler(engine, executor) {
            @Override
            public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) throws Exception {
                // Once the socket is closed, nothing handles a late failure any more, and Netty would log it.
                if (ctx.channel().isOpen()) {
                    super.exceptionCaught(ctx, cause);
                }
            }
        };
        handler.setHandshakeTimeoutMillis(timeoutMillis);
        return handler;
    }

    /**
     * A client may send its message and close while its certificate is still being checked. Netty would then discard the
     * message, so this handler holds back the end of the input until the handshake has ended, or for a while.
     */
    private static final class LateEnd extends InboundHandler {

        private final Future<?> handshake;

        LateEnd(Future<?> handshake) {
            this.handshake = handshake;
        }

        @Override
        public void userEventTriggered(ChannelHandlerContext ctx, Object event) {
            if (event != ChannelInputShutdownEvent.INSTANCE || handshake.isDone()) {
                ctx.fireUserEventTriggered(event);
                return;
            }
            Runnable passOn = () -> ctx.fireUserEventTriggered(event);
            Future<?> abandoned = ctx.executor().schedule(passOn, NettyConnection.LINGER_NANOS, TimeUnit.NANOSECONDS);
            handshake.addListener(ended -> {
                if (abandoned.cancel(false)) {
                    ctx.executor().execute(passOn);
                }
            });
        }
    }

    /**
     * After a failed handshake, Netty sends the reason and closes the socket. If the peer has sent more in the meantime,
     * closing sends a reset, which can destroy the reason before the peer has read it. This handler only ends this
     * direction, and closes the socket when the peer has closed, too, or after a while.
     */
    @SuppressWarnings("FutureReturnValueIgnored") // there is nothing left to do if closing fails
    private static final class LateClose extends ChannelOutboundHandlerAdapter {

        @Override
        public void close(ChannelHandlerContext ctx, ChannelPromise promise) {
            ((SocketChannel) ctx.channel()).shutdownOutput();
            ctx.executor().schedule(() -> ctx.close(promise), NettyConnection.LINGER_NANOS, TimeUnit.NANOSECONDS);
        }
    }
}
