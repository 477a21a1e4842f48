package io.gossip;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.gossip.interop.Loopback;
import io.gossip.memberlist.JoinResult;
import io.gossip.serf.Cause;
import io.gossip.testing.Authority;
import io.gossip.testing.UdpRelay;
import java.io.IOException;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What a node with QUIC still does over TCP. */
class TcpBesideQuicIT {

    private static final Duration SOON = Duration.ofSeconds(30);
    private static final Authority AUTHORITY = new Authority("cluster");

    @AutoClose
    private final Nodes nodes = new Nodes();

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void seedThatMayBeAGoNodeGetsNoQuicPacket(boolean sharedKey) throws IOException {
        GossipNode seed = nodes.start(quic("seed"));
        GossipNode node = nodes.start(
                sharedKey
                        ? quic("node").encryptionKey(Base64.getEncoder().encodeToString(new byte[32]))
                        : quic("node").verifyIncoming(false));

        try (UdpRelay relay = new UdpRelay(Loopback.freePort(), seed.localAddress())) {
            JoinResult result = node.serf()
                    .join(List.of("127.0.0.1:" + relay.address().getPort()))
                    .join();

            assertThat(result.contacted()).isZero();
            assertThat(relay.seen()).isEmpty();
        }
    }

    @Test
    void probeLearnsThatTheHostRefusesConnections() {
        // The first failed probe gives the reason. On a busy machine, it needs more than a second to notice the
        // refusal.
        GossipNode node =
                nodes.start(quic("node").memberlist(settings -> settings.probeInterval(Duration.ofSeconds(3))));
        GossipNode member =
                nodes.start(quic("member").seeds(node.advertisedAddress().toString()));
        await().atMost(SOON).until(() -> node.serf().member("member").isPresent());

        member.shutdown();

        await().atMost(SOON)
                .until(() -> node.serf().member("member").orElseThrow().cause().reason() == Cause.Reason.REFUSED);
    }

    private static GossipBuilder quic(String name) {
        return Gossip.builder()
                .name(name)
                .bind("127.0.0.1", 0)
                .credentials(AUTHORITY.issue(name).credentials())
                .quic(true);
    }
}
