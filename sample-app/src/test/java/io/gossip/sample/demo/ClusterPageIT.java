package io.gossip.sample.demo;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.gossip.Gossip;
import io.gossip.GossipNode;
import io.gossip.Profile;
import io.gossip.discovery.internal.ProxiedInstance;
import io.gossip.discovery.internal.ProxiedInstances;
import io.gossip.sample.inventory.InventoryApplication;
import io.gossip.serf.MemberStatus;
import io.gossip.serf.Serf;
import io.gossip.spring.boot.internal.ImportedService;
import io.gossip.testing.Chromium;
import jakarta.servlet.Filter;
import jakarta.servlet.http.HttpServletRequest;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.ssl.SslBundle;
import org.springframework.boot.ssl.SslBundleRegistry;
import org.springframework.boot.ssl.SslStoreBundle;
import org.springframework.cloud.client.loadbalancer.LoadBalancerClient;
import org.springframework.context.ApplicationContextInitializer;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.support.GenericApplicationContext;

/** The page for operators in a browser, served by a real application under paths that are not the default ones. */
@Tag("slow")
class ClusterPageIT {

    private static final String HOSTILE = "<img src=x onerror=document.title='run'>";

    private final AtomicInteger looks = new AtomicInteger();

    @Test
    void anOpenPageShowsThatAMemberFailedAndWhy(@TempDir Path directory) throws Exception {
        Optional<Chromium> browser = Chromium.find();
        assumeTrue(browser.isPresent(), "no Chromium on the path, so the page cannot be tested");
        try (GossipNode victim = member("victim", Map.of("service", "orders", "port", "8081"));
                GossipNode witness = member(
                        HOSTILE,
                        Map.of("note", HOSTILE),
                        victim.advertisedAddress().toString());
                ConfigurableApplicationContext application = application(victim, witness)) {
            Serf serf = application.getBean(Serf.class);
            await().until(() ->
                    serf.members().size() == 3 && witness.serf().members().size() == 3);

            // The page polls twice a second. The victim ends during the third poll, so one second is left to show it.
            String page = browser.orElseThrow()
                    .domAfter(
                            2_000,
                            "http://127.0.0.1:" + application.getEnvironment().getProperty("local.server.port")
                                    + "/shop/ops/cluster",
                            directory);

            assertThat(looks).hasValueGreaterThan(2);
            assertThat(page)
                    .contains("<title>victim (orders) failed: ", "Probable cause: ")
                    .containsPattern("victim \\(orders\\) failed \\d s ago: [^<]*no answer for [^<]*, reported by ")
                    .contains("2 of 2 members see this list");
            assertThat(page)
                    .as("names of other nodes stay text")
                    .contains("&lt;img src=x onerror=")
                    .doesNotContain("<img");
        }
    }

    @Test
    @Tag("slow")
    void pageShowsEurekaClientsAndWhatIsWrongWithCalls(@TempDir Path directory) throws Exception {
        Optional<Chromium> browser = Chromium.find();
        assumeTrue(browser.isPresent(), "no Chromium on the path, so the page cannot be tested");
        try (GossipNode well = member("well", Map.of("service", "orders", "port", "8081"));
                GossipNode unwell = member(
                        "unwell",
                        Map.of("service", "orders", "port", "8082", "gossip-unhealthy", "true"),
                        well.advertisedAddress().toString());
                ConfigurableApplicationContext application = new SpringApplicationBuilder(InventoryApplication.class)
                        .web(WebApplicationType.SERVLET)
                        .profiles("inventory")
                        .run(
                                "--server.address=127.0.0.1",
                                "--management.endpoints.web.exposure.include=gossippage",
                                "--gossip.bind-address=127.0.0.1",
                                "--gossip.bind-port=0",
                                "--gossip.zone=a",
                                "--gossip.lable=its-value",
                                "--gossip.seeds=" + unwell.advertisedAddress())) {
            GossipNode node = application.getBean(GossipNode.class);
            ProxiedInstance client = new ProxiedInstance(
                    "legacy", "old-client", "127.0.0.1", "", 8083, false, ProxiedInstance.UP, 1, Map.of(), Map.of());
            new ProxiedInstances(well.serf())
                    .offer(List.of(
                            client,
                            pricesIn("a", 8084),
                            pricesIn("b", 8085),
                            pricesIn("c", 8086),
                            new ImportedService("billing-west", "west", ImportedService.LINKED).toProxied(),
                            new ImportedService("billing-south", "<i>south", System.currentTimeMillis() - 150_000)
                                    .toProxied()))
                    .join();
            await().until(() -> node.catalog().instances("orders").size() == 2
                    && node.catalog().instances("legacy").size() == 1
                    && node.catalog().instances("prices").size() == 3
                    && node.catalog().instances("inventory").size() == 1);
            assertThat(application
                            .getBean(LoadBalancerClient.class)
                            .choose("prices")
                            .getPort())
                    .isEqualTo(8084);
            assertThat(application
                            .getBean(LoadBalancerClient.class)
                            .choose("orders")
                            .getPort())
                    .isEqualTo(8081);

            String port = application.getEnvironment().getProperty("local.server.port");
            assertThat(browser.orElseThrow()
                            .domAfter(1_000, "http://127.0.0.1:" + port + "/actuator/gossippage", directory))
                    .contains("orders: unwell fails its health check", ">1 unhealthy<", ">1 up<")
                    .containsPattern("Calls from inventory began to avoid it \\d+ s ago")
                    .contains("Look at the instance's endpoint health.", "(unwell) reports that its health check fails")
                    .contains("billing-west: 0 instances from west, up to date, through 1 of 1 agent")
                    .containsPattern(
                            "billing-south: 0 instances from &lt;i&gt;south, stale, last confirmed \\d min ago")
                    .contains("No agent gets a whole list from the cluster &lt;i&gt;south")
                    .contains("The instances of prices in the zone a get 3 times the average")
                    .contains("Set gossip.loadbalancer.zone-overload")
                    .contains("There is no property 'gossip.lable', so it has no effect")
                    .doesNotContain("its-value")
                    .contains("<b>legacy</b>", ">old-client<")
                    .doesNotContain(">1 avoided<");
        }
    }

    @Test
    @Tag("slow")
    void pageShowsThatTheCertificateHasExpiredAndWhyItsRenewalIsNotUsed(@TempDir Path directory) throws Exception {
        Optional<Chromium> browser = Chromium.find();
        assumeTrue(browser.isPresent(), "no Chromium on the path, so the page cannot be tested");
        String store = directory.resolve("node.p12").toString();
        List<String> keytool = new ArrayList<>(List.of(
                "-genkeypair -keyalg EC -dname CN=web1 -startdate -3d -validity 1 -storepass changeit".split(" ")));
        keytool.addAll(
                0,
                List.of(
                        Path.of(System.getProperty("java.home"), "bin", "keytool")
                                .toString(),
                        "-keystore",
                        store));
        assertThat(new ProcessBuilder(keytool).start().waitFor()).isZero();
        try (ConfigurableApplicationContext application = new SpringApplicationBuilder(InventoryApplication.class)
                .web(WebApplicationType.SERVLET)
                .profiles("inventory")
                .run(
                        "--server.address=127.0.0.1",
                        "--management.endpoints.web.exposure.include=gossippage",
                        "--gossip.bind-port=0",
                        "--gossip.seeds=",
                        "--gossip.ssl.bundle=cluster",
                        "--spring.ssl.bundle.jks.cluster.keystore.location=file:" + store,
                        "--spring.ssl.bundle.jks.cluster.keystore.password=changeit",
                        "--spring.ssl.bundle.jks.cluster.truststore.location=file:" + store,
                        "--spring.ssl.bundle.jks.cluster.truststore.password=changeit")) {
            String port = application.getEnvironment().getProperty("local.server.port");
            application.getBean(SslBundleRegistry.class).updateBundle("cluster", SslBundle.of(SslStoreBundle.NONE));
            assertThat(browser.orElseThrow()
                            .domAfter(1_000, "http://127.0.0.1:" + port + "/actuator/gossippage", directory))
                    .contains("<title>The certificate of this node expired at 2", "CN=web1, valid until 2")
                    .contains("The renewed certificate is not used: ", "a bundle with a keystore")
                    .containsPattern("Gossip version</dt><dd>\\d+\\.\\d+\\.\\d+");
        }
    }

    /** An application that answers the page's third poll only after the victim has ended and both other nodes have noticed it. */
    private ConfigurableApplicationContext application(GossipNode victim, GossipNode witness) {
        ApplicationContextInitializer<GenericApplicationContext> addFilter =
                context -> context.registerBean(Filter.class, () -> (request, response, chain) -> {
                    if (((HttpServletRequest) request).getRequestURI().endsWith("/state")
                            && looks.incrementAndGet() == 3) {
                        victim.serf().shutdown();
                        await().atMost(Duration.ofSeconds(15))
                                .until(() -> Stream.of(context.getBean(Serf.class), witness.serf())
                                        .allMatch(ClusterPageIT::knowsThatTheVictimFailed));
                    }
                    chain.doFilter(request, response);
                });
        return new SpringApplicationBuilder(InventoryApplication.class)
                .web(WebApplicationType.SERVLET)
                .profiles("inventory")
                .initializers(addFilter)
                .run(
                        "--server.address=127.0.0.1",
                        "--server.servlet.context-path=/shop",
                        "--management.endpoints.web.base-path=/ops",
                        "--management.endpoints.web.path-mapping.gossippage=cluster",
                        "--management.endpoints.web.exposure.include=gossippage",
                        "--gossip.node-name=web1",
                        "--gossip.bind-address=127.0.0.1",
                        "--gossip.bind-port=0",
                        "--gossip.profile=local",
                        "--gossip.seeds=" + victim.advertisedAddress());
    }

    private static boolean knowsThatTheVictimFailed(Serf serf) {
        return serf.member("victim").orElseThrow().status() == MemberStatus.FAILED;
    }

    private static ProxiedInstance pricesIn(String zone, int port) {
        return new ProxiedInstance(
                "prices", zone, "127.0.0.1", "", port, false, ProxiedInstance.UP, 1, Map.of("zone", zone), Map.of());
    }

    private static GossipNode member(String name, Map<String, String> tags, String... seeds) {
        return Gossip.builder()
                .bind("127.0.0.1", 0)
                .name(name)
                .tags(tags)
                .profile(Profile.LOCAL)
                .seeds(seeds)
                .start();
    }
}
