package io.gossip.applications.web;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.gossip.applications.billing.BillingApplication;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;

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
    void withoutEncryptionTheCallFailsAndTheLogSaysWhy(CapturedOutput output) throws Exception {
        try (Cluster cluster = new Cluster()) {
            ConfigurableApplicationContext billing =
                    cluster.start(BillingApplication.class, WebApplicationType.SERVLET);

            assertThat(Cluster.post(billing, "/actuator/busrefresh", "").statusCode())
                    .isEqualTo(500);
            assertThat(output).contains("Set gossip.encryption.key or gossip.ssl.bundle on all nodes");
        }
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
