package io.gossip.compatibility;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** A {@link Shop} in a process of its own. Its node and its service have the same name. */
final class Instance implements AutoCloseable {

    private static final Pattern READY = Pattern.compile("Ready at port (\\d+), seed (\\S+)\\R");
    private static final HttpClient HTTP = HttpClient.newHttpClient();

    private final String name;
    private final Path log;
    private final Process process;
    private final String url;
    private final String address;

    Instance(String name, String classPath, String seed, Path directory) throws IOException {
        this.name = name;
        log = directory.resolve(name + ".log");
        process = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:TieredStopAtLevel=1",
                        "-XX:+UseSerialGC",
                        "-cp",
                        classPath,
                        Shop.class.getName(),
                        "--spring.application.name=" + name,
                        "--spring.jackson.property-naming-strategy=SNAKE_CASE",
                        "--server.port=0",
                        "--server.address=127.0.0.1",
                        "--management.endpoints.web.exposure.include=*",
                        "--management.endpoint.health.show-details=always",
                        "--management.info.gossip.enabled=true",
                        "--logging.pattern.console=%level %logger: %message%n",
                        "--gossip.node-name=" + name,
                        "--gossip.bind-port=0",
                        "--gossip.seeds=" + seed,
                        "--gossip.label=shop",
                        "--gossip.zone=north",
                        "--gossip.tags.rack=7",
                        "--gossip.encryption.key=MDEyMzQ1Njc4OWFiY2RlZg==",
                        "--gossip.snapshot-file=" + directory.resolve(name + ".snapshot"),
                        "--gossip.registration.instance-id=" + name + "-1",
                        "--gossip.registration.metadata.version=3")
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        await().atMost(Duration.ofMinutes(3))
                .until(() -> !process.isAlive() || READY.matcher(log()).find());
        Matcher ready = READY.matcher(log());
        assertThat(ready.find()).as("%s has started:%n%s", name, log()).isTrue();
        url = "http://127.0.0.1:" + ready.group(1);
        address = ready.group(2);
    }

    String name() {
        return name;
    }

    String url() {
        return url;
    }

    /** The address of the node. */
    String address() {
        return address;
    }

    String log() throws IOException {
        return Files.readString(log);
    }

    String get(String path) throws Exception {
        return send(HttpRequest.newBuilder(URI.create(url + path)));
    }

    String post(String path, String json) throws Exception {
        return send(HttpRequest.newBuilder(URI.create(url + path))
                .header("Content-Type", "application/json")
                .POST(HttpRequest.BodyPublishers.ofString(json)));
    }

    JsonNode json(String path) throws Exception {
        return JsonMapper.shared().readTree(get(path));
    }

    static List<String> strings(String json) {
        return List.of(JsonMapper.shared().readValue(json, String[].class));
    }

    private String send(HttpRequest.Builder builder) throws Exception {
        HttpRequest request = builder.timeout(Duration.ofMinutes(1)).build();
        HttpResponse<String> response = HTTP.send(request, HttpResponse.BodyHandlers.ofString());
        assertThat(response.statusCode())
                .as("%s at %s: %s", request, name, response.body())
                .isBetween(200, 299);
        return response.body();
    }

    /** Shuts the application down gracefully. */
    @Override
    public void close() throws IOException, InterruptedException {
        process.getOutputStream().close();
        boolean ended = process.waitFor(1, TimeUnit.MINUTES);
        process.destroyForcibly();
        assertThat(ended).as("%s has shut down", name).isTrue();
    }
}
