package io.gossip.spring.boot.app;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.gossip.Gossip;
import io.gossip.GossipNode;
import io.gossip.serf.Serf;
import io.gossip.spring.boot.BreakableNode;
import io.gossip.spring.boot.event.GossipUserEvent;
import io.gossip.spring.boot.internal.node.NodeSupervisor;
import io.gossip.spring.boot.registry.GossipRegistration;
import io.gossip.spring.boot.registry.GossipServiceRegistry;
import io.gossip.testing.FreePorts;
import io.gossip.wire.Bytes;
import io.micrometer.core.instrument.MeterRegistry;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.event.EventListener;
import org.springframework.web.client.RestClient;

/** What an application and its operator see while the node is broken, or the emergency file exists. */
class BadDayIT {

    private static final String STOPPED = """
            { "services": { "billing": [ { "host": "spare", "port": 81 } ] }, "node": "stopped" }""";

    @TempDir
    private Path folder;

    @AutoClose("shutdown")
    private final GossipNode billing = Gossip.builder()
            .bind("127.0.0.1", 0)
            .joinLocalNodes(false)
            .label("bad-day")
            .tags(Map.of("service", "billing", "port", "80"))
            .start();

    private ConfigurableApplicationContext shop;

    @AfterEach
    void close() {
        shop.close();
    }

    @Test
    void aReplacedNodeKeepsItsRegistrationListenersBeansAndMeters() {
        start();
        BreakableNode faults = shop.getBean(BreakableNode.class);
        soon().until(() -> billing.catalog().services().contains("shop"));

        faults.refuseSockets(true);
        faults.runOutOfMemory();
        soon().untilAsserted(() -> assertThat(get("/health/gossip")).contains("DOWN", "cannot start again", "no room"));
        assertThat(billingPorts()).containsExactly(80);
        assertThat(get("/gossip")).contains("\"billing\":\"kept-lists\"");
        status("OUT_OF_SERVICE");
        faults.refuseSockets(false);

        soon().until(() -> shop.getBean(Serf.class).members().size() == 2);
        assertThat(get("/health/gossip")).contains("UP");
        soon().until(() -> !shop.getBean(Serf.class).self().tags().containsKey("service"));
        status("UP");
        soon().until(() -> billing.catalog().services().contains("shop"));
        billing.serf().sendEvent("hello", Bytes.EMPTY).join();
        soon().untilAsserted(() -> assertThat(shop.getBean(Shop.class).events).containsExactly("hello"));
        soon().untilAsserted(() -> assertThat(shop.getBean(MeterRegistry.class)
                        .get("gossip.events.received")
                        .counter()
                        .count())
                .isOne());
    }

    @Test
    void anApplicationStartsStoppedAndShowsThatUntilTheFileIsGone() throws IOException {
        Files.writeString(file(), STOPPED);
        start("--gossip.fail-fast=true", "--management.endpoint.gossip.access=unrestricted");

        assertThat(shop.getBean(BreakableNode.class).attempts())
                .as("it never opens a socket")
                .isZero();
        assertThat(billingPorts()).containsExactly(81);
        assertThat(shop.getBean(GossipNode.class).keyOwners("shop").ownerOf("7"))
                .isEmpty();
        assertThat(get("/health/gossip")).contains("UP", "emergencyFile", "lists billing (1), and it stops the node");
        assertThat(get("/gossip")).contains("\"billing\":\"emergency-file\"");
        assertThat(get("/gossippage/state")).contains("lists billing (1)");
        assertThat(gauge()).isOne();
        assertThat(post(Map.of("operation", "reachability"))).contains(NodeSupervisor.STOPPED_MESSAGE);
        assertThat(file()).as("the application never writes it").hasContent(STOPPED);

        Files.delete(file());

        soon().untilAsserted(() -> assertThat(billingPorts()).containsExactly(80));
        soon().until(() -> billing.catalog().services().contains("shop"));
        assertThat(get("/health/gossip")).doesNotContain("emergencyFile");
        assertThat(gauge()).isZero();
    }

    @Test
    void theFileWorksWhileTheEventLoopHangs() throws IOException {
        start();
        GossipNode node = shop.getBean(GossipNode.class);
        soon().until(() -> billingPorts().contains(80));
        InetSocketAddress address = node.localAddress();
        CompletableFuture<Void> hanging = shop.getBean(BreakableNode.class).hang();
        try {
            Files.writeString(file(), STOPPED);
            soon().until(() -> billingPorts().equals(List.of(81)) && !node.isConnected());

            Files.delete(file());
            soon().until(() ->
                    billingPorts().equals(List.of(80)) && node.serf().members().size() > 1);
            assertThat(node.localAddress())
                    .as("the hanging loop has not kept the port")
                    .isEqualTo(address);

            hanging.complete(null);
            await("the old loop leaves the meters of the new node alone")
                    .during(Duration.ofSeconds(2))
                    .atMost(Duration.ofSeconds(10))
                    .until(() -> shop.getBean(MeterRegistry.class)
                                    .find("gossip.packets.sent")
                                    .summary()
                            != null);
        } finally {
            hanging.complete(null);
        }
    }

    private void start(String... further) {
        List<String> arguments = TestApplication.arguments(
                "shop",
                FreePorts.first(),
                "--gossip.label=bad-day",
                "--gossip.seeds=" + billing.advertisedAddress(),
                "--gossip.emergency-file=" + file(),
                "--gossip.registration.drain-delay=0",
                "--management.endpoints.web.exposure.include=*",
                "--management.endpoint.health.show-details=always");
        arguments.addAll(List.of(further));
        shop = TestApplication.start(Shop.class, arguments);
    }

    private Path file() {
        return folder.resolve("emergency.json");
    }

    private void status(String status) {
        shop.getBean(GossipServiceRegistry.class).setStatus(shop.getBean(GossipRegistration.class), status);
    }

    private List<Integer> billingPorts() {
        return shop.getBean(DiscoveryClient.class).getInstances("billing").stream()
                .map(ServiceInstance::getPort)
                .toList();
    }

    private double gauge() {
        return shop.getBean(MeterRegistry.class)
                .get("gossip.emergency.file")
                .gauge()
                .value();
    }

    private String get(String path) {
        return RestClient.create()
                .get()
                .uri("http://127.0.0.1:" + shop.getEnvironment().getProperty("local.server.port") + "/actuator" + path)
                .exchange((request, response) -> response.bodyTo(String.class));
    }

    private String post(Map<String, String> operation) {
        return RestClient.create()
                .post()
                .uri("http://127.0.0.1:" + shop.getEnvironment().getProperty("local.server.port") + "/actuator/gossip")
                .body(operation)
                .exchange((request, response) -> response.bodyTo(String.class));
    }

    private static ConditionFactory soon() {
        return await().atMost(Duration.ofSeconds(90));
    }

    @SpringBootConfiguration(proxyBeanMethods = false)
    @EnableAutoConfiguration
    static class Shop {

        private final List<String> events = new CopyOnWriteArrayList<>();

        @Bean
        BreakableNode faults() {
            return new BreakableNode();
        }

        @EventListener
        void received(GossipUserEvent event) {
            events.add(event.name());
        }
    }
}
