package io.gossip.transport.netty;

import io.gossip.runtime.LogLimiter;
import io.gossip.runtime.netty.NettyEventLoop;
import io.gossip.transport.Connection;
import io.netty.buffer.ByteBuf;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What all streams of a transport share, over TCP and over QUIC.
 *
 * @param loop the node's loop
 * @param limiter limits the log
 * @param config the limits
 * @param tls adds TLS to a stream, or null if this node has no certificate
 * @param authorities the current truststore
 * @param onInsecure called with the reason when a handshake that a peer has started fails
 */
record StreamContext(
        NettyEventLoop loop,
        LogLimiter limiter,
        NettyTransportConfig config,
        @Nullable TlsStreams tls,
        Authorities authorities,
        BiConsumer<InetSocketAddress, String> onInsecure) {

    private static final Logger log = LoggerFactory.getLogger(NettyConnection.class);

    /** Moves as many received bytes as fit into the loop's buffer, where they are valid until the next read. */
    ByteBuffer nextPiece(ByteBuf received) {
        byte[] scratch = loop.memory().scratch();
        int length = Math.min(received.readableBytes(), scratch.length);
        received.readBytes(scratch, 0, length);
        return ByteBuffer.wrap(scratch, 0, length);
    }

    /** Calls the handler of a stream. If it throws, reports that and ends the stream. */
    void guard(Connection stream, Runnable call, Consumer<Throwable> cut) {
        try {
            call.run();
        } catch (Error e) {
            loop.failed(stream, e);
            cut.accept(e);
        } catch (RuntimeException e) {
            InetSocketAddress remote = stream.remoteAddress();
            limiter.log(
                    "handler",
                    remote.getAddress(),
                    more -> log.error("Failed to handle the stream with {} ({} more like this)", remote, more, e));
            cut.accept(e);
        }
    }
}
