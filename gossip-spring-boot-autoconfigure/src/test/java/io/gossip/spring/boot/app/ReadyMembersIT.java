package io.gossip.spring.boot.app;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.gossip.GossipNode;
import io.gossip.testing.FreePorts;
import io.gossip.testing.ThisMachine;
import io.gossip.transport.AddressLookup;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.UnknownHostException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.health.application.ReadinessStateHealthIndicator;
import org.springframework.context.ConfigurableApplicationContext;

/** A rollout without Kubernetes: each application has an address of its own, and the test plays the headless services. */
class ReadyMembersIT {

    private static final Duration SOON = Duration.ofSeconds(60);
    private static final String WRONG_SEED = "gossip.seeds=gosip";

    private final int gossipPort = FreePorts.first();
    private final List<ConfigurableApplicationContext> applications = new ArrayList<>();
    private final List<String> all = new CopyOnWriteArrayList<>();
    private final List<String> ready = new CopyOnWriteArrayList<>();
    private final HttpClient http = HttpClient.newHttpClient();

    @AfterEach
    void closeAll() {
        applications.forEach(ConfigurableApplicationContext::close);
    }

    @ParameterizedTest
    @ValueSource(strings = {"gossip.encryption.key=YWFhYWFhYWFhYWFhYWFhYQ==", "gossip.label=other", WRONG_SEED})
    void anInstanceThatCannotJoinIsAliveButNotReady(String mistake) {
        awaitReady(start());

        ConfigurableApplicationContext wrong = start("--" + mistake);
        wrong.getBean(GossipNode.class).firstJoin(Duration.ofSeconds(2)).join();

        await().atMost(SOON)
                .untilAsserted(() -> assertThat(health(wrong, "").body())
                        .contains("its cluster has 0 of the 1 other instances behind 'gossip-ready'"));
        assertThat(status(wrong, "/readiness")).isEqualTo(503);
        assertThat(status(wrong, "/liveness")).isEqualTo(200);

        wrong.getBean(GossipNode.class).disconnect();
        assertThat(status(wrong, "/readiness")).isEqualTo(200);
    }

    @Test
    void anInstanceThatJoinsIsReadyUntilItsApplicationRefusesTraffic() {
        ConfigurableApplicationContext old = start();
        awaitReady(old);
        ConfigurableApplicationContext next = start("--spring.main.lazy-initialization=true");
        awaitReady(next);

        old.close();
        assertThat(status(next, "/readiness")).isEqualTo(200);

        AvailabilityChangeEvent.publish(next, ReadinessState.REFUSING_TRAFFIC);
        assertThat(status(next, "/readiness")).isEqualTo(503);
    }

    @Test
    void anEmptyValueLeavesSpringBootsIndicatorAlone() {
        ready.add("127.0.0.99");

        ConfigurableApplicationContext application = start("--gossip.ready-members=");

        assertThat(status(application, "/readiness")).isEqualTo(200);
        assertThat(application.getBean("readinessStateHealthIndicator"))
                .isExactlyInstanceOf(ReadinessStateHealthIndicator.class);
    }

    private ConfigurableApplicationContext start(String... arguments) {
        String address = "127.0.0." + (applications.size() + 1);
        ThisMachine.assumeAddress(address);
        // Otherwise the running members would find it, and its wrong seed would not keep it from joining.
        if (!List.of(arguments).contains("--" + WRONG_SEED)) {
            all.add(address);
        }
        ConfigurableApplicationContext application = new SpringApplicationBuilder(TestApplication.class)
                .initializers(context -> context.getBeanFactory().registerSingleton("dns", (AddressLookup) this::find))
                .properties(
                        "spring.main.banner-mode=off",
                        "spring.main.web-application-type=servlet",
                        "spring.application.name=inventory",
                        "server.port=0",
                        "management.endpoint.health.show-details=always",
                        "gossip.bind-address=" + address,
                        "gossip.bind-port=" + gossipPort,
                        "gossip.seeds=gossip",
                        "gossip.ready-members=gossip-ready",
                        "gossip.label=shop",
                        "gossip.encryption.key=MDEyMzQ1Njc4OWFiY2RlZg==",
                        "gossip.registration.drain-delay=0s")
                .run(arguments);
        applications.add(application);
        return application;
    }

    private List<InetSocketAddress> find(String host, int port) throws UnknownHostException {
        List<String> addresses = host.equals("gossip") ? all : host.equals("gossip-ready") ? ready : List.of();
        if (addresses.isEmpty()) {
            throw new UnknownHostException(host);
        }
        return addresses.stream().map(ip -> new InetSocketAddress(ip, port)).toList();
    }

    private void awaitReady(ConfigurableApplicationContext application) {
        await().atMost(SOON).until(() -> status(application, "/readiness") == 200);
        ready.add(application.getEnvironment().getProperty("gossip.bind-address"));
    }

    private int status(ConfigurableApplicationContext application, String group) {
        return health(application, group).statusCode();
    }

    private HttpResponse<String> health(ConfigurableApplicationContext application, String group) {
        String port = application.getEnvironment().getProperty("local.server.port");
        URI uri = URI.create("http://127.0.0.1:" + port + "/actuator/health" + group);
        return http.sendAsync(HttpRequest.newBuilder(uri).build(), HttpResponse.BodyHandlers.ofString())
                .join();
    }
}
