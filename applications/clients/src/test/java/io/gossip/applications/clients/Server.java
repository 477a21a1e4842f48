package io.gossip.applications.clients;

import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * An HTTP server on plain sockets that records what it receives and fails exactly when it is told to. Connections on
 * which nothing is sent have no effect on it.
 */
final class Server implements AutoCloseable {

    /** Callers remember ports, so none is used twice. Outgoing connections take theirs from a higher range. */
    private static final AtomicInteger NEXT_PORT = new AtomicInteger(10_000);

    /** What a server does when the first line of a request has arrived. */
    @FunctionalInterface
    interface Behaviour {
        void handle(Exchange exchange) throws IOException, InterruptedException;
    }

    private final String name;
    private final ServerSocket listener = listen();
    private final Set<Socket> sockets = ConcurrentHashMap.newKeySet();
    private final Queue<String> begun = new ConcurrentLinkedQueue<>();
    private final Queue<Request> received = new ConcurrentLinkedQueue<>();
    private final Thread acceptor;
    private volatile Behaviour behaviour = Exchange::answer;

    /** Starts a server that answers every request with its name. */
    Server(String name) {
        this.name = name;
        acceptor = start(this::accept);
    }

    String name() {
        return name;
    }

    int port() {
        return listener.getLocalPort();
    }

    void behave(Behaviour next) {
        behaviour = next;
    }

    /** How many requests of this call have begun to arrive. */
    long attemptsOf(Call call) {
        return begun.stream().filter(call::began).count();
    }

    /** The requests of this call that have arrived completely. */
    List<Request> requestsOf(Call call) {
        return received.stream().filter(request -> call.began(request.line())).toList();
    }

    void forget() {
        begun.clear();
        received.clear();
    }

    boolean isListening() {
        return !listener.isClosed();
    }

    boolean hasConnections() {
        return !sockets.isEmpty();
    }

    /** Refuses every connection from now on. */
    void stopListening() {
        closeSocket(listener);
        try {
            // The port stays open until the thread that waits on it has returned.
            acceptor.join();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Does to the sockets what the kernel does when a process dies. */
    @Override
    public void close() {
        stopListening();
        sockets.forEach(Server::closeSocket);
    }

    private void accept() {
        try {
            while (true) {
                Socket socket = listener.accept();
                sockets.add(socket);
                start(() -> serve(socket));
            }
        } catch (IOException closed) {
            // The server has stopped listening.
        }
    }

    private void serve(Socket socket) {
        try (socket) {
            Connection connection = new Connection(socket);
            while (true) {
                String line = connection.readLine();
                begun.add(line);
                behaviour.handle(new Exchange(this, connection, line, received::add));
            }
        } catch (IOException | InterruptedException closed) {
            sockets.remove(socket);
        }
    }

    private static ServerSocket listen() {
        while (true) {
            try {
                return new ServerSocket(NEXT_PORT.getAndIncrement(), 1_000, InetAddress.getLoopbackAddress());
            } catch (BindException taken) {
                // The next one may be free.
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    private static Thread start(Runnable task) {
        Thread thread = new Thread(task, "server");
        thread.setDaemon(true);
        thread.start();
        return thread;
    }

    private static void closeSocket(Closeable socket) {
        try {
            socket.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
