package io.gossip.testing;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.util.Arrays;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Function;

/** Forwards UDP, but no TCP, between a node on loopback and the last other sender. */
public final class UdpRelay implements AutoCloseable {

    private final DatagramSocket socket;
    private final InetSocketAddress target;
    private final Queue<byte[]> seen = new ConcurrentLinkedQueue<>();
    private volatile Function<byte[], List<byte[]>> filter = List::of;

    /** Starts to forward from a port, or from any free one if that is 0. */
    public UdpRelay(int port, InetSocketAddress target) throws IOException {
        this.socket = new DatagramSocket(port, target.getAddress());
        this.target = target;
        socket.setReceiveBufferSize(2 * 1024 * 1024);
        Thread thread = new Thread(this::forward, "relay");
        thread.setDaemon(true);
        thread.start();
    }

    /** The address that stands for the node. */
    public InetSocketAddress address() {
        return new InetSocketAddress(target.getAddress(), socket.getLocalPort());
    }

    /** The packets of both directions, as they arrived. */
    public Queue<byte[]> seen() {
        return seen;
    }

    /** Sets what is forwarded instead of each packet. */
    public void filter(Function<byte[], List<byte[]>> replacement) {
        filter = replacement;
    }

    private void forward() {
        byte[] buffer = new byte[65_536];
        SocketAddress client = null;
        try {
            while (true) {
                DatagramPacket packet = new DatagramPacket(buffer, buffer.length);
                socket.receive(packet);
                if (packet.getLength() == 0) {
                    continue;
                }
                boolean answer = packet.getSocketAddress().equals(target);
                client = answer ? client : packet.getSocketAddress();
                byte[] bytes = Arrays.copyOf(buffer, packet.getLength());
                seen.add(bytes);
                for (byte[] out : client == null ? List.<byte[]>of() : filter.apply(bytes)) {
                    socket.send(new DatagramPacket(out, out.length, answer ? client : target));
                }
            }
        } catch (IOException e) {
            if (!socket.isClosed()) {
                throw new UncheckedIOException(e);
            }
        }
    }

    @Override
    public void close() {
        socket.close();
    }
}
