package io.gossip.compatibility;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetSocketAddress;

/**
 * An instance that shops call, the process that sidecars check, and the Eureka server that they replace. That server lists the application
 * {@code LEGACY}.
 */
final class Backend implements AutoCloseable {

    private final HttpServer server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
    private volatile boolean healthy = true;

    Backend() throws IOException {
        String registry = "{\"applications\": {\"application\": [{\"name\": \"LEGACY\", \"instance\": [%s]}]}}"
                .formatted(MixedEureka.instance("LEGACY"));
        server.createContext("/health", exchange -> answer(exchange, healthy ? 200 : 503, "{}"));
        server.createContext("/port", exchange -> answer(exchange, 200, Integer.toString(port())));
        server.createContext("/eureka/", exchange -> answer(exchange, 200, registry));
        server.start();
    }

    int port() {
        return server.getAddress().getPort();
    }

    void failChecks() {
        healthy = false;
    }

    void passChecks() {
        healthy = true;
    }

    private static void answer(HttpExchange exchange, int status, String json) throws IOException {
        try (exchange) {
            exchange.sendResponseHeaders(status, 0);
            exchange.getResponseBody().write(json.getBytes(UTF_8));
        }
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
