package io.gossip.testing;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Forwards TCP on loopback like the proxy of a service mesh: it accepts first, and closes if the target refuses. */
public final class TcpProxy implements AutoCloseable {

    private final ServerSocket server;
    private final InetSocketAddress target;
    private final Set<Socket> sockets = ConcurrentHashMap.newKeySet();

    /** Starts to forward from a port. */
    public TcpProxy(int port, InetSocketAddress target) throws IOException {
        this.server = new ServerSocket(port, 50, target.getAddress());
        this.target = target;
        inBackground(this::accept);
    }

    /** Closes all connections, as if they had been idle for too long. */
    public void cut() {
        Set.copyOf(sockets).forEach(this::close);
    }

    private void accept() {
        try {
            while (true) {
                forward(server.accept());
            }
        } catch (IOException e) {
            if (!server.isClosed()) {
                throw new UncheckedIOException(e);
            }
        }
    }

    private void forward(Socket client) {
        sockets.add(client);
        try {
            Socket upstream = new Socket(target.getAddress(), target.getPort());
            inBackground(() -> copy(client, upstream));
            inBackground(() -> copy(upstream, client));
        } catch (IOException refused) {
            close(client);
        }
    }

    private void copy(Socket from, Socket to) {
        try {
            from.getInputStream().transferTo(to.getOutputStream());
        } catch (IOException ended) {
            // the other direction has closed both sockets, or one was reset
        }
        close(from);
        close(to);
    }

    private void close(Socket socket) {
        sockets.remove(socket);
        try {
            socket.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void inBackground(Runnable task) {
        Thread thread = new Thread(task, "proxy");
        thread.setDaemon(true);
        thread.start();
    }

    @Override
    public void close() throws IOException {
        server.close();
        cut();
    }
}
