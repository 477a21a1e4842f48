package io.gossip.applications.agent;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.sun.net.httpserver.HttpServer;
import io.gossip.GossipNode;
import io.gossip.applications.agent.Programs.Program;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.web.client.RestClient;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The executable jar, as operators run it. */
class AgentIT {

    @EnableAutoConfiguration
    static class Shop {}

    private final RestClient http = RestClient.create();

    @TempDir
    private Path folder;

    private Programs programs;
    private HttpServer search;
    private volatile int searchStatus = 503;

    @BeforeEach
    void startAPlainServer() throws IOException {
        programs = new Programs(folder);
        search = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        search.createContext("/", exchange -> {
            byte[] body = "searches_total 7\n".getBytes(UTF_8);
            exchange.sendResponseHeaders(searchStatus, body.length);
            exchange.getResponseBody().write(body);
            exchange.close();
        });
        search.start();
    }

    @AfterEach
    void stop() {
        programs.close();
        search.stop(0);
    }

    @Test
    void aClusterWithCertificatesHasASidecarAndIsScrapedByPrometheus() throws Exception {
        assumeTrue(
                Programs.isInstalled("prometheus") && Programs.isInstalled("openssl"), "needs prometheus and openssl");
        Path settings = writeSettingsWithACertificate();
        Files.writeString(folder.resolve("application.properties"), "gossip.label=of-another-program");

        try (ConfigurableApplicationContext shop = startShop(settings)) {
            String seeds = "--gossip.seeds=" + shop.getBean(GossipNode.class).advertisedAddress();
            DiscoveryClient discovery = shop.getBean(DiscoveryClient.class);
            Program seed = programs.agent(seeds, "--server.port=0");
            Program sidecar = programs.agent(
                    seeds,
                    "--gossip.node-name=search-1",
                    "--gossip.agent.check=http://127.0.0.1:"
                            + search.getAddress().getPort() + "/health",
                    "--gossip.agent.check-interval=200ms",
                    "--gossip.agent.file=cluster.json",
                    "--gossip.registration.service-name=search",
                    "--gossip.registration.metadata.prometheus.path=/metrics");
            String targets = "http://127.0.0.1:" + seed.logged("HTTP port (\\d+)") + "/actuator/gossiptargets";
            String prometheus = startPrometheus(targets);

            // The service is not offered before its check has passed.
            sidecar.logged("(fails: the status is 503)");
            assertThat(sidecar.out()).doesNotContain("Offering", "HTTP port");
            searchStatus = 200;
            eventually(() -> assertThat(discovery.getInstances("search")).hasSize(1));
            ServiceInstance instance = discovery.getInstances("search").get(0);
            assertThat(get(instance.getUri().toString())).contains("searches_total");
            eventually(() -> assertThat(servicesInTheFile()).containsExactly("gossip-agent", "search", "shop"));

            Program services = programs.agent("services", "search", "--json", seeds);
            assertThat(services.status()).as(services.err()).isZero();
            assertThat(json(services.out()).at("/search/0/port").intValue()).isEqualTo(instance.getPort());

            eventually(() -> assertThat(services(prometheus, "up == 1"))
                    .containsExactlyInAnyOrder("gossip-agent", "search", "shop"));
            assertThat(services(prometheus, "searches_total == 7")).containsExactly("search");
            assertThat(services(prometheus, "gossip_members{status='alive',zone='a',team='red'}"))
                    .containsExactly("shop");

            // Callers lose an instance that is not well, but Prometheus does not.
            searchStatus = 503;
            AvailabilityChangeEvent.publish(shop, ReadinessState.REFUSING_TRAFFIC);
            eventually(() -> assertThat(discovery.getInstances("search")).isEmpty());
            eventually(() -> assertThat(servicesInTheFile()).containsExactly("gossip-agent"));
            assertThat(programs.agent("services", "search", seeds).status()).isEqualTo(1);
            eventually(() -> assertThat(states(targets)).containsExactly("up", "unready", "unready"));
            eventually(() -> assertThat(services(prometheus, "up == 0")).containsExactly("search"));

            searchStatus = 200;
            eventually(() -> assertThat(discovery.getInstances("search")).hasSize(1));
            sidecar.process().destroyForcibly();
            eventually(() -> assertThat(states(targets)).containsExactly("up", "failed", "unready"));

            // The shop leaves, while the killed sidecar stays listed.
            SpringApplication.exit(shop);
            eventually(() -> assertThat(json(get(prometheus + "/api/v1/targets"))
                            .at("/data/activeTargets")
                            .valueStream()
                            .map(target -> target.at("/labels/service").stringValue()))
                    .containsExactlyInAnyOrder("gossip-agent", "search"));
            assertThat(seed.out() + seed.err()).doesNotContain("ERROR", "Exception");
        }
    }

    @Test
    void helpAndMistakesHaveTheirExitStatus() throws Exception {
        Program help = programs.agent("--help");
        Program mistyped = programs.agent("member");
        Program invalid = programs.agent("--gossip.seeds=", "--gossip.agent.check=localhost");

        assertThat(help.status()).isZero();
        assertThat(help.out()).contains("Usage:", "--gossip.agent.check=");
        assertThat(mistyped.status()).isEqualTo(2);
        assertThat(mistyped.err()).contains("--help");
        assertThat(invalid.status()).isEqualTo(1);
        assertThat(invalid.out() + invalid.err())
                .contains("The property 'gossip.agent.check' is 'localhost'", "tcp://host:port")
                .doesNotContain("\tat ");
    }

    private Path writeSettingsWithACertificate() throws Exception {
        String request = "openssl req -x509 -newkey ec -pkeyopt group:P-256 -noenc -days 2 ";
        for (String rest : List.of(
                "-subj /CN=cluster -keyout ca.key -out ca.crt",
                "-subj /CN=node -keyout tls.key -out tls.crt -CA ca.crt -CAkey ca.key -addext basicConstraints=CA:FALSE")) {
            assertThat(programs.start((request + rest).split(" ")).status()).isZero();
        }
        return Files.writeString(folder.resolve("gossip-agent.yml"), """
                gossip:
                  bind-port: 0
                  label: blue
                  ssl.bundle: cluster
                spring.ssl.bundle.pem.cluster:
                  keystore.certificate: file:FOLDER/tls.crt
                  keystore.private-key: file:FOLDER/tls.key
                  truststore.certificate: file:FOLDER/ca.crt
                """.replace("FOLDER", folder.toString()));
    }

    /** An application whose actuator has a port and a path of its own. */
    private static ConfigurableApplicationContext startShop(Path settings) {
        return SpringApplication.run(
                Shop.class,
                "--spring.config.import=" + settings,
                "--spring.application.name=shop",
                "--gossip.seeds=",
                "--gossip.zone=a",
                "--gossip.registration.metadata.team-name=red",
                "--server.port=0",
                "--management.server.port=0",
                "--management.server.base-path=/internal",
                "--management.endpoints.web.base-path=/manage",
                "--management.endpoints.web.exposure.include=prometheus");
    }

    /** Returns its URL. */
    private String startPrometheus(String targets) throws IOException {
        return programs.prometheus("""
                scrape_configs:
                  - job_name: gossip
                    scrape_interval: 2s
                    http_sd_configs:
                      - url: TARGETS
                        refresh_interval: 1s
                    relabel_configs:
                      - source_labels: [__meta_gossip_metadata_team_name]
                        target_label: team
                """.replace("TARGETS", targets));
    }

    private List<String> services(String prometheus, String query) {
        return json(get(prometheus + "/api/v1/query?query=" + URLEncoder.encode(query, UTF_8)))
                .findValuesAsString("service");
    }

    /** In the order of the services' names. */
    private List<String> states(String targets) {
        return json(get(targets)).findValuesAsString("__meta_gossip_state");
    }

    private List<String> servicesInTheFile() throws IOException {
        Path file = folder.resolve("cluster.json");
        assertThat(file).exists();
        return List.copyOf(json(Files.readString(file)).get("services").propertyNames());
    }

    private String get(String url) {
        return http.get().uri(URI.create(url)).retrieve().body(String.class);
    }

    private static JsonNode json(String text) {
        return JsonMapper.shared().readTree(text);
    }

    private static void eventually(ThrowingRunnable assertion) {
        await().atMost(Programs.TIMEOUT).untilAsserted(assertion);
    }
}
