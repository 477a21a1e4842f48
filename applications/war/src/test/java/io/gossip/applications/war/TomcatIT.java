package io.gossip.applications.war;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.gossip.Gossip;
import io.gossip.GossipNode;
import io.gossip.discovery.ServiceInstance;
import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.catalina.startup.Bootstrap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A separate Tomcat process that runs the WAR file. */
class TomcatIT {

    @Test
    void registersTheApplicationWithTheAddressOfTomcat(@TempDir Path tomcat) throws Exception {
        try (GossipNode observer = Gossip.builder().bind("127.0.0.1", 0).start()) {
            Process server =
                    start(tomcat, "127.0.0.1:" + observer.localAddress().getPort());
            try {
                await().atMost(Duration.ofMinutes(5))
                        .until(() -> observer.catalog().instances("inventory").size() == 1);
                ServiceInstance instance =
                        observer.catalog().instances("inventory").get(0);

                assertThat(instance.metadata()).containsEntry("management.context-path", "/inventory/actuator");
                assertThat(get(instance, "/inventory/stock")).isEqualTo("7 gears");
                assertThat(get(instance, "/inventory/actuator/health")).contains("UP");

                server.destroy();
                await().until(() -> observer.catalog().instances("inventory").isEmpty());
                assertThat(server.waitFor(20, TimeUnit.SECONDS)).isTrue();
            } finally {
                server.destroyForcibly();
            }
        }
    }

    private static Process start(Path tomcat, String seed) throws IOException {
        Path conf = Files.createDirectories(tomcat.resolve("conf"));
        Files.createDirectory(tomcat.resolve("lib"));
        for (String file : List.of("server.xml", "web.xml")) {
            Files.copy(Path.of("src/test/resources/tomcat/conf", file), conf.resolve(file));
        }
        Files.copy(
                Path.of("target/inventory.war"),
                Files.createDirectories(tomcat.resolve("webapps")).resolve("inventory.war"));
        // Only Tomcat's own JAR files; the WAR file has to contain everything else.
        String classPath = Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
                .filter(entry -> entry.contains("tomcat-embed") || entry.contains("jakarta.annotation-api"))
                .collect(Collectors.joining(File.pathSeparator));
        return new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:TieredStopAtLevel=1",
                        "-Dcatalina.home=" + tomcat,
                        "-Dgossip.seeds=" + seed,
                        "-Dgossip.bind-port=0",
                        "-cp",
                        classPath,
                        Bootstrap.class.getName(),
                        "start")
                .inheritIO()
                .start();
    }

    private static String get(ServiceInstance instance, String path) throws IOException, InterruptedException {
        URI uri = URI.create("http://" + instance.host() + ":" + instance.port() + path);
        return HttpClient.newHttpClient()
                .send(
                        HttpRequest.newBuilder(uri)
                                .timeout(Duration.ofSeconds(10))
                                .build(),
                        BodyHandlers.ofString())
                .body();
    }
}
