package io.gossip.spring.boot.loadbalancer.retry;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.gossip.testing.FreePorts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;

/** A service with two instances. One of them refuses connections, as if it had just been killed. */
final class Inventory implements AutoCloseable {

    private final HttpServer server;
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final AtomicInteger calls = new AtomicInteger();
    private final int closed;
    private volatile int status = 200;
    private volatile boolean stalls;

    Inventory() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/echo", exchange -> answer(exchange, status));
        server.createContext("/broken", exchange -> answer(exchange, 500));
        server.createContext("/moved", this::redirectToClosedPort);
        server.createContext("/silent", exchange -> calls.incrementAndGet());
        server.createContext("/events", exchange -> begin(exchange, "text/event-stream"));
        server.setExecutor(threads);
        server.start();
        try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            closed = socket.getLocalPort();
        }
    }

    /** Properties that configure both instances in an application. */
    List<String> properties() {
        String instances = "spring.cloud.discovery.client.simple.instances.inventory";
        return List.of(
                instances + "[0].uri=http://127.0.0.1:" + closed,
                instances + "[1].uri=http://127.0.0.1:" + server.getAddress().getPort());
    }

    /** Properties that configure the responding instance and four others that refuse connections. */
    List<String> mostlyDead() {
        List<String> properties = new ArrayList<>(properties());
        int unused = FreePorts.first();
        for (int other = 2; other <= 4; other++) {
            properties.add("spring.cloud.discovery.client.simple.instances.inventory[" + other
                    + "].uri=http://127.0.0.1:" + (unused + other));
        }
        return properties;
    }

    /** Properties that configure the responding instances of this service and another one. */
    List<String> beside(Inventory other) {
        return List.of(properties().get(1), other.properties().get(1).replace("[1]", "[0]"));
    }

    int port() {
        return server.getAddress().getPort();
    }

    void answerWith(int status) {
        this.status = status;
    }

    /** Answers no further call. */
    void hang() {
        status = 0;
    }

    /** Sends no more than the beginning of each further answer. */
    void stall() {
        stalls = true;
    }

    /** Returns and resets the number of received calls. */
    int calls() {
        return calls.getAndSet(0);
    }

    @Override
    public void close() {
        server.stop(0);
        threads.shutdownNow();
    }

    private void redirectToClosedPort(HttpExchange exchange) throws IOException {
        calls.incrementAndGet();
        exchange.getResponseHeaders().set("Location", "http://127.0.0.1:" + closed + "/");
        exchange.sendResponseHeaders(303, -1);
        exchange.close();
    }

    /** Leaves a successful answer open. */
    private void begin(HttpExchange exchange, String type) throws IOException {
        calls.incrementAndGet();
        exchange.getResponseHeaders().set("Content-Type", type);
        exchange.sendResponseHeaders(status, 0);
        exchange.getResponseBody().write("data:1\n\n".getBytes(StandardCharsets.UTF_8));
        exchange.getResponseBody().flush();
        if (status != 200) {
            exchange.close();
        }
    }

    private void answer(HttpExchange exchange, int status) throws IOException {
        if (stalls) {
            begin(exchange, "text/plain");
            return;
        }
        calls.incrementAndGet();
        if (status == 0) {
            return;
        }
        byte[] body = exchange.getRequestBody().readAllBytes();
        byte[] answer = (exchange.getRequestMethod() + " " + new String(body, StandardCharsets.UTF_8))
                .getBytes(StandardCharsets.UTF_8);
        exchange.sendResponseHeaders(status, answer.length);
        exchange.getResponseBody().write(answer);
        exchange.close();
    }
}
