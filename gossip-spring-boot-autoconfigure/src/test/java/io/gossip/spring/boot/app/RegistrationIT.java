package io.gossip.spring.boot.app;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.gossip.GossipNode;
import io.gossip.discovery.ServiceCatalog;
import io.gossip.discovery.ServiceInstance;
import io.gossip.serf.Serf;
import io.gossip.testing.FreePorts;
import io.gossip.testing.ThisMachine;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.cloud.client.serviceregistry.Registration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.http.MediaType;
import org.springframework.web.client.RestClient;

/** The registration of web applications, checked by calling the announced addresses. */
@Tag("slow")
class RegistrationIT {

    @Test
    void announcedUrlsReachTheApplication() {
        ThisMachine.assumeAddress("127.0.0.2");
        try (ConfigurableApplicationContext application = TestApplication.start(
                "inventory",
                FreePorts.first(),
                "--server.address=127.0.0.2",
                "--server.servlet.context-path=/shop",
                "--spring.mvc.servlet.path=/api",
                "--management.endpoints.web.exposure.include=*",
                "--gossip.registration.instance-id= \"${spring.application.name}:${server.port} \"",
                "--gossip.registration.metadata.url=http://localhost:${local.server.port}/")) {
            ServiceInstance instance = instance(application);
            String port = port(application, "local.server.port");

            assertThat(instance.instanceId()).isEqualTo("inventory:" + port);
            assertThat(instance.metadata()).containsEntry("url", "http://localhost:" + port + "/");
            assertThat(instance.host()).isEqualTo("127.0.0.2");
            RestClient actuator = actuator(instance);
            assertThat(actuator.get().uri("/health").retrieve().body(String.class))
                    .contains("UP");

            assertThat(setStatus(actuator, "{\"status\":\"DOWN\"}")).isEqualTo(200);
            await().until(() -> catalog(application).instances("inventory").isEmpty());
            assertThat(setStatus(actuator, "{\"status\":\"SLEEPY\"}")).isEqualTo(400);
            assertThat(setStatus(actuator, "{}")).isEqualTo(400);
            assertThat(setStatus(actuator, "{\"status\":\"up\"}")).isEqualTo(200);
            instance(application);
        }
    }

    @Test
    void announcesAnActuatorThatUsesHttpBesideHttps(@TempDir Path directory) throws Exception {
        ThisMachine.assumeAddress("127.0.0.2");
        Path keys = directory.resolve("keys.p12");
        makeKey(keys);
        try (ConfigurableApplicationContext application = TestApplication.start(
                "inventory",
                FreePorts.first(),
                "--server.ssl.key-store=" + keys,
                "--server.ssl.key-store-password=changeit",
                "--management.server.port=0",
                "--management.server.address=127.0.0.2",
                "--management.server.ssl.enabled=false")) {
            ServiceInstance instance = instance(application);

            assertThat(instance.secure()).isTrue();
            assertThat(instance.metadata())
                    .containsExactlyInAnyOrderEntriesOf(Map.of(
                            "management.scheme",
                            "http",
                            "management.address",
                            "127.0.0.2",
                            "management.port",
                            port(application, "local.management.port")));
            assertThat(actuator(instance).get().uri("/health").retrieve().body(String.class))
                    .contains("UP");
        }
    }

    @Test
    void offersTheWebServerOfAChildContext() {
        SpringApplicationBuilder parent = new SpringApplicationBuilder(Platform.class).web(WebApplicationType.NONE);
        ConfigurableApplicationContext web = parent.child(TestApplication.class)
                .web(WebApplicationType.SERVLET)
                .run(TestApplication.arguments("inventory", FreePorts.first()).toArray(String[]::new));
        try (ConfigurableApplicationContext platform = parent.context()) {
            assertThat(platform.getBean(Serf.class)).isSameAs(web.getBean(Serf.class));
            assertThat(instance(platform).port()).hasToString(port(web, "local.server.port"));

            AvailabilityChangeEvent.publish(web, ReadinessState.REFUSING_TRAFFIC);
            await().until(() -> catalog(platform).services().isEmpty());
            AvailabilityChangeEvent.publish(web, ReadinessState.ACCEPTING_TRAFFIC);
            instance(platform);

            web.close();
            await().until(() -> catalog(platform).services().isEmpty());
            assertThat(platform.getBean(Serf.class).self().tags()).isEmpty();
        }
    }

    @Test
    void offersEachWebApplicationBelowOneParent() {
        SpringApplicationBuilder parent = new SpringApplicationBuilder(Platform.class).web(WebApplicationType.NONE);
        int gossipPort = FreePorts.first();
        try (ConfigurableApplicationContext platform = parent.run(
                        TestApplication.arguments("platform", gossipPort).toArray(String[]::new));
                ConfigurableApplicationContext billing =
                        child(parent, "billing", gossipPort, "--server.servlet.context-path=/billing");
                ConfigurableApplicationContext inventory =
                        child(parent, "inventory", gossipPort, "--gossip.registration.metadata.team=red");
                ConfigurableApplicationContext namesake = child(parent, "billing", gossipPort)) {
            ServiceCatalog catalog = catalog(platform);
            assertThat(instance(platform).metadata())
                    .containsEntry("team", "red")
                    .containsEntry("management.context-path", "/actuator");
            assertThat(inventory.getBean(Registration.class).getServiceId()).isEqualTo("inventory");

            AvailabilityChangeEvent.publish(inventory, this, ReadinessState.REFUSING_TRAFFIC);
            await().until(() -> catalog.services().equals(List.of("billing")));
            assertThat(catalog.instances("billing"))
                    .extracting(instance -> Integer.toString(instance.port()))
                    .containsExactly(port(billing, "local.server.port"));

            AvailabilityChangeEvent.publish(inventory, ReadinessState.ACCEPTING_TRAFFIC);
            SpringApplication.exit(namesake);
            SpringApplication.exit(billing);
            await().until(() -> catalog.services().equals(List.of("inventory")));
            assertThat(platform.getBean(GossipNode.class).isConnected()).isTrue();
        }
    }

    private static ConfigurableApplicationContext child(
            SpringApplicationBuilder parent, String name, int gossipPort, String... further) {
        return parent.child(TestApplication.class)
                .web(WebApplicationType.SERVLET)
                .run(TestApplication.arguments(name, gossipPort, further).toArray(String[]::new));
    }

    private static ServiceInstance instance(ConfigurableApplicationContext application) {
        await().until(() -> catalog(application).instances("inventory").size() == 1);
        return catalog(application).instances("inventory").get(0);
    }

    private static ServiceCatalog catalog(ConfigurableApplicationContext application) {
        return application.getBean(ServiceCatalog.class);
    }

    private static String port(ConfigurableApplicationContext application, String property) {
        return application.getEnvironment().getRequiredProperty(property);
    }

    /** Finds the actuator in the metadata, like Spring Boot Admin. */
    private static RestClient actuator(ServiceInstance instance) {
        Map<String, String> metadata = instance.metadata();
        return RestClient.create(
                metadata.getOrDefault("management.scheme", instance.secure() ? "https" : "http") + "://"
                        + metadata.getOrDefault("management.address", instance.host()) + ":"
                        + metadata.getOrDefault("management.port", Integer.toString(instance.port()))
                        + metadata.getOrDefault("management.context-path", "/actuator"));
    }

    private static int setStatus(RestClient actuator, String body) {
        return actuator.post()
                .uri("/serviceregistry")
                .contentType(MediaType.APPLICATION_JSON)
                .body(body)
                .exchange((request, response) -> response.getStatusCode().value());
    }

    private static void makeKey(Path file) throws IOException, InterruptedException {
        Path keytool = Path.of(System.getProperty("java.home"), "bin", "keytool");
        List<String> command = List.of(
                keytool.toString(),
                "-genkeypair",
                "-keystore",
                file.toString(),
                "-storepass",
                "changeit",
                "-keyalg",
                "EC",
                "-dname",
                "CN=localhost");
        assertThat(new ProcessBuilder(command).start().waitFor()).isZero();
    }

    @SpringBootConfiguration
    @EnableAutoConfiguration
    static class Platform {}
}
