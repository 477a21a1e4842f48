package io.gossip.agent.eureka;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.awaitility.Awaitility.await;

import io.gossip.Gossip;
import io.gossip.GossipBuilder;
import io.gossip.GossipNode;
import io.gossip.agent.internal.Offers;
import java.io.IOException;
import java.net.InetAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.List;
import org.awaitility.core.ConditionFactory;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/** A node with a Eureka registry, on loopback. */
final class TestAgent implements AutoCloseable {

    private static final HttpClient HTTP =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    final GossipNode node;
    private final EurekaServer server;

    TestAgent(GossipBuilder builder, Duration warmUp, @Nullable String password, String... servers) {
        node = builder.start();
        server = new EurekaServer(
                node,
                new Offers(node),
                new EurekaProperties(
                        true, 0, InetAddress.getLoopbackAddress(), password, true, List.of(servers), warmUp));
        server.start();
    }

    /** An agent that answers fetches. */
    static TestAgent started(GossipBuilder builder, String... servers) {
        TestAgent agent = new TestAgent(builder, Duration.ZERO, null, servers);
        patiently().until(() -> agent.send("GET", "apps").statusCode() == 200);
        return agent;
    }

    static GossipBuilder node(String name, GossipNode... seeds) {
        return Gossip.builder()
                .name(name)
                .bind("127.0.0.1", 0)
                .joinLocalNodes(false)
                .seeds(List.of(seeds).stream()
                        .map(seed -> "127.0.0.1:" + seed.localAddress().getPort())
                        .toList());
    }

    static ConditionFactory patiently() {
        return await().atMost(Duration.ofSeconds(60));
    }

    String url() {
        return "http://127.0.0.1:" + server.port() + "/eureka/";
    }

    HttpRequest.Builder request(String path) {
        return HttpRequest.newBuilder(URI.create(url() + path));
    }

    static HttpResponse<String> send(HttpRequest.Builder request) throws IOException, InterruptedException {
        return HTTP.send(request.build(), BodyHandlers.ofString(UTF_8));
    }

    HttpResponse<String> send(String method, String path) throws IOException, InterruptedException {
        return send(request(path).method(method, BodyPublishers.noBody()).header("Accept", "application/json"));
    }

    HttpResponse<String> post(String path, String body) throws IOException, InterruptedException {
        return send(request(path).POST(BodyPublishers.ofString(body)).header("Content-Type", "application/json"));
    }

    HttpResponse<String> register(JsonNode instance) throws IOException, InterruptedException {
        return post("apps/billing", Format.object().set("instance", instance).toString());
    }

    JsonNode get(String path) throws IOException, InterruptedException {
        return InstanceReader.parse(send("GET", path).body().getBytes(UTF_8));
    }

    List<String> ids() throws IOException, InterruptedException {
        return get("apps").findValuesAsString("instanceId");
    }

    /** Does not leave the cluster. */
    @Override
    public void close() {
        server.stop();
        node.shutdown();
    }
}
