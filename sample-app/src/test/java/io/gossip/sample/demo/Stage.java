package io.gossip.sample.demo;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.gossip.Gossip;
import io.gossip.GossipNode;
import io.gossip.testing.Chromium;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;
import org.awaitility.core.ConditionFactory;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.cloud.client.loadbalancer.LoadBalanced;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.http.client.SimpleClientHttpRequestFactory;
import org.springframework.web.client.RestClient;
import org.springframework.web.servlet.function.RouterFunction;
import org.springframework.web.servlet.function.RouterFunctions;
import org.springframework.web.servlet.function.ServerResponse;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** A cluster of real applications, and the page of the first one in a real browser. */
final class Stage implements AutoCloseable {

    /** A folder that gets each state that a test looks at. The manual's pictures show the state "fails". */
    private static final String STATES = System.getProperty("page.states");

    @EnableAutoConfiguration
    static class Service {
        volatile Callable<Integer> status = () -> 200;

        @Bean
        @LoadBalanced
        RestClient.Builder balancedClient() {
            return RestClient.builder().requestFactory(new SimpleClientHttpRequestFactory());
        }

        @Bean
        RouterFunction<ServerResponse> routes() {
            return RouterFunctions.route()
                    .GET(
                            "/work",
                            request -> ServerResponse.status(status.call()).build())
                    .build();
        }
    }

    final ExecutorService threads = Executors.newCachedThreadPool();
    final ConfigurableApplicationContext viewer;
    private final Deque<Runnable> closers = new ConcurrentLinkedDeque<>();
    private final Path directory;

    Stage(Path directory, String viewerName, String... properties) {
        assumeTrue(Chromium.find().isPresent(), "no Chromium on the path, so the page cannot be tested");

        this.directory = directory;
        this.viewer = start(application(viewerName).properties(properties));
    }

    /** The node "ledger-1" offers the service "ledger". */
    static List<String> properties(String node, String seed) {
        return List.of(
                "spring.config.name=stage",
                "spring.main.banner-mode=off",
                "spring.application.name=" + node.split("-", 2)[0],
                "spring.cloud.loadbalancer.retry.enabled=false",
                "server.address=127.0.0.1",
                "server.shutdown=immediate",
                "logging.level.org.apache=off",
                "management.endpoints.web.exposure.include=gossippage",
                "gossip.node-name=" + node,
                "gossip.bind-address=127.0.0.1",
                "gossip.bind-port=0",
                "gossip.seeds=" + seed);
    }

    SpringApplicationBuilder application(String node) {
        return new SpringApplicationBuilder(Service.class)
                .properties("server.port=0")
                .properties(properties(node, seed()).toArray(String[]::new));
    }

    ConfigurableApplicationContext start(SpringApplicationBuilder application) {
        ConfigurableApplicationContext started = application.run();
        closers.push(started::close);
        return started;
    }

    /** Starts a member without Spring. */
    GossipNode node(String name, Map<String, String> tags) {
        GossipNode node = Gossip.builder()
                .bind("127.0.0.1", 0)
                .name(name)
                .tags(tags)
                .seeds(seed())
                .start();
        closers.push(node::shutdown);
        return node;
    }

    String seed() {
        return viewer == null
                ? ""
                : viewer.getBean(GossipNode.class).advertisedAddress().toString();
    }

    String url() {
        return "http://127.0.0.1:" + viewer.getEnvironment().getProperty("local.server.port") + "/actuator/gossippage";
    }

    static String get(String url) {
        return RestClient.builder()
                .requestFactory(new SimpleClientHttpRequestFactory())
                .build()
                .get()
                .uri(url)
                .retrieve()
                .body(String.class);
    }

    static ConditionFactory eventually() {
        return await().atMost(Duration.ofMinutes(3)).pollInterval(Duration.ofMillis(500));
    }

    /** Waits until the findings, with a line "level title [victims]" for each, match. Returns the page's state. */
    String awaitFindings(String pattern) {
        AtomicReference<String> state = new AtomicReference<>();
        eventually().untilAsserted(() -> {
            state.set(get(url() + "/state"));
            String lines = JsonMapper.shared()
                    .readTree(state.get())
                    .at("/diagnosis/findings")
                    .valueStream()
                    .map(one ->
                            one.get("level").asString() + " " + one.get("title").asString() + " "
                                    + one.get("victims")
                                            .valueStream()
                                            .map(JsonNode::asString)
                                            .toList())
                    .collect(Collectors.joining("\n"));
            assertThat(lines.replace('\u00a0', ' ')).containsPattern(pattern);
        });
        return state.get();
    }

    /** The DOM for a state, which stays as it is however long the browser takes to start. */
    String look(String state, String name) throws Exception {
        if (STATES != null) {
            Files.writeString(Path.of(STATES, name + ".json"), state);
        }
        try (MadeUpPage page = new MadeUpPage(state)) {
            return open(page.url());
        }
    }

    String open(String url) throws Exception {
        return Chromium.find().orElseThrow().domAfter(2_500, url, directory).replace("&nbsp;", " ");
    }

    @Override
    public void close() {
        threads.shutdownNow();
        closers.forEach(Runnable::run);
    }
}
