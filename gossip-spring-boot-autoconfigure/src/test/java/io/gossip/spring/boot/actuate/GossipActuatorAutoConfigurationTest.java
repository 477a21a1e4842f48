package io.gossip.spring.boot.actuate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.gossip.Gossip;
import io.gossip.GossipNode;
import io.gossip.Profile;
import io.gossip.discovery.ServiceTags;
import io.gossip.memberlist.Refinement;
import io.gossip.runtime.netty.NettyEventLoops;
import io.gossip.serf.Cause;
import io.gossip.serf.Member;
import io.gossip.serf.MemberStatus;
import io.gossip.spring.boot.GossipAutoConfiguration;
import io.gossip.spring.boot.GossipBuilderCustomizer;
import io.gossip.spring.boot.actuate.GossipEndpoint.InstanceDescriptor;
import io.gossip.spring.boot.actuate.GossipEndpoint.MemberDescriptor;
import io.gossip.spring.boot.event.GossipMemberFailedEvent;
import io.gossip.wire.Address;
import io.gossip.wire.Versions;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.aot.hint.RuntimeHints;
import org.springframework.aot.hint.predicate.RuntimeHintsPredicates;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.convert.ApplicationConversionService;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.boot.health.contributor.Status;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.PayloadApplicationEvent;
import tools.jackson.databind.json.JsonMapper;

class GossipActuatorAutoConfigurationTest {

    private final ApplicationContextRunner runner = new ApplicationContextRunner()
            .withInitializer(
                    context -> context.getEnvironment().setConversionService(new ApplicationConversionService()))
            .withConfiguration(AutoConfigurations.of(
                    GossipAutoConfiguration.class,
                    GossipHealthContributorAutoConfiguration.class,
                    GossipEndpointAutoConfiguration.class))
            .withPropertyValues("gossip.bind-port=0", "gossip.seeds=", "gossip.node-name=a", "gossip.tags.team=red");

    @Test
    void aRunningNodeIsUp() {
        runner.run(context -> {
            Health health = context.getBean("gossipHealthContributor", HealthIndicator.class)
                    .health();
            assertThat(health.getStatus()).isEqualTo(Status.UP);
            assertThat(health.getDetails())
                    .containsEntry("node", "a")
                    .containsEntry(
                            "address",
                            context.getBean(GossipNode.class)
                                    .advertisedAddress()
                                    .toString())
                    .containsEntry("alive", 1L)
                    .containsEntry("failed", 0L)
                    .containsEntry("healthScore", 0);
        });
    }

    @Test
    void aNodeIsOutOfServiceAfterItsLeaveAndDownOnceClosed() {
        runner.run(context -> {
            HealthIndicator indicator = context.getBean("gossipHealthContributor", HealthIndicator.class);
            GossipNode node = context.getBean(GossipNode.class);

            node.leave().get();
            assertThat(indicator.health().getStatus()).isEqualTo(Status.OUT_OF_SERVICE);

            node.close();
            assertThat(indicator.health().getStatus()).isEqualTo(Status.DOWN);
        });
    }

    @Test
    void aNodeWithoutAnEventLoopIsDownWithTheReason() {
        NettyEventLoops loops = new NettyEventLoops("mortal", 1);
        runner.withBean(GossipBuilderCustomizer.class, () -> builder -> builder.eventLoops(loops))
                .run(context -> {
                    HealthIndicator indicator = context.getBean("gossipHealthContributor", HealthIndicator.class);
                    assertThat(indicator.health().getStatus()).isEqualTo(Status.UP);

                    loops.close();
                    Health health = indicator.health();
                    assertThat(health.getStatus()).isEqualTo(Status.DOWN);
                    assertThat(health.getDetails().get("error"))
                            .asString()
                            .startsWith("java.lang.IllegalStateException: the event loop has ended");
                });
    }

    @Test
    void anIsolatedNodeReportsItAndIsDownIfConfigured() {
        ApplicationContextRunner isolated = runner.withPropertyValues(
                        "gossip.bind-address=127.0.0.1", "gossip.seeds=seed.invalid")
                .withBean(
                        GossipBuilderCustomizer.class,
                        () -> builder ->
                                builder.memberlist(settings -> settings.rejoinInitialBackoff(Duration.ofMillis(10))
                                        .rejoinMaxBackoff(Duration.ofMillis(20))));
        isolated.run(context -> {
            HealthIndicator indicator = context.getBean("gossipHealthContributor", HealthIndicator.class);
            await().untilAsserted(() -> assertThat(indicator.health().getDetails())
                    .extractingByKey("isolated")
                    .asString()
                    .contains("seed.invalid"));
            assertThat(indicator.health().getStatus()).isEqualTo(Status.UP);
        });
        isolated.withPropertyValues("management.health.gossip.down-when-isolated=true")
                .run(context -> {
                    HealthIndicator indicator = context.getBean("gossipHealthContributor", HealthIndicator.class);
                    await().until(() -> indicator.health().getStatus().equals(Status.DOWN));
                    assertThat(indicator.health().getDetails()).containsKey("isolated");
                });
    }

    @Test
    @Tag("slow")
    void aNodeThatIsProbablyCutOffReportsItAndStaysUp() {
        // Without refused connections, stopped neighbours look like silent ones.
        GossipBuilderCustomizer onlySilence =
                builder -> builder.memberlist(settings -> settings.without(Refinement.REFUSAL));
        runner.withPropertyValues("gossip.profile=local")
                .withBean(GossipBuilderCustomizer.class, () -> onlySilence)
                .run(context -> {
                    GossipNode node = context.getBean(GossipNode.class);
                    HealthIndicator indicator = context.getBean("gossipHealthContributor", HealthIndicator.class);
                    try (GossipNode b = neighbour(node, "b");
                            GossipNode c = neighbour(node, "c")) {
                        await().untilAsserted(() ->
                                assertThat(indicator.health().getDetails()).containsEntry("alive", 3L));
                        b.serf().shutdown();
                        c.serf().shutdown();
                        await().atMost(Duration.ofSeconds(30))
                                .untilAsserted(
                                        () -> assertThat(indicator.health().getDetails())
                                                .containsEntry("cutOffFrom", 2L)
                                                .containsEntry("suspected", 0L)
                                                .containsEntry("failed", 2L));
                        assertThat(indicator.health().getStatus()).isEqualTo(Status.UP);
                        assertThat(new GossipHealthIndicator(node, true)
                                        .health()
                                        .getStatus())
                                .as("the other members may really have failed, so this node must keep serving")
                                .isEqualTo(Status.UP);
                    }
                });
    }

    @Test
    @Tag("slow")
    void aNodeWhoseNameAnotherOneHasIsOutOfService() {
        try (GossipNode member = Gossip.builder()
                        .bind("127.0.0.1", 0)
                        .name("member")
                        .profile(Profile.LOCAL)
                        .start();
                GossipNode twin = neighbour(member, "a")) {
            await().until(() -> member.serf().members().size() == 2);
            runner.withPropertyValues("gossip.profile=local", "gossip.seeds=" + member.advertisedAddress())
                    .run(context -> {
                        HealthIndicator indicator = context.getBean("gossipHealthContributor", HealthIndicator.class);
                        await().atMost(Duration.ofSeconds(20))
                                .until(() -> indicator.health().getStatus().equals(Status.OUT_OF_SERVICE));
                        assertThat(indicator.health().getDetails())
                                .extractingByKey("nameConflict")
                                .asString()
                                .contains("'a'", twin.advertisedAddress().toString());
                    });
        }
    }

    private static GossipNode neighbour(GossipNode node, String name) {
        return Gossip.builder()
                .bind("127.0.0.1", 0)
                .name(name)
                .profile(Profile.LOCAL)
                .seeds(node.advertisedAddress().toString())
                .memberlist(settings -> settings.without(Refinement.REFUSAL))
                .start();
    }

    @Test
    void healthCanBeDisabled() {
        runner.withPropertyValues("management.health.gossip.enabled=false")
                .run(context -> assertThat(context).doesNotHaveBean("gossipHealthContributor"));
    }

    @Test
    void theEndpointExistsOnceItIsExposed() {
        runner.run(context -> assertThat(context).doesNotHaveBean(GossipEndpoint.class));
        runner.withPropertyValues("management.endpoints.web.exposure.include=gossip")
                .run(context -> assertThat(context).hasSingleBean(GossipEndpoint.class));
        runner.withPropertyValues(
                        "management.endpoints.web.exposure.include=gossip", "management.endpoint.gossip.access=none")
                .run(context -> assertThat(context).doesNotHaveBean(GossipEndpoint.class));
    }

    @Test
    void thePageExistsOnceItIsExposedEvenWithoutTheEndpoint() {
        runner.withPropertyValues("management.endpoints.web.exposure.include=gossip")
                .run(context -> assertThat(context).doesNotHaveBean(GossipPageEndpoint.class));
        runner.withPropertyValues("management.endpoints.web.exposure.include=gossippage")
                .run(context -> assertThat(context)
                        .hasSingleBean(GossipPageEndpoint.class)
                        .doesNotHaveBean(GossipEndpoint.class));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            true  | *          | endpoint.gossip.access=read-only
            false | *          | endpoint.gossip.access=none
            false | gossippage | endpoint.gossip.access=none
            false | *          | endpoint.gossip.enabled=false
            false | *          | endpoints.access.default=none
            false | *          | endpoints.enabled-by-default=false
            false | *          | endpoints.access.default=none endpoint.gossip.access=read-only
            false | *          | endpoints.access.max-permitted=none endpoint.gossippage.access=read-only
            false | *          | endpoint.gossip.access=none endpoint.gossippage.access=none
            true  | *          | endpoint.gossip.access=none endpoint.gossippage.access=read-only
            true  | gossippage | endpoints.access.default=none endpoint.gossippage.access=read-only
            true  | gossippage | endpoints.enabled-by-default=false endpoint.gossippage.enabled=true
            false | *          | endpoints.web.exposure.exclude=env,gossip
            true  | *          | endpoints.web.exposure.exclude=env
            true  | gossippage | endpoints.web.exposure.exclude=gossip
            """)
    void whatSwitchesTheEndpointOffAlsoSwitchesThePageOffUnlessItIsAskedForByName(
            boolean served, String exposed, String settings) {
        runner.withPropertyValues(("management." + settings.replace(" ", " management.")).split(" "))
                .withPropertyValues("management.endpoints.web.exposure.include=" + exposed)
                .run(context ->
                        assertThat(context.containsBean("gossipPageEndpoint")).isEqualTo(served));
    }

    @Test
    void theEndpointShowsTheClusterAsThisNodeSeesIt() {
        runner.withPropertyValues(
                        "management.endpoints.web.exposure.include=gossip",
                        "gossip.label=blue",
                        "gossip.encryption.key=MDEyMzQ1Njc4OWFiY2RlZg==")
                .run(context -> {
                    GossipEndpoint endpoint = context.getBean(GossipEndpoint.class);
                    GossipNode node = context.getBean(GossipNode.class);
                    String member = """
                        {"name":"a","address":"%s","state":"alive","incarnation":%d,"tags":{"team":"red"},"suspected":false,\
                        "since":"%s","reason":"joined","reportedBy":[],"roundTripMillis":null,"versions":"2/5"}\
                        """.formatted(
                                    node.advertisedAddress(),
                                    node.serf().self().incarnation(),
                                    node.serf().self().cause().since());

                    // A busy machine raises the health score.
                    assertThat(JsonMapper.shared()
                                    .writeValueAsString(endpoint.cluster())
                                    .replaceFirst("Score\":\\d", "Score\":0"))
                            .isEqualTo("""
                                {"self":{"name":"a","state":"alive","encrypted":true,"healthScore":0,"rejectedInputs":0,"probeFailureRate":0.0,"label":"blue",\
                                "keys":["9f9f5111f7b27a78"],"tagBytes":11,"maxTagBytes":512,\
                                "queues":{"members":1,"intents":0,"queries":0,"events":0},"isolated":null,"nameConflict":null,"warnings":[],"commit":%s},\
                                "members":[%s],"services":{},\
                                "history":[{"time":"%s","member":"a","text":"a at %s joined"}],"avoided":[],"sources":{}}\
                                """.formatted(
                                            JsonMapper.shared().writeValueAsString(StarterBuild.COMMIT),
                                            member,
                                            node.serf().self().cause().since(),
                                            node.advertisedAddress()));
                    assertThat(JsonMapper.shared().writeValueAsString(endpoint.member("a")))
                            .isEqualTo(member);
                    assertThat(endpoint.member("unknown")).isNull();
                    assertThat(endpoint.cluster().members().get(0).tags()).isEqualTo(Map.of("team", "red"));
                });
    }

    @Test
    void theEndpointListsTheInstancesOfEachService() {
        Member billing = member("b", MemberStatus.FAILED, Map.of("service", "billing", "port", "8080", "zone", "eu-1"));
        assertThat(GossipEndpoint.services(
                        List.of(
                                member(
                                        "a",
                                        MemberStatus.ALIVE,
                                        Map.of("service", "shop", "port", "443", "secure", "true")),
                                billing,
                                member("c", MemberStatus.LEFT, Map.of("service", "billing", "port", "8080"))),
                        ServiceTags::fromMember))
                .isEqualTo(Map.of(
                        "shop",
                        List.of(new InstanceDescriptor("a", "a", "https://10.0.0.1:443", null, "up", Map.of())),
                        "billing",
                        List.of(new InstanceDescriptor(
                                "b", "b", "http://10.0.0.1:8080", "eu-1", "failed", Map.of("zone", "eu-1")))));
    }

    @Test
    void aNativeImageContainsTheClusterPage() {
        RuntimeHints hints = new RuntimeHints();
        new GossipEndpointAutoConfiguration.PageHints()
                .registerHints(hints, getClass().getClassLoader());
        for (String file : List.of("page.html", "page.js", "page.css")) {
            assertThat(RuntimeHintsPredicates.resource().forResource("io/gossip/spring/boot/actuate/" + file))
                    .accepts(hints);
        }
        assertThat(RuntimeHintsPredicates.reflection().onMethodInvocation(PageState.StateDescriptor.class, "cluster"))
                .accepts(hints);
    }

    private static Member member(String name, MemberStatus status, Map<String, String> tags) {
        return new Member(
                name,
                Address.of(new InetSocketAddress("10.0.0.1", 7946)),
                tags,
                status,
                new Versions(1, 5, 2, 2, 5, 5),
                1);
    }

    @Test
    @Tag("slow")
    void theEndpointAndTheEventTellWhyAMemberFailed() {
        List<Cause> failures = new CopyOnWriteArrayList<>();
        runner.withPropertyValues("gossip.profile=local", "management.endpoints.web.exposure.include=gossip")
                .withInitializer(context -> context.addApplicationListener(event -> {
                    if (event instanceof PayloadApplicationEvent<?> published
                            && published.getPayload() instanceof GossipMemberFailedEvent failed) {
                        failures.add(failed.member().cause());
                    }
                }))
                .run(context -> {
                    GossipNode node = context.getBean(GossipNode.class);
                    GossipEndpoint endpoint = context.getBean(GossipEndpoint.class);
                    try (GossipNode b = neighbour(node, "b");
                            GossipNode c = neighbour(node, "c")) {
                        await().until(() -> node.serf().members().size() == 3
                                && c.serf().members().size() == 3);
                        b.serf().shutdown();
                        await().atMost(Duration.ofSeconds(30)).until(() -> !failures.isEmpty());

                        Cause cause = failures.get(0);
                        assertThat(cause.reportedBy()).isNotEmpty().isSubsetOf("a", "c");
                        MemberDescriptor failed = endpoint.member("b");
                        assertThat(failed).isNotNull();
                        assertThat(failed.state()).isEqualTo("failed");
                        assertThat(failed.since()).isEqualTo(cause.since());
                        assertThat(failed.reason()).isIn("silent", "refused");
                        assertThat(failed.reportedBy()).isEqualTo(cause.reportedBy());
                        assertThat(endpoint.cluster().history().get(0).text())
                                .startsWith("b at " + failed.address() + " failed: ")
                                .contains(
                                        "no answer for ",
                                        ", reported by " + cause.reportedBy().get(0));
                    }
                });
    }
}
