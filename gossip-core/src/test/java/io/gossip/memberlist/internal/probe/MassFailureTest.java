package io.gossip.memberlist.internal.probe;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.memberlist.Peer;
import io.gossip.memberlist.Rig;
import io.gossip.memberlist.Say;
import io.gossip.wire.Message.Ping;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class MassFailureTest {

    private final Rig rig = new Rig();
    private final MemberRing ring = new MemberRing("a");
    private final List<Integer> pinged = new ArrayList<>();
    private final List<Integer> probed = new ArrayList<>();
    private final List<Peer> successors = new ArrayList<>();
    private final MassFailure search = new MassFailure(rig.probeTools, ring, entry -> probed.add(position(entry.name)));

    @BeforeEach
    void meetTwentyMembers() {
        rig.table.listen(ring);
        rig.table.listen(search);
        Map<String, Peer> peers = IntStream.range(0, 20)
                .mapToObj(i -> rig.peer(Character.toString('b' + i)))
                .collect(Collectors.toMap(peer -> peer.name, peer -> peer));
        IntStream.range(0, 20).forEach(i -> successors.add(peers.get(ring.successor(i).name)));
        successors.forEach(peer -> peer.on(Ping.class, ping -> pinged.add(position(peer.name))));
    }

    @Test
    void oneSuspectIsNoMassFailure() {
        suspect(19);
        assertThat(pinged).isEmpty();
    }

    @Test
    void probesTheSilentSuccessorsBeforeTheSecondThatAnswers() {
        answer(2, 4, 6);
        suspect(18, 19);
        assertThat(pinged).containsExactly(0, 1, 2, 3, 4);
        assertThat(probed).containsExactly(0, 1, 3);
    }

    @Test
    void skipsSuspects() {
        answer(2, 3);
        suspect(0, 1);
        assertThat(pinged).containsExactly(2, 3);
        assertThat(probed).isEmpty();
    }

    @Test
    void aNodeThatIsCutOffGivesUpAndProbesNoMember() {
        suspect(18, 19);
        assertThat(pinged).hasSize(16);
        assertThat(probed).isEmpty();
        assertThat(rig.pendingAcks.size()).isZero();
    }

    @Test
    void aNodeThatReadsItsAnswersLateProbesNoMember() {
        successors.forEach(Peer::answersPings);
        rig.net.setLatency(Duration.ofMillis(30));
        suspect(18, 19);
        assertThat(pinged).hasSize(16);
        assertThat(probed).isEmpty();
    }

    @Test
    void searchesOnceInFifteenIntervals() {
        answer(0, 1);
        suspect(10, 11);
        rig.advanceMillis(12_000);
        suspect(12);
        assertThat(pinged).containsExactly(0, 1);
        rig.advanceMillis(1000);
        suspect(13);
        assertThat(pinged).containsExactly(0, 1, 0, 1);
    }

    @Test
    void stopsWithTheNode() {
        rig.router.suspect(Say.suspect(successors.get(18).name, 1, "z"));
        rig.router.suspect(Say.suspect(successors.get(19).name, 1, "z"));
        rig.advanceMillis(1);
        search.stop();
        rig.advanceMillis(15_000);
        suspect(17);
        assertThat(pinged).containsExactly(0);
        assertThat(rig.pendingAcks.size()).isZero();
    }

    private void answer(int... positions) {
        IntStream.of(positions).forEach(position -> successors.get(position).answersPings());
    }

    /** Takes a second. */
    private void suspect(int... positions) {
        IntStream.of(positions)
                .forEach(position -> rig.router.suspect(Say.suspect(successors.get(position).name, 1, "z")));
        rig.advanceMillis(1000);
    }

    private int position(String name) {
        return successors.stream().map(peer -> peer.name).toList().indexOf(name);
    }
}
