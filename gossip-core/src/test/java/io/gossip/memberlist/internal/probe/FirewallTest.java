package io.gossip.memberlist.internal.probe;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.memberlist.TestCluster;
import io.gossip.memberlist.TestNode;
import io.gossip.virtual.Fate;
import io.gossip.virtual.LinkRule;
import io.gossip.virtual.VirtualNetwork;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.function.BiPredicate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A firewall separates the last nodes of twenty from all healthy ones but the first two. */
class FirewallTest {

    private static final int NODES = 20;

    private final TestCluster cluster = new TestCluster(3);
    private final List<TestNode> nodes = cluster.form(NODES);

    @ParameterizedTest(name = "{0} nodes, both ways: {1}, refusing: {2}")
    @CsvSource({"1, false, true", "1, true, true", "3, false, true", "3, true, true", "1, false, false"})
    void healthyMembersDoNotAvoidEachOther(int walledIn, boolean bothWays, boolean refusing) {
        List<TestNode> healthy = nodes.subList(0, NODES - walledIn);
        List<TestNode> inside = nodes.subList(healthy.size(), NODES);
        List<TestNode> outside = healthy.subList(2, healthy.size());
        BiPredicate<InetSocketAddress, InetSocketAddress> outbound =
                (from, to) -> has(inside, from) && has(outside, to);
        BiPredicate<InetSocketAddress, InetSocketAddress> blocked =
                (from, to) -> outbound.test(from, to) || (bothWays && outbound.test(to, from));
        cluster.advance(Duration.ofSeconds(5));
        cluster.net.add(new LinkRule() {
            @Override
            public void packet(VirtualNetwork.Packet packet, Fate fate) {
                if (blocked.test(packet.from(), packet.to())) {
                    fate.lose();
                }
            }

            @Override
            public boolean streamsPass(InetSocketAddress from, InetSocketAddress to) {
                return refusing || !blocked.test(from, to);
            }

            @Override
            public boolean refusesStream(InetSocketAddress from, InetSocketAddress to) {
                return blocked.test(from, to);
            }
        });
        cluster.advance(Duration.ofMinutes(2));
        assertNoneIsAvoided(healthy);
    }

    @Test
    void aCallerWhoseConnectionsAreRefusedAccusesNoMemberThatAnswersPackets() {
        TestNode caller = nodes.get(NODES - 1);
        cluster.net.add(new LinkRule() {
            @Override
            public boolean refusesStream(InetSocketAddress from, InetSocketAddress to) {
                return has(List.of(caller), from);
            }
        });
        for (TestNode called : nodes) {
            cluster.advance(Duration.ofSeconds(2));
            caller.run(() -> caller.node.probeNow(called.name));
        }
        assertNoneIsAvoided(nodes);
    }

    private static void assertNoneIsAvoided(List<TestNode> healthy) {
        for (TestNode observer : healthy) {
            assertThat(healthy)
                    .as("as seen by %s", observer)
                    .allMatch(member -> observer.lastHeardOf("refused", member) == null
                            && observer.lastHeardOf("suspected", member) == null);
        }
    }

    private static boolean has(List<TestNode> group, InetSocketAddress address) {
        return group.stream().anyMatch(node -> node.transport.localAddress().equals(address));
    }
}
