package io.gossip.applications.grpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.gossip.GossipNode;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.ClientInterceptors;
import io.grpc.Grpc;
import io.grpc.InsecureChannelCredentials;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.grpc.client.GrpcChannelFactory;
import org.springframework.grpc.server.GlobalServerInterceptor;

/** Real channels that call the instances "a", "b" and "c", which are alive but do not all work. */
class SickInstancesIT {

    private static final Duration LIMIT = Duration.ofSeconds(60);

    private static final List<ConfigurableApplicationContext> applications = new ArrayList<>();
    private static final Map<String, Condition> instances = new LinkedHashMap<>();
    private static ConfigurableApplicationContext shop;

    private ManagedChannel billing;

    enum Answer {
        REGULAR,
        EXCEPTION,
        RESOURCE_EXHAUSTED,
        NOT_FOUND,
        NONE
    }

    @BeforeAll
    static void start() {
        shop = start(new SpringApplicationBuilder(ShopApplication.class), "shop", "--gossip.seeds=");
        for (String name : List.of("a", "b", "c")) {
            ConfigurableApplicationContext instance = start(
                    new SpringApplicationBuilder(BillingApplication.class, Condition.class),
                    "billing",
                    "--instance=" + name,
                    "--gossip.registration.health=all",
                    "--gossip.seeds=" + shop.getBean(GossipNode.class).advertisedAddress());
            instances.put(name, instance.getBean(Condition.class));
        }
    }

    @AfterAll
    static void stop() {
        applications.forEach(ConfigurableApplicationContext::close);
    }

    @BeforeEach
    void openChannel() {
        instances.values().forEach(Condition::recover);
        billing = newCaller();
        awaitAnswers(billing, "a", "b", "c");
        await().atMost(LIMIT).until(() -> reports("gossip-failing") + reports("gossip-unhealthy") == 0);
    }

    @AfterEach
    void closeChannel() {
        billing.shutdownNow();
    }

    @Test
    void anUnhealthyInstanceStaysListedButGetsNoCallsUntilItRecovers() {
        ManagedChannel byHand = Grpc.newChannelBuilder("gossip:///billing", InsecureChannelCredentials.create())
                .defaultLoadBalancingPolicy("round_robin")
                .build();
        try {
            awaitAnswers(byHand, "a", "b", "c");

            instances.get("a").healthy = false;
            awaitAnswers(billing, "b", "c");
            awaitAnswers(byHand, "b", "c");
            assertThat(shop.getBean(DiscoveryClient.class).getInstances("billing"))
                    .hasSize(3);

            instances.get("a").recover();
            awaitAnswers(billing, "a", "b", "c");
            awaitAnswers(byHand, "a", "b", "c");
        } finally {
            byHand.shutdownNow();
        }
    }

    @Test
    void anUnhealthyInstanceIsCalledIfTheRestCannotCope() {
        instances.get("a").healthy = false;
        awaitAnswers(billing, "b", "c");

        instances.get("b").answer = Answer.RESOURCE_EXHAUSTED;
        instances.get("c").answer = Answer.RESOURCE_EXHAUSTED;

        awaitAnswers(billing, "a", "RESOURCE_EXHAUSTED");
    }

    @Test
    void anInstanceThatMissesItsDeadlinesIsAvoidedUntilItAnswersAgain() {
        Channel impatient = ClientInterceptors.intercept(billing, new ShortDeadline());

        instances.get("a").answer = Answer.NONE;
        awaitAnswers(impatient, "b", "c");
        assertThat(reports("gossip-failing")).isZero();

        instances.get("a").recover();
        awaitAnswers(impatient, "a", "b", "c");
    }

    @Test
    @ExtendWith(OutputCaptureExtension.class)
    void anInstanceThatLosesHedgedCallsIsAvoidedAsSlow(CapturedOutput log) {
        Map<String, ?> everyMethod =
                Map.of("name", List.of(Map.of()), "hedgingPolicy", Map.of("maxAttempts", 3.0, "hedgingDelay", "0.2s"));
        ManagedChannel hedging = Grpc.newChannelBuilder("gossip:///billing", InsecureChannelCredentials.create())
                .defaultLoadBalancingPolicy("gossip")
                .defaultServiceConfig(Map.of("methodConfig", List.of(everyMethod)))
                .build();
        try {
            awaitAnswers(hedging, "a", "b", "c");
            int before = log.length();

            instances.get("a").answer = Answer.NONE;
            await().atMost(LIMIT).until(() -> {
                assertThat(answers(hedging)).isSubsetOf("b", "c");
                return log.getAll().substring(before).contains("Avoiding the instance");
            });

            assertThat(log.getAll().substring(before))
                    .contains("take much longer than usual")
                    .doesNotContain("its calls fail");
        } finally {
            hedging.shutdownNow();
        }
    }

    @Test
    void anInstanceThatRejectsCallsIsNotAvoided() {
        instances.get("a").answer = Answer.NOT_FOUND;

        assertThat(Stream.generate(() -> answer(billing)).limit(90).filter("NOT_FOUND"::equals))
                .hasSizeGreaterThan(25);
    }

    @Test
    void aCallerLearnsFromTheErrorsThatAnotherOneHasMet() {
        ManagedChannel other = newCaller();
        ManagedChannel newcomer = newCaller();
        try {
            awaitAnswers(other, "a", "b", "c");

            instances.get("a").answer = Answer.EXCEPTION;
            awaitAnswers(billing, "b", "c");

            assertThat(reports("gossip-failing")).isOne();
            List<String> untilAvoided = new ArrayList<>();
            await().atMost(LIMIT).until(() -> {
                untilAvoided.add(answer(other));
                return untilAvoided.size() - untilAvoided.lastIndexOf("UNKNOWN") > 6;
            });
            assertThat(untilAvoided).filteredOn("UNKNOWN"::equals).hasSizeBetween(1, 3);

            instances.get("a").recover();
            awaitAnswers(newcomer, "a", "b", "c");
            await().until(() -> reports("gossip-failing") == 0);
            awaitAnswers(billing, "a", "b", "c");
            awaitAnswers(other, "a", "b", "c");
        } finally {
            other.shutdownNow();
            newcomer.shutdownNow();
        }
    }

    /** The channels of an application share what they have learned, so a new caller is a new application. */
    private static ManagedChannel newCaller() {
        String seed = "--gossip.seeds=" + shop.getBean(GossipNode.class).advertisedAddress();
        return start(new SpringApplicationBuilder(ShopApplication.class), "shop", seed)
                .getBean(GrpcChannelFactory.class)
                .createChannel("billing");
    }

    private static void awaitAnswers(Channel channel, String... expected) {
        await().atMost(LIMIT)
                .pollInterval(Duration.ofMillis(10))
                .untilAsserted(() -> assertThat(answers(channel)).containsExactlyInAnyOrder(expected));
    }

    /** Enough calls for four rounds. */
    private static Set<String> answers(Channel channel) {
        return Stream.generate(() -> answer(channel)).limit(12).collect(Collectors.toSet());
    }

    /** The name of the instance, or the status of the failure. */
    private static String answer(Channel channel) {
        try {
            return Billing.instance(channel);
        } catch (StatusRuntimeException failure) {
            return failure.getStatus().getCode().name();
        }
    }

    private static long reports(String report) {
        return shop.getBean(DiscoveryClient.class).getInstances("billing").stream()
                .filter(instance -> instance.getMetadata().containsKey(report))
                .count();
    }

    private static ConfigurableApplicationContext start(
            SpringApplicationBuilder application, String name, String... arguments) {
        ConfigurableApplicationContext context = application
                .web(WebApplicationType.NONE)
                .properties(
                        "spring.application.name=" + name,
                        "spring.grpc.server.port=0",
                        "gossip.bind-port=0",
                        "gossip.registration.drain-delay=0s")
                .run(arguments);
        applications.add(0, context);
        return context;
    }

    private static final class ShortDeadline implements ClientInterceptor {

        @Override
        public <Q, A> ClientCall<Q, A> interceptCall(MethodDescriptor<Q, A> method, CallOptions options, Channel next) {
            return next.newCall(method, options.withDeadlineAfter(500, TimeUnit.MILLISECONDS));
        }
    }

    /** The health of an instance, and how it answers. */
    @GlobalServerInterceptor
    static final class Condition implements HealthIndicator, ServerInterceptor {

        private volatile boolean healthy = true;
        private volatile Answer answer = Answer.REGULAR;

        private void recover() {
            healthy = true;
            answer = Answer.REGULAR;
        }

        @Override
        public Health health() {
            return (healthy ? Health.up() : Health.down()).build();
        }

        @Override
        public <Q, A> ServerCall.Listener<Q> interceptCall(
                ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
            switch (answer) {
                case REGULAR -> {
                    return next.startCall(call, headers);
                }
                case EXCEPTION -> throw new IllegalStateException("on purpose");
                case RESOURCE_EXHAUSTED -> call.close(Status.RESOURCE_EXHAUSTED, new Metadata());
                case NOT_FOUND -> call.close(Status.NOT_FOUND, new Metadata());
                case NONE -> {}
            }
            return new ServerCall.Listener<>() {};
        }
    }
}
