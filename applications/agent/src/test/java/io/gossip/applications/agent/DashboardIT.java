package io.gossip.applications.agent;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.assertj.core.api.Assertions.within;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.gossip.GossipNode;
import io.micrometer.observation.ObservationRegistry;
import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.DoubleConsumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.web.server.context.WebServerApplicationContext;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.cloud.client.loadbalancer.LoadBalanced;
import org.springframework.cloud.openfeign.FeignClientBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.client.RestClient;
import org.springframework.web.client.RestTemplate;
import org.springframework.web.client.support.RestClientAdapter;
import org.springframework.web.reactive.function.client.WebClient;
import org.springframework.web.service.annotation.GetExchange;
import org.springframework.web.service.invoker.HttpServiceProxyFactory;
import org.springframework.web.servlet.function.RouterFunction;
import org.springframework.web.servlet.function.RouterFunctions;
import org.springframework.web.servlet.function.ServerResponse;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The queries of the Grafana dashboard's panel of calls, in a real Prometheus that scrapes real applications. */
class DashboardIT {

    private static final Path DASHBOARD = Path.of("..", "..", "monitoring", "grafana-dashboard.json");

    interface Billing {
        @GetMapping("/flaky")
        @GetExchange("/flaky")
        void flaky();
    }

    @EnableAutoConfiguration
    static class Gateway {}

    @EnableAutoConfiguration
    static class Service {

        @Bean
        @LoadBalanced
        @SuppressWarnings("removal") // Applications still use it.
        RestTemplate balancedTemplate(ObservationRegistry observations) {
            RestTemplate template = new RestTemplate();
            template.setObservationRegistry(observations);
            return template;
        }

        @Bean
        @LoadBalanced
        WebClient.Builder balancedWebClient(ObservationRegistry observations) {
            return WebClient.builder().observationRegistry(observations);
        }

        @Bean
        @LoadBalanced
        RestClient.Builder balancedClient(ObservationRegistry observations) {
            return RestClient.builder().observationRegistry(observations);
        }

        @Bean
        RouterFunction<ServerResponse> routes() {
            AtomicInteger calls = new AtomicInteger();
            return RouterFunctions.route()
                    .GET("/well", request -> ServerResponse.ok().build())
                    .GET(
                            "/flaky",
                            request -> ServerResponse.status(calls.incrementAndGet() % 4 == 0 ? 500 : 200)
                                    .build())
                    .build();
        }
    }

    @Test
    void thePanelOfCallsHasEachCallerWithItsRateAndItsShareOfFailures(@TempDir Path folder) throws IOException {
        assumeTrue(Programs.isInstalled("prometheus"), "needs prometheus");
        ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
        try (Programs programs = new Programs(folder);
                ConfigurableApplicationContext billing = start("billing", "");
                ConfigurableApplicationContext shop = start(
                        "shop",
                        billing.getBean(GossipNode.class).advertisedAddress().toString())) {
            await().atMost(Programs.TIMEOUT)
                    .until(() ->
                            shop.getBean(DiscoveryClient.class).getServices().contains("billing")
                                    && billing.getBean(DiscoveryClient.class)
                                            .getServices()
                                            .contains("shop"));
            var toBilling = timer.scheduleAtFixedRate(call(shop, "http://billing/flaky"), 0, 50, TimeUnit.MILLISECONDS);
            var toShop = timer.scheduleAtFixedRate(call(billing, "http://shop/well"), 0, 200, TimeUnit.MILLISECONDS);
            String prometheus = startPrometheus(programs, shop);

            await().atMost(Programs.TIMEOUT).untilAsserted(() -> {
                Map<String, Double> rates = query(prometheus, 0);
                assertThat(rates).containsOnlyKeys("shop > billing", "billing > shop");
                assertThat(rates.get("shop > billing")).isCloseTo(20, within(2.0));
                assertThat(rates.get("billing > shop")).isCloseTo(5, within(0.5));
                Map<String, Double> failed = query(prometheus, 1);
                assertThat(failed).containsEntry("billing > shop", 0.0);
                assertThat(failed.get("shop > billing")).isCloseTo(0.25, within(0.025));
            });
            toBilling.cancel(false);
            toShop.cancel(false);
        } finally {
            timer.shutdownNow();
        }
    }

    @ParameterizedTest
    @CsvSource({
        "template, billing",
        "webclient, billing",
        "interface, billing",
        "feign, Billing",
        "webflux, billing",
        "webmvc, 127.0.0.1"
    })
    void eachOtherClientHasACalleeAndItsFailures(String client, String callee, @TempDir Path folder)
            throws IOException {
        assumeTrue(Programs.isInstalled("prometheus"), "needs prometheus");
        try (Programs programs = new Programs(folder);
                ConfigurableApplicationContext billing = start("billing", "");
                ConfigurableApplicationContext caller = start(
                        client,
                        billing.getBean(GossipNode.class).advertisedAddress().toString())) {
            Runnable call = callWith(client, caller);
            String prometheus = startPrometheus(programs, caller);
            String row = client + " > " + callee;
            DoubleConsumer awaitShare =
                    share -> await().atMost(Programs.TIMEOUT).untilAsserted(() -> {
                        for (int i = 0; i < 4; i++) {
                            var unused = catchThrowable(call::run);
                        }
                        assertThat(query(prometheus, 0)).containsOnlyKeys(row);
                        assertThat(query(prometheus, 1).get(row)).isCloseTo(share, within(0.025));
                    });

            awaitShare.accept(0.25);
            if (client.equals("feign")) {
                // This version of feign-micrometer records no call that ends in an IOException.
                billing.getBean(GossipNode.class).close();
            }
            ((WebServerApplicationContext) billing).getWebServer().stop();
            awaitShare.accept(1);
        }
    }

    @SuppressWarnings("removal") // Applications still use RestTemplate.
    private static Runnable callWith(String client, ConfigurableApplicationContext caller) {
        String url = "http://billing/flaky";
        return switch (client) {
            case "template" -> () -> caller.getBean(RestTemplate.class).getForEntity(url, Void.class);
            case "webclient" ->
                () -> caller.getBean(WebClient.Builder.class)
                        .build()
                        .get()
                        .uri(url)
                        .retrieve()
                        .toBodilessEntity()
                        .block();
            case "interface" -> {
                RestClient rest = caller.getBean(RestClient.Builder.class)
                        .baseUrl("http://billing")
                        .build();
                yield HttpServiceProxyFactory.builderFor(RestClientAdapter.create(rest))
                        .build()
                        .createClient(Billing.class)::flaky;
            }
            case "feign" ->
                new FeignClientBuilder(caller).forType(Billing.class, "billing").build()::flaky;
            default -> {
                RestClient user = RestClient.create(
                        "http://127.0.0.1:" + caller.getEnvironment().getProperty("local.server.port"));
                yield () -> user.get().uri("/flaky").retrieve().toBodilessEntity();
            }
        };
    }

    /** The applications "webflux" and "webmvc" are gateways. */
    private static ConfigurableApplicationContext start(String name, String seed) {
        boolean isGateway = name.equals("webflux") || name.equals("webmvc");
        List<String> arguments = new ArrayList<>(List.of(
                "--spring.application.name=" + name,
                "--spring.main.web-application-type=" + (name.equals("webflux") ? "reactive" : "servlet"),
                "--server.port=0",
                "--gossip.bind-address=127.0.0.1",
                "--gossip.bind-port=0",
                "--gossip.seeds=" + seed,
                "--management.endpoints.web.exposure.include=prometheus,gossiptargets"));
        if (isGateway) {
            Stream.of(
                            "enabled=true",
                            "routes[0].id=route",
                            "routes[0].uri=lb://billing",
                            "routes[0].predicates[0]=Path=/flaky")
                    .forEach(property -> arguments.add("--spring.cloud.gateway.server." + name + "." + property));
        }
        return SpringApplication.run(isGateway ? Gateway.class : Service.class, arguments.toArray(String[]::new));
    }

    private static Runnable call(ConfigurableApplicationContext caller, String url) {
        RestClient client = caller.getBean(RestClient.Builder.class).build();
        return () -> client.get().uri(url).exchange((request, response) -> response.getStatusCode());
    }

    /** Returns its URL. */
    private static String startPrometheus(Programs programs, ConfigurableApplicationContext member) throws IOException {
        return programs.prometheus("""
                scrape_configs:
                  - job_name: gossip
                    scrape_interval: 1s
                    http_sd_configs:
                      - url: http://127.0.0.1:%s/actuator/gossiptargets
                        refresh_interval: 1s
                """.formatted(member.getEnvironment().getProperty("local.server.port")));
    }

    /** Runs one of the panel's queries, with the values that Grafana would insert. */
    private static Map<String, Double> query(String prometheus, int number) {
        JsonNode panel = JsonMapper.shared()
                .readTree(DASHBOARD)
                .get("panels")
                .valueStream()
                .filter(any -> any.get("title").asString().equals("Who calls whom"))
                .findAny()
                .orElseThrow();
        String query = panel.at("/targets/" + number + "/expr")
                .asString()
                .replace("$job", "gossip")
                .replace("$__rate_interval", "6s");
        String answer = RestClient.create()
                .get()
                .uri(URI.create(prometheus + "/api/v1/query?query=" + URLEncoder.encode(query, UTF_8)))
                .retrieve()
                .body(String.class);
        return JsonMapper.shared()
                .readTree(answer)
                .at("/data/result")
                .valueStream()
                .collect(Collectors.toMap(
                        row -> row.at("/metric/service").asString() + " > "
                                + row.at("/metric/client_name").asString(),
                        row -> Double.valueOf(row.at("/value/1").asString())));
    }
}
