package io.gossip.spring.boot.app;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;
import static org.awaitility.Awaitility.await;

import io.gossip.Gossip;
import io.gossip.GossipNode;
import io.gossip.serf.internal.CallReport;
import io.gossip.serf.internal.CallReport.Avoidance;
import io.gossip.serf.internal.CallReport.Row;
import io.gossip.spring.boot.internal.AvoidedInstances;
import io.gossip.spring.boot.registry.GossipRegistration;
import io.gossip.spring.boot.registry.GossipServiceRegistry;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.cloud.client.loadbalancer.LoadBalanced;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.http.ResponseEntity;
import org.springframework.http.client.SimpleClientHttpRequestFactory;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.client.RestClient;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The page of a member that calls nobody, in a cluster of 30. Prints the figures of docs/benchmarks.md. */
@Tag("slow")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class CallsOnThePageIT {

    private static final int SIZE = 30;

    private final List<AutoCloseable> open = new ArrayList<>();
    private final List<ConfigurableApplicationContext> billing = new ArrayList<>();
    private final List<GossipNode> plain = new ArrayList<>();
    private final ExecutorService callers = Executors.newCachedThreadPool();
    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();

    /** When each call has ended. */
    private final Queue<Long> ends = new ConcurrentLinkedQueue<>();

    private String seed = "";
    private ConfigurableApplicationContext bystander;
    private ConfigurableApplicationContext shop;
    private RestClient client;

    @BeforeAll
    void startTheClusterAndTheCalls() {
        bystander = start("bystander", "bystander", "--management.endpoints.web.exposure.include=gossippage");
        seed = bystander.getBean(GossipNode.class).advertisedAddress().toString();
        for (int number = 1; number <= 3; number++) {
            billing.add(start("billing", "billing-" + number));
        }
        shop = start("shop", "shop-1", "--gossip.loadbalancer.key-headers.billing=X-Customer");
        while (open.size() < SIZE) {
            GossipNode node = Gossip.builder()
                    .bind("127.0.0.1", 0)
                    .name("plain-" + open.size())
                    .seeds(seed)
                    .start();
            plain.add(node);
            open.add(node);
        }
        eventually()
                .until(() -> offered() == 3 && calls().at("/calls/unanswered").size() == plain.size());

        SimpleClientHttpRequestFactory requests = new SimpleClientHttpRequestFactory();
        requests.setReadTimeout(Duration.ofSeconds(2));
        client = shop.getBean(RestClient.Builder.class).requestFactory(requests).build();
        var unused = timer.scheduleAtFixedRate(
                () -> callers.execute(() -> call("billing", ends.size() % 4 == 0 ? "42" : "")),
                0,
                25,
                TimeUnit.MILLISECONDS);
        eventually().until(() -> ends.size() > 200);
    }

    @AfterEach
    void recover() {
        billing.forEach(instance -> instance.getBean(Billing.class).behave(200, 0));
        eventually().until(() -> offered() == 3 && avoided().isEmpty());
    }

    @AfterAll
    void stop() throws Exception {
        timer.shutdownNow();
        callers.shutdownNow();
        plain.forEach(GossipNode::shutdown);
        Collections.reverse(open);
        for (AutoCloseable closeable : open) {
            closeable.close();
        }
    }

    @ParameterizedTest
    @CsvSource({"fails, 0, 500, 0", "hangs, 1, 200, 5000", "is slow, 2, 200, 900"})
    void anInstanceThatItsCallersAvoidIsNamed(String what, int number, int status, int millis) {
        String address = "127.0.0.1:" + port(billing.get(number));
        Predicate<AvoidedInstances.Avoided> isIt = one -> one.address().equals(address);
        page();
        billing.get(number).getBean(Billing.class).behave(status, millis);

        eventually()
                .until(() ->
                        page().at("/calls/rows").findValuesAsString("address").contains(address));

        avoided().stream()
                .filter(isIt)
                .forEach(one -> System.out.printf(
                        "An instance that %s is named as %s %d ms after its caller began to avoid it%n",
                        what,
                        one.reason(),
                        Duration.between(one.since(), Instant.now()).toMillis()));
    }

    @Test
    void theRateOfCallsWithAndWithoutKeysIsTheTrueOne() {
        int before = ends.size();
        eventually().until(() -> ends.size() > before + 500); // the calls of other tests no longer count

        eventually().untilAsserted(() -> {
            double reported = rowOf("billing").path("callsPerSecond").asDouble(0);
            long now = System.nanoTime();
            double counted = ends.stream().filter(end -> now - end < 10e9).count() / 10.0;
            assertThat(counted).as("ten seconds of calls").isCloseTo(40, withinPercentage(5));
            assertThat(reported).isCloseTo(counted, withinPercentage(10));
            System.out.printf("The table has %.1f calls a second, and the caller has made %.1f%n", reported, counted);
        });
    }

    @Test
    void anInstanceThatIsOutOfServiceOrNotReadyStandsUnderItsServiceWithThatState() {
        setStatus(billing.get(0), "OUT_OF_SERVICE");
        AvailabilityChangeEvent.publish(billing.get(1), ReadinessState.REFUSING_TRAFFIC);

        eventually()
                .untilAsserted(() -> assertThat(calls().get("troubled").valueStream())
                        .map(one -> one.get("service").asString() + " "
                                + one.get("member").asString() + " "
                                + one.get("state").asString())
                        .contains("billing billing-1 out_of_service", "billing billing-2 not_ready"));
        assertThat(page().get("changes").toString()).contains("(billing-1) is out of service or not ready");

        setStatus(billing.get(0), "UP");
        AvailabilityChangeEvent.publish(billing.get(1), ReadinessState.ACCEPTING_TRAFFIC);
    }

    @Test
    void callsToAServiceThatHasLostAllItsInstancesFailAndOtherNamesShareARow() {
        DiscoveryClient discovery = shop.getBean(DiscoveryClient.class);
        plain.get(0).serf().setTags(Map.of("service", "mail", "port", port(billing.get(0))));
        eventually().until(() -> discovery.getInstances("mail").size() == 1);
        call("mail", "");
        plain.get(0).serf().setTags(Map.of());
        eventually().until(() -> discovery.getInstances("mail").isEmpty());

        eventually().untilAsserted(() -> {
            call("mail", "");
            call("from-a-request", "");
            assertThat(rowOf("mail").path("failedShare").asDouble(0)).isGreaterThan(0.4);
        });
        assertThat(calls().toString()).doesNotContain("/bill");
        assertThat(rowOf("from-a-request").isMissingNode()).isTrue();
        assertThat(rowOf("(unknown service)").at("/detail/names/0").asString()).isEqualTo("from-a-request");
    }

    @Test
    void whatAMemberClaimsDoesNotChangeWhereCallsGo() {
        String address = "127.0.0.1:" + port(billing.get(0));
        Row lie = new Row("billing", false, "", 1_000, 1_000, 0, List.of(new Avoidance(address, "failing", 1)));
        plain.get(1).serf().callReports().answerWith(() -> new CallReport("liar", true, 1, List.of(lie)));
        eventually().until(() -> calls().at("/calls/rows/0/caller").asString("").equals("liar"));

        RestClient own = bystander.getBean(RestClient.Builder.class).build();
        assertThat(Stream.generate(() ->
                                own.get().uri("http://billing/bill").retrieve().body(String.class))
                        .limit(12))
                .contains("billing-1");

        plain.get(1).serf().callReports().answerWith(() -> null);
        eventually().until(() -> !calls().toString().contains("liar"));
    }

    private void call(String service, String key) {
        try {
            client.get()
                    .uri("http://" + service + "/bill")
                    .headers(headers -> {
                        if (!key.isEmpty()) {
                            headers.add("X-Customer", key);
                        }
                    })
                    .exchange((request, response) -> response.getStatusCode());
        } catch (RuntimeException expected) {
            // The table counts it.
        }
        if (service.equals("billing")) {
            ends.add(System.nanoTime());
        }
    }

    private static void setStatus(ConfigurableApplicationContext instance, String status) {
        instance.getBean(GossipServiceRegistry.class).setStatus(instance.getBean(GossipRegistration.class), status);
    }

    private int offered() {
        return shop.getBean(DiscoveryClient.class).getInstances("billing").size();
    }

    private List<AvoidedInstances.Avoided> avoided() {
        return shop.getBean(AvoidedInstances.class).all();
    }

    private JsonNode rowOf(String service) {
        return calls().at("/calls/rows")
                .valueStream()
                .filter(row -> row.get("caller").asString().equals("shop")
                        && row.get("service").asString().equals(service))
                .findAny()
                .orElse(JsonMapper.shared().missingNode());
    }

    private JsonNode page() {
        return get("state");
    }

    private JsonNode calls() {
        return get("calls");
    }

    private JsonNode get(String data) {
        return JsonMapper.shared()
                .readTree(RestClient.builder()
                        .requestFactory(new SimpleClientHttpRequestFactory())
                        .build()
                        .get()
                        .uri("http://127.0.0.1:" + port(bystander) + "/actuator/gossippage/" + data)
                        .retrieve()
                        .body(String.class));
    }

    /** Polls as often as the page. */
    private static ConditionFactory eventually() {
        return await().atMost(Duration.ofSeconds(90)).pollInterval(Duration.ofMillis(500));
    }

    private static String port(ConfigurableApplicationContext application) {
        return application.getEnvironment().getRequiredProperty("local.server.port");
    }

    private ConfigurableApplicationContext start(String service, String node, String... further) {
        List<String> arguments = new ArrayList<>(List.of(
                "--spring.application.name=" + service,
                "--server.port=0",
                "--gossip.node-name=" + node,
                "--gossip.bind-address=127.0.0.1",
                "--gossip.bind-port=0",
                "--gossip.seeds=" + seed));
        arguments.addAll(List.of(further));
        ConfigurableApplicationContext application = TestApplication.start(Service.class, arguments);
        open.add(application);
        return application;
    }

    @RestController
    static class Billing {
        private final String name;
        private volatile int status = 200;
        private volatile int millis;

        Billing(String name) {
            this.name = name;
        }

        void behave(int status, int millis) {
            this.status = status;
            this.millis = millis;
        }

        @GetMapping("/bill")
        ResponseEntity<String> bill() throws InterruptedException {
            Thread.sleep(millis);
            return ResponseEntity.status(status).body(name);
        }
    }

    static class Service extends TestApplication {
        @Bean
        Billing billing(GossipNode node) {
            return new Billing(node.serf().self().name());
        }

        @Bean
        @LoadBalanced
        RestClient.Builder balancedClient() {
            return RestClient.builder();
        }
    }
}
