package io.gossip.memberlist.internal.swim;

import static io.gossip.memberlist.Say.addressOf;
import static io.gossip.memberlist.Say.alive;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.memberlist.DelegateVersions;
import io.gossip.memberlist.Peer;
import io.gossip.memberlist.Rig;
import io.gossip.memberlist.Say;
import io.gossip.wire.Bytes;
import io.gossip.wire.Message.Ack;
import io.gossip.wire.Message.Alive;
import io.gossip.wire.Message.Dead;
import io.gossip.wire.Message.Ping;
import io.gossip.wire.Message.Suspect;
import io.gossip.wire.NodeState;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** A node at the address of {@code z} claims the name of the member {@code b}. */
class NameClaimsTest {

    private Rig rig = new Rig();

    @Test
    void aSilentMemberLosesItsNameAfterASecond() {
        rig.peer("b");
        Peer successor = claim(true);
        rig.advanceMillis(999);
        assertThat(rig.entry("b").address()).isEqualTo(addressOf("b"));
        rig.advanceMillis(1);
        assertThat(rig.entry("b").address()).isEqualTo(successor.address);
        assertThat(rig.state("b")).isEqualTo(NodeState.ALIVE);
        assertThat(successor.heard(Suspect.class)).contains(Say.suspect("b", 1, "a"));
        assertThat(successor.heard(Alive.class)).contains(rig.table.self().announcement());
        assertThat(rig.news()).noneMatch(Dead.class::isInstance);
    }

    @Test
    void membersOfAnOlderReleaseAreHelpedToDeclareTheOldInstanceDead() {
        rig = new Rig(settings -> settings.delegateVersions(new DelegateVersions(0, 1, 0)));
        rig.peer("b");
        Peer older = rig.peer("c");
        claim(true);
        rig.advanceMillis(1000);
        assertThat(older.heard(Suspect.class)).containsExactly(Say.suspect("b", 1, "a"));
    }

    @Test
    void aMemberThatAnswersNeverLosesItsName() {
        rig.peer("b").answersPings();
        claim(true);
        assertKeepsItsName();
    }

    @Test
    void aMemberThatOnlyAHelperReachesKeepsItsName() {
        rig.peer("b");
        rig.peer("c").answersHelpRequestsWithAck();
        claim(true);
        assertKeepsItsName();
    }

    @Test
    void aClaimantThatDoesNotAnswerGetsNoName() {
        rig.peer("b");
        claim(false);
        assertKeepsItsName();
    }

    @Test
    void theSilenceMustLastForTheConfiguredTime() {
        rig = new Rig(settings -> settings.deadNodeReclaim(Duration.ofSeconds(20)));
        rig.peer("b");
        claim(true);
        rig.advanceMillis(19_900);
        assertThat(rig.entry("b").address()).isEqualTo(addressOf("b"));
        rig.advanceMillis(100);
        assertThat(rig.entry("b").address()).isEqualTo(addressOf("z"));
    }

    @Test
    void withoutReclaimingTheNameStaysTaken() {
        rig = new Rig(settings -> settings.deadNodeReclaim(Duration.ZERO));
        rig.peer("b");
        claim(true);
        assertKeepsItsName();
    }

    private Peer claim(boolean answers) {
        Peer claimant = rig.stranger("z");
        if (answers) {
            claimant.on(
                    Ping.class,
                    ping -> claimant.sends(rig.socket.localAddress(), new Ack(ping.sequence(), Bytes.EMPTY)));
        }
        claimant.tells(alive("b", 1, claimant.address));
        return claimant;
    }

    private void assertKeepsItsName() {
        rig.time.advance(Duration.ofMinutes(1));
        assertThat(rig.entry("b").address()).isEqualTo(addressOf("b"));
    }
}
