package io.gossip.spring.boot.actuate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.gossip.Gossip;
import io.gossip.GossipNode;
import io.gossip.memberlist.MemberlistMetrics;
import io.gossip.micrometer.MemberGauges;
import io.gossip.serf.Serf;
import io.gossip.spring.boot.GossipAutoConfiguration;
import io.gossip.spring.boot.GossipBuilderCustomizer;
import io.gossip.spring.boot.event.GossipMemberEvent;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.cumulative.CumulativeCounter;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.micrometer.metrics.autoconfigure.CompositeMeterRegistryAutoConfiguration;
import org.springframework.boot.micrometer.metrics.autoconfigure.MetricsAutoConfiguration;
import org.springframework.boot.micrometer.metrics.autoconfigure.export.simple.SimpleMetricsExportAutoConfiguration;
import org.springframework.boot.test.context.FilteredClassLoader;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ApplicationContext;
import org.springframework.context.event.EventListener;
import org.springframework.context.support.GenericApplicationContext;

class GossipMetricsAutoConfigurationTest {

    private final ApplicationContextRunner withoutRegistry = new ApplicationContextRunner()
            .withConfiguration(
                    AutoConfigurations.of(GossipAutoConfiguration.class, GossipMetricsAutoConfiguration.class))
            .withPropertyValues("gossip.bind-port=0", "gossip.seeds=", "gossip.node-name=a");

    private final ApplicationContextRunner runner = withoutRegistry.withConfiguration(AutoConfigurations.of(
            MetricsAutoConfiguration.class,
            CompositeMeterRegistryAutoConfiguration.class,
            SimpleMetricsExportAutoConfiguration.class));

    @Test
    void registersMetersOfARunningNode() {
        runner.run(context -> {
            MeterRegistry registry = context.getBean(MeterRegistry.class);
            assertThat(gauge(registry, "gossip.members", "status", "alive")).isEqualTo(1);
            assertThat(gauge(registry, "gossip.nodes", "state", "alive")).isEqualTo(1);
            try (GossipNode other = Gossip.builder()
                    .bind("127.0.0.1", 0)
                    .name("other")
                    .seeds(context.getBean(GossipNode.class).advertisedAddress().toString())
                    .start()) {
                assertThat(other.serf().self().name()).isEqualTo("other");
                await().untilAsserted(() -> {
                    assertThat(gauge(registry, "gossip.members", "status", "alive"))
                            .isEqualTo(2);
                    assertThat(registry.get("gossip.packets.sent").summary().totalAmount())
                            .isPositive();
                    assertThat(registry.get("gossip.streams.accepted").counter().count())
                            .isPositive();
                });
            }
        });
    }

    @Test
    void countsEventsThatAreMergedForASlowListener() {
        runner.withUserConfiguration(HangingListener.class).run(context -> {
            for (int i = 0; i < 1100; i++) {
                context.getBean(Serf.class).setTags(Map.of("change", String.valueOf(i)));
            }
            MeterRegistry registry = context.getBean(MeterRegistry.class);
            await().untilAsserted(() -> assertThat(
                            registry.get("gossip.events.folded").counter().count())
                    .isPositive());
        });
    }

    static class HangingListener {

        /** Blocks until the context is closed, which interrupts the thread. */
        @EventListener
        void hang(GossipMemberEvent event) throws InterruptedException {
            new CountDownLatch(1).await();
        }
    }

    @Test
    void removesTheMetersOfAClosedNode() {
        runner.run(context -> {
            MeterRegistry registry = context.getBean(MeterRegistry.class);
            context.getBean(GossipNode.class).close();
            context.getBean(MemberGauges.class).close();
            await().untilAsserted(() -> assertThat(registry.getMeters())
                    .noneMatch(meter -> meter.getId().getName().startsWith("gossip")));
        });
    }

    @Test
    void removesTheMetersIfTheStartFails() {
        MeterRegistry registry = new SimpleMeterRegistry();
        withoutRegistry
                .withBean(MeterRegistry.class, () -> registry, bean -> bean.setDestroyMethodName(""))
                .withBean(SmartInitializingSingleton.class, () -> () -> {
                    assertThat(registry.getMeters()).isNotEmpty();
                    throw new IllegalStateException("thrown on purpose");
                })
                .run(context -> assertThat(context).getFailure().hasMessage("thrown on purpose"));
        assertThat(registry.getMeters()).isEmpty();
    }

    @Test
    void recordsNothingBeforeTheContextHasStartedButLosesNothing() {
        WatchedRegistry registry = new WatchedRegistry();
        registry.released.countDown();
        withoutRegistry
                .withBean(MeterRegistry.class, () -> registry)
                .withUserConfiguration(EarlyChildContext.class)
                .run(context -> {
                    assertThat(context.getBean(EarlyChildContext.class).countedEarly)
                            .isFalse();
                    await().untilAsserted(() -> assertThat(registry.get("gossip.messages.accepted")
                                    .tag("type", "alive")
                                    .counter()
                                    .count())
                            .isPositive());
                });
    }

    @Test
    void holdsBackTheApplicationsOwnMetricsAsWell() {
        WatchedRegistry registry = new WatchedRegistry();
        registry.released.countDown();
        Counter accepted = registry.counter("own.accepted");
        withoutRegistry
                .withBean(MeterRegistry.class, () -> registry)
                .withBean(MemberlistMetrics.class, () -> new MemberlistMetrics() {
                    @Override
                    public void aliveAccepted() {
                        accepted.increment();
                    }
                })
                .withUserConfiguration(EarlyChildContext.class)
                .run(context -> {
                    assertThat(context.getBean(EarlyChildContext.class).countedEarly)
                            .isFalse();
                    await().until(() -> accepted.count() > 0);
                });
    }

    /** Like a bean that calls a service: the load balancer has a child context for each. */
    static class EarlyChildContext {

        final boolean countedEarly;

        EarlyChildContext(Serf running, MeterRegistry registry, ApplicationContext parent) {
            try (GenericApplicationContext child = new GenericApplicationContext(parent)) {
                child.refresh();
            }
            countedEarly = ((WatchedRegistry) registry).counting.getCount() == 0;
        }
    }

    @Test
    void startsAndJoinsWhileAMeterBlocks() {
        WatchedRegistry registry = new WatchedRegistry();
        try (GossipNode other = ownNode(MemberlistMetrics.NONE)) {
            withoutRegistry
                    .withBean(MeterRegistry.class, () -> registry)
                    .withPropertyValues("gossip.seeds=" + other.advertisedAddress(), "gossip.leave-timeout=0s")
                    .run(context -> {
                        await().until(() -> registry.counting.getCount() == 0);
                        context.getBean(Serf.class).setTags(Map.of("still", "working"));
                        await().until(() -> other.serf().members().stream()
                                .anyMatch(member -> member.tags().containsKey("still")));
                        assertThat(registry.gaveUp).isFalse();
                        registry.released.countDown();
                    });
        }
    }

    /** Its counters block until they are released, or for twenty seconds. */
    private static final class WatchedRegistry extends SimpleMeterRegistry {

        final CountDownLatch counting = new CountDownLatch(1);
        final CountDownLatch released = new CountDownLatch(1);
        volatile boolean gaveUp;

        @Override
        protected Counter newCounter(Meter.Id id) {
            return new CumulativeCounter(id) {
                @Override
                public void increment(double amount) {
                    counting.countDown();
                    try {
                        gaveUp = gaveUp || !released.await(20, TimeUnit.SECONDS);
                    } catch (InterruptedException e) {
                        Thread.currentThread().interrupt();
                    }
                    super.increment(amount);
                }
            };
        }
    }

    @Test
    void metersFollowSpringsMetricsProperties() {
        runner.withPropertyValues("management.metrics.enable.gossip=false")
                .run(context -> assertThat(context.getBean(MeterRegistry.class).getMeters())
                        .noneMatch(meter -> meter.getId().getName().startsWith("gossip")));
        runner.withPropertyValues("management.metrics.enable.gossip.rounds=false", "management.metrics.tags.region=eu")
                .run(context -> {
                    MeterRegistry registry = context.getBean(MeterRegistry.class);
                    assertThat(registry.find("gossip.rounds").meter()).isNull();
                    assertThat(gauge(registry, "gossip.nodes", "state", "alive", "region", "eu"))
                            .isEqualTo(1);
                });
    }

    @Test
    void hasNoMetersWithoutARegistryANodeOrMicrometer() {
        withoutRegistry.run(context ->
                assertThat(context).hasSingleBean(GossipNode.class).doesNotHaveBean(MemberlistMetrics.class));
        runner.withPropertyValues("gossip.enabled=false")
                .run(context -> assertThat(context)
                        .hasSingleBean(MeterRegistry.class)
                        .doesNotHaveBean(MemberlistMetrics.class)
                        .doesNotHaveBean(MemberGauges.class));
        withoutRegistry
                .withClassLoader(new FilteredClassLoader("io.micrometer"))
                .run(context -> assertThat(context).hasNotFailed().hasSingleBean(GossipNode.class));
    }

    @Test
    void metricsOfTheApplicationReplaceTheDefault() {
        AtomicInteger announcements = new AtomicInteger();
        MemberlistMetrics own = new MemberlistMetrics() {
            @Override
            public void aliveAccepted() {
                announcements.incrementAndGet();
            }
        };
        runner.withBean(MemberlistMetrics.class, () -> own).run(context -> {
            assertThat(context).doesNotHaveBean("gossipMetrics");
            assertThat(announcements).hasPositiveValue();
            assertThat(context.getBean(MeterRegistry.class).find("gossip.nodes").meter())
                    .isNull();
        });
    }

    @Test
    void aCustomizerOverridesTheMetrics() {
        AtomicInteger announcements = new AtomicInteger();
        runner.withBean(
                        GossipBuilderCustomizer.class,
                        () -> builder -> builder.metrics(new MemberlistMetrics() {
                            @Override
                            public void aliveAccepted() {
                                announcements.incrementAndGet();
                            }
                        }))
                .run(context -> assertThat(announcements).hasPositiveValue());
    }

    @Test
    void aNodeOfTheApplicationHasMetersIfItUsesTheBean() {
        runner.withBean("mine", GossipNode.class, () -> ownNode(MemberlistMetrics.NONE))
                .run(context -> {
                    MeterRegistry registry = context.getBean(MeterRegistry.class);
                    assertThat(gauge(registry, "gossip.members", "status", "alive"))
                            .isEqualTo(1);
                    assertThat(registry.find("gossip.nodes").meter())
                            .as("the node does not use the metrics bean")
                            .isNull();
                    try (GossipNode asking = ownNode(context.getBean(MemberlistMetrics.class))) {
                        assertThat(asking.serf().members()).hasSize(1);
                        await().until(() -> gauge(registry, "gossip.nodes", "state", "alive") == 1);
                    }
                });
    }

    private static GossipNode ownNode(MemberlistMetrics metrics) {
        return Gossip.builder()
                .bind("127.0.0.1", 0)
                .name("mine")
                .metrics(metrics)
                .start();
    }

    private static double gauge(MeterRegistry registry, String name, String... tags) {
        return registry.get(name).tags(tags).gauge().value();
    }
}
