package io.gossip.spring.boot.actuate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.gossip.Gossip;
import io.gossip.GossipNode;
import io.gossip.Profile;
import io.gossip.keyring.KeyText;
import io.gossip.serf.MemberStatus;
import io.gossip.serf.Serf;
import io.gossip.serf.SerfState;
import io.gossip.spring.boot.GossipAutoConfiguration;
import io.gossip.spring.boot.actuate.GossipOperations.Operation;
import io.gossip.spring.boot.registry.GossipServiceRegistryAutoConfiguration;
import io.gossip.spring.boot.registry.ServiceStatus;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.boot.actuate.endpoint.web.WebEndpointResponse;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.convert.ApplicationConversionService;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.cloud.client.serviceregistry.AutoServiceRegistrationAutoConfiguration;
import org.springframework.context.ApplicationContext;

/** The operations on a cluster of two nodes: {@code a} belongs to the application, {@code b} is its seed. */
class GossipOperationsTest {

    private static final String KEY = "MDEyMzQ1Njc4OWFiY2RlZjAxMjM0NTY3ODlhYmNkZWY=";
    private static final String NEW_KEY = "YWFhYWFhYWFhYWFhYWFhYQ==";

    private GossipNode b;
    private ApplicationContextRunner byDefault;
    private ApplicationContextRunner runner;

    @BeforeEach
    void start() {
        b = Gossip.builder()
                .bind("127.0.0.1", 0)
                .name("b")
                .profile(Profile.LOCAL)
                .encryptionKey(KEY)
                .start();
        byDefault = new ApplicationContextRunner()
                .withInitializer(
                        context -> context.getEnvironment().setConversionService(new ApplicationConversionService()))
                .withConfiguration(
                        AutoConfigurations.of(GossipAutoConfiguration.class, GossipEndpointAutoConfiguration.class))
                .withPropertyValues(
                        "management.endpoints.web.exposure.include=gossip",
                        "gossip.bind-port=0",
                        "gossip.seeds=" + b.advertisedAddress(),
                        "gossip.profile=local",
                        "gossip.node-name=a",
                        "gossip.encryption.key=" + KEY);
        runner = byDefault.withPropertyValues("management.endpoint.gossip.access=unrestricted");
    }

    @AfterEach
    void close() {
        b.close();
    }

    @Test
    void aNewKeyReplacesTheOldOneOnAllMembersAndTheAnswerContainsOnlyFingerprints() {
        runner.run(context -> {
            awaitBoth(context);

            WebEndpointResponse<Map<String, Object>> response = run(context, Operation.ROTATE_KEYS, null, NEW_KEY);

            assertThat(response.getStatus()).isEqualTo(200);
            // The first 16 digits of: base64 -d <<< YWFhYWFhYWFhYWFhYWFhYQ== | sha256sum
            assertThat(response.getBody())
                    .containsEntry("succeeded", true)
                    .containsEntry("failures", Map.of())
                    .containsEntry("keys", Map.of("0c0beacef8877bbf", 2));
            assertThat(response.getBody().toString()).doesNotContain(KEY, NEW_KEY);
            assertThat(b.keys().list()).containsExactly(KeyText.parse(NEW_KEY));
        });
    }

    @Test
    void onlyThePropertyOfThisEndpointAllowsOperations() {
        byDefault
                .withPropertyValues("management.endpoints.access.default=unrestricted")
                .run(context -> assertThat(context)
                        .hasSingleBean(GossipEndpoint.class)
                        .doesNotHaveBean(GossipOperations.class));
    }

    @Test
    void aMalformedKeyIsNotRepeatedInTheAnswer() {
        runner.run(context -> assertThat(
                        run(context, Operation.ROTATE_KEYS, null, "my-secret").getBody())
                .containsEntry("error", "key is not base64, but must be " + KeyText.ALLOWED));
    }

    @Test
    void keysCannotBeRotatedWithoutEncryption() {
        runner.withPropertyValues("gossip.encryption.verify-incoming=false")
                .run(context -> assertThat(run(context, Operation.ROTATE_KEYS, null, NEW_KEY)
                                .getBody())
                        .extractingByKey("error")
                        .asString()
                        .contains("unencrypted ones are rejected"));
    }

    @Test
    void onlyMembersThatHaveFailedOrLeftCanBePruned() {
        runner.run(context -> {
            awaitBoth(context);
            Serf serf = context.getBean(Serf.class);
            assertThat(run(context, Operation.FORCE_LEAVE, "b", null).getStatus())
                    .isEqualTo(400);
            assertThat(run(context, Operation.FORCE_LEAVE, "c", null).getStatus())
                    .isEqualTo(400);

            b.leave().join();
            b.shutdown();
            await().until(() -> serf.member("b").orElseThrow().status() == MemberStatus.LEFT);
            assertThat(run(context, Operation.FORCE_LEAVE, "b", null).getStatus())
                    .isEqualTo(200);
            await().until(() -> serf.member("b").isEmpty());
        });
    }

    @Test
    void onlySeedsAndMembersCanBeJoined() {
        runner.run(context -> {
            awaitBoth(context);
            for (String known : List.of("b", b.advertisedAddress().toString())) {
                assertThat(run(context, Operation.JOIN, known, null).getBody())
                        .as(known)
                        .containsEntry("contacted", 1);
            }
            try (GossipNode stranger = Gossip.builder()
                    .bind("127.0.0.1", 0)
                    .name("stranger")
                    .encryptionKey(KEY)
                    .start()) {
                String address = stranger.advertisedAddress().toString();
                assertThat(run(context, Operation.JOIN, address, null).getBody())
                        .containsEntry("error", "'" + address + "' is neither a member nor one of gossip.seeds");
                assertThat(stranger.serf().members()).hasSize(1);
            }
        });
    }

    @Test
    void reachabilityListsTheMembersThatConfirmAMessageAndCallsNoHandler() {
        runner.run(context -> {
            awaitBoth(context);
            AtomicBoolean handled = new AtomicBoolean();
            context.getBean(Serf.class).onQuery("reachability", query -> handled.set(true));

            assertThat(run(context, Operation.REACHABILITY, null, null).getBody())
                    .containsEntry("reached", Set.of("a", "b"))
                    .containsEntry("unreached", Set.of());
            assertThat(handled).isFalse();
        });
    }

    @Test
    void theNodeLeavesAndTheApplicationGoesOn() {
        runner.run(context -> {
            assertThat(run(context, Operation.LEAVE, null, null).getStatus()).isEqualTo(200);
            assertThat(context.getBean(Serf.class).state()).isEqualTo(SerfState.LEFT);
            assertThat(run(context, Operation.JOIN, "b", null).getStatus()).isEqualTo(400);
        });
    }

    @Test
    void theStatusOfTheServiceIsSet() {
        runner.run(context -> assertThat(status(context, "DOWN").getBody())
                .containsEntry("error", "this application registers no service"));
        List<String> statuses = new ArrayList<>();
        runner.withBean(ServiceStatus.class, () -> statuses::add)
                .run(context -> assertThat(status(context, "DOWN").getStatus()).isEqualTo(200));
        assertThat(statuses).containsExactly("DOWN");
    }

    @Test
    void theWeightOfTheServiceIsSet() {
        runner.withConfiguration(AutoConfigurations.of(
                        AutoServiceRegistrationAutoConfiguration.class, GossipServiceRegistryAutoConfiguration.class))
                .withPropertyValues("spring.application.name=billing", "gossip.registration.port=8080")
                .run(context -> {
                    GossipOperations operations = context.getBean(GossipOperations.class);
                    assertThat(operations
                                    .post("weight", null, null, null, null, "-1", null, null)
                                    .getBody())
                            .containsEntry("error", "weight is -1, but must be 0 or more");
                    assertThat(operations
                                    .post("weight", null, null, null, null, null, null, null)
                                    .getBody())
                            .containsEntry("error", "'weight' is missing");

                    assertThat(operations
                                    .post("weight", null, null, null, null, "3.0", null, null)
                                    .getStatus())
                            .isEqualTo(200);
                    await().untilAsserted(() -> assertThat(b.catalog().instances("billing"))
                            .extracting(instance -> instance.metadata().get("weight"))
                            .containsExactly("3"));
                });
    }

    private static WebEndpointResponse<Map<String, Object>> status(
            ApplicationContext context, @Nullable String status) {
        return context.getBean(GossipOperations.class).post("status", null, null, status, null, null, null, null);
    }

    /** Runs an operation; pruning is always requested. */
    private static WebEndpointResponse<Map<String, Object>> run(
            ApplicationContext context, Operation operation, @Nullable String node, @Nullable String key) {
        return context.getBean(GossipOperations.class)
                .post(operation.name(), node, "true", null, key, null, null, null);
    }

    private static void awaitBoth(ApplicationContext context) {
        await().atMost(Duration.ofSeconds(10))
                .until(() -> context.getBean(Serf.class).members().size() == 2);
    }
}
