package io.gossip.applications.libraries;

import static io.gossip.applications.libraries.Library.EUREKA_CLIENT;
import static io.gossip.applications.libraries.Library.EUREKA_SERVER;
import static io.gossip.applications.libraries.Library.GOSSIP;
import static io.gossip.applications.libraries.Library.WEBFLUX_GATEWAY;
import static io.gossip.applications.libraries.Library.WEB_MVC;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.ServerSocket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Takes a gateway with the discovery locator, and a service behind it, through the steps of {@code docs/migration.md}. */
class GatewayMigrationIT {

    private static final String GATEWAY = "spring.cloud.gateway.server.webflux.";
    private static final String KEEPS_THE_ROUTES = "gossip.upper-case-service-ids=true";

    private final HttpClient http = HttpClient.newHttpClient();
    private final List<Program> programs = new ArrayList<>();
    private final int eurekaPort = freePort();
    private final int gatewayPort = freePort();
    private final String label = "gossip.label=gateway-" + gatewayPort;

    GatewayMigrationIT() throws IOException {}

    @AfterEach
    void stopAll() {
        programs.parallelStream().forEach(Program::close);
    }

    @Test
    void theUrlsTheRouteIdsAndTheGatewaysOwnFilterStayToTheEnd() throws Exception {
        Program eureka = start(
                Applications.EurekaServer.class,
                Set.of(WEB_MVC, EUREKA_CLIENT, EUREKA_SERVER),
                "server.port=" + eurekaPort,
                "eureka.client.register-with-eureka=false",
                "eureka.client.fetch-registry=false",
                "eureka.server.use-read-only-response-cache=false");
        Program inventory = inventory(EUREKA_CLIENT);
        Program gateway = gateway(Set.of(EUREKA_CLIENT));
        awaitTheRoutesOfEureka();

        // Step 1, at first without the setting that the guide asks for.
        inventory.close();
        gateway.close();
        inventory = inventory(EUREKA_CLIENT, GOSSIP);
        gateway = gateway(Set.of(EUREKA_CLIENT, GOSSIP));
        soon().until(() -> get("/actuator/gossip").contains("\"inventory\""));
        awaitTheRoutesOfEureka();
        assertThat(gateway.log().lines()).anyMatch(line -> line.contains("WARN") && line.contains(KEEPS_THE_ROUTES));

        // Step 3 for the service, and step 4.
        inventory.close();
        eureka.close();
        inventory(GOSSIP);
        awaitTheRoutesOfEureka();

        // Step 3 for the gateway.
        gateway.close();
        gateway = gateway(Set.of(GOSSIP), KEEPS_THE_ROUTES);
        awaitTheRoutesOfEureka();
        assertThat(gateway.log()).doesNotContain(KEEPS_THE_ROUTES);
    }

    /** Once the service is reached, nothing may differ: a route that bypasses the filter must not exist for a moment. */
    private void awaitTheRoutesOfEureka() throws Exception {
        soon().untilAsserted(() -> assertThat(get("/inventory/who")).startsWith("role"));
        assertThat(get("/inventory/who")).as("the gateway's own route").isEqualTo("role guest");
        soon().untilAsserted(() -> assertThat(get("/INVENTORY/who")).isEqualTo("role admin"));
        assertThat(get("/actuator/gateway/routes"))
                .contains("\"ReactiveCompositeDiscoveryClient_INVENTORY\"")
                .doesNotContain("_inventory");
    }

    private Program inventory(Library... registries) throws IOException {
        return start(
                Applications.Service.class,
                EnumSet.of(WEB_MVC, registries),
                "spring.application.name=inventory",
                "server.port=" + freePort());
    }

    private Program gateway(Set<Library> registries, String... settings) throws IOException {
        Stream<String> always = Stream.of(
                "spring.application.name=gateway",
                "server.port=" + gatewayPort,
                "spring.cloud.loadbalancer.cache.enabled=false",
                "management.endpoints.web.exposure.include=gateway,gossip",
                "management.endpoint.gateway.access=read-only",
                GATEWAY + "discovery.locator.enabled=true",
                GATEWAY + "routes[0].id=own",
                GATEWAY + "routes[0].uri=lb://inventory",
                GATEWAY + "routes[0].predicates[0]=Path=/inventory/**",
                GATEWAY + "routes[0].filters[0]=StripPrefix=1",
                GATEWAY + "routes[0].filters[1]=SetRequestHeader=X-Role, guest");
        return start(
                Applications.WebFluxGateway.class,
                EnumSet.of(WEBFLUX_GATEWAY, registries.toArray(Library[]::new)),
                Stream.concat(always, Stream.of(settings)).toArray(String[]::new));
    }

    private Program start(Class<?> main, Set<Library> libraries, String... own) throws IOException {
        List<String> properties = new ArrayList<>(List.of(own));
        properties.add(label);
        if (libraries.contains(EUREKA_CLIENT)) {
            properties.addAll(List.of(
                    "eureka.client.service-url.defaultZone=http://localhost:" + eurekaPort + "/eureka/",
                    "eureka.client.registry-fetch-interval-seconds=1",
                    "eureka.instance.lease-renewal-interval-in-seconds=1",
                    "eureka.instance.hostname=localhost"));
        }
        Program program = new Program(main, libraries, properties);
        programs.add(program);
        return program;
    }

    private String get(String path) throws IOException, InterruptedException {
        HttpRequest request = HttpRequest.newBuilder(URI.create("http://localhost:" + gatewayPort + path))
                .header("X-Role", "admin")
                .timeout(Duration.ofSeconds(30))
                .build();
        return http.send(request, HttpResponse.BodyHandlers.ofString()).body();
    }

    private static ConditionFactory soon() {
        return await().atMost(Duration.ofMinutes(3))
                .pollInterval(Duration.ofMillis(500))
                .ignoreExceptions();
    }

    private static int freePort() throws IOException {
        try (ServerSocket socket = new ServerSocket(0)) {
            return socket.getLocalPort();
        }
    }
}
