package io.gossip.spring.boot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.gossip.Gossip;
import io.gossip.GossipNode;
import io.gossip.discovery.ServiceCatalog;
import io.gossip.serf.MemberStatus;
import io.gossip.serf.Serf;
import io.gossip.serf.SerfConfig;
import io.gossip.serf.SerfState;
import io.gossip.spring.boot.event.GossipEventPublisher;
import io.gossip.spring.boot.event.GossipMemberJoinedEvent;
import io.gossip.transport.AddressLookup;
import io.gossip.transport.TransportFactory;
import io.gossip.transport.netty.NettyTransport;
import io.gossip.transport.netty.NettyTransportConfig;
import io.gossip.wire.CodecFactory;
import io.gossip.wire.Compressor;
import io.gossip.wire.MsgpackCodec;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.beans.factory.support.BeanDefinitionRegistry;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.context.metrics.buffering.BufferingApplicationStartup;
import org.springframework.boot.test.context.FilteredClassLoader;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.cloud.commons.util.InetUtils;
import org.springframework.cloud.commons.util.InetUtilsProperties;
import org.springframework.context.ApplicationContext;
import org.springframework.context.PayloadApplicationEvent;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.context.event.EventListener;
import org.springframework.context.support.DefaultLifecycleProcessor;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.core.SpringProperties;

class GossipAutoConfigurationTest {

    private final ApplicationContextRunner runner = new ApplicationContextRunner()
            .withConfiguration(AutoConfigurations.of(GossipAutoConfiguration.class))
            .withPropertyValues("gossip.bind-port=0", "gossip.node-name=a", "gossip.seeds=");

    @AfterEach
    void forgetTheCheckpoint() {
        SpringProperties.setProperty(DefaultLifecycleProcessor.CHECKPOINT_PROPERTY_NAME, null);
    }

    @Test
    void startsANodeOnLoopback() {
        runner.run(context -> {
            GossipNode node = context.getBean(GossipNode.class);
            assertThat(node.localAddress().getAddress().isLoopbackAddress()).isTrue();
            assertThat(node.localAddress().getPort()).isPositive();
            assertThat(node.serf().state()).isEqualTo(SerfState.ALIVE);
            assertThat(context.getBean(Serf.class)).isSameAs(node.serf());
            assertThat(context.getBean(ServiceCatalog.class)).isSameAs(node.catalog());
        });
    }

    @Test
    void theStartOfTheNodeIsAStartupStep() {
        BufferingApplicationStartup startup = new BufferingApplicationStartup(1_000);
        runner.withInitializer(context -> context.setApplicationStartup(startup))
                .run(context -> assertThat(startup.getBufferedTimeline().getEvents())
                        .extracting(event -> event.getStartupStep().getName())
                        .contains("gossip.node.start"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "\"true\"", "'on'", "TRUE"})
    void startsTheNodeIfTheSwitchIsEmptyOrOnInAnySpelling(String value) {
        runner.withPropertyValues("gossip.enabled=" + value)
                .run(context -> assertThat(context).hasSingleBean(GossipNode.class));
    }

    @ParameterizedTest
    @ValueSource(strings = {"false", "\"false\"", "off"})
    void startsNoNodeIfDisabled(String value) {
        runner.withPropertyValues("gossip.enabled=" + value)
                .run(context ->
                        assertThat(context).doesNotHaveBean(GossipNode.class).doesNotHaveBean(GossipProperties.class));
    }

    @Test
    void startsNoNodeWithoutTheCore() {
        runner.withClassLoader(new FilteredClassLoader(Gossip.class))
                .run(context -> assertThat(context).doesNotHaveBean(GossipProperties.class));
    }

    @Test
    void configuresNameTagsAndZone() {
        runner.withPropertyValues("gossip.node-name=billing-1", "gossip.tags.team=red", "gossip.zone=a")
                .run(context -> {
                    Serf serf = context.getBean(Serf.class);
                    assertThat(serf.self().name()).isEqualTo("billing-1");
                    assertThat(serf.self().tags()).containsExactly(Map.entry("team", "red"), Map.entry("zone", "a"));
                });
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void configuresWhetherToKeepInstancesWhenCutOff(boolean keeps) {
        AtomicReference<SerfConfig> adjusted = new AtomicReference<>();
        runner.withPropertyValues("gossip.keep-instances-when-cut-off=" + keeps)
                .withBean(
                        GossipBuilderCustomizer.class,
                        () -> builder -> builder.serf(serf -> {
                            adjusted.set(serf.build());
                            return serf;
                        }))
                .run(context -> assertThat(adjusted.get().keepWhenCutOff()).isEqualTo(keeps));
    }

    @Test
    void leavesAndClosesTheNodeWithTheContext() {
        Serf[] serf = new Serf[1];
        runner.run(context -> serf[0] = context.getBean(Serf.class));
        assertThat(serf[0].state()).isEqualTo(SerfState.SHUTDOWN);
    }

    @Test
    void theLeaveTimeoutBoundsTheWholeShutdown() {
        runner.withBean(
                        GossipBuilderCustomizer.class,
                        () -> builder -> builder.serf(serf -> serf.leavePropagateDelay(Duration.ofSeconds(10))))
                .withPropertyValues("gossip.leave-timeout=100ms")
                .run(context -> {
                    GossipNode node = context.getBean(GossipNode.class);
                    try (GossipNode other = Gossip.builder()
                            .bind("127.0.0.1", 0)
                            .name("other")
                            .seeds(node.advertisedAddress().toString())
                            .start()) {
                        await().until(() -> node.serf().members().size() == 2);
                        long closing = System.nanoTime();
                        context.getSourceApplicationContext().close();
                        assertThat(Duration.ofNanos(System.nanoTime() - closing))
                                .isLessThan(Duration.ofSeconds(4));
                        assertThat(node.serf().state()).isEqualTo(SerfState.SHUTDOWN);
                        await().untilAsserted(() ->
                                assertThat(statusOf("a", other)).isIn(MemberStatus.LEAVING, MemberStatus.LEFT));
                    }
                });
    }

    @Test
    void leavesIfTheStartFailsBeforeTheLifecycleBegins() {
        try (GossipNode other =
                Gossip.builder().bind("127.0.0.1", 0).name("other").start()) {
            runner.withUserConfiguration(FailsWhenTheNodeHasJoined.class)
                    .withPropertyValues("gossip.seeds=" + other.advertisedAddress())
                    .run(context -> assertThat(context).hasFailed());

            await().untilAsserted(() -> assertThat(statusOf("a", other)).isEqualTo(MemberStatus.LEFT));
        }
    }

    /** Feign and the load balancer close their child contexts like this. */
    @Test
    void aFailedStartWithAChildContextLogsNoOtherFailure() {
        assertThat(warningsOfTheChild(runner)).isEmpty();
        assertThat(warningsOfTheChild(runner.withInitializer(context -> context.addBeanFactoryPostProcessor(
                        beans -> ((BeanDefinitionRegistry) beans).removeBeanDefinition("gossipListensOnceCreated")))))
                .as("without the remedy")
                .contains("gossipNodeLifecycle");
    }

    private static String warningsOfTheChild(ApplicationContextRunner application) {
        return LoggedWarnings.of(
                GenericApplicationContext.class,
                () -> application
                        .withUserConfiguration(FailsWithAChildContext.class)
                        .run(context -> assertThat(context).getFailure().hasRootCauseMessage("the real cause")));
    }

    @Configuration(proxyBeanMethods = false)
    static class FailsWithAChildContext {

        @Bean
        DisposableBean clients(ApplicationContext parent) {
            GenericApplicationContext child = new GenericApplicationContext(parent);
            child.refresh();
            return child::close;
        }

        @Bean
        Object failing(DisposableBean clients) {
            throw new IllegalStateException("the real cause");
        }
    }

    @Test
    void leavesBeforeOtherListenersLearnThatTheContextCloses() {
        AtomicReference<SerfState> seen = new AtomicReference<>();
        runner.run(context -> {
            Serf serf = context.getBean(Serf.class);
            context.addApplicationListener(event -> {
                if (event instanceof ContextClosedEvent) {
                    seen.set(serf.state());
                }
            });
        });

        assertThat(seen).hasValue(SerfState.LEFT);
    }

    @Test
    void connectsTheNodeAfterACheckpointOnRefresh() {
        new DefaultLifecycleProcessor(); // loads the class before the property is set, so it takes no checkpoint
        SpringProperties.setProperty(DefaultLifecycleProcessor.CHECKPOINT_PROPERTY_NAME, "onRefresh");
        try (GossipNode other =
                Gossip.builder().bind("127.0.0.1", 0).name("other").start()) {
            runner.withUserConfiguration(Early.class)
                    .withPropertyValues("gossip.seeds=" + other.advertisedAddress(), "gossip.zone=x")
                    .run(context -> {
                        assertThat(context.getBean(Early.class).connected).isFalse();
                        assertThat(context.getBean(Early.class).tags).isEqualTo(Map.of("zone", "x"));
                        assertThat(context.getBean(GossipNode.class).isConnected())
                                .isTrue();
                        await().until(() -> other.serf().members().size() == 2);
                        assertThat(other.serf().member("a").orElseThrow().tags())
                                .isEqualTo(Map.of("zone", "x", "early", "true"));
                    });
        }
    }

    @Test
    void disconnectsWhileTheContextIsStopped() {
        try (GossipNode other =
                Gossip.builder().bind("127.0.0.1", 0).name("other").start()) {
            runner.withPropertyValues("gossip.seeds=" + other.advertisedAddress())
                    .run(context -> {
                        GossipNode node = context.getBean(GossipNode.class);
                        await().until(() -> other.serf().members().size() == 2);

                        context.getSourceApplicationContext().stop();
                        assertThat(node.isConnected()).isFalse();
                        assertThat(statusOf("a", other)).isEqualTo(MemberStatus.LEFT);

                        context.getSourceApplicationContext().start();
                        assertThat(node.isConnected()).isTrue();
                        await().until(() -> statusOf("a", other) == MemberStatus.ALIVE);
                    });
        }
    }

    @Test
    void keepsANodeDefinedByTheApplication() {
        runner.withUserConfiguration(OwnNode.class).run(context -> {
            assertThat(context).hasSingleBean(GossipNode.class).hasBean("myNode");
            assertThat(context.getBean(Serf.class).self().name()).isEqualTo("mine");
        });
    }

    @Test
    void aNodeOfTheApplicationPublishesItsEventsThroughTheInjectedPublisher() {
        List<String> joined = new CopyOnWriteArrayList<>();
        runner.withUserConfiguration(OwnNode.class)
                .withInitializer(context -> context.addApplicationListener(event -> {
                    if (event instanceof PayloadApplicationEvent<?> payload
                            && payload.getPayload() instanceof GossipMemberJoinedEvent join) {
                        joined.add(join.member().name());
                    }
                }))
                .run(context -> await().until(() -> joined.contains("mine")));
    }

    /** Spring Cloud Function would take it for a function of the application. */
    @Test
    void thePublisherIsFoundByItsClassAndItsNameButNeverAsAConsumer() {
        runner.run(context -> {
            assertThat(context.getBeanNamesForType(Consumer.class)).isEmpty();
            assertThat(context.getBean(GossipEventPublisher.class))
                    .isSameAs(context.getBean("gossipEventPublisher"))
                    .matches(GossipEventPublisher::isRunning);
        });
    }

    @Test
    void aCustomizerOverridesProperties() {
        runner.withBean(GossipBuilderCustomizer.class, () -> builder -> builder.name("customized"))
                .withPropertyValues("gossip.node-name=billing-1")
                .run(context ->
                        assertThat(context.getBean(Serf.class).self().name()).isEqualTo("customized"));
    }

    @Test
    void usesTheExtensionsDefinedByTheApplication() {
        Set<String> used = ConcurrentHashMap.newKeySet();
        runner.withPropertyValues("gossip.seeds=nodes", "gossip.bind-address=127.0.0.1")
                .withBean(AddressLookup.class, () -> (host, port) -> {
                    used.add("resolver of " + host);
                    return List.of(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
                })
                .withBean(CodecFactory.class, () -> limits -> {
                    used.add("codec");
                    return new MsgpackCodec(limits);
                })
                .withBean(Compressor.class, () -> {
                    used.add("compressor");
                    return Compressor.named("deflate");
                })
                .withBean(TransportFactory.class, () -> (loop, address) -> {
                    used.add("transport");
                    return NettyTransport.bind(loop, address, NettyTransportConfig.defaults());
                })
                .run(context -> await().untilAsserted(() -> assertThat(used)
                        .containsExactlyInAnyOrder("resolver of nodes", "codec", "compressor", "transport")));
    }

    @Test
    void advertisesTheConfiguredAddress() {
        runner.withPropertyValues("gossip.advertise-address=127.0.0.5", "gossip.advertise-port=7999")
                .run(context -> assertThat(context.getBean(GossipNode.class).advertisedAddress())
                        .hasToString("127.0.0.5:7999"));
    }

    @Test
    void acceptsIpv6AddressesWithAndWithoutBrackets() {
        for (String address : List.of("::1", "[::1]")) {
            runner.withPropertyValues("gossip.advertise-address=" + address, "gossip.advertise-port=7999")
                    .run(context -> assertThat(context.getBean(GossipNode.class).advertisedAddress())
                            .hasToString("[0:0:0:0:0:0:0:1]:7999"));
        }
    }

    @Test
    void advertisesTheAddressChosenByConfiguredInetUtils() throws Exception {
        InetAddress chosen = InetAddress.getByName("10.1.2.3");
        ApplicationContextRunner everywhere = runner.withPropertyValues("gossip.bind-address=0.0.0.0", "gossip.seeds=")
                .withBean(InetUtils.class, () -> new InetUtils(new InetUtilsProperties()) {
                    @Override
                    public InetAddress findFirstNonLoopbackAddress() {
                        return chosen;
                    }
                });

        everywhere
                .withPropertyValues("spring.cloud.inetutils.preferred-networks=10.1")
                .run(context -> assertThat(advertised(context)).isEqualTo(chosen));
        everywhere
                .withPropertyValues(
                        "spring.cloud.inetutils.preferred-networks=10.1", "gossip.advertise-address=10.9.9.9")
                .run(context -> assertThat(advertised(context)).isEqualTo(InetAddress.getByName("10.9.9.9")));
        runner.withPropertyValues("spring.cloud.inetutils.preferred-networks=10.1")
                .run(context ->
                        assertThat(advertised(context).isLoopbackAddress()).isTrue());
    }

    @Test
    void publishesAnEventForTheFirstMember() {
        runner.withUserConfiguration(Listener.class)
                .withPropertyValues("gossip.node-name=billing-1")
                .run(context -> await().untilAsserted(() ->
                        assertThat(context.getBean(Listener.class).joined).containsExactly("billing-1")));
    }

    private static MemberStatus statusOf(String name, GossipNode seenBy) {
        return seenBy.serf().member(name).orElseThrow().status();
    }

    private static InetAddress advertised(ApplicationContext context) {
        return context.getBean(GossipNode.class)
                .advertisedAddress()
                .socketAddress()
                .getAddress();
    }

    @Configuration(proxyBeanMethods = false)
    static class OwnNode {

        @Bean(destroyMethod = "close")
        GossipNode myNode(GossipEventPublisher events) {
            return Gossip.builder()
                    .bind("127.0.0.1", 0)
                    .name("mine")
                    .onEvent(events)
                    .start();
        }
    }

    @Configuration(proxyBeanMethods = false)
    static class FailsWhenTheNodeHasJoined {

        @Bean
        Object failing(GossipNode node) {
            await().until(() -> node.serf().members().size() == 2);
            throw new IllegalStateException("on purpose");
        }
    }

    /** Uses the node while beans are created. */
    static class Early {
        final boolean connected;
        final Map<String, String> tags;

        Early(GossipNode node) {
            connected = node.isConnected();
            tags = node.serf().self().tags();
            node.serf().changeTags(Map.of("early", "true"), Set.of()).join();
        }
    }

    static class Listener {
        final List<String> joined = new CopyOnWriteArrayList<>();

        @EventListener
        void joined(GossipMemberJoinedEvent event) {
            joined.add(event.member().name());
        }
    }
}
