package io.gossip.transport.netty;

import io.gossip.internal.Access;
import io.gossip.runtime.Timer;
import io.gossip.transport.Connection;
import io.gossip.transport.ConnectionHandler;
import io.gossip.transport.Transport;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.socket.ChannelInputShutdownReadComplete;
import io.netty.handler.codec.quic.DefaultQuicStreamFrame;
import io.netty.handler.codec.quic.QuicChannel;
import io.netty.handler.codec.quic.QuicStreamChannel;
import io.netty.handler.codec.quic.QuicStreamType;
import io.netty.util.concurrent.Promise;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * One stream of a {@link QuicConnection}.
 *
 * <p>Each direction starts with one byte, and a stream is open when the peer's byte has arrived. Until then the node
 * has sent nothing, so the stream can safely be opened again if the peer no longer has the connection. A stream ends
 * normally when both ends have closed it, which shows that the peer has received everything.
 *
 * <p><b>The last frame carries data if possible.</b> Netty's library quiche forgets a stream when the peer has ended it
 * and acknowledged all bytes, even if an empty last frame is still unsent or lost. So that frame gets the last bytes of
 * the message, or a zero byte if the peer has closed the stream and ignores what arrives.
 */
@SuppressWarnings("FutureReturnValueIgnored") // there is nothing to do if a reset fails
final class QuicStream extends InboundHandler implements Connection, Access.Source {

    private static final int ABORTED = 1;

    private enum State {
        OPENING,
        OPEN,
        CLOSING,
        CLOSED
    }

    final Promise<Void> ended;

    private final QuicEndpoint endpoint;
    private final StreamContext node;
    private final QuicConnection connection;
    private @Nullable QuicStreamChannel channel;
    private @Nullable ConnectionHandler handler;
    private State state = State.OPENING;
    private boolean mayMove;
    private long openByNanos;
    private boolean greeted;
    private boolean peerEnded;
    private boolean allSent;
    private long unsentBytes;
    private Timer deadline = () -> {};

    /** The bytes of the last {@link #send}. They wait until the current task ends, in case it closes the stream. */
    private ByteBuf held = Unpooled.EMPTY_BUFFER;

    QuicStream(QuicEndpoint endpoint, QuicConnection connection) {
        this.endpoint = endpoint;
        this.node = endpoint.node;
        this.connection = connection;
        this.ended = node.loop().nettyLoop().newPromise();
    }

    static IOException noAnswer() {
        return new SocketTimeoutException("no answer in time");
    }

    /**
     * Starts the deadline of a stream that this node opens.
     *
     * @param reused whether its connection was open before, so that a new one may succeed if this one fails
     */
    void requested(ConnectionHandler opener, long timeoutNanos, boolean reused) {
        handler = opener;
        mayMove = reused;
        openByNanos = node.loop().nanoTime() + timeoutNanos;
        deadline = node.loop().schedule(timeoutNanos, () -> cut(noAnswer()));
    }

    void openOn(QuicChannel parent) {
        parent.createStream(QuicStreamType.BIDIRECTIONAL, this).addListener(created -> {
            if (created.isSuccess()) {
                greet();
            } else {
                cut(created.cause());
            }
        });
    }

    /** Starts the deadline of a stream that the peer has opened, and starts to read it. */
    void accepted(Transport.Handler acceptor) {
        state = State.OPEN;
        endWithin(node.config().inboundDeadline());
        greet();
        guarded(() -> handler = acceptor.connectionAccepted(this));
        channel().config().setAutoRead(true);
    }

    void connectionRetired() {
        if (mayMove) {
            cut(noAnswer());
        }
    }

    @Override
    public InetSocketAddress remoteAddress() {
        return connection.peer;
    }

    @Override
    public boolean isSecure() {
        return true;
    }

    @Override
    public @Nullable Access peerAccess() {
        return connection.peerAccess();
    }

    @Override
    public void send(ByteBuffer bytes) {
        if (state != State.OPEN) {
            return;
        }
        int limit = node.config().writeBufferBytes();
        if (unsentBytes + bytes.remaining() > limit) {
            cut(new IOException("more than " + limit + " bytes wait to be sent to " + remoteAddress()));
        } else {
            flush();
            unsentBytes += bytes.remaining();
            held = channel().alloc().directBuffer(bytes.remaining()).writeBytes(bytes.duplicate());
            node.loop().execute(this::flush);
        }
    }

    private void greet() {
        write(zeroByte(), () -> {});
    }

    private ByteBuf zeroByte() {
        return channel().alloc().directBuffer(1).writeZero(1);
    }

    private void flush() {
        ByteBuf bytes = takeHeld();
        int length = bytes.readableBytes();
        if (length > 0 && state == State.OPEN) {
            write(bytes, () -> unsentBytes -= length);
        } else {
            bytes.release();
        }
    }

    private ByteBuf takeHeld() {
        ByteBuf bytes = held;
        held = Unpooled.EMPTY_BUFFER;
        return bytes;
    }

    private void write(Object message, Runnable then) {
        channel().writeAndFlush(message).addListener(written -> {
            if (written.isSuccess()) {
                then.run();
            } else {
                cut(written.cause());
            }
        });
    }

    @Override
    public void close() {
        if (state == State.OPEN) {
            state = State.CLOSING;
            endWithin(node.config().closeTimeout());
            ByteBuf last = !held.isReadable() && channel().isInputShutdown() ? zeroByte() : takeHeld();
            // Not shutdownOutput(), which overtakes queued bytes.
            write(new DefaultQuicStreamFrame(last, true), () -> {
                allSent = true;
                endIfComplete();
            });
            endpoint.sendBeforeNextRead();
        }
    }

    @Override
    public void abort() {
        cut(new IOException("stream with " + remoteAddress() + " was aborted"));
    }

    /** Resets the stream. It stays in memory as long as its connection, so that is retired, too. */
    void cut(Throwable cause) {
        if (state == State.CLOSED) {
            return;
        }
        end(cause);
        if (channel != null) {
            channel.shutdownOutput(ABORTED);
        }
        connection.retire();
    }

    private void endWithin(Duration limit) {
        deadline.cancel();
        deadline = node.loop()
                .schedule(
                        limit.toNanos(),
                        () -> cut(new SocketTimeoutException(
                                "stream with " + remoteAddress() + " was still open after " + limit)));
    }

    private void endIfComplete() {
        if (state == State.CLOSING && allSent && peerEnded) {
            end(null);
        }
    }

    /** Uses a separate task, so that the handler is not notified while one of its own calls is running. */
    private void end(@Nullable Throwable cause) {
        state = State.CLOSED;
        deadline.cancel();
        ended.setSuccess(null);
        node.loop().execute(() -> {
            if (handler == null) {
                return;
            }
            long leftNanos = openByNanos - node.loop().nanoTime();
            if (mayMove && leftNanos > 0 && !endpoint.isClosed()) {
                endpoint.connect(remoteAddress(), leftNanos, handler);
            } else {
                handler.closed(cause);
            }
        });
    }

    @Override
    public void handlerAdded(ChannelHandlerContext ctx) {
        channel = (QuicStreamChannel) ctx.channel();
    }

    @Override
    public void channelRead(ChannelHandlerContext ctx, Object message) {
        ByteBuf bytes = (ByteBuf) message;
        try {
            if (handler != null && bytes.isReadable()) {
                deliver(bytes, handler);
            }
        } finally {
            bytes.release();
        }
    }

    private void deliver(ByteBuf bytes, ConnectionHandler receiver) {
        if (!greeted) {
            greeted = true;
            bytes.skipBytes(1);
        }
        if (state == State.OPENING) {
            state = State.OPEN;
            mayMove = false;
            deadline.cancel();
            guarded(() -> receiver.opened(this));
        }
        while (bytes.isReadable() && state == State.OPEN) {
            guarded(() -> receiver.received(this, node.nextPiece(bytes)));
        }
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext ctx, Object event) {
        if (event == ChannelInputShutdownReadComplete.INSTANCE) {
            peerEnded = true;
            close();
            endIfComplete();
        }
    }

    @Override
    public void channelInactive(ChannelHandlerContext ctx) {
        if (state != State.CLOSED) {
            cut(new IOException("stream with " + remoteAddress() + " was interrupted"));
        }
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
        if (cause instanceof Error) {
            node.loop().failed(this, cause);
        }
        cut(cause);
    }

    private void guarded(Runnable call) {
        node.guard(this, call, this::cut);
    }

    private QuicStreamChannel channel() {
        return Objects.requireNonNull(channel);
    }
}
