package io.gossip.internal.address;

import io.gossip.internal.address.VirtualHost.Adapter;
import io.gossip.transport.Connection;
import io.gossip.transport.ConnectionHandler;
import io.gossip.transport.Transport;
import io.gossip.virtual.VirtualEventLoop;
import io.gossip.virtual.VirtualNetwork;
import io.gossip.virtual.VirtualTransport;
import io.gossip.wire.Address;
import io.gossip.wire.Bytes;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NoRouteToHostException;
import java.nio.ByteBuffer;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Listens on all addresses of a {@link VirtualHost}, and sends from the one that its routes select. The virtual network
 * needs unique addresses, so it knows a local address as 172.18.MACHINE.x.
 */
final class WildcardTransport implements Transport {

    private final VirtualNetwork net;
    private final VirtualEventLoop loop;
    private final VirtualHost host;
    private final int port;
    private final boolean certified;
    private final Map<InetAddress, VirtualTransport> sockets = new LinkedHashMap<>();
    private @Nullable Handler handler;

    WildcardTransport(VirtualNetwork net, VirtualEventLoop loop, VirtualHost host, int port, boolean certified) {
        this.net = net;
        this.loop = loop;
        this.host = host;
        this.port = port;
        this.certified = certified;
    }

    /** Translates a local address for the virtual network, or back if the machine is 0. */
    static InetSocketAddress onMachine(int machine, InetSocketAddress address) {
        if (Adapter.inNetworkOf(address.getAddress()) != Adapter.LOCAL) {
            return address;
        }
        byte[] ip = address.getAddress().getAddress();
        ip[2] = (byte) machine;
        return Address.of(Bytes.of(ip), address.getPort()).socketAddress();
    }

    void bindNewAddresses() {
        for (Adapter adapter : Adapter.values()) {
            sockets.computeIfAbsent(host.address(adapter), this::bind);
        }
    }

    private VirtualTransport bind(InetAddress ip) {
        Handler node = Objects.requireNonNull(handler);
        InetSocketAddress unique = onMachine(host.machine, new InetSocketAddress(ip, port));
        VirtualTransport socket = net.bind(loop, unique.getAddress().getHostAddress(), port);
        if (certified) {
            socket.certify();
        }
        socket.start(new Handler() {
            @Override
            public void packetReceived(InetSocketAddress source, ByteBuffer packet) {
                node.packetReceived(onMachine(0, source), packet);
            }

            @Override
            public ConnectionHandler connectionAccepted(Connection connection) {
                return node.connectionAccepted(connection);
            }
        });
        return socket;
    }

    @Override
    public InetSocketAddress localAddress() {
        return new InetSocketAddress(port);
    }

    @Override
    public void start(Handler node) {
        handler = node;
        bindNewAddresses();
    }

    @Override
    public void send(InetSocketAddress to, ByteBuffer packet, SendListener listener) {
        route(to, socket -> socket.send(onMachine(host.machine, to), packet, listener), listener::failed);
    }

    @Override
    public void connect(InetSocketAddress to, long timeoutNanos, ConnectionHandler stream) {
        route(to, socket -> socket.connect(onMachine(host.machine, to), timeoutNanos, stream), stream::closed);
    }

    @Override
    public boolean hasCertificate() {
        return certified;
    }

    @Override
    public void connectSecurely(InetSocketAddress to, long timeoutNanos, ConnectionHandler stream) {
        route(to, socket -> socket.connectSecurely(onMachine(host.machine, to), timeoutNanos, stream), stream::closed);
    }

    private void route(InetSocketAddress to, Consumer<VirtualTransport> send, Consumer<Throwable> failed) {
        VirtualTransport socket = sockets.get(host.sourceFor(to));
        if (socket == null) {
            loop.execute(() -> failed.accept(new NoRouteToHostException()));
        } else {
            send.accept(socket);
        }
    }

    @Override
    public void close(Runnable whenClosed) {
        sockets.values().forEach(socket -> socket.close(() -> {}));
        loop.execute(whenClosed);
    }
}
