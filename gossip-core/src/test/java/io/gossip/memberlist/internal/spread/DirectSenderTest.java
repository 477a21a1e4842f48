package io.gossip.memberlist.internal.spread;

import static io.gossip.memberlist.Say.suspect;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.memberlist.Peer;
import io.gossip.memberlist.Refinement;
import io.gossip.memberlist.Rig;
import io.gossip.memberlist.Say;
import io.gossip.memberlist.internal.probe.Probe;
import io.gossip.wire.Message;
import io.gossip.wire.Message.Alive;
import io.gossip.wire.Message.Suspect;
import io.gossip.wire.NodeState;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Gossip is switched off, so the members hear only what is sent straight to them. */
class DirectSenderTest {

    private Rig rig = new Rig(settings -> settings.gossipInterval(Duration.ZERO));

    @Test
    void whatAProbeFindsReachesEveryLiveMember() {
        List<Peer> peers = peers(20);
        peers.forEach(Peer::answersPings);
        rig.router.alive(Say.alive("z", 1)); // its host refuses connections
        rig.forget();
        probe("z", false);
        assertThat(peers)
                .allSatisfy(peer -> assertThat(sentAlone(peer))
                        .containsExactly(new Suspect(1, "z", "a", true), suspect("z", 1, "a")));
    }

    @Test
    void whatAProbeAfterAFailedCallFindsIsOnlyGossiped() {
        List<Peer> peers = peers(20);
        probe("b", true);
        assertThat(rig.state("b")).isEqualTo(NodeState.SUSPECT);
        assertThat(peers).allMatch(peer -> sentAlone(peer).isEmpty());
    }

    @Test
    void aConfirmationIsOnlyGossiped() {
        List<Peer> peers = peers(20);
        rig.router.suspect(suspect("b", 1, "c"));
        probe("b", false);
        assertThat(peers).allMatch(peer -> sentAlone(peer).isEmpty());
    }

    /** Their addresses may belong to another cluster by now. */
    @Test
    void suspectsAreSentNothing() {
        Peer suspect = peers(20).get(0);
        rig.router.suspect(suspect("b", 1, "c"));
        rig.router.suspect(suspect("a", 1, "c"));
        rig.advanceMillis(1);
        assertThat(suspect.heard).isEmpty();
    }

    @Test
    void aRefutationReachesEveryLiveMemberEvenAfterManySuspicions() {
        List<Peer> peers = peers(20);
        peers.subList(0, 10).forEach(peer -> rig.probeTools.direct().accused(suspect(peer.name, 1, "a")));
        rig.router.suspect(suspect("a", 1, "b"));
        rig.advanceMillis(1);
        assertThat(peers.subList(10, 20)).allSatisfy(peer -> {
            assertThat(peer.heard(Suspect.class)).hasSize(4);
            assertThat(peer.heard(Alive.class)).containsExactly(rig.table.self().announcement());
        });
    }

    @Test
    void membersGetAHundredPacketsASecondIfAllKeepRefuting() {
        Peer member = peers(19).get(0);
        for (int millis = 0; millis < 10_000; millis += 10) {
            rig.router.suspect(suspect("a", rig.incarnation("a"), "c"));
            rig.advanceMillis(10);
        }
        assertThat(20 * member.heard(Alive.class).size()).isBetween(1000, 1100);
    }

    @Test
    void aSmallClusterOnlyGossips() {
        assertOnlyGossips(peers(15));
    }

    @Test
    void sendsNothingWithAKeyThatMembersMayLack() {
        List<Peer> peers = peers(20);
        new DirectSender(
                        rig.config,
                        rig.loop,
                        rig.table,
                        rig.sender,
                        () -> rig.streamClient,
                        rig.parts.proofs,
                        () -> true)
                .accused(suspect("b", 1, "a"));
        rig.advanceMillis(1);
        assertThat(peers).allMatch(peer -> peer.heard.isEmpty());
    }

    @Test
    void needsEagerGossip() {
        rig = new Rig(settings -> settings.gossipInterval(Duration.ZERO).without(Refinement.EAGER_GOSSIP));
        assertOnlyGossips(peers(20));
    }

    @Test
    void aSuspicionLeavesInSlices() {
        crowd(600);
        rig.parts.direct.accused(suspect("z", 1, "a"));
        assertThat(rig.transport.sent).hasSize(DirectSender.SLICE);
        rig.advanceMillis(10);
        assertThat(rig.transport.sent).hasSize(600);
    }

    @Test
    void packetsForAllWaitForSpareRoomAndAcksDoNot() {
        Peer prober = rig.peer("b");
        List<String> crowd = crowd(100);
        rig.transport.spareRoomUpTo = 30;
        rig.parts.direct.sendOwnState(crowd);
        rig.advanceMillis(100);
        assertThat(rig.transport.sent).hasSize(30);

        prober.tells(new Message.Ping(7, "a", null, "b"));
        rig.advanceMillis(1);
        assertThat(prober.heard(Message.Ack.class)).hasSize(1);

        rig.transport.spareRoomUpTo = Integer.MAX_VALUE;
        rig.advanceMillis(5);
        assertThat(rig.transport.sent).hasSize(101);
    }

    @Test
    void aMessageForManySkipsMembersThatAreSuspectedBeforeTheirTurn() {
        List<String> crowd = crowd(300);
        rig.parts.direct.sendOwnState(crowd);
        crowd.subList(290, 300).forEach(name -> rig.router.suspect(suspect(name, 1, "b")));
        rig.advanceMillis(5);
        assertThat(rig.transport.sent).hasSize(290);
    }

    @Test
    void aMessageForFewReachesSuspectsToo() {
        List<String> crowd = crowd(DirectSender.SLICE);
        rig.router.suspect(suspect(crowd.get(0), 1, "b"));
        rig.parts.direct.sendOwnState(crowd);
        assertThat(rig.transport.sent).hasSize(DirectSender.SLICE);
    }

    /** Members that do not exist. */
    private List<String> crowd(int size) {
        List<String> names =
                IntStream.range(0, size).mapToObj(i -> "crowd-" + i).toList();
        for (int i = 0; i < size; i++) {
            rig.router.alive(Say.alive(names.get(i), 1, Say.address("10.1." + i / 250 + "." + (1 + i % 250), 7946)));
        }
        rig.parts.reachability.stop();
        rig.transport.sent.clear();
        return names;
    }

    private void assertOnlyGossips(List<Peer> peers) {
        probe("b", false);
        assertThat(peers).allMatch(peer -> sentAlone(peer).isEmpty());
    }

    private void probe(String name, boolean urgent) {
        new Probe(rig.probeTools, rig.entry(name), Duration.ofSeconds(1).toNanos(), urgent, ended -> {}).start();
        rig.advanceMillis(1001);
    }

    private static List<Message> sentAlone(Peer to) {
        return to.heard.stream()
                .filter(heard -> heard.message() instanceof Suspect
                        && heard.wholePacket().size() == 1)
                .map(Peer.Heard::message)
                .toList();
    }

    private List<Peer> peers(int count) {
        return IntStream.range(0, count)
                .mapToObj(i -> rig.peer(Character.toString('b' + i)))
                .toList();
    }
}
