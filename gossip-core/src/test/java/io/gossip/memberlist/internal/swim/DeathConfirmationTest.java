package io.gossip.memberlist.internal.swim;

import static io.gossip.memberlist.Say.alive;
import static io.gossip.memberlist.Say.suspect;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.memberlist.Peer;
import io.gossip.memberlist.Refinement;
import io.gossip.memberlist.Rig;
import io.gossip.wire.FramingConfig;
import io.gossip.wire.Message.Ping;
import io.gossip.wire.Message.Suspect;
import io.gossip.wire.NodeState;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** With two to four members and the settings of the LAN, a suspicion lasts 4 s and an answer may take 500 ms. */
class DeathConfirmationTest {

    private final Rig rig = new Rig(settings -> settings.suspicionConfirmations(0));
    private final Peer b = rig.peer("b");

    @Test
    void anotherMemberIsAskedBeforeTheVerdict() {
        Peer c = rig.peer("c");
        rig.router.suspect(suspect("b", 1, "d"));
        rig.forget();
        rig.advanceMillis(3499);
        assertThat(c.heard).isEmpty();
        rig.advanceMillis(1);
        assertThat(c.heard)
                .extracting(Peer.Heard::wholePacket)
                .allSatisfy(packet -> assertThat(packet).first().isEqualTo(new Suspect(1, "b", "d")));
        assertThat(c.heard(Ping.class)).hasSize(1);
        assertThat(b.heard).isEmpty();
    }

    @Test
    void memberThatKnowsBetterPreventsTheVerdict() {
        Peer c = rig.peer("c");
        rig.router.suspect(suspect("b", 1, "d"));
        rig.advanceMillis(3600);
        c.tells(alive("b", 2));
        rig.advanceMillis(10_000);
        assertThat(rig.state("b")).isEqualTo(NodeState.ALIVE);
    }

    @Test
    void silentMemberDoesNotDelayTheVerdict() {
        rig.peer("c");
        rig.router.suspect(suspect("b", 1, "d"));
        rig.advanceMillis(3999);
        assertThat(rig.state("b")).isEqualTo(NodeState.SUSPECT);
        rig.advanceMillis(1);
        assertThat(rig.state("b")).isEqualTo(NodeState.DEAD);
    }

    @Test
    void aNodeThatSuspectsSeveralMembersAsksTheSuspectsAsWell() {
        rig.peers("c", "e");
        rig.router.suspect(suspect("b", 1, "d"));
        rig.router.suspect(suspect("e", 1, "d"));
        rig.forget();
        rig.advanceMillis(3500);
        assertThat(b.heard(Suspect.class)).containsExactly(new Suspect(1, "b", "d"));
    }

    @Test
    void aNodeThatDoubtsItsHealthAsksTheSuspectAsWell() {
        Peer c = rig.peer("c");
        rig.health.adjust(1);
        rig.router.suspect(suspect("b", 1, "d"));
        rig.forget();
        rig.advanceMillis(3500);
        assertThat(b.heard(Ping.class)).extracting(Ping::node).containsExactly("b");
        assertThat(c.heard(Ping.class)).extracting(Ping::node).containsExactly("c");
    }

    /** It would be no help, and a member that is suspected itself would be asked by all others at once. */
    @Test
    void memberThatIsSuspectedTooIsNotAskedAboutOthers() {
        Peer c = rig.peer("c");
        Peer d = rig.peer("d");
        rig.router.suspect(suspect("c", 1, "d"));
        rig.advanceMillis(100);
        rig.router.suspect(suspect("b", 1, "d"));
        rig.forget();
        rig.advanceMillis(4500);
        assertThat(c.heard(Suspect.class)).extracting(Suspect::node).doesNotContain("b");
        assertThat(d.heard(Ping.class)).extracting(Ping::node).containsExactly("d", "d");
    }

    @Test
    void suspectIsAskedIfNoOtherMemberIsAlive() {
        rig.router.suspect(suspect("b", 1, "a"));
        rig.forget();
        rig.advanceMillis(3500);
        assertThat(b.heard(Ping.class)).extracting(Ping::node).containsExactly("b");
        assertThat(b.heard(Suspect.class)).contains(new Suspect(1, "b", "a"));
    }

    @Test
    void theNodeThatRaisedTheSuspicionAsksTheSuspectItself() {
        Peer c = rig.peer("c");
        rig.router.suspect(suspect("b", 1, "a"));
        rig.forget();
        rig.advanceMillis(3500);
        assertThat(b.heard(Ping.class)).extracting(Ping::node).containsExactly("b");
        assertThat(c.heard(Ping.class)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aSuspectAnswersAnyMemberThatAsksIt(boolean hasRefutedBefore) {
        Rig suspect = new Rig(settings -> settings.gossipInterval(Duration.ZERO));
        Peer asking = suspect.peer("c");
        if (hasRefutedBefore) {
            suspect.router.suspect(suspect("a", 1, "d"));
            suspect.forget();
        }
        asking.tells(suspect("a", 1, "d"), new Ping(7, "a", null, "c"));
        suspect.advanceMillis(1);
        assertThat(asking.heard)
                .extracting(Peer.Heard::wholePacket)
                .contains(List.of(suspect.table.self().announcement()));
        assertThat(suspect.incarnation("a")).isEqualTo(2);
    }

    @Test
    void questionTooLargeForAPacketIsNotSent() {
        assertThat(questionsWithLongNames(false)).isZero();
    }

    @Test
    void sizeLimitAppliesAfterCompression() {
        assertThat(questionsWithLongNames(true)).isOne();
    }

    private static int questionsWithLongNames(boolean compressed) {
        Rig small = new Rig(settings -> settings.suspicionConfirmations(0)
                .packetSize(512)
                .framing(FramingConfig.plain().withCompression(compressed)));
        Peer c = small.peer("c");
        String name = "b".repeat(200);
        small.peer(name);
        small.router.suspect(suspect(name, 1, "d".repeat(240)));
        small.forget();
        small.advanceMillis(3500);
        return c.heard(Ping.class).size();
    }

    @Test
    void noMemberIsAskedAfterARefutation() {
        Peer c = rig.peer("c");
        rig.router.suspect(suspect("b", 1, "d"));
        rig.router.alive(alive("b", 2));
        rig.forget();
        rig.advanceMillis(10_000);
        assertThat(c.heard(Ping.class)).isEmpty();
    }

    @Test
    void noMemberIsAskedIfItIsSwitchedOff() {
        Rig silent = new Rig(settings -> settings.suspicionConfirmations(0).without(Refinement.SECOND_OPINION));
        silent.peer("b");
        Peer c = silent.peer("c");
        silent.router.suspect(suspect("b", 1, "d"));
        silent.forget();
        silent.advanceMillis(10_000);
        assertThat(c.heard(Ping.class)).isEmpty();
        assertThat(silent.state("b")).isEqualTo(NodeState.DEAD);
    }
}
