package io.gossip.applications.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.gossip.GossipNode;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.cloud.client.DefaultServiceInstance;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.cloud.config.client.ConfigServerInstanceProvider;
import org.springframework.cloud.config.server.EnableConfigServer;
import org.springframework.cloud.context.encrypt.EncryptorFactory;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.security.crypto.encrypt.TextEncryptor;

/** A real config server in a cluster, and applications that locate it there before they start. */
@ExtendWith(OutputCaptureExtension.class)
class ConfigServerLookupIT {

    private static final String[] PROTECTED = {
        "gossip.label=blue", "gossip.encryption.key=MDEyMzQ1Njc4OWFiY2RlZjAxMjM0NTY3ODlhYmNkZWY="
    };

    @SpringBootConfiguration
    @EnableAutoConfiguration
    @EnableConfigServer
    static class ConfigServer {}

    @SpringBootConfiguration
    @EnableAutoConfiguration
    static class Shop {}

    @TempDir
    private Path configuration;

    private final List<ConfigurableApplicationContext> running = new CopyOnWriteArrayList<>();

    @BeforeEach
    void configure() throws IOException {
        greet("hello");
    }

    @AfterEach
    void closeAll() {
        running.forEach(ConfigurableApplicationContext::close);
    }

    @Test
    void findsTheServerOnTheSameMachine() {
        startServer();

        assertThat(greeting(startShop())).isEqualTo("hello");
    }

    @Test
    void findsTheServerWithTheBootstrapContext() {
        startServer();

        ConfigurableApplicationContext shop = start(
                new SpringApplicationBuilder(Shop.class),
                "spring.application.name=shop",
                "spring.cloud.bootstrap.enabled=true",
                "spring.cloud.config.enabled=true",
                "spring.cloud.config.discovery.enabled=true");

        assertThat(greeting(shop)).isEqualTo("hello");
    }

    @Test
    void findsTheServerOfAnEncryptedClusterThroughASeed() {
        ConfigurableApplicationContext server = startServer(PROTECTED);

        ConfigurableApplicationContext shop = startShop(and(PROTECTED, "gossip.seeds=" + address(server)));

        assertThat(greeting(shop)).isEqualTo("hello");
    }

    @ParameterizedTest
    @ValueSource(strings = {"spring.config.import=configserver:", "spring.cloud.bootstrap.enabled=true"})
    void decryptsTheSettingsOfTheCluster(String mode) {
        ConfigurableApplicationContext server = startServer(PROTECTED);
        TextEncryptor cipher = new EncryptorFactory().create("master");
        String[] encrypted = Stream.of(and(PROTECTED, "gossip.seeds=" + address(server) + "," + address(server)))
                .map(property -> property.split("=", 2))
                .map(property -> property[0] + "={cipher}" + cipher.encrypt(property[1]))
                .toArray(String[]::new);

        ConfigurableApplicationContext shop = start(
                new SpringApplicationBuilder(Shop.class),
                and(
                        encrypted,
                        mode,
                        "encrypt.key=master",
                        "spring.application.name=shop",
                        "spring.cloud.config.enabled=true",
                        "spring.cloud.config.discovery.enabled=true"));

        assertThat(greeting(shop)).isEqualTo("hello");
    }

    @Test
    void refreshLoadsTheNewConfiguration(CapturedOutput output) throws Exception {
        startServer();
        ConfigurableApplicationContext shop = startShop("management.endpoints.web.exposure.include=refresh");
        greet("good evening");

        HttpResponse<String> refreshed = HttpClient.newHttpClient()
                .send(
                        HttpRequest.newBuilder(URI.create("http://localhost:" + port(shop) + "/actuator/refresh"))
                                .POST(HttpRequest.BodyPublishers.noBody())
                                .build(),
                        HttpResponse.BodyHandlers.ofString());

        assertThat(refreshed.body()).contains("greeting");
        assertThat(greeting(shop)).isEqualTo("good evening");
        assertThat(output).doesNotContain("\tat ");
    }

    @Test
    void runningApplicationsTolerateThatTheServerLeaves(CapturedOutput output) {
        ConfigurableApplicationContext server = startServer();
        ConfigurableApplicationContext shop = startShop("spring.cloud.config.fail-fast=true");
        DiscoveryClient discovery = shop.getBean(DiscoveryClient.class);
        await().until(() -> !discovery.getInstances("configserver").isEmpty());

        server.close();

        await().until(() -> discovery.getInstances("configserver").isEmpty());
        assertThat(output).doesNotContain("\tat ");
    }

    @Test
    void aClientThatStartsFirstWaitsForTheServer() {
        CompletableFuture<ConfigurableApplicationContext> shop = CompletableFuture.supplyAsync(() -> startShop(
                "spring.cloud.config.fail-fast=true",
                "spring.cloud.config.retry.enabled=true",
                "spring.cloud.config.retry.max-attempts=60"));

        startServer();

        assertThat(greeting(shop.join())).isEqualTo("hello");
    }

    @Test
    void usesAnotherRegistryIfTheClusterHasNoServer() {
        ConfigurableApplicationContext server = startServer("gossip.enabled=false");
        ServiceInstance elsewhere = new DefaultServiceInstance("1", "configserver", "localhost", port(server), false);

        ConfigurableApplicationContext shop = start(
                new SpringApplicationBuilder(Shop.class)
                        .addBootstrapRegistryInitializer(registry -> registry.registerIfAbsent(
                                ConfigServerInstanceProvider.Function.class, context -> service -> List.of(elsewhere))),
                client());

        assertThat(greeting(shop)).isEqualTo("hello");
    }

    @Test
    void findsTheServerInTheEmergencyFileWhileAllNodesAreStopped() throws IOException {
        Path file = configuration.resolve("emergency.json");
        ConfigurableApplicationContext server = startServer("gossip.enabled=false");
        Files.writeString(file, """
                { "services": { "configserver": [ { "host": "127.0.0.1", "port": %d } ] }, "node": "stopped" }""".formatted(port(server)));

        assertThat(greeting(startShop("gossip.emergency-file=" + file))).isEqualTo("hello");
    }

    @Test
    void aServerWithAFixedUrlSuppliesTheSeedsTheLabelAndTheKey() throws IOException {
        String[] shared = {"gossip.label=shared", "gossip.encryption.key=MDEyMzQ1Njc4OWFiY2RlZg=="};
        ConfigurableApplicationContext server = startServer(and(shared, "gossip.bind-port=0", "gossip.seeds="));
        Files.write(
                configuration.resolve("application.properties"),
                List.of(and(shared, "gossip.seeds=" + address(server))));

        ConfigurableApplicationContext shop = startShop(
                "gossip.bind-port=0",
                "spring.cloud.config.discovery.enabled=false",
                "spring.config.import=configserver:http://localhost:" + port(server));

        await().until(() -> !shop.getBean(DiscoveryClient.class)
                .getInstances("configserver")
                .isEmpty());
    }

    @Test
    void reportsWhyThereIsNoServer() {
        startServer("spring.application.name=settings");

        assertThatThrownBy(() ->
                        startShop("spring.cloud.config.fail-fast=true", "spring.cloud.config.retry.max-attempts=1"))
                .hasStackTraceContaining("Found no config server 'configserver': the cluster offers [settings]");
    }

    private void greet(String greeting) throws IOException {
        Files.writeString(configuration.resolve("shop.properties"), "greeting=" + greeting);
    }

    private ConfigurableApplicationContext startServer(String... properties) {
        return start(
                new SpringApplicationBuilder(ConfigServer.class),
                and(
                        properties,
                        "spring.profiles.active=native",
                        "spring.cloud.config.server.native.search-locations=" + configuration.toUri(),
                        "spring.cloud.config.enabled=false",
                        "spring.application.name=configserver"));
    }

    private ConfigurableApplicationContext startShop(String... properties) {
        return start(new SpringApplicationBuilder(Shop.class), client(properties));
    }

    private static String[] client(String... properties) {
        return and(
                properties,
                "spring.application.name=shop",
                // Disabled by default if the server is on the class path, as it is here.
                "spring.cloud.config.enabled=true",
                "spring.config.import=configserver:",
                "spring.cloud.config.discovery.enabled=true");
    }

    private ConfigurableApplicationContext start(SpringApplicationBuilder application, String... properties) {
        Map<String, String> arguments = new LinkedHashMap<>();
        for (String property : and(properties, "server.port=0", "gossip.registration.drain-delay=0")) {
            String[] nameAndValue = property.split("=", 2);
            arguments.putIfAbsent(nameAndValue[0], nameAndValue[1]);
        }
        ConfigurableApplicationContext context = application.run(arguments.entrySet().stream()
                .map(argument -> "--" + argument.getKey() + "=" + argument.getValue())
                .toArray(String[]::new));
        running.add(context);
        return context;
    }

    /** Concatenates properties. If a name occurs several times, the first value is used. */
    private static String[] and(String[] some, String... more) {
        return Stream.concat(Stream.of(some), Stream.of(more)).toArray(String[]::new);
    }

    private static String greeting(ConfigurableApplicationContext context) {
        return context.getEnvironment().getProperty("greeting");
    }

    private static int port(ConfigurableApplicationContext context) {
        return context.getEnvironment().getRequiredProperty("local.server.port", int.class);
    }

    private static String address(ConfigurableApplicationContext context) {
        return context.getBean(GossipNode.class).advertisedAddress().toString();
    }
}
