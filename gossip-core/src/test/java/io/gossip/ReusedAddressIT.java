package io.gossip;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.gossip.interop.Loopback;
import io.gossip.serf.Member;
import io.gossip.serf.MemberStatus;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A member fails, and a node of another cluster gets its address. Neither cluster has a label. */
@Tag("slow")
class ReusedAddressIT {

    private static final Duration SOON = Duration.ofSeconds(30);

    private final List<GossipNode> nodes = new ArrayList<>();
    private final int port = Loopback.freePort();

    @AfterEach
    void closeAll() {
        nodes.forEach(GossipNode::shutdown);
    }

    @Test
    void theClustersStayApart() {
        GossipNode survivor = survivorOfACluster();
        GossipNode stranger = start("stranger", port);

        await().during(Duration.ofSeconds(10)).atMost(SOON).until(() -> isAlone(stranger));
        assertThat(isAlone(survivor)).isTrue();
    }

    /** Shows that the survivor contacts the address within the time of the test above. */
    @Test
    void theLostMemberIsFoundAtTheSameAddress() {
        GossipNode survivor = survivorOfACluster();
        GossipNode returned = start("lost", port);

        await().atMost(Duration.ofSeconds(10)).until(() -> !isAlone(survivor) && !isAlone(returned));
    }

    private GossipNode survivorOfACluster() {
        GossipNode lost = start("lost", port);
        GossipNode survivor = start("survivor", 0);
        survivor.serf().join(List.of("127.0.0.1:" + port)).join();
        lost.shutdown();
        await().atMost(SOON).until(() -> status(survivor, "lost") == MemberStatus.FAILED);
        return survivor;
    }

    private GossipNode start(String name, int bindPort) {
        GossipNode node = Gossip.builder()
                .profile(Profile.LOCAL)
                .name(name)
                .bind("127.0.0.1", bindPort)
                .start();
        nodes.add(node);
        return node;
    }

    private static boolean isAlone(GossipNode node) {
        return node.serf().members().stream()
                        .filter(member -> member.status() == MemberStatus.ALIVE)
                        .count()
                == 1;
    }

    private static MemberStatus status(GossipNode node, String name) {
        return node.serf().member(name).map(Member::status).orElseThrow();
    }
}
