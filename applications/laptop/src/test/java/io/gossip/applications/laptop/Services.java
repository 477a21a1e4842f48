package io.gossip.applications.laptop;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpServer;
import io.gossip.Gossip;
import io.gossip.GossipBuilder;
import io.gossip.GossipNode;
import io.gossip.discovery.ServiceRegistration;
import io.gossip.discovery.ServiceTags;
import io.grpc.Grpc;
import io.grpc.InsecureServerCredentials;
import io.grpc.health.v1.HealthCheckResponse.ServingStatus;
import io.grpc.protobuf.services.HealthStatusManager;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;

/**
 * A process that offers billing and a config server until it is ended. Its HTTP answers name it, and its gRPC server knows the
 * health of a service with its name.
 */
final class Services {

    private Services() {}

    /** The arguments are its name and HTTP port, and then address, seed and key, unless it runs on the laptop. */
    public static void main(String[] arguments) throws IOException, InterruptedException {
        String name = arguments[0];
        int port = Integer.parseInt(arguments[1]);
        HttpServer http = HttpServer.create(new InetSocketAddress(port), 0);
        http.createContext("/", exchange -> {
            String configuration = """
                    { "name": "shop", "profiles": [], "propertySources": [ { "name": "a", "source": { "greeting": "hello" } } ] }""";
            exchange.getResponseHeaders().set("Content-Type", "application/json");
            exchange.sendResponseHeaders(200, 0);
            exchange.getResponseBody()
                    .write((exchange.getRequestURI().getPath().equals("/name") ? name : configuration).getBytes(UTF_8));
            exchange.close();
        });
        http.start();
        HealthStatusManager health = new HealthStatusManager();
        health.setStatus(name, ServingStatus.SERVING);
        Grpc.newServerBuilderForPort(port + 1, InsecureServerCredentials.create())
                .addService(health.getHealthService())
                .build()
                .start();

        GossipBuilder builder = Gossip.builder()
                .name(name)
                .tags(ServiceTags.toTags(
                        List.of(
                                new ServiceRegistration(
                                        "billing", port, false, null, Map.of("gRPC_port", "" + (port + 1))),
                                new ServiceRegistration("configserver", port, false, null, Map.of())),
                        Map.of()));
        if (arguments.length > 2) {
            builder.bind(arguments[2], port + 2).seeds(arguments[3]).encryptionKey(arguments[4]);
        } else {
            // The defaults of the starter.
            builder.bind("127.0.0.1", 7946).portFallback(9).joinLocalNodes(true);
        }
        try (GossipNode node = builder.start()) {
            node.serf()
                    .onMembersChanged(
                            () -> System.out.println("Members: " + node.serf().members()));
            System.in.read();
        }
        // It leaves, and serves those who have not heard of that.
        Thread.currentThread().join();
    }
}
