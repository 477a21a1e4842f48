package io.gossip.memberlist.internal.join;

import static io.gossip.memberlist.Say.alive;
import static io.gossip.memberlist.Say.known;
import static io.gossip.wire.NodeState.ALIVE;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.memberlist.Peer;
import io.gossip.memberlist.Rig;
import io.gossip.wire.Bytes;
import io.gossip.wire.Message.Ping;
import io.gossip.wire.Message.PushPull;
import io.gossip.wire.Message.PushPullNode;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** This node has the members {@code b}, which exchanges states, and {@code c}, which has gone. */
class AbsenceDetectorTest {

    private static final PushPull STATE =
            new PushPull(false, List.of(known("a", 1, ALIVE), known("b", 1, ALIVE)), Bytes.EMPTY, 0);

    private final Rig rig = new Rig();
    private final Peer b = rig.peer("b").answersStreams(request -> request instanceof PushPull ? STATE : null);

    @BeforeEach
    void start() {
        rig.peer("c");
        rig.virtualLoop.run(rig.parts.absence::start);
    }

    @Test
    void aNodeThatIsPingedDoesNothing() {
        b.answersPings();
        for (int i = 0; i < 20; i++) {
            rig.advanceMillis(7000);
            ping();
        }
        assertThat(b.requests).isEmpty();
    }

    @Test
    void aNodeThatIsNotPingedExchangesStatesOnceWithAMemberThatAnswers() {
        b.answersPings();
        rig.advanceMillis(8000);
        assertThat(b.requests).hasSize(1);
        rig.time.advance(Duration.ofMinutes(10));
        assertThat(b.requests).hasSize(1);
        assertThat(namesInState()).contains("b");
    }

    @Test
    void theExchangeFollowsEvenIfPingsArriveFirst() {
        rig.advanceMillis(15_000);
        b.answersPings();
        ping();
        rig.advanceMillis(2000);
        assertThat(b.requests).filteredOn(PushPull.class::isInstance).hasSize(1);
    }

    @Test
    void afterALongPauseAStateListsOnlyTheMembersThatAnswer() {
        b.answersPings();
        rig.virtualLoop.pause();
        rig.time.advance(Duration.ofMinutes(5));
        Peer.Dialogue lookUp = rig.stranger("z").asks(new PushPull(false, List.of(), Bytes.EMPTY, 0));
        rig.virtualLoop.resume();
        rig.advanceMillis(1000);
        assertThat(((PushPull) lookUp.answers.get(0)).nodes())
                .extracting(PushPullNode::name)
                .containsExactlyInAnyOrder("a", "b");
    }

    @Test
    void gossipFromBeforeALongPauseIsNeitherBelievedNorPassedOn() {
        rig.virtualLoop.pause();
        rig.router.alive(alive("d", 1));
        b.tells(alive("e", 1));
        rig.time.advance(Duration.ofMinutes(5));
        b.heard.clear();
        rig.virtualLoop.resume();
        rig.advanceMillis(1100);
        assertThat(rig.table.get("e")).isNull();
        assertThat(b.heard).extracting(Peer.Heard::message).doesNotContain(alive("d", 1), alive("e", 1));
    }

    private void ping() {
        b.tells(new Ping(1, "a", null, "b"));
    }

    private List<String> namesInState() {
        PushPull[] state = new PushPull[1];
        rig.antiEntropy.localState(b.socketAddress, false, local -> state[0] = local);
        return state[0].nodes().stream().map(PushPullNode::name).toList();
    }
}
