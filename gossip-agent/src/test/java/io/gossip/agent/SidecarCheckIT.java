package io.gossip.agent;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(30)
class SidecarCheckIT {

    private static final InetSocketAddress ANY_PORT = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);

    private final List<String> connectionHeaders = new CopyOnWriteArrayList<>();
    private HttpServer server;
    private String url;

    @BeforeEach
    void start() throws IOException {
        server = HttpServer.create(ANY_PORT, 0);
        server.createContext("/status", exchange -> {
            connectionHeaders.add(exchange.getRequestHeaders().getFirst("Connection"));
            exchange.getResponseHeaders().add("Location", "/status?200");
            exchange.sendResponseHeaders(
                    Integer.parseInt(exchange.getRequestURI().getQuery()), -1);
            exchange.close();
        });
        server.createContext("/endless", exchange -> {
            exchange.sendResponseHeaders(200, 0);
            try (OutputStream body = exchange.getResponseBody()) {
                while (true) {
                    body.write(new byte[1024]);
                }
            }
        });
        server.start();
        url = "http://127.0.0.1:" + server.getAddress().getPort();
    }

    @AfterEach
    void stop() {
        server.stop(0);
    }

    @Test
    void aStatusOf2xxPasses() {
        assertThat(run(url + "/status?200")).isEmpty();
        assertThat(run(url + "/status?204")).isEmpty();
        assertThat(run(url + "/status?302")).contains("the status is 302");
        assertThat(run(url + "/status?503")).contains("the status is 503");
        assertThat(connectionHeaders).containsOnly("close");
    }

    @Test
    void anEndlessAnswerDoesNotHoldTheCheck() {
        assertThat(run(url + "/endless")).isEmpty();
    }

    @Test
    void aProcessThatHangsPassesOverTcpButNotOverHttp() throws IOException {
        try (ServerSocket hanging = new ServerSocket()) {
            hanging.bind(ANY_PORT);
            String address = "://127.0.0.1:" + hanging.getLocalPort();

            assertThat(run("tcp" + address)).isEmpty();
            assertThat(SidecarCheck.parse("http" + address).run(Duration.ofMillis(100)))
                    .contains("no answer within 100 ms");
        }
    }

    @Test
    void aPortWithoutAServerFails() throws IOException {
        try (Socket notListening = new Socket()) {
            notListening.bind(ANY_PORT);
            String address = "://127.0.0.1:" + notListening.getLocalPort();

            assertThat(run("tcp" + address)).isPresent();
            assertThat(run("http" + address)).isPresent();
        }
    }

    private static Optional<String> run(String check) {
        return SidecarCheck.parse(check).run(Duration.ofSeconds(10));
    }
}
