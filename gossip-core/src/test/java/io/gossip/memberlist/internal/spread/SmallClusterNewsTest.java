package io.gossip.memberlist.internal.spread;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.memberlist.MemberlistConfig;
import io.gossip.memberlist.Say;
import io.gossip.memberlist.TestCluster;
import io.gossip.memberlist.TestNode;
import io.gossip.wire.Bytes;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A few nodes with the LAN profile that never push and pull. */
class SmallClusterNewsTest {

    private static final int PIECES = 150;

    private final TestCluster cluster =
            new TestCluster(1, name -> MemberlistConfig.lan(name).pushPullInterval(Duration.ZERO));

    /** With memberlist's transmit limit, 2 of 100 pieces miss a node in a cluster of six, and 5 in one of eight. */
    @ParameterizedTest
    @ValueSource(ints = {2, 3, 4, 5, 6, 7, 8, 9})
    void gossipMissesNoNode(int size) {
        List<TestNode> nodes = cluster.form(size);
        cluster.advance(Duration.ofSeconds(5));
        for (int i = 0; i < PIECES; i++) {
            TestNode teller = nodes.get(i % size);
            teller.application.meta = Say.text("piece " + i);
            teller.run(() -> teller.node.updateMeta(Duration.ofSeconds(5), () -> {}));
            cluster.advance(Duration.ofSeconds(2));
            Bytes piece = teller.application.meta;
            assertThat(nodes)
                    .allSatisfy(node -> assertThat(node.node.members())
                            .anyMatch(member -> member.meta().equals(piece)));
        }
    }
}
