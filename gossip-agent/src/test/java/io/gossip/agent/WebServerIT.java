package io.gossip.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.gossip.GossipNode;
import io.gossip.discovery.internal.ProxiedInstance;
import io.gossip.discovery.internal.ProxiedInstances;
import io.gossip.testing.FreePorts;
import java.net.InetAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.springframework.boot.actuate.endpoint.OperationType;
import org.springframework.boot.actuate.endpoint.web.WebEndpointsSupplier;
import org.springframework.boot.tomcat.TomcatWebServer;
import org.springframework.boot.web.server.context.WebServerApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import tools.jackson.databind.json.JsonMapper;

class WebServerIT {

    private final HttpClient http =
            HttpClient.newBuilder().followRedirects(HttpClient.Redirect.NORMAL).build();

    @Test
    void aSeedServesItsPagesAndNothingThatChangesTheCluster() throws Exception {
        try (ConfigurableApplicationContext agent = start()) {
            assertThat(get(agent, "/").body()).contains("<html");
            assertThat(get(agent, "/actuator/health").body()).contains("UP");
            assertThat(get(agent, "/actuator/prometheus").body()).contains("gossip_members");
            assertThat(agent.getBean(WebEndpointsSupplier.class).getEndpoints())
                    .hasSize(5)
                    .flatMap(endpoint -> List.copyOf(endpoint.getOperations()))
                    .allMatch(operation -> operation.getType() == OperationType.READ);
            HttpRequest post = HttpRequest.newBuilder(uri(agent, "/actuator/gossip"))
                    .header("Content-Type", "application/json")
                    .POST(BodyPublishers.ofString("{}"))
                    .build();
            assertThat(http.send(post, BodyHandlers.discarding()).statusCode()).isEqualTo(405);
            assertThat(listenAddress(agent)).isEqualTo(InetAddress.getLoopbackAddress());
        }
    }

    @Test
    void theTargetsHaveTheFormatOfPrometheusWhateverTheSettingsOfJackson() throws Exception {
        try (ConfigurableApplicationContext agent = start("--spring.jackson.serialization.wrap-root-value=true")) {
            await().until(() ->
                    !agent.getBean(GossipNode.class).catalog().services().isEmpty());

            HttpResponse<String> targets = get(agent, "/actuator/gossiptargets");

            assertThat(targets.headers().firstValue("Content-Type")).contains("application/json");
            assertThat(targets.body()).startsWith("[{\"labels\":{").contains("\"service\":\"gossip-agent\"");
            assertThat(get(agent, "/actuator/gossiptargets?service=other").body())
                    .isEqualTo("[]");
        }
    }

    @Test
    void theInstancesOfEurekaClientsAreTargetsUntilTheyCancel() throws Exception {
        try (ConfigurableApplicationContext agent = start()) {
            ProxiedInstances clients =
                    new ProxiedInstances(agent.getBean(GossipNode.class).serf());
            for (Map.Entry<String, List<String>> step : List.of(
                    Map.entry("UP", List.of("up")),
                    Map.entry("DOWN", List.of("unready")),
                    Map.entry("UP", List.of("up")),
                    Map.entry("CANCELLED", List.<String>of()))) {
                clients.offer(List.of(new ProxiedInstance(
                        "legacy", "a", "web3", "", 8080, false, step.getKey(), 1, Map.of(), Map.of())));

                await().untilAsserted(() -> assertThat(JsonMapper.shared()
                                .readTree(get(agent, "/actuator/gossiptargets?service=legacy")
                                        .body())
                                .findValuesAsString("__meta_gossip_state"))
                        .isEqualTo(step.getValue()));
            }
        }
    }

    /** A gateway's discovery locator would publish any service. */
    @Test
    void aEurekaRegistryWithoutRegistrationOffersItsClientsButNotItself() throws Exception {
        int port = FreePorts.first();
        try (ConfigurableApplicationContext agent = start(
                "--gossip.registration.enabled=false",
                "--gossip.agent.eureka.enabled=true",
                "--gossip.agent.eureka.warm-up=0s",
                "--gossip.agent.eureka.port=" + port)) {
            URI apps = URI.create("http://127.0.0.1:" + port + "/eureka/apps/");
            HttpRequest registration = HttpRequest.newBuilder(apps.resolve("LEGACY"))
                    .header("Content-Type", "application/json")
                    .POST(BodyPublishers.ofString("""
                            { "instance": { "instanceId": "a", "app": "LEGACY", "vipAddress": "legacy", "hostName": "web3",
                              "ipAddr": "10.0.0.7", "status": "UP", "port": { "$": 80, "@enabled": "true" },
                              "dataCenterInfo": { "name": "MyOwn" } } }"""))
                    .build();
            assertThat(http.send(registration, BodyHandlers.discarding()).statusCode())
                    .isEqualTo(204);

            await().untilAsserted(() -> {
                assertThat(agent.getBean(GossipNode.class).catalog().services()).containsExactly("legacy");
                assertThat(http.send(HttpRequest.newBuilder(apps).build(), BodyHandlers.ofString())
                                .body())
                        .contains("LEGACY")
                        .doesNotContain("GOSSIP-AGENT");
            });
        }
    }

    @Test
    void theServerListensOnAllInterfacesIfTheNodeDoes() {
        try (ConfigurableApplicationContext agent =
                start("--gossip.bind-address=0.0.0.0", "--gossip.advertise-address=127.0.0.1")) {
            assertThat(listenAddress(agent)).isNull();
        }
    }

    private static ConfigurableApplicationContext start(String... options) {
        return GossipAgent.application()
                .run(Stream.concat(
                                Stream.of("--server.port=0", "--gossip.bind-port=0", "--gossip.seeds="),
                                Stream.of(options))
                        .toArray(String[]::new));
    }

    private static Object listenAddress(ConfigurableApplicationContext agent) {
        TomcatWebServer server = (TomcatWebServer) ((WebServerApplicationContext) agent).getWebServer();
        return server.getTomcat().getConnector().getProperty("address");
    }

    private HttpResponse<String> get(ConfigurableApplicationContext agent, String path) throws Exception {
        return http.send(HttpRequest.newBuilder(uri(agent, path)).build(), BodyHandlers.ofString());
    }

    private static URI uri(ConfigurableApplicationContext agent, String path) {
        return URI.create("http://127.0.0.1:" + agent.getEnvironment().getProperty("local.server.port") + path);
    }
}
