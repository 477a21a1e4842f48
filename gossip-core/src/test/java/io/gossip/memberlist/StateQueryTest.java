package io.gossip.memberlist;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gossip.virtual.VirtualTransport;
import io.gossip.wire.Bytes;
import io.gossip.wire.Message.PushPull;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;

/** Asks the node of a {@link Rig}, and strangers, from a host of its own. */
class StateQueryTest {

    private final Rig seed = new Rig();
    private final VirtualTransport client = seed.net.bind("10.0.0.99", 4711);

    @Test
    void learnsTheMembersAndLeavesNoTrace() {
        seed.peers("b", "c", "d");
        seed.router.suspect(Say.suspect("b", 1, "c"));
        seed.router.dead(Say.dead("d", 1, "d"));
        seed.forget();

        assertThat(ask(everything -> false, "10.0.0.1:7946").join())
                .extracting(Node::name)
                .as("suspects last, without those that left")
                .containsExactlyInAnyOrder("a", "b", "c")
                .endsWith("b");
        assertThat(seed.table.size()).isEqualTo(4);
        assertThat(seed.news()).isEmpty();
        assertThat(seed.application.events).isEmpty();
        assertThat(seed.transport.sent).isEmpty();
    }

    @Test
    void requestNamesNoNode() {
        Peer stranger = seed.stranger("s");

        CompletableFuture<List<Node>> answer = ask(members -> false, stranger.address.toString());

        assertThat(stranger.requests).containsExactly(new PushPull(false, List.of(), Bytes.EMPTY, 0));
        assertThatThrownBy(answer::join).hasMessageContaining(stranger.address + ": closed without an answer");
    }

    @Test
    void waitsForNoOtherSeedOnceItKnowsEnough() {
        Peer silent = seed.stranger("s").hangsOnStreams();

        assertThat(ask(members -> !members.isEmpty(), silent.address.toString(), "10.0.0.1:7946"))
                .isCompleted();
        assertThat(ask(members -> false, silent.address.toString(), "10.0.0.1:7946"))
                .isNotDone();
    }

    @Test
    void saysWhyNoSeedAnswers() {
        Peer silent = seed.stranger("s").hangsOnStreams();

        CompletableFuture<List<Node>> answer = ask(members -> true, silent.address.toString(), "nowhere.example");
        seed.time.advance(Duration.ofMinutes(1));

        assertThatThrownBy(answer::join)
                .hasMessageContaining("no seed answers: nowhere.example:4711: cannot resolve the name")
                .hasMessageContaining(silent.address + ": no answer in time");
    }

    @Test
    void namesAFewOfManySeeds() {
        assertThatThrownBy(ask(members -> true, "a.example", "b.example", "c.example", "d.example", "e.example")::join)
                .hasMessageEndingWith("; and 2 more");
        assertThatThrownBy(ask(members -> true)::join).hasMessageEndingWith("there is no seed to ask");
    }

    private CompletableFuture<List<Node>> ask(Predicate<Collection<Node>> enough, String... seeds) {
        MemberlistConfig config =
                MemberlistConfig.lan("client").seeds(List.of(seeds)).build();
        CompletableFuture<List<Node>> answer = StateQuery.ask(
                config, client.eventLoop(), client, seed.net.resolver(), new SplittableRandom(1), enough);
        seed.time.runUntilIdle();
        return answer;
    }
}
