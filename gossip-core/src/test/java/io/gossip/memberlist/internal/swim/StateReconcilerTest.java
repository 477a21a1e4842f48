package io.gossip.memberlist.internal.swim;

import static io.gossip.memberlist.Say.alive;
import static io.gossip.memberlist.Say.known;
import static io.gossip.wire.NodeState.ALIVE;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.memberlist.Cidr;
import io.gossip.memberlist.Peer;
import io.gossip.memberlist.Rig;
import io.gossip.memberlist.Say;
import io.gossip.wire.Bytes;
import io.gossip.wire.Message.Ack;
import io.gossip.wire.Message.Alive;
import io.gossip.wire.Message.Ping;
import io.gossip.wire.Message.PushPull;
import io.gossip.wire.Message.PushPullNode;
import io.gossip.wire.NodeState;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** This node merges the state of its member {@code b}. */
class StateReconcilerTest {

    private Rig rig = new Rig();
    private final Peer b = rig.peer("b");
    private int merged;

    @Test
    void aNodeThatOnlyTheOtherStateListsBecomesAMemberWhenItAnswers() {
        rig.stranger("c").answersPings();
        merge(known("b", 1, ALIVE), known("c", 1, ALIVE));
        assertThat(rig.state("c")).isEqualTo(ALIVE);
        assertThat(merged).isOne();
    }

    @Test
    void aNodeThatDoesNotAnswerNeverBecomesAMemberAndIsNotPassedOn() {
        merge(known("b", 1, ALIVE), known("c", 1, ALIVE));
        rig.advanceMillis(1000);
        assertThat(merged).isOne();
        assertThat(rig.table.get("c")).isNull();
        assertThat(rig.news()).isEmpty();
        assertThat(rig.pendingAcks.size()).isZero();
    }

    @Test
    void anotherNodeAtItsAddressDoesNotAnswerForIt() {
        rig.stranger("c").answersPings();
        merge(known("b", 1, ALIVE), at("predecessor", "10.0.0.3"));
        rig.advanceMillis(1000);
        assertThat(rig.table.get("predecessor")).isNull();
    }

    @Test
    void aMemberThatLeftIsNotRevivedAtAnEarlierAddress() {
        rig.peer("c");
        rig.router.dead(Say.left("c", 1));
        merge(known("b", 1, ALIVE), at("c", "10.0.9.3"));
        rig.advanceMillis(1000);
        assertThat(rig.state("c")).isEqualTo(NodeState.LEFT);
    }

    @Test
    void anAnswerThroughAHelperCounts() {
        b.answersHelpRequestsWithAck();
        merge(known("b", 1, ALIVE), known("c", 1, ALIVE));
        rig.advanceMillis(500);
        assertThat(rig.state("c")).isEqualTo(ALIVE);
    }

    @Test
    void theHelperThatHelpedLastIsAskedAgain() {
        IntStream.range(1, 100)
                .forEach(i -> rig.router.alive(Say.alive("far" + i, 1, Say.address("10.0.1." + i, 7946))));
        rig.probeTools.helpers().helped(List.of(rig.entry("b")));
        anAnswerThroughAHelperCounts();
    }

    @Test
    void anAnswerOverTcpCounts() {
        rig.stranger("c").answersStreams(request -> new Ack(((Ping) request).sequence(), Bytes.EMPTY));
        merge(known("b", 1, ALIVE), known("c", 1, ALIVE));
        rig.advanceMillis(500);
        assertThat(rig.state("c")).isEqualTo(ALIVE);
    }

    @Test
    void aNewNodeTakesItsFirstStateAsItIs() {
        rig = new Rig();
        merge(known("b", 1, ALIVE), known("c", 1, ALIVE));
        assertThat(rig.table.memberCount()).isEqualTo(3);
    }

    @Test
    void aNodeThatSpeaksOnlyOfItselfIsBelieved() {
        merge(known("c", 1, ALIVE));
        assertThat(rig.state("c")).isEqualTo(ALIVE);
    }

    @Test
    void addressesOutsideTheAllowedNetworksAreNotCalled() {
        rig = new Rig(settings -> settings.allowedNetworks(List.of(Cidr.parse("10.0.0.0/30"))));
        rig.peer("b");
        Peer outsider = rig.stranger("z").answersPings();
        merge(known("b", 1, ALIVE), known("z", 1, ALIVE));
        assertThat(outsider.heard).isEmpty();
    }

    @Test
    void onlySoManyNodesAreCalledAtOnce() {
        merge(IntStream.range(0, 200).mapToObj(i -> at("n" + i, "10.1.0." + i)).toArray(PushPullNode[]::new));
        assertThat(rig.pendingAcks.size()).isEqualTo(LivenessCheck.MAX_OPEN);
        rig.advanceMillis(2000);
        assertThat(merged).isOne();
    }

    @Test
    void aMemberThatTheOtherStateLacksFailsAfterTheShortestSuspicionIfItIsSilent() {
        rig.peers("c", "d", "e", "f").get(0).answersPings();
        rig.time.advance(Duration.ofMinutes(1));
        merge(known("b", 1, ALIVE), known("e", 1, ALIVE), known("f", 1, ALIVE));
        rig.advanceMillis(4900);
        assertThat(rig.state("d")).isEqualTo(NodeState.SUSPECT);
        rig.advanceMillis(200);
        assertThat(rig.state("d")).isEqualTo(NodeState.DEAD);
        assertThat(rig.state("c")).isEqualTo(ALIVE);
    }

    @Test
    void aMemberThatHasJustJoinedOrAnnouncesItselfMeanwhileIsNotSuspected() {
        rig.peer("c");
        rig.time.advance(Duration.ofMinutes(1));
        rig.peer("d");
        merge(known("a", 1, ALIVE), known("b", 1, ALIVE));
        rig.router.alive(alive("c", 2));
        rig.advanceMillis(2000);
        assertThat(rig.table.count(ALIVE)).isEqualTo(4);
    }

    @Test
    void noMemberCountsAsNewIfTheOtherNodeHasForgottenThisOneToo() {
        rig.peers("c", "d");
        merge(known("b", 1, ALIVE), known("d", 1, ALIVE));
        rig.advanceMillis(1000);
        assertThat(rig.state("c")).isEqualTo(NodeState.SUSPECT);
    }

    @Test
    void aMemberIsShownWhatThisNodeKnowsIfTheOtherStateHasOtherMetadataForThatIncarnation() {
        Peer c = rig.peer("c");
        merge(known("b", 1, ALIVE), new PushPullNode("c", c.address, Say.text("new"), 1, ALIVE, Say.VERSIONS));
        assertThat(c.heard(Alive.class)).containsExactly(alive("c", 1));
        assertThat(b.heard).isEmpty();
    }

    @Test
    void aPauseOfThisNodeDoesNotCountAsSilence() {
        rig.peer("c");
        rig.time.advance(Duration.ofMinutes(1));
        merge(known("a", 1, ALIVE), known("b", 1, ALIVE));
        rig.advanceMillis(900);
        rig.virtualLoop.run(rig.parts.livenessCheck::stalled);
        rig.advanceMillis(900);
        assertThat(rig.state("c")).isEqualTo(ALIVE);
    }

    private static PushPullNode at(String name, String ip) {
        return new PushPullNode(name, Say.address(ip, 7946), Bytes.EMPTY, 1, ALIVE, Say.VERSIONS);
    }

    private void merge(PushPullNode... nodes) {
        PushPull state = new PushPull(false, List.of(nodes), Bytes.EMPTY, 0);
        rig.virtualLoop.run(() -> rig.antiEntropy.merge(b.socketAddress, state, false, failure -> merged++));
        rig.time.runUntilIdle();
    }
}
