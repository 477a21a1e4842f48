package io.gossip.spring.boot.app;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.gossip.GossipNode;
import io.gossip.testing.Authority;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.cloud.client.loadbalancer.LoadBalanced;
import org.springframework.cloud.client.loadbalancer.LoadBalancerRequestTransformer;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.http.MediaType;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.client.RestClient;

/** The operation {@code set} among real applications. The calls are {@code POST}s, so no retry hides a failure. */
@Tag("slow")
@Timeout(600)
@ExtendWith(OutputCaptureExtension.class)
class OrdersIT {

    private static final int WEB_THREADS = 2;
    private static final String OUT_OF_SERVICE = "--gossip.registration.initial-status=OUT_OF_SERVICE";

    private final List<ConfigurableApplicationContext> applications = new ArrayList<>();
    private final ScheduledExecutorService ticks = Executors.newSingleThreadScheduledExecutor();
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final Queue<CompletableFuture<?>> calls = new ConcurrentLinkedQueue<>();

    @AfterEach
    void stop() {
        ticks.shutdownNow();
        applications.forEach(application -> application.getBean(Work.class).gate.release(WEB_THREADS));
        applications.stream()
                .map(application -> CompletableFuture.runAsync(application::close, threads))
                .toList()
                .forEach(CompletableFuture::join);
        threads.shutdownNow();
    }

    @Test
    void inAClusterOfThirtyNoCallerChoosesAnInstanceWhoseWebThreadsHang(CapturedOutput log) {
        startConsole();
        Work hanging = start("billing", "billing-1").getBean(Work.class);
        start("billing", "billing-2");
        start("billing", "billing-3");
        startCallers(26, 3);
        assertThat(chosenFromNowOn()).contains("billing-1");
        hanging.gate.acquireUninterruptibly(WEB_THREADS);
        patiently().until(() -> hanging.gate.getQueueLength() == WEB_THREADS);

        order("""
                {"operation":"set","nodes":"billing-1","status":"OUT_OF_SERVICE"}""");

        assertThat(chosenFromNowOn()).containsExactlyInAnyOrder("billing-2", "billing-3");
        assertThat(log).contains("The member 'console' orders the status OUT_OF_SERVICE");
        hanging.gate.release(WEB_THREADS);
        assertNoCallFails();
    }

    @Test
    void theManualsRecipeSwitchesToGreenAndBackWithoutAFailedCall() throws IOException {
        String recipe = Files.readString(Path.of("../docs/services.md")).split("### Blue/green", -1)[1];
        List<String> orders = Pattern.compile("\\{\"operation\".*}")
                .matcher(recipe)
                .results()
                .map(MatchResult::group)
                .toList();
        startConsole();
        start("billing", "blue-1");
        start("billing", "blue-2");
        startCallers(2, 2);

        assertThat(recipe).contains(OUT_OF_SERVICE.substring(2));
        start("billing", "green-1", OUT_OF_SERVICE);
        start("billing", "green-2", OUT_OF_SERVICE, "--spring.main.lazy-initialization=true");
        awaitCluster(2);
        chosenFromNowOn();
        assertThat(choices()).allMatch(choice -> choice.instance.startsWith("blue"));

        orders.forEach(this::order);
        assertThat(chosenFromNowOn()).containsExactlyInAnyOrder("green-1", "green-2");

        orders.forEach(
                body -> order(body.contains("blue") ? body.replace("blue", "green") : body.replace("green", "blue")));
        assertThat(chosenFromNowOn()).containsExactlyInAnyOrder("blue-1", "blue-2");
        assertNoCallFails();
    }

    @ParameterizedTest
    @CsvSource({"verified, it verifies names, 1", "proven, done, 0"})
    void aTargetThatVerifiesNamesRefusesOrders(String names, String answer, int remaining) {
        Authority authority = new Authority("cluster");
        startConsole(certificate(authority, "console", "proven"));
        start("billing", "billing", certificate(authority, "billing", names));
        awaitCluster(1);

        assertThat(post("""
                {"operation":"set","nodes":"billing","status":"DOWN","force":true}""")).contains(answer);
        awaitCluster(remaining);
    }

    private static String[] certificate(Authority authority, String name, String names) {
        Authority.Identity own = authority.issue(name);
        String bundle = "--spring.ssl.bundle.pem.cluster.";
        return new String[] {
            "--gossip.ssl.bundle=cluster",
            "--gossip.ssl.names=" + names,
            bundle + "keystore.certificate=" + own.certificatePem(),
            bundle + "keystore.private-key=" + own.keyPem(),
            bundle + "truststore.certificate=" + authority.pem()
        };
    }

    private void startConsole(String... further) {
        List<String> options = new ArrayList<>(List.of(further));
        options.add("--management.endpoints.web.exposure.include=gossip");
        options.add("--management.endpoint.gossip.access=unrestricted");
        start("console", "console", options.toArray(String[]::new));
    }

    /** They do not avoid a hanging instance by themselves, which would hide whether the order works. */
    private void startCallers(int count, int instances) {
        List<RestClient> clients = IntStream.range(0, count)
                .mapToObj(number -> start(
                                "shop",
                                "shop-" + number,
                                "--spring.main.web-application-type=none",
                                "--gossip.loadbalancer.learn-from-calls=false")
                        .getBean(RestClient.Builder.class)
                        .build())
                .toList();
        awaitCluster(instances);
        clients.forEach(OrdersIT::call);
        AtomicInteger turn = new AtomicInteger();
        Runnable call = () -> call(clients.get(turn.getAndIncrement() % count));
        ticks.scheduleWithFixedDelay(
                () -> calls.add(CompletableFuture.runAsync(call, threads)), 0, 10, TimeUnit.MILLISECONDS);
    }

    private static void call(RestClient client) {
        client.post()
                .uri("http://billing/work")
                .attribute("began", System.nanoTime())
                .retrieve()
                .toBodilessEntity();
    }

    private ConfigurableApplicationContext start(String service, String name, String... further) {
        List<String> arguments = TestApplication.arguments(service, 0, further);
        arguments.addAll(List.of(
                "--gossip.node-name=" + name,
                "--gossip.seeds="
                        + (applications.isEmpty()
                                ? ""
                                : node(applications.get(0)).advertisedAddress()),
                "--server.tomcat.threads.max=" + WEB_THREADS,
                "--server.tomcat.threads.min-spare=1",
                "--logging.config=classpath:logback-gossip.xml",
                "--logging.level.io.gossip.spring.boot.registry=info"));
        ConfigurableApplicationContext application = TestApplication.start(Application.class, arguments);
        applications.add(application);
        return application;
    }

    private void awaitCluster(int instances) {
        patiently()
                .until(() -> applications.stream()
                        .map(OrdersIT::node)
                        .allMatch(node -> node.serf().members().size() == applications.size()
                                && node.catalog().instances("billing").size() == instances));
    }

    private void order(String body) {
        assertThat(post(body)).contains("\"succeeded\":true");
    }

    private String post(String body) {
        String port = applications.get(0).getEnvironment().getProperty("local.server.port");
        return RestClient.create()
                .post()
                .uri("http://127.0.0.1:" + port + "/actuator/gossip")
                .contentType(MediaType.APPLICATION_JSON)
                .body(body)
                .retrieve()
                .body(String.class);
    }

    /** The instances that 300 calls choose, beginning in one second. */
    private Set<String> chosenFromNowOn() {
        long from = System.nanoTime() + TimeUnit.SECONDS.toNanos(1);
        return Set.copyOf(patiently()
                .until(
                        () -> choices().stream()
                                .filter(choice -> choice.began - from > 0)
                                .map(Choice::instance)
                                .toList(),
                        chosen -> chosen.size() >= 300));
    }

    private List<Choice> choices() {
        return applications.stream()
                .flatMap(application -> application.getBean(Application.class).choices.stream())
                .toList();
    }

    private void assertNoCallFails() {
        ticks.shutdown();
        patiently().until(ticks::isTerminated);
        assertThat(calls).isNotEmpty().allSatisfy(call -> assertThat(call).succeedsWithin(Duration.ofMinutes(1)));
    }

    private static GossipNode node(ConfigurableApplicationContext application) {
        return application.getBean(GossipNode.class);
    }

    private static ConditionFactory patiently() {
        return await().atMost(Duration.ofMinutes(2));
    }

    private record Choice(long began, String instance) {}

    @RestController
    static class Work {
        private final Semaphore gate = new Semaphore(WEB_THREADS, true);

        @PostMapping("/work")
        void work() {
            gate.acquireUninterruptibly();
            gate.release();
        }
    }

    static class Application extends TestApplication {
        private final Queue<Choice> choices = new ConcurrentLinkedQueue<>();

        @Bean
        Work work() {
            return new Work();
        }

        @Bean
        @LoadBalanced
        RestClient.Builder balancedClient() {
            return RestClient.builder();
        }

        @Bean
        LoadBalancerRequestTransformer recordsChoices() {
            return (request, instance) -> {
                choices.add(new Choice((Long) request.getAttributes().get("began"), instance.getInstanceId()));
                return request;
            };
        }
    }
}
