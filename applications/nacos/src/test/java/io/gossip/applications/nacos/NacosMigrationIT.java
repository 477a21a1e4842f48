package io.gossip.applications.nacos;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.alibaba.cloud.nacos.registry.NacosAutoServiceRegistration;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.http.client.JdkClientHttpRequestFactory;
import org.springframework.http.client.ReactorResourceFactory;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.client.RestClient;
import tools.jackson.databind.JsonNode;

/** The steps of {@code docs/nacos.md} under load. A property switches off the starter that an application lacks. */
@ExtendWith(OutputCaptureExtension.class)
class NacosMigrationIT {

    private static final String NACOS = "spring.cloud.nacos.discovery.";
    private static final String ONLY_NACOS = "gossip.enabled=false";
    private static final String ONLY_GOSSIP = NACOS + "enabled=false";
    private static final String NACOS_BALANCER = "spring.cloud.loadbalancer.nacos.enabled=true";

    private final List<ConfigurableApplicationContext> started = new ArrayList<>();

    @BeforeAll
    static void keepTheFilesOfNacosOutOfTheHomeFolder() {
        System.setProperty("JM.LOG.PATH", "target");
        System.setProperty("JM.SNAPSHOT.PATH", "target");
    }

    @AfterEach
    void closeAll() {
        started.forEach(ConfigurableApplicationContext::close);
    }

    @Test
    @SuppressWarnings("try") // the last step stops the server
    void noCallFailsWhileAServiceMovesFromNacosToGossip(@TempDir Path folder, CapturedOutput log) {
        try (NacosServer server = new NacosServer(folder)) {
            server.awaitStart();
            var both = addTheStarter(log);

            // The callers lose Nacos's load balancer, and then the service leaves Nacos.
            var gateway = gateway();
            try (Load migrating = load(gateway);
                    Load migrated = load(gateway(ONLY_GOSSIP))) {
                service("stock", "gossip", ONLY_GOSSIP);
                migrating.reaches("both", "gossip");
                migrated.reaches("both", "gossip");
                both.close();
                migrating.reaches("gossip");
                server.close();
                service("stock", "last", ONLY_GOSSIP);
                migrating.reaches("gossip", "last");
                migrated.reaches("gossip", "last");
            }
        }
    }

    /** Returns the instance that remains. */
    private ConfigurableApplicationContext addTheStarter(CapturedOutput log) {
        var first = service("stock", "nacos", ONLY_NACOS);
        try (var oldGateway = gateway(ONLY_NACOS, NACOS_BALANCER);
                var gateway = gateway(NACOS_BALANCER);
                Load old = load(oldGateway);
                Load migrating = load(gateway)) {
            assertThat(log).contains("before any service leaves Nacos");
            var both = service("stock", "both");
            var offline = service("stock", "offline", NACOS + "instance-enabled=false");
            assertThat(log).contains("instance-enabled=false (gossip.registration.initial-status)");
            old.reaches("nacos", "both");
            migrating.reaches("nacos", "both");
            offline.close();

            first.getBean(NacosAutoServiceRegistration.class).stop();
            old.reaches("both");
            migrating.reaches("both");
            first.close();
            return both;
        }
    }

    @Test
    void theGatewayOfTheGuideListsTheApiDocumentsOfItsServices() throws IOException {
        String example = Files.readString(Path.of("src/test/java/io/gossip/applications/nacos/ApiDocuments.java"));
        assertThat(Files.readString(Path.of("../../docs/nacos.md")))
                .containsIgnoringWhitespaces(example.substring(example.indexOf("@Component")));

        service("stock", "earlier", ONLY_GOSSIP);
        RestClient gateway = client(gateway(ONLY_GOSSIP));
        awaitDocuments(gateway, "/stock/v3/api-docs");
        assertThat(gateway.get().uri("/stock/v3/api-docs").retrieve().body(String.class))
                .contains("/who");

        var later = service("billing", "later", ONLY_GOSSIP);
        awaitDocuments(gateway, "/stock/v3/api-docs", "/billing/v3/api-docs");
        later.close();
        awaitDocuments(gateway, "/stock/v3/api-docs");
    }

    private static void awaitDocuments(RestClient gateway, String... urls) {
        await().atMost(Duration.ofSeconds(60)).untilAsserted(() -> {
            JsonNode list =
                    gateway.get().uri("/v3/api-docs/swagger-config").retrieve().requiredBody(JsonNode.class);
            assertThat(list.path("urls").findValuesAsString("url")).containsOnly(urls);
        });
    }

    private static Load load(ConfigurableApplicationContext gateway) {
        await().atMost(Duration.ofSeconds(60))
                .until(() -> !gateway.getBean(DiscoveryClient.class)
                        .getInstances("stock")
                        .isEmpty());
        return new Load(client(gateway));
    }

    /** This client shares no threads with the applications, and has no timeout that a busy machine could exceed. */
    private static RestClient client(ConfigurableApplicationContext gateway) {
        return RestClient.builder()
                .requestFactory(new JdkClientHttpRequestFactory())
                .baseUrl("http://127.0.0.1:" + gateway.getEnvironment().getProperty("local.server.port"))
                .build();
    }

    private ConfigurableApplicationContext service(String name, String who, String... further) {
        return start(
                Service.class,
                further,
                "spring.application.name=" + name,
                "who=" + who,
                "spring.cloud.gateway.server.webflux.enabled=false");
    }

    private ConfigurableApplicationContext gateway(String... further) {
        String route = "spring.cloud.gateway.server.webflux.routes[0].";
        return start(
                Gateway.class,
                further,
                "spring.application.name=gateway",
                "gossip.registration.enabled=false",
                NACOS + "register-enabled=false",
                route + "id=stock",
                route + "uri=lb://stock",
                route + "predicates[0]=Path=/stock/**",
                route + "filters[0]=StripPrefix=1");
    }

    private ConfigurableApplicationContext start(Class<?> source, String[] further, String... properties) {
        ConfigurableApplicationContext application = new SpringApplicationBuilder(source, OwnThreads.class)
                .properties(
                        "server.port=0",
                        "server.address=127.0.0.1",
                        "spring.main.banner-mode=off",
                        "gossip.bind-port=17800",
                        "gossip.port-fallback=9",
                        NACOS + "server-addr=127.0.0.1:" + NacosServer.PORT,
                        NACOS + "ip=127.0.0.1",
                        NACOS + "graceful-shutdown-wait-time=0")
                .properties(properties)
                .properties(further)
                .run();
        started.add(application);
        return application;
    }

    /** By default, an application that stops would end the event loops of all applications in this JVM. */
    static class OwnThreads {

        @Bean
        ReactorResourceFactory reactorResourceFactory() {
            ReactorResourceFactory resources = new ReactorResourceFactory();
            resources.setUseGlobalResources(false);
            resources.setShutdownQuietPeriod(Duration.ZERO);
            return resources;
        }
    }

    @EnableAutoConfiguration
    @Import(ApiDocuments.class)
    static class Gateway {}

    @EnableAutoConfiguration
    @RestController
    static class Service {

        @GetMapping("/who")
        String who(@Value("${who}") String who) {
            return who;
        }
    }
}
