package io.gossip.applications.web;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.client.ResourceAccessException;
import org.springframework.web.service.annotation.GetExchange;
import org.springframework.web.service.annotation.PostExchange;
import org.springframework.web.service.registry.ImportHttpServices;

/** The example of HTTP service clients in {@code docs/calls.md}. */
class ServiceGroupsIT {

    private static final String GROUP = "spring.http.serviceclient.inventory.";

    interface InventoryClient {

        @GetExchange("/stock/{sku}")
        String stock(@PathVariable String sku);
    }

    @Configuration
    @ImportHttpServices(group = "inventory", types = InventoryClient.class)
    static class HttpClients {}

    interface SilentClient {

        @PostExchange("/stock/silent")
        void hang();
    }

    @EnableAutoConfiguration
    @Import(HttpClients.class)
    @ImportHttpServices(group = "inventory", types = SilentClient.class)
    static class Shop {}

    interface PathClient {

        @GetExchange("/{sku}")
        String stock(@PathVariable String sku);
    }

    @EnableAutoConfiguration
    @ImportHttpServices(group = "stock", types = PathClient.class)
    static class ShopWithBaseUrl {}

    @Test
    void aGroupCallsTheServiceWithItsNameAndRepeatsARefusedCall() throws Exception {
        try (Cluster cluster = new Cluster()) {
            cluster.startInventory();
            cluster.startUnreachableInventory();
            ConfigurableApplicationContext shop =
                    cluster.start(Shop.class, WebApplicationType.NONE, "spring.cloud.loadbalancer.retry.enabled=false");
            Cluster.awaitInventories(shop, 2);

            for (int call = 0; call < 4; call++) {
                assertThat(shop.getBean(InventoryClient.class).stock("milk")).isEqualTo("42 milk");
            }
        }
    }

    @Test
    void aGroupHasItsOwnTimeout() {
        try (Cluster cluster = new Cluster()) {
            cluster.startInventory();
            ConfigurableApplicationContext shop = cluster.start(
                    Shop.class,
                    WebApplicationType.NONE,
                    GROUP + "connect-timeout=10s",
                    GROUP + "read-timeout=500ms",
                    // The WebMVC gateway gives its own request factory to every RestClient.
                    "spring.cloud.gateway.server.webmvc.enabled=false",
                    "spring.autoconfigure.exclude=org.springframework.cloud.gateway.server.mvc.filter.FilterAutoConfiguration");
            Cluster.awaitInventories(shop, 1);

            assertThatThrownBy(shop.getBean(SilentClient.class)::hang)
                    .isInstanceOf(ResourceAccessException.class)
                    .hasStackTraceContaining("Timeout");
        }
    }

    @Test
    void aBaseUrlNamesAnotherServiceAndAPath() {
        try (Cluster cluster = new Cluster()) {
            cluster.startInventory();
            ConfigurableApplicationContext shop = cluster.start(
                    ShopWithBaseUrl.class,
                    WebApplicationType.NONE,
                    "spring.http.serviceclient.stock.base-url=lb://inventory/stock");
            Cluster.awaitInventories(shop, 1);

            assertThat(shop.getBean(PathClient.class).stock("milk")).isEqualTo("42 milk");
        }
    }

    @Test
    void theGuideHasTheTestedCode() throws Exception {
        String section = Files.readString(Path.of("../../docs/calls.md")).split("## HTTP service clients", 2)[1];
        String example = section.split("```(java)?", 3)[1];
        String source = Files.readString(Path.of("src/test/java/io/gossip/applications/web/ServiceGroupsIT.java"));

        assertThat(source.replace("static class", "class")).containsIgnoringWhitespaces(example);
        assertThat(section).contains(GROUP + "connect-timeout=", GROUP + "read-timeout=");
    }
}
