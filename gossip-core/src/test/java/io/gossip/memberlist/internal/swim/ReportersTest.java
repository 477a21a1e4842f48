package io.gossip.memberlist.internal.swim;

import static io.gossip.memberlist.Say.alive;
import static io.gossip.memberlist.Say.dead;
import static io.gossip.memberlist.Say.known;
import static io.gossip.memberlist.Say.left;
import static io.gossip.memberlist.Say.suspect;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.memberlist.Node;
import io.gossip.memberlist.Rig;
import io.gossip.wire.Message.Suspect;
import io.gossip.wire.NodeState;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Which nodes reported a member ({@link Node#reportedBy}), as this node, {@code "a"}, knows it. */
class ReportersTest {

    private final Rig rig = new Rig();

    @BeforeEach
    void bIsAMember() {
        rig.router.alive(alive("b", 1));
    }

    private List<String> reporters() {
        return rig.entry("b").snapshot().reportedBy();
    }

    @Test
    void theAccuserComesFirstAndThoseThatConfirmFollow() {
        rig.router.suspect(suspect("b", 1, "c"));
        assertThat(reporters()).containsExactly("c");
        rig.router.suspect(suspect("b", 1, "d"));
        rig.router.suspect(suspect("b", 1, "c"));
        // The cluster is too small to wait for confirmations, but they are still worth knowing.
        rig.router.suspect(suspect("b", 1, "a"));
        rig.router.dead(dead("b", 1, "e"));
        assertThat(reporters()).containsExactly("c", "d", "a");
    }

    @Test
    void aDeathWithoutASuspicionIsReportedByTheNodeThatDeclaredIt() {
        rig.router.dead(dead("b", 1, "e"));
        assertThat(reporters()).containsExactly("e");
    }

    @Test
    void aNodeThatRefutesOrLeavesIsNotReportedByAnyNode() {
        rig.router.suspect(suspect("b", 1, "c"));
        rig.router.alive(alive("b", 2));
        assertThat(reporters()).isEmpty();
        rig.router.suspect(suspect("b", 2, "c"));
        rig.router.dead(left("b", 2));
        assertThat(reporters()).isEmpty();
    }

    @Test
    void theStateOfAnotherNodeDoesNotSayWhichNodeNoticedTheSilence() {
        rig.router.merge(List.of(known("b", 1, NodeState.DEAD)), () -> {});
        assertThat(rig.state("b")).isEqualTo(NodeState.SUSPECT);
        assertThat(reporters()).isEmpty();
        rig.advanceMillis(60_000);
        assertThat(rig.state("b")).isEqualTo(NodeState.DEAD);
        assertThat(reporters()).isEmpty();
    }

    @Test
    void aRefusedConnectionIsReportedUntilItNoLongerCounts() {
        rig.router.suspect(new Suspect(1, "b", "c", true));
        assertThat(reporters()).containsExactly("c");
        rig.advanceMillis(4_000);
        assertThat(reporters()).isEmpty();
    }

    @Test
    void aFloodOfForgedReportersIsNotRemembered() {
        for (int i = 0; i < 100; i++) {
            rig.router.suspect(suspect("b", 1, "x" + i));
        }
        assertThat(reporters()).hasSize(8).startsWith("x0", "x1");
    }
}
