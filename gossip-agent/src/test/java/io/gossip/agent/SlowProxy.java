package io.gossip.agent;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/** Forwards connections. On the first one, the server's later bytes arrive at ten a second. */
final class SlowProxy implements AutoCloseable {

    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final List<Socket> clients = new CopyOnWriteArrayList<>();
    private final ServerSocket listener;

    SlowProxy(int port, InetSocketAddress target, int fastBytes) throws IOException {
        listener = new ServerSocket(port, 50, InetAddress.getLoopbackAddress());
        inBackground(() -> {
            while (true) {
                Socket client = listener.accept();
                int fast = clients.isEmpty() ? fastBytes : Integer.MAX_VALUE;
                clients.add(client);
                Socket server = new Socket(target.getAddress(), target.getPort());
                inBackground(() -> copy(client, server, Integer.MAX_VALUE));
                inBackground(() -> copy(server, client, fast));
            }
        });
    }

    boolean isSlowConnectionClosed() {
        return clients.get(0).isClosed();
    }

    private void inBackground(Callable<Void> task) {
        var unused = threads.submit(task);
    }

    private static Void copy(Socket from, Socket to, int fastBytes) throws IOException, InterruptedException {
        try (from;
                to) {
            byte[] buffer = new byte[1_000];
            int fast = fastBytes;
            for (int length; (length = from.getInputStream().read(buffer, 0, fast > 0 ? buffer.length : 1)) >= 0; ) {
                to.getOutputStream().write(buffer, 0, length);
                fast -= length;
                if (fast <= 0) {
                    Thread.sleep(100);
                }
            }
            return null;
        }
    }

    @Override
    public void close() throws IOException {
        listener.close();
        threads.shutdownNow();
        for (Socket client : clients) {
            client.close();
        }
    }
}
