package io.gossip.memberlist.internal.link;

import io.gossip.internal.Access;
import io.gossip.internal.HoldableStream;
import io.gossip.transport.Connection;
import io.gossip.transport.ConnectionHandler;
import io.gossip.transport.Transport;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Gives virtual nodes certificates that can expire. Every handshake succeeds, as if it resumed a session. */
final class Certificates {

    static final long AUTHORITY = 1;
    static final long OLD_AUTHORITY = 2;
    static final Access VALID = new Access(Instant.parse("2100-01-01T00:00:00Z"), AUTHORITY);

    /** By host; all others have a valid one. */
    final Map<String, Access> issued = new HashMap<>();

    /** The hosts that only trust {@link #AUTHORITY}. */
    final Set<String> withoutOldAuthority = new HashSet<>();

    Transport around(Transport transport) {
        return new Certified(transport);
    }

    private static String host(InetSocketAddress address) {
        return address.getAddress().getHostAddress();
    }

    private final class Certified implements Transport, Access.Trust {

        private final Transport transport;

        Certified(Transport transport) {
            this.transport = transport;
        }

        @Override
        public boolean trusts(long authority) {
            return authority == AUTHORITY || !withoutOldAuthority.contains(host(localAddress()));
        }

        @Override
        public InetSocketAddress localAddress() {
            return transport.localAddress();
        }

        @Override
        public void start(Handler handler) {
            transport.start(new Handler() {
                @Override
                public void packetReceived(InetSocketAddress source, ByteBuffer packet) {
                    handler.packetReceived(source, packet);
                }

                @Override
                public ConnectionHandler connectionAccepted(Connection connection) {
                    if (!connection.isSecure()) {
                        return handler.connectionAccepted(connection);
                    }
                    Stream stream = new Stream(connection.remoteAddress());
                    stream.connection = connection;
                    stream.handler = handler.connectionAccepted(stream);
                    return stream;
                }
            });
        }

        @Override
        public void send(InetSocketAddress to, ByteBuffer packet, SendListener listener) {
            transport.send(to, packet, listener);
        }

        @Override
        public void connect(InetSocketAddress to, long timeoutNanos, ConnectionHandler handler) {
            transport.connect(to, timeoutNanos, handler);
        }

        @Override
        public boolean hasCertificate() {
            return true;
        }

        @Override
        public void connectSecurely(InetSocketAddress to, long timeoutNanos, ConnectionHandler handler) {
            Stream stream = new Stream(to);
            stream.handler = handler;
            transport.connectSecurely(to, timeoutNanos, stream);
        }

        @Override
        public void close(Runnable whenClosed) {
            transport.close(whenClosed);
        }
    }

    private final class Stream implements Connection, ConnectionHandler, Access.Source, HoldableStream {

        private final Access peer;
        Connection connection;
        ConnectionHandler handler;

        Stream(InetSocketAddress remote) {
            peer = issued.getOrDefault(host(remote), VALID);
        }

        @Override
        public Access peerAccess() {
            return peer;
        }

        @Override
        public void hold() {
            ((HoldableStream) connection).hold();
        }

        @Override
        public InetSocketAddress remoteAddress() {
            return connection.remoteAddress();
        }

        @Override
        public boolean isSecure() {
            return true;
        }

        @Override
        public void send(ByteBuffer bytes) {
            connection.send(bytes);
        }

        @Override
        public void close() {
            connection.close();
        }

        @Override
        public void abort() {
            connection.abort();
        }

        @Override
        public void opened(Connection opened) {
            connection = opened;
            handler.opened(this);
        }

        @Override
        public void received(Connection from, ByteBuffer bytes) {
            handler.received(this, bytes);
        }

        @Override
        public void closed(@Nullable Throwable cause) {
            handler.closed(cause);
        }
    }
}
