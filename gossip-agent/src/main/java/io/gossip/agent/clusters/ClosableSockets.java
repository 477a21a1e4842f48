package io.gossip.agent.clusters;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketException;
import java.util.ArrayList;
import java.util.List;
import javax.net.ssl.SSLSocketFactory;

/**
 * Lets another thread end the requests of an {@code HttpsURLConnection}, by closing the sockets beneath TLS. The connection's own
 * {@code disconnect()} waits for the current read, and so for a whole TLS record.
 *
 * <p>As this factory makes no unconnected sockets, the connection opens a plain one, and passes it here. Thread-safe.
 */
final class ClosableSockets extends SSLSocketFactory {

    private final ClientTls tls;
    private final List<Socket> open = new ArrayList<>();
    private boolean closed;

    ClosableSockets(ClientTls tls) {
        this.tls = tls;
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
