package io.gossip.transport.internal;

import io.gossip.runtime.EventLoop;
import io.gossip.transport.ConnectionHandler;
import io.gossip.transport.Resolver;
import io.gossip.transport.Transport;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;

/**
 * The network of a node that is not connected: no socket is opened, and every attempt to reach another node fails at once.
 *
 * @param loop the node's event loop
 * @param localAddress the address the node would listen on
 */
public record Disconnected(EventLoop loop, InetSocketAddress localAddress) implements Transport, Resolver {

    @Override
    public void start(Handler handler) {}

    @Override
    public void send(InetSocketAddress to, ByteBuffer packet, SendListener listener) {
        loop.execute(() -> listener.failed(failure()));
    }

    @Override
    public void connect(InetSocketAddress to, long timeoutNanos, ConnectionHandler handler) {
        loop.execute(() -> handler.closed(failure()));
    }

    @Override
    public void close(Runnable whenClosed) {
        whenClosed.run();
    }

    @Override
    public void resolve(String host, Callback callback) {
        loop.execute(() -> callback.failed(failure()));
    }

    private static IOException failure() {
        return new IOException("this node is not connected");
    }
}
