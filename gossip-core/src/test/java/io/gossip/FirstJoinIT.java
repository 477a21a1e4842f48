package io.gossip;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.interop.Loopback;
import io.gossip.testing.Authority;
import io.gossip.transport.AddressLookup;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class FirstJoinIT {

    private static final Duration LONG = Duration.ofMinutes(5);
    private static final Duration SOON = Duration.ofSeconds(8);

    @Test
    void endsWithTheFirstSeedThatAnswers() throws IOException {
        try (ServerSocket silent = silent();
                GossipNode seed = node().start();
                GossipNode node = node().seeds(
                                address(silent), seed.advertisedAddress().toString())
                        .start()) {
            assertThat(node.firstJoin(LONG)).succeedsWithin(SOON).isEqualTo(Optional.empty());
            assertThat(node.serf().members()).hasSize(2);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    @Tag("slow")
    void waitsForASlowJoinAndContactsTheSeedOnce(boolean quic) {
        Authority authority = new Authority("cluster");
        AtomicInteger lookups = new AtomicInteger();
        try (GossipNode seed = node().credentials(authority.issue("seed").credentials())
                        .quic(quic)
                        .start();
                GossipNode node = node().credentials(authority.issue("node").credentials())
                        .quic(quic)
                        .seeds("localhost:" + seed.localAddress().getPort())
                        .memberlist(settings -> settings.rejoinInitialBackoff(Duration.ofSeconds(30)))
                        .resolver((host, port) -> {
                            lookups.incrementAndGet();
                            Thread.sleep(400);
                            return AddressLookup.byName("127.0.0.1", port);
                        })
                        .start()) {
            assertThat(node.firstJoin(LONG)).succeedsWithin(SOON).isEqualTo(Optional.empty());
            assertThat(seed.serf().rejectedInputs()).isZero();
            assertThat(lookups).hasValue(1);
        }
    }

    @Test
    void endsWhileAListenerWaitsForIt() {
        CompletableFuture<GossipNode> started = new CompletableFuture<>();
        CompletableFuture<Optional<String>> outcome = new CompletableFuture<>();
        try (GossipNode seed = node().start();
                GossipNode node = node().seeds(seed.advertisedAddress().toString())
                        .onEvent(event ->
                                outcome.complete(started.join().firstJoin(LONG).join()))
                        .start()) {
            started.complete(node);

            assertThat(outcome).succeedsWithin(SOON).isEqualTo(Optional.empty());
        }
    }

    @Test
    void endsWithTheReasonWhenAllSeedsRefuse() {
        String seed = "127.0.0.1:" + Loopback.freePort();
        try (GossipNode node = node().seeds(seed).start()) {
            assertThat(reason(node.firstJoin(LONG))).startsWith("no seed answers: " + seed);
            assertThat(node.firstJoin(LONG)).isDone();
        }
    }

    @Test
    void doesNotCountTheNodeItself() {
        int port = Loopback.freePort();
        try (GossipNode node = Gossip.builder()
                .bind("127.0.0.1", port)
                .seeds("127.0.0.1:" + port)
                .start()) {
            assertThat(reason(node.firstJoin(LONG))).isEqualTo("no seed answers except this node itself");
        }
    }

    @Test
    void countsTheLimitFromTheStartOfTheNode() throws IOException {
        Duration limit = Duration.ofMillis(300);
        try (ServerSocket silent = silent();
                GossipNode node = node().seeds(address(silent)).start()) {
            assertThat(reason(node.firstJoin(limit))).isEqualTo("no seed has answered in time");
            assertThat(node.firstJoin(limit)).isDone();
        }
    }

    @Test
    void endsWhenTheNodeIsClosed() throws IOException {
        try (ServerSocket silent = silent()) {
            GossipNode node = node().seeds(address(silent)).start();
            CompletableFuture<Optional<String>> outcome = node.firstJoin(LONG);

            node.shutdown();

            assertThat(outcome).succeedsWithin(SOON);
        }
    }

    @Test
    void beginsAgainWhenTheNodeConnects() {
        try (GossipNode seed = node().start();
                GossipNode node = node().seeds(seed.advertisedAddress().toString())
                        .connected(false)
                        .start()) {
            assertThat(node.firstJoin(LONG)).isCompletedWithValue(Optional.of("there is no seed to ask"));

            node.connect();

            assertThat(node.firstJoin(LONG)).succeedsWithin(SOON).isEqualTo(Optional.empty());
        }
    }

    @Test
    void coversTheSearchOnThisMachine() {
        String label = UUID.randomUUID().toString();
        try (GossipNode first = node().label(label).joinLocalNodes(true).start()) {
            assertThat(reason(first.firstJoin(LONG))).startsWith("no seed answers");

            try (GossipNode second = node().label(label).joinLocalNodes(true).start()) {
                assertThat(second.firstJoin(LONG)).succeedsWithin(SOON).isEqualTo(Optional.empty());
            }
        }
    }

    private static GossipBuilder node() {
        return Gossip.builder().bind("127.0.0.1", 0).serf(serf -> serf.leavePropagateDelay(Duration.ZERO));
    }

    /** Accepts connections and never answers. */
    private static ServerSocket silent() throws IOException {
        return new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
    }

    private static String address(ServerSocket socket) {
        return "127.0.0.1:" + socket.getLocalPort();
    }

    private static String reason(CompletableFuture<Optional<String>> outcome) {
        assertThat(outcome).succeedsWithin(SOON);
        return outcome.join().orElseThrow();
    }
}
