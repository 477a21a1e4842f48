package io.gossip.micrometer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.gossip.Gossip;
import io.gossip.GossipBuilder;
import io.gossip.GossipMemberlist;
import io.gossip.GossipNode;
import io.gossip.Profile;
import io.gossip.memberlist.CompositeDelegate;
import io.gossip.transport.BindFailedException;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.cumulative.CumulativeCounter;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** Meters of nodes on real sockets, used as {@code docs/java.md} says. */
class MicrometerIT {

    private static final Duration SOON = Duration.ofSeconds(60);
    private static final Tags TAGS = Tags.of("node", "n2");

    private final MeterRegistry registry = new SimpleMeterRegistry();

    @Test
    void showTheLifeOfANode() {
        try (GossipNode first = local("n1").start()) {
            try (GossipNode second = local("n2")
                            .seeds(List.of(first.advertisedAddress().toString()))
                            .metrics(new MicrometerMetrics(registry, TAGS))
                            .memberlist(settings -> settings.queueCheckInterval(Duration.ofMillis(100)))
                            .start();
                    MemberGauges gauges = new MemberGauges(second.serf(), registry, TAGS)) {
                await().atMost(Duration.ofSeconds(10)).untilAsserted(() -> {
                    assertThat(gauge("gossip.members", "status", "alive")).isEqualTo(2);
                    assertThat(gauge("gossip.nodes", "state", "alive")).isEqualTo(2);
                    assertThat(registry.get("gossip.probes").timer().count()).isPositive();
                    assertThat(registry.get("gossip.rounds").timer().count()).isPositive();
                    assertThat(registry.get("gossip.pushpulls").timer().count()).isPositive();
                });
                assertThat(registry.get("gossip.packets.sent").summary().totalAmount())
                        .isPositive();
                assertThat(registry.get("gossip.packets.received").summary().totalAmount())
                        .isPositive();
                assertThat(registry.get("gossip.state.sent").summary().totalAmount())
                        .isPositive();
                assertThat(registry.get("gossip.messages.accepted")
                                .tag("type", "alive")
                                .counter()
                                .count())
                        .isGreaterThanOrEqualTo(2);
                assertThat(gauges).isNotNull();
            }
            assertThat(registry.getMeters()).as("after the end").isEmpty();
        }
    }

    @Test
    void metersOfANodeThatFailedToStartCanBeRemoved() {
        try (GossipNode first = local("n1").start()) {
            MicrometerMetrics metrics = new MicrometerMetrics(registry, TAGS);
            GossipBuilder second = local("n2")
                    .bind("127.0.0.1", first.localAddress().getPort())
                    .metrics(metrics);
            assertThatThrownBy(second::start).isInstanceOf(BindFailedException.class);
            metrics.closed();
            assertThat(registry.getMeters()).isEmpty();
        }
    }

    @Test
    void aRegistryThatBlocksStopsNeitherTheStartNorTheAnswersOfANode() {
        BlockingRegistry blocking = new BlockingRegistry();
        GossipBuilder builder = local("n2").metrics(new MicrometerMetrics(blocking, TAGS));
        try (GossipNode node = builder.start();
                GossipMemberlist prober = local("n1").startMemberlist(CompositeDelegate.none())) {
            assertThat(blocking.blocked).succeedsWithin(SOON);
            assertThat(prober.memberlist().ping("n2", node.advertisedAddress())).succeedsWithin(SOON);
            assertThat(blocking.released).isNotDone();

            blocking.released.complete(null);
            await().atMost(SOON)
                    .until(() ->
                            blocking.get("gossip.packets.received").summary().count() > 0);
        }
        assertThat(blocking.getMeters()).isEmpty();
    }

    @Test
    void aRegistryThatBlocksStopsNeitherReconnectingNorClosing() {
        CompletableFuture<Void> released = new CompletableFuture<Void>().completeOnTimeout(null, 30, TimeUnit.SECONDS);
        registry.config().onMeterRemoved(meter -> released.join());
        GossipNode node = local("n2")
                .connected(false)
                .metrics(new MicrometerMetrics(registry, TAGS))
                .start();
        node.connect();
        node.shutdown();
        assertThat(released).isNotDone();

        released.complete(null);
        await().atMost(SOON).until(() -> registry.getMeters().isEmpty());
    }

    /** Its counters block until they are released, or for half a minute. */
    private static final class BlockingRegistry extends SimpleMeterRegistry {

        final CompletableFuture<Void> blocked = new CompletableFuture<>();
        final CompletableFuture<Void> released =
                new CompletableFuture<Void>().completeOnTimeout(null, 30, TimeUnit.SECONDS);

        @Override
        protected Counter newCounter(Meter.Id id) {
            return new CumulativeCounter(id) {
                @Override
                public void increment(double amount) {
                    blocked.complete(null);
                    released.join();
                    super.increment(amount);
                }
            };
        }
    }

    private static GossipBuilder local(String name) {
        return Gossip.builder().name(name).bind("127.0.0.1", 0).profile(Profile.LOCAL);
    }

    private double gauge(String name, String... tags) {
        return registry.get(name).tags(tags).gauge().value();
    }
}
