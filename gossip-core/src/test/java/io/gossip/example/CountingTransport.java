package io.gossip.example;

import io.gossip.transport.ConnectionHandler;
import io.gossip.transport.Transport;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.concurrent.atomic.LongAdder;

/**
 * Counts the bytes of the packets that another transport sends.
 *
 * @param network sends and receives
 * @param sent the number of bytes
 */
record CountingTransport(Transport network, LongAdder sent) implements Transport {

    @Override
    public InetSocketAddress localAddress() {
        return network.localAddress();
    }

    @Override
    public void start(Handler handler) {
        network.start(handler);
    }

    @Override
    public void send(InetSocketAddress to, ByteBuffer packet, SendListener listener) {
        sent.add(packet.remaining());
        network.send(to, packet, listener);
    }

    @Override
    public boolean hasSpareRoom() {
        return network.hasSpareRoom();
    }

    @Override
    public void connect(InetSocketAddress to, long timeoutNanos, ConnectionHandler handler) {
        network.connect(to, timeoutNanos, handler);
    }

    @Override
    public void close(Runnable whenClosed) {
        network.close(whenClosed);
    }
}
