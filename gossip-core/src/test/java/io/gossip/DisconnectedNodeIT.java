package io.gossip;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.gossip.interop.Loopback;
import io.gossip.memberlist.Environment;
import io.gossip.micrometer.MicrometerMetrics;
import io.gossip.runtime.ExecutorEventLoop;
import io.gossip.runtime.OrderedDispatcher;
import io.gossip.runtime.Subscription;
import io.gossip.serf.MemberEvent;
import io.gossip.serf.MemberStatus;
import io.gossip.serf.SerfEvent;
import io.gossip.serf.SerfState;
import io.gossip.transport.BindFailedException;
import io.gossip.transport.internal.Disconnected;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Nodes without sockets, which get them later or never. */
class DisconnectedNodeIT {

    private static final Map<String, String> BILLING = Map.of("service", "billing", "port", "8080");

    private final int port = Loopback.freePort();
    private final List<String> events = new CopyOnWriteArrayList<>();
    private GossipNode cluster;
    private GossipNode node;

    @BeforeEach
    void start() {
        cluster = Gossip.builder().name("cluster").bind("127.0.0.1", 0).start();
        node = Gossip.builder()
                .bind("127.0.0.1", port)
                .seeds(cluster.advertisedAddress().toString())
                .onEvent(event -> events.add(text(event)))
                .connected(false)
                .start();
    }

    @AfterEach
    void close() {
        node.close();
        cluster.close();
    }

    @Test
    void worksAloneAndBindsNothing() {
        assertThat(node.isConnected()).isFalse();
        assertThat(node.localAddress().getPort()).isEqualTo(port);
        node.serf().setTags(BILLING).join();
        assertThat(node.catalog().instances("billing")).singleElement().satisfies(instance -> {
            assertThat(instance.host()).isEqualTo("127.0.0.1");
            assertThat(instance.member()).isEqualTo(node.serf().self().name());
        });
        assertThat(node.serf()
                        .join(List.of(cluster.advertisedAddress().toString()))
                        .join()
                        .contacted())
                .isZero();
        String name = node.serf().self().name();
        assertThat(events).containsExactly("JOIN " + name, "UPDATE " + name);
        assertThat(node.failure()).isEmpty();

        Gossip.builder().bind("127.0.0.1", port).start().close();
        assertThat(cluster.serf().members()).hasSize(1);
    }

    @Test
    void joinsWithItsTagsAndListenersOnceItIsConnected() {
        AtomicInteger changes = new AtomicInteger();
        List<String> later = new CopyOnWriteArrayList<>();
        node.serf().onMembersChanged(changes::incrementAndGet);
        node.serf().subscribe(event -> later.add(text(event)));
        Subscription ended = node.serf().subscribe(event -> later.add("ended"));
        node.serf().setTags(BILLING).join();
        later.clear();
        changes.set(0);

        node.connect();
        ended.close();

        assertThat(node.isConnected()).isTrue();
        await().until(() -> cluster.catalog().instances("billing").size() == 1
                && node.serf().members().size() == 2);
        await().untilAsserted(() ->
                assertThat(later).contains("JOIN " + node.serf().self().name(), "JOIN cluster"));
        assertThat(changes).hasPositiveValue();
        assertThatThrownBy(() -> Gossip.builder().bind("127.0.0.1", port).start())
                .isInstanceOf(BindFailedException.class);
    }

    @Test
    @Tag("slow")
    void mayLeaveAndComeBackAsAnotherNode() {
        node.connect();
        await().until(() -> cluster.serf().members().size() == 2);
        node.leave().join();
        node.disconnect();
        String name = node.serf().self().name();
        assertThat(node.serf().state()).isEqualTo(SerfState.ALIVE);
        assertThat(node.serf().members()).hasSize(1);
        assertThat(cluster.serf().member(name).orElseThrow().status()).isEqualTo(MemberStatus.LEFT);
        await().untilAsserted(() -> assertThat(events).contains("REAP cluster"));

        events.clear();
        node.connect();
        await().until(() -> cluster.serf().member(name).orElseThrow().status() == MemberStatus.ALIVE);
        await().untilAsserted(() -> assertThat(events).contains("JOIN " + name, "JOIN cluster"));
    }

    @Test
    void movesIntoTheCallersEnvironmentAndBack() {
        String name = node.serf().self().name();
        node.serf().setTags(BILLING).join();
        ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor();
        ExecutorEventLoop loop = new ExecutorEventLoop(thread);

        node.runIn(settings -> {
            assertThat(settings.name()).isEqualTo(name);
            assertThat(settings.rejoin().seeds()).isEmpty();
            Disconnected network =
                    new Disconnected(loop, settings.advertisedAddress().socketAddress());
            return new Environment(
                    loop,
                    network,
                    network,
                    new SplittableRandom(),
                    new SplittableRandom(),
                    OrderedDispatcher.onOwnThread(name));
        });

        assertThat(node.isConnected()).isFalse();
        assertThat(node.catalog().instances("billing")).hasSize(1);

        node.disconnect();
        thread.shutdown();
        node.serf().setTags(Map.of()).join();
        assertThat(node.serf().self().name()).isEqualTo(name);
        assertThat(node.catalog().instances("billing")).isEmpty();
    }

    @Test
    void hasItsMetersAgainWhenItComesBack() {
        SimpleMeterRegistry registry = new SimpleMeterRegistry();
        GossipNode measured = Gossip.builder()
                .bind("127.0.0.1", 0)
                .metrics(new MicrometerMetrics(registry, List.of()))
                .start();
        measured.disconnect();
        measured.connect();
        assertThat(registry.get("gossip.nodes").tag("state", "alive").gauge().value())
                .isEqualTo(1);
        measured.close();
        assertThat(registry.getMeters()).isEmpty();
    }

    @Test
    void isClosedIfItCannotBeConnected() {
        try (GossipNode other = Gossip.builder().bind("127.0.0.1", port).start()) {
            assertThatThrownBy(node::connect).isInstanceOf(BindFailedException.class);
            assertThat(node.serf().state()).isEqualTo(SerfState.SHUTDOWN);
            assertThat(other.serf().members()).hasSize(1);
        }
    }

    @Test
    void staysClosed() {
        node.close();
        node.connect();
        assertThat(node.serf().state()).isEqualTo(SerfState.SHUTDOWN);
        assertThat(node.serf().members()).hasSize(1);
    }

    private static String text(SerfEvent event) {
        MemberEvent change = (MemberEvent) event;
        return change.type() + " " + change.member().name();
    }
}
