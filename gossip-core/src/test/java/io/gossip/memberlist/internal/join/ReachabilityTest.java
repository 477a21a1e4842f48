package io.gossip.memberlist.internal.join;

import static io.gossip.memberlist.Say.addressOf;
import static io.gossip.memberlist.Say.alive;
import static io.gossip.memberlist.Say.left;
import static io.gossip.memberlist.Say.suspect;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.memberlist.Peer;
import io.gossip.memberlist.Rig;
import io.gossip.memberlist.Say;
import io.gossip.wire.Bytes;
import io.gossip.wire.Message.Ack;
import io.gossip.wire.Message.IndirectPing;
import io.gossip.wire.Message.Nack;
import io.gossip.wire.Message.Ping;
import io.gossip.wire.NodeState;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The node is {@code "a"}; {@code "b"} and {@code "c"} answer that they reach it, or not. */
class ReachabilityTest {

    private final Rig rig = new Rig();
    private final Reachability reachability = rig.parts.reachability;
    private final List<Peer> others = rig.peers("b", "c");
    private boolean reached;

    @BeforeEach
    void othersAnswer() {
        for (Peer other : others) {
            other.on(
                    IndirectPing.class,
                    asked ->
                            other.tells(reached ? new Ack(asked.sequence(), Bytes.EMPTY) : new Nack(asked.sequence())));
        }
    }

    @Test
    void asksMembersToPingItWhereItSaysItIs() {
        rig.router.suspect(suspect("a", 1, "b"));
        rig.advanceMillis(1);
        IndirectPing question = others.get(0).heard(IndirectPing.class).get(0);
        assertThat(question).isEqualTo(new IndirectPing(question.sequence(), addressOf("a"), "a", true, null, "a"));
    }

    @Test
    void reachableNodeStopsAsking() {
        reached = true;
        rig.router.suspect(suspect("a", 1, "b"));
        rig.advanceMillis(60_000);
        assertThat(others.get(0).heard(IndirectPing.class)).hasSize(1);
        assertThat(rig.own.isWithdrawn()).isFalse();
    }

    @Test
    void unreachableNodeWithdrawsAndStopsRefuting() {
        rig.router.suspect(suspect("a", 1, "b"));
        rig.advanceMillis(2_900);
        assertThat(rig.own.isWithdrawn()).isFalse();
        rig.forget();
        rig.advanceMillis(200);
        assertThat(rig.own.isWithdrawn()).isTrue();
        rig.router.suspect(suspect("a", 2, "b"));
        assertThat(rig.incarnation("a")).isEqualTo(2);
        assertThat(rig.application.takeEvents()).isEmpty();
    }

    @Test
    void nodeThatIsPingedButAnswersLateStays() {
        for (Peer other : others) {
            other.on(IndirectPing.class, asked -> other.tells(new Ping(1, "a", null, other.name)));
        }
        rig.router.suspect(suspect("a", 1, "b"));
        rig.advanceMillis(60_000);
        assertThat(rig.own.isWithdrawn()).isFalse();
        assertThat(others.get(0).heard(IndirectPing.class)).hasSize(1);
    }

    @Test
    void nodeThatLacksOnlyUdpIsNotAccusedAndStays() {
        reachability.joined(rig.entry("b"));
        assertThat(others.get(0).requests).isEmpty();
        rig.table.changeState(rig.entry("c"), NodeState.LEFT, rig.time.nanoTime());
        reachability.joined(rig.entry("b"));
        rig.advanceMillis(60_000);
        assertThat(others.get(0).requests).hasSize(4);
        assertThat(rig.own.isWithdrawn()).isFalse();
        assertThat(others.get(0).heard(IndirectPing.class)).hasSize(32);
    }

    @Test
    void returnsAboveAllAccusedIncarnationsOnceItIsReachable() {
        rig.router.suspect(suspect("a", 1, "b"));
        rig.advanceMillis(60_000);
        rig.router.suspect(suspect("a", 7, "b"));
        rig.forget();
        reached = true;
        rig.advanceMillis(32_000);
        assertThat(rig.own.isWithdrawn()).isFalse();
        assertThat(rig.incarnation("a")).isEqualTo(8);
    }

    @Test
    void whileItHasWithdrawnOthersAreToldThatItIsGoneAndThenNothing() {
        rig.own.withdraw();
        assertThat(rig.news()).containsExactly(left("a", 1));
        rig.antiEntropy.localState(
                addressOf("b").socketAddress(),
                false,
                state -> assertThat(state.nodes()).extracting("name").containsExactlyInAnyOrder("b", "c"));
        rig.own.announce(addressOf("a"), Say.text("new meta"), () -> {});
        assertThat(rig.news()).containsExactly(left("a", 1));
        rig.own.appear(addressOf("a"));
        assertThat(rig.news()).containsExactly(alive("a", 3, "new meta"));
    }
}
