package io.gossip.spring.boot.internal.export;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketAddress;
import java.net.SocketException;
import java.util.ArrayList;
import java.util.List;
import javax.net.ssl.SSLSocketFactory;
import org.jspecify.annotations.Nullable;

/**
 * Lets another thread end the requests of an {@code HttpsURLConnection}, by closing the sockets beneath TLS. The connection's own
 * {@code disconnect()} waits for the current read, and so for a whole TLS record.
 *
 * <p>The connection asks for an unconnected socket, gets a plain one, connects it, and passes it here again for TLS. It would
 * connect to the first address of the host, so that socket goes to the chosen one instead. Thread-safe.
 */
final class ClosableSockets extends SSLSocketFactory {

    private final ClientTls tls;
    private final @Nullable InetAddress address;
    private final List<Socket> open = new ArrayList<>();
    private boolean closed;

    /** @param address null to leave the choice to the connection */
    ClosableSockets(ClientTls tls, @Nullable InetAddress address) {
        this.tls = tls;
        this.address = address;
    }

    /** Whether this still makes sockets, and with these settings. */
    synchronized boolean uses(ClientTls settings) {
        return !closed && tls.equals(settings);
    }

    /** Also refuses later sockets, because a connection repeats a request that has failed. Does not block. */
    synchronized void close() {
        closed = true;
        for (Socket socket : open) {
            try {
                socket.close();
            } catch (IOException ignored) {
                // The socket is unusable all the same.
            }
        }
    }

    @Override
    public Socket createSocket() {
        return new Socket() {
            @Override
            public void connect(SocketAddress first, int timeout) throws IOException {
                int port = ((InetSocketAddress) first).getPort();
                super.connect(address == null ? first : new InetSocketAddress(address, port), timeout);
            }
        };
    }

    @Override
    public synchronized Socket createSocket(Socket plain, String host, int port, boolean autoClose) throws IOException {
        if (closed) {
            plain.close();
            throw new SocketException("Socket closed");
        }
        open.removeIf(Socket::isClosed);
        open.add(plain);
        return tls.over(plain, host, port, autoClose);
    }

    @Override
    public Socket createSocket(String host, int port) throws IOException {
        throw needsPlainSocket();
    }

    @Override
    public Socket createSocket(String host, int port, InetAddress localHost, int localPort) throws IOException {
        throw needsPlainSocket();
    }

    @Override
    public Socket createSocket(InetAddress host, int port) throws IOException {
        throw needsPlainSocket();
    }

    @Override
    public Socket createSocket(InetAddress host, int port, InetAddress localHost, int localPort) throws IOException {
        throw needsPlainSocket();
    }

    private static SocketException needsPlainSocket() {
        return new SocketException("TLS needs a connected socket");
    }

    @Override
    public String[] getDefaultCipherSuites() {
        return tls.factory().getDefaultCipherSuites();
    }

    @Override
    public String[] getSupportedCipherSuites() {
        return tls.factory().getSupportedCipherSuites();
    }
}
