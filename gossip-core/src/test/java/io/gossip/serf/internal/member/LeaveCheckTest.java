package io.gossip.serf.internal.member;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.serf.MemberStatus;
import io.gossip.serf.internal.message.LeaveIntent;
import io.gossip.wire.Bytes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class LeaveCheckTest {

    private final LifecycleRig rig = new LifecycleRig();
    private final List<Bytes> asked = new ArrayList<>();
    private final LeaveCheck check =
            new LeaveCheck(rig.loop, rig.clock, rig.members, (to, message) -> asked.add(message));

    @Test
    void memberThatIsSaidToLeaveAndStaysIsAskedWithANewerIntent() {
        rig.join("n");
        rig.leaveIntent("n", 5);
        check.check();
        assertThat(asked).isEmpty();
        check.check();
        assertThat(asked).containsExactly(new LeaveIntent(6, "n", false).encode());
    }

    @Test
    void theQuestionIsNewerThanARefutationThatThisNodeHasMissed() {
        rig.join("n");
        rig.leaveIntent("n", 5);
        rig.joinIntent("other", 20);
        check.check();
        check.check();
        assertThat(asked).containsExactly(new LeaveIntent(21, "n", false).encode());
    }

    @Test
    void onlyAMemberThatHasJustJoinedIsAskedAfterASecond() {
        rig.onLeaving = check::leaves;
        rig.join("old");
        rig.time.advance(Duration.ofMinutes(2));
        rig.leaveIntent("old", 4);
        rig.leaveIntent("successor", 5);
        rig.join("successor");
        rig.time.advance(Duration.ofSeconds(1));
        assertThat(asked).containsExactly(new LeaveIntent(6, "successor", false).encode());
        rig.joinIntent("successor", 7);
        rig.time.advance(Duration.ofSeconds(10));
        assertThat(asked).hasSize(1);
    }

    @Test
    void neitherAPushPullNorTheJoinOfASuccessorEndsALeave() {
        rig.join("n");
        rig.leaveIntent("n", 5);
        rig.lifecycle.intentHeardOf("n", 6);
        rig.lifecycle.claimed(rig.members.get("n").node());
        rig.joinIntent("n", 7);
        assertThat(rig.status("n")).isEqualTo(MemberStatus.LEAVING);
        rig.time.advance(Duration.ofSeconds(2));
        rig.joinIntent("n", 8);
        assertThat(rig.status("n")).as("the member has kept its name").isEqualTo(MemberStatus.ALIVE);
    }

    @Test
    void noOtherMemberIsAsked() {
        for (String name : List.of("alive", "contradicts", "left")) {
            rig.join(name);
        }
        rig.leaveIntent("contradicts", 5);
        rig.leaveIntent("left", 5);
        check.check();
        rig.joinIntent("contradicts", 6);
        rig.gone("left");
        check.check();
        assertThat(asked).isEmpty();
    }

    @Test
    void memberThatIsSaidToLeaveOnceMoreHasItsTimeAgain() {
        rig.join("n");
        rig.leaveIntent("n", 5);
        check.check();
        rig.leaveIntent("n", 6);
        check.check();
        assertThat(asked).isEmpty();
    }
}
