package io.gossip.applications.builds;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpServer;
import io.gossip.GossipNode;
import java.io.File;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.springframework.boot.SpringApplication;
import org.springframework.context.ConfigurableApplicationContext;

/** The service that each {@link Shop} must find. It is also the seed, and answers as a config server. */
final class Inventory implements AutoCloseable {

    private static final String CONFIGURATION = """
            {"name": "shop", "profiles": [], "propertySources": [{"name": "a", "source": {"configured-by": "server"}}]}
            """;

    private final HttpServer server;
    private final ConfigurableApplicationContext context;

    Inventory() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange -> {
            try (exchange) {
                exchange.getResponseHeaders().add("Content-Type", "application/json");
                exchange.sendResponseHeaders(200, 0);
                exchange.getResponseBody().write(CONFIGURATION.getBytes(UTF_8));
            }
        });
        server.start();
        context = SpringApplication.run(
                Shop.class,
                "--spring.application.name=inventory",
                "--gossip.bind-address=127.0.0.1",
                "--gossip.bind-port=0",
                "--gossip.seeds=",
                "--gossip.registration.port=" + server.getAddress().getPort());
    }

    String url() {
        return "http://127.0.0.1:" + server.getAddress().getPort();
    }

    /** Starts a shop that joins this inventory's cluster. */
    Command startShop(List<String> jars, List<String> properties) throws IOException {
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-cp",
                "test-classes" + File.pathSeparator + String.join(File.pathSeparator, jars),
                Shop.class.getName(),
                "--spring.application.name=shop",
                "--server.address=127.0.0.1",
                "--server.port=0",
                "--gossip.bind-address=127.0.0.1",
                "--gossip.bind-port=0",
                "--gossip.seeds=127.0.0.1:"
                        + context.getBean(GossipNode.class).localAddress().getPort()));
        properties.forEach(property -> command.add("--" + property));
        return new Command(Path.of("target"), command);
    }

    @Override
    public void close() {
        context.close();
        server.stop(0);
    }
}
