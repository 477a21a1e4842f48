package io.gossip.applications.grpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.gossip.Gossip;
import io.gossip.GossipNode;
import io.gossip.spring.boot.internal.calls.CalledServices;
import io.gossip.testing.Chromium;
import io.grpc.Attributes;
import io.grpc.Channel;
import io.grpc.ClientTransportFilter;
import io.grpc.Grpc;
import io.grpc.InsecureChannelCredentials;
import io.grpc.InsecureServerCredentials;
import io.grpc.ManagedChannel;
import io.grpc.ManagedChannelBuilder;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.grpc.client.GrpcChannelBuilderCustomizer;
import org.springframework.grpc.client.GrpcChannelFactory;
import org.springframework.grpc.server.lifecycle.GrpcServerLifecycleEvent;
import org.springframework.grpc.server.lifecycle.GrpcServerShutdownEvent;
import org.springframework.grpc.server.lifecycle.GrpcServerStartedEvent;
import org.springframework.mock.env.MockEnvironment;
import org.springframework.web.client.RestClient;

/** A gRPC client that finds its servers by name, with real servers and channels, and a cluster on loopback. */
class GrpcIT {

    private static final Duration DRAIN_DELAY = Duration.ofSeconds(2);

    private final List<ConfigurableApplicationContext> servers = new ArrayList<>();
    private ConfigurableApplicationContext shop;
    private Channel billing;
    private LostConnections connections;

    @TempDir
    private Path folder;

    @BeforeEach
    void startClient() {
        shop = new SpringApplicationBuilder(ShopApplication.class, LostConnections.class)
                .web(WebApplicationType.NONE)
                .run(
                        "--gossip.bind-port=0",
                        "--gossip.seeds=",
                        "--spring.application.name=shop",
                        "--gossip.emergency-file=" + folder.resolve("emergency.json"));
        billing = shop.getBean(Channel.class);
        connections = shop.getBean(LostConnections.class);
    }

    @AfterEach
    void stopAll() {
        servers.forEach(ConfigurableApplicationContext::close);
        shop.close();
    }

    @Test
    void reportsAnUnknownServiceAndFollowsTheInstances() {
        assertThatExceptionOfType(StatusRuntimeException.class)
                .isThrownBy(() -> Billing.instance(billing))
                .withMessageContaining("No instance of the service 'billing' is known");

        Server first = start("first", WebApplicationType.SERVLET);
        await().untilAsserted(() -> assertThat(Billing.instance(billing)).isEqualTo("first"));
        // For HTTP callers, the instance has the port of the web server.
        assertThat(instances()).singleElement().satisfies(instance -> {
            assertThat(instance.getPort()).isEqualTo(first.property("local.server.port"));
            assertThat(instance.getMetadata()).containsEntry("gRPC_port", String.valueOf(first.grpcPort));
        });

        start("second", WebApplicationType.NONE);
        await().untilAsserted(() -> assertThat(answering()).containsExactly("first", "second"));
    }

    @Test
    void callsThatFindNoInstanceCountAsFailedOnTheClusterPage() throws Exception {
        awaitFailuresOf(CalledServices.UNKNOWN);
        Server only = start("only", WebApplicationType.NONE);
        await().ignoreExceptions().until(() -> Billing.instance(billing).equals("only"));
        only.context.close();
        await().until(() -> instances().isEmpty());
        awaitFailuresOf("billing");

        assertThat(pageWhileCallsFail())
                .contains("<title>billing: no instance is in service, so the calls from shop fail")
                .contains("id=\"map billing\" class=\"box bad cause\"", "gRPC");
    }

    /** The cluster page of another member, as a browser shows it. */
    private String pageWhileCallsFail() throws Exception {
        assumeTrue(Chromium.find().isPresent(), "no Chromium on the path, so the page cannot be tested");
        ConfigurableApplicationContext viewer = new SpringApplicationBuilder(ShopApplication.class)
                .run(
                        "--spring.application.name=viewer",
                        "--server.port=0",
                        "--spring.grpc.server.enabled=false",
                        "--management.endpoints.web.exposure.include=gossippage",
                        "--gossip.bind-port=0",
                        "--gossip.seeds=" + seed());
        servers.add(viewer);
        String url =
                "http://127.0.0.1:" + viewer.getEnvironment().getProperty("local.server.port") + "/actuator/gossippage";
        ScheduledExecutorService caller = Executors.newSingleThreadScheduledExecutor();
        try {
            Future<?> calls = caller.scheduleWithFixedDelay(this::callWithoutAnInstance, 0, 20, TimeUnit.MILLISECONDS);
            RestClient script = RestClient.create(url + "/calls");
            await().atMost(Duration.ofSeconds(60))
                    .untilAsserted(() -> assertThat(script.get().retrieve().body(String.class))
                            .contains("no_instance")
                            .doesNotContain("unknown_service"));
            String page = Chromium.find().orElseThrow().domAfter(2_500, url, folder);
            assertThat(calls).isNotDone();
            return page;
        } finally {
            caller.shutdownNow();
        }
    }

    private void callWithoutAnInstance() {
        assertThatExceptionOfType(StatusRuntimeException.class)
                .isThrownBy(() -> Billing.instance(billing))
                .withMessageContaining("No instance");
    }

    private void awaitFailuresOf(String service) {
        await().atMost(Duration.ofSeconds(60)).untilAsserted(() -> {
            double before = failures(service);
            for (int call = 0; call < 100; call++) {
                callWithoutAnInstance();
            }
            assertThat(failures(service)).isGreaterThan(before + 5);
        });
    }

    private double failures(String service) {
        return shop.getBean(CalledServices.class).report().stream()
                .filter(row -> row.service().equals(service))
                .mapToDouble(row -> row.failuresPerSecond())
                .sum();
    }

    @Test
    void withoutAWebServerTheInstanceHasTheGrpcPort() {
        Server server = start("only", WebApplicationType.NONE);

        await().untilAsserted(() ->
                assertThat(instances()).extracting(ServiceInstance::getPort).containsExactly(server.grpcPort));
        assertThat(Billing.instance(billing)).isEqualTo("only");
    }

    @Test
    void noCallFailsWhileTheEmergencyFileStopsTheNodeAndGoesAway() throws IOException {
        Path file = folder.resolve("emergency.json");
        GossipNode node = shop.getBean(GossipNode.class);
        start("usual", WebApplicationType.NONE);
        Server spare = start("spare", WebApplicationType.NONE);
        await().untilAsserted(() -> assertThat(answering()).containsExactly("spare", "usual"));
        // Any failed call ends the wait with its exception.
        ConditionFactory calling = await().atMost(Duration.ofSeconds(60)).pollInterval(Duration.ofMillis(1));

        Files.writeString(file, """
                { "services": { "billing": [ { "host": "localhost", "port": 1, "metadata": { "gRPC_port": %d } } ] },
                  "node": "stopped" }""".formatted(spare.grpcPort));
        calling.until(() -> answering().equals(Set.of("spare")) && !node.isConnected());

        Files.delete(file);
        calling.until(() -> answering().equals(Set.of("spare")) && node.isConnected());
        node.serf()
                .join(List.of(spare.context
                        .getBean(GossipNode.class)
                        .advertisedAddress()
                        .toString()))
                .join();
        calling.until(() -> answering().equals(Set.of("spare", "usual")));
    }

    @Test
    void noCallFailsWhileAnInstanceStops() {
        Server leaving = start("leaving", WebApplicationType.SERVLET, DRAIN_DELAY);
        start("staying", WebApplicationType.SERVLET);
        await().untilAsserted(() -> assertThat(answering()).containsExactly("leaving", "staying"));

        long closing = System.nanoTime();
        CompletableFuture<Void> closed = CompletableFuture.runAsync(leaving.context::close);
        Set<String> lastAnswers = Set.of();
        while (!closed.isDone()) {
            lastAnswers = answering();
        }

        closed.join();
        assertThat(lastAnswers).containsExactly("staying");
        assertThat(Duration.ofNanos(leaving.stopped - closing)).isGreaterThanOrEqualTo(DRAIN_DELAY);
    }

    @Test
    void noCallFailsAfterAnInstanceHasLostItsServer() {
        Server lost = start("lost", WebApplicationType.NONE);
        start("staying", WebApplicationType.NONE);
        await().untilAsserted(() -> assertThat(answering()).containsExactly("lost", "staying"));

        // The port refuses connections from now on, while the node stays a member. A call that gRPC sends at this very
        // moment fails, because the server may have begun to work on it: nothing repeats it.
        int before = connections.lost.get();
        lost.grpc.shutdownNow();
        await().until(() -> connections.lost.get() > before);

        for (int call = 0; call < 20; call++) {
            assertThat(Billing.instance(billing)).isEqualTo("staying");
        }
    }

    @Test
    void callsAServiceThatIsDescribedByTags() {
        Server server = start("tagged", WebApplicationType.NONE);
        String port = String.valueOf(server.grpcPort);

        // Like the tags of `serf agent -tag service=ledger -tag port=… -tag gRPC_port=…`.
        try (GossipNode agent = Gossip.builder()
                .bind("127.0.0.1", 0)
                .seeds(seed())
                .tags(Map.of("service", "ledger", "port", port, "gRPC_port", port))
                .start()) {
            await().until(() -> agent.catalog().services().contains("billing"));
            Channel ledger = shop.getBean(GrpcChannelFactory.class).createChannel("gossip:///LEDGER");
            await().ignoreExceptions().until(() -> Billing.instance(ledger).equals("tagged"));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"round_robin", "pick_first"})
    void callsTheLastInstanceOnlyWhileItIsOffered(String policy) throws Exception {
        io.grpc.Server server = Grpc.newServerBuilderForPort(0, InsecureServerCredentials.create())
                .addService(new Billing(new MockEnvironment().withProperty("instance", "last")))
                .build()
                .start();
        String port = String.valueOf(server.getPort());
        Map<String, String> offer = Map.of("service", "ledger", "port", port, "gRPC_port", port);
        ManagedChannel ledger = Grpc.newChannelBuilder("gossip:///ledger", InsecureChannelCredentials.create())
                .defaultLoadBalancingPolicy(policy)
                .build();
        try (GossipNode agent =
                Gossip.builder().bind("127.0.0.1", 0).seeds(seed()).tags(offer).start()) {
            await().ignoreExceptions().until(() -> Billing.instance(ledger).equals("last"));

            // The server keeps running, like one that is out of service, or another one that has got the address.
            agent.serf().setTags(Map.of()).join();
            await().untilAsserted(() -> assertThatExceptionOfType(StatusRuntimeException.class)
                    .isThrownBy(() -> Billing.instance(ledger))
                    .withMessageContaining("No instance of the service 'ledger' is known"));
            for (int call = 0; call < 20; call++) {
                assertThatExceptionOfType(StatusRuntimeException.class)
                        .isThrownBy(() -> Billing.instance(ledger))
                        .withMessageStartingWith("UNAVAILABLE");
            }

            agent.serf().setTags(offer).join();
            await().ignoreExceptions().until(() -> Billing.instance(ledger).equals("last"));
        } finally {
            ledger.shutdownNow();
            server.shutdownNow();
        }
    }

    private List<ServiceInstance> instances() {
        return shop.getBean(DiscoveryClient.class).getInstances("billing");
    }

    /** The instances that answer successive calls; the channel uses round robin. */
    private Set<String> answering() {
        Set<String> names = new TreeSet<>();
        for (int call = 0; call < 4; call++) {
            names.add(Billing.instance(billing));
        }
        return names;
    }

    private String seed() {
        return shop.getBean(GossipNode.class).advertisedAddress().toString();
    }

    private Server start(String instance, WebApplicationType type) {
        return start(instance, type, Duration.ZERO);
    }

    private Server start(String instance, WebApplicationType type, Duration drainDelay) {
        Server server = new Server();
        server.context = new SpringApplicationBuilder(BillingApplication.class)
                .web(type)
                .listeners(server)
                .run(
                        "--instance=" + instance,
                        "--spring.application.name=billing",
                        "--server.port=0",
                        "--spring.grpc.server.port=0",
                        "--gossip.bind-port=0",
                        "--gossip.seeds=" + seed(),
                        "--gossip.registration.drain-delay=" + drainDelay.toSeconds() + "s");
        servers.add(server.context);
        return server;
    }

    /** Counts the connections that the client has closed or lost. */
    static final class LostConnections extends ClientTransportFilter {
        private final AtomicInteger lost = new AtomicInteger();

        @Bean
        <T extends ManagedChannelBuilder<T>> GrpcChannelBuilderCustomizer<T> count() {
            return (target, channel) -> channel.addTransportFilter(this);
        }

        @Override
        public void transportTerminated(Attributes attributes) {
            lost.incrementAndGet();
        }
    }

    private static final class Server implements ApplicationListener<GrpcServerLifecycleEvent> {
        private ConfigurableApplicationContext context;
        private volatile io.grpc.Server grpc;
        private volatile int grpcPort;
        private volatile long stopped;

        @Override
        public void onApplicationEvent(GrpcServerLifecycleEvent event) {
            if (event instanceof GrpcServerStartedEvent started) {
                grpc = started.getServer();
                grpcPort = started.getPort();
            } else if (event instanceof GrpcServerShutdownEvent) {
                stopped = System.nanoTime();
            }
        }

        private int property(String name) {
            return context.getEnvironment().getRequiredProperty(name, Integer.class);
        }
    }
}
