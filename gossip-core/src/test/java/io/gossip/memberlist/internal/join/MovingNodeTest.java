package io.gossip.memberlist.internal.join;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.memberlist.MemberlistConfig;
import io.gossip.memberlist.MemberlistConfigBuilder;
import io.gossip.memberlist.OwnAddress;
import io.gossip.memberlist.RecordedApplication;
import io.gossip.memberlist.Say;
import io.gossip.memberlist.TestCluster;
import io.gossip.memberlist.TestNode;
import io.gossip.testing.RecordedLog;
import io.gossip.virtual.VirtualNetwork;
import io.gossip.wire.Address;
import io.gossip.wire.NodeState;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Whole nodes whose address changes, or cannot be reached, in virtual time. */
class MovingNodeTest {

    private static final Address NOWHERE = Say.address("172.17.0.2", 7946);

    private final TestCluster cluster = new TestCluster(1);

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5})
    void aRescheduledServiceIsKnownTwoSecondsAfterItsPredecessorIsDeclaredDead(long seed) {
        TestCluster cluster = new TestCluster(seed);
        List<TestNode> nodes = cluster.form(5);
        TestNode old = nodes.get(4);
        old.kill();
        cluster.advance(Duration.ofSeconds(1));
        TestNode moved = cluster.start(old.name, "10.0.9.9");
        moved.join(nodes.get(0));
        assertThat(cluster.time.advanceUntil(
                        () -> nodes.subList(0, 4).stream().allMatch(node -> node.lastHeardOf("left", old) != null),
                        Duration.ofSeconds(30)))
                .isTrue();
        cluster.advance(Duration.ofSeconds(2));
        assertThat(nodes.subList(0, 4)).allSatisfy(node -> {
            assertThat(node.stateOf(moved)).isEqualTo(NodeState.ALIVE);
            assertThat(node.node.node(moved.name).address())
                    .isEqualTo(moved.node.localNode().address());
        });
        cluster.advance(Duration.ofMinutes(1));
        assertThat(nodes.get(0).application.events)
                .filteredOn(event -> event.node().name().equals(old.name))
                .extracting(RecordedApplication.Event::kind)
                .containsExactly("joined", "left", "joined");
    }

    @Test
    void aNodeThatLivesKeepsItsNameWhateverAnotherOneClaims() {
        List<TestNode> nodes = cluster.form(5);
        Address before = nodes.get(4).node.localNode().address();
        cluster.start(nodes.get(4).name, "10.0.9.9").join(nodes.get(0));
        cluster.advance(Duration.ofMinutes(5));
        assertThat(nodes).allSatisfy(node -> {
            assertThat(node.stateOf(nodes.get(4))).isEqualTo(NodeState.ALIVE);
            assertThat(node.node.node(nodes.get(4).name).address()).isEqualTo(before);
        });
    }

    @Test
    void unreachableNodeStepsBackAndSaysWhy() {
        List<TestNode> nodes = cluster.form(3);
        try (RecordedLog log = new RecordedLog()) {
            TestNode hidden = startAt(NOWHERE, OwnAddress.FIXED);
            hidden.join(nodes.get(0));
            cluster.advance(Duration.ofMinutes(10));
            assertThat(nodes)
                    .allSatisfy(
                            node -> assertThat(eventsOf(node, hidden)).containsExactly("joined", "refused", "left"));
            assertThat(hidden.view()).hasSize(4).containsValue(NodeState.ALIVE).doesNotContainValue(NodeState.SUSPECT);
            assertThat(log.messagesOf("Reachability"))
                    .singleElement()
                    .asString()
                    .contains("172.17.0.2:7946", "gossip.advertise-address");
        }
    }

    @Test
    void aMachineWithANewAddressLeavesAtTheOldOneAndKeepsItsOwnView() {
        List<TestNode> nodes = cluster.form(3);
        Address[] machine = {NOWHERE};
        TestNode laptop = startAt(NOWHERE, (announced, then) -> then.accept(machine[0]));
        laptop.join(nodes.get(0));
        cluster.advance(Duration.ofSeconds(3));
        laptop.application.events.clear();
        machine[0] = Address.of(laptop.transport.localAddress());
        cluster.advance(Duration.ofSeconds(6));
        assertThat(nodes).allSatisfy(node -> {
            assertThat(eventsOf(node, laptop)).containsExactly("joined", "refused", "left", "joined");
            assertThat(node.node.node(laptop.name).address()).isEqualTo(machine[0]);
        });
        assertThat(laptop.application.events).noneMatch(event -> !event.kind().equals("reannounced"));
        assertThat(laptop.node.localNode().address()).isEqualTo(machine[0]);
        cluster.advance(Duration.ofMinutes(2));
        assertThat(cluster.converged()).isTrue();
    }

    @Test
    void aNodeWithoutANetworkIsAnnouncedOnlyWhenThereIsOne() {
        List<TestNode> nodes = cluster.form(2);
        Address loopback = Say.address("127.0.0.1", 7946);
        Address[] machine = {loopback};
        MemberlistConfigBuilder settings =
                MemberlistConfig.lan("laptop").advertisedAddress(loopback).seeds(List.of(nodes.get(0).host));
        TestNode laptop = cluster.prepare(settings, "10.0.5.5", (announced, then) -> then.accept(machine[0]))
                .start();
        cluster.advance(Duration.ofSeconds(4));
        assertThat(laptop.view()).as("what it sees").hasSize(3);
        assertThat(nodes.get(0).stateOf(laptop)).as("whether others see it").isNull();
        machine[0] = Address.of(VirtualNetwork.address("10.0.5.5", 7946));
        cluster.advance(Duration.ofSeconds(3));
        assertThat(cluster.converged()).isTrue();
        assertThat(eventsOf(nodes.get(0), laptop)).containsExactly("joined");
    }

    private TestNode startAt(Address announced, OwnAddress ownAddress) {
        return cluster.prepare(MemberlistConfig.lan("moving").advertisedAddress(announced), "10.0.5.5", ownAddress)
                .start();
    }

    /** A refusal is reported again each time that the node has refuted a suspicion; here it counts once. */
    private static List<String> eventsOf(TestNode witness, TestNode about) {
        List<String> kinds = allEventsOf(witness, about);
        return IntStream.range(0, kinds.size())
                .filter(i -> !kinds.get(i).equals("refused") || kinds.indexOf("refused") == i)
                .mapToObj(kinds::get)
                .toList();
    }

    private static List<String> allEventsOf(TestNode witness, TestNode about) {
        return witness.application.events.stream()
                .filter(event -> event.node().name().equals(about.name))
                .map(RecordedApplication.Event::kind)
                .toList();
    }
}
