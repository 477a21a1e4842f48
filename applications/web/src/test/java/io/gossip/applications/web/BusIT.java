package io.gossip.applications.web;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.gossip.applications.billing.BillingApplication;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.cloud.bus.ServiceMatcher;
import org.springframework.cloud.bus.event.EnvironmentChangeRemoteApplicationEvent;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.event.ContextClosedEvent;

/** Spring Cloud Bus without a message broker. */
@ExtendWith(OutputCaptureExtension.class)
class BusIT {

    private static final String KEY = "gossip.encryption.key=MDEyMzQ1Njc4OWFiY2RlZjAxMjM0NTY3ODlhYmNkZWY=";

    @TempDir
    private Path directory;

    @Test
    void aCallOfOneInstanceChangesTheEnvironmentOfTheOthers() throws Exception {
        greet("hello");
        String shared = "spring.config.import=file:" + directory.resolve("shared.properties");
        try (Cluster cluster = new Cluster()) {
            ConfigurableApplicationContext inventory = cluster.start(
                    Cluster.Inventory.class,
                    WebApplicationType.SERVLET,
                    "spring.application.name=inventory",
                    KEY,
                    shared);
            ConfigurableApplicationContext billing =
                    cluster.start(BillingApplication.class, WebApplicationType.SERVLET, KEY, shared);
            Cluster.awaitInventories(billing, 1);

            greet("good morning");
            assertThat(greeting(inventory)).isEqualTo("hello");
            assertThat(Cluster.post(billing, "/actuator/busrefresh", "").statusCode())
                    .isEqualTo(204);
            awaitGreeting(inventory, "good morning");
            awaitGreeting(billing, "good morning");

            change(billing, "billing", "currency", "EUR");
            change(billing, "inventory", "greeting", "good night");
            awaitGreeting(inventory, "good night");
            assertThat(inventory.getEnvironment().getProperty("currency"))
                    .as("an event for another service")
                    .isNull();
        }
    }

    @Test
    void allEndpointsWorkWithLazyInitialization() throws Exception {
        greet("hello");
        try (Cluster cluster = new Cluster()) {
            ConfigurableApplicationContext first = startLazily(cluster, "first");
            ConfigurableApplicationContext second = startLazily(cluster, "second");
            Cluster.awaitInventories(first, 2);

            // The second one is refreshed before its endpoints are first used.
            greet("good morning");
            assertThat(Cluster.post(first, "/actuator/busrefresh", "").statusCode())
                    .isEqualTo(204);
            awaitGreeting(second, "good morning");
            change(second, "first", "greeting", "good night");
            awaitGreeting(first, "good night");

            // The request to shut down is the first event that the third one receives.
            ConfigurableApplicationContext third = startLazily(cluster, "third");
            Cluster.awaitInventories(second, 3);
            assertThat(Cluster.post(second, "/actuator/busshutdown/third", "").statusCode())
                    .isEqualTo(204);
            await().atMost(Duration.ofSeconds(20)).until(() -> !third.isActive());
        }
    }

    @Test
    void anEventThatIsPublishedDuringTheShutdownArrives() {
        try (Cluster cluster = new Cluster()) {
            ConfigurableApplicationContext inventory = cluster.start(
                    Cluster.Inventory.class, WebApplicationType.SERVLET, "spring.application.name=inventory", KEY);
            ConfigurableApplicationContext billing = cluster.start(
                    BillingApplication.class, WebApplicationType.SERVLET, KEY, "gossip.registration.drain-delay=1s");
            Cluster.awaitInventories(billing, 1);
            String origin = billing.getBean(ServiceMatcher.class).getBusId();
            // This listener runs after the node has left, like a request that is still in progress.
            billing.addApplicationListener(
                    (ContextClosedEvent closing) -> billing.publishEvent(new EnvironmentChangeRemoteApplicationEvent(
                            this, origin, () -> "inventory:**", Map.of("greeting", "goodbye"))));

            billing.close();

            awaitGreeting(inventory, "goodbye");
        }
    }

    @Test
    void aCallWithAnEventThatIsTooLargeFails() throws Exception {
        try (Cluster cluster = new Cluster()) {
            ConfigurableApplicationContext billing =
                    cluster.start(BillingApplication.class, WebApplicationType.SERVLET, KEY);

            String json = "{\"name\":\"greeting\",\"value\":\"" + "x".repeat(1400) + "\"}";
            assertThat(Cluster.post(billing, "/actuator/busenv", json).statusCode())
                    .isEqualTo(500);
        }
    }

    @Test
    void withoutEncryptionTheCallFailsAndTheLogSaysWhy(CapturedOutput output) throws Exception {
        try (Cluster cluster = new Cluster()) {
            ConfigurableApplicationContext billing =
                    cluster.start(BillingApplication.class, WebApplicationType.SERVLET);

            assertThat(Cluster.post(billing, "/actuator/busrefresh", "").statusCode())
                    .isEqualTo(500);
            assertThat(output).contains("Set gossip.encryption.key or gossip.ssl.bundle on all nodes");
        }
    }

    private ConfigurableApplicationContext startLazily(Cluster cluster, String name) {
        return cluster.start(
                Cluster.Inventory.class,
                WebApplicationType.SERVLET,
                KEY,
                "spring.application.name=" + name,
                "gossip.registration.service-name=inventory",
                "spring.main.lazy-initialization=true",
                "spring.config.import=file:" + directory.resolve("shared.properties"));
    }

    private static void change(ConfigurableApplicationContext called, String destination, String name, String value)
            throws Exception {
        String json = "{\"name\":\"" + name + "\",\"value\":\"" + value + "\"}";
        assertThat(Cluster.post(called, "/actuator/busenv/" + destination, json).statusCode())
                .isEqualTo(204);
    }

    private void greet(String text) throws IOException {
        Files.writeString(directory.resolve("shared.properties"), "greeting=" + text);
    }

    private static String greeting(ConfigurableApplicationContext application) {
        return application.getEnvironment().getProperty("greeting");
    }

    private static void awaitGreeting(ConfigurableApplicationContext application, String text) {
        await().atMost(Duration.ofSeconds(20)).until(() -> text.equals(greeting(application)));
    }
}
