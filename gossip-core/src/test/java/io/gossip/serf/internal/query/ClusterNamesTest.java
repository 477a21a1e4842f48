package io.gossip.serf.internal.query;

import static io.gossip.serf.VirtualCluster.status;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.serf.MemberStatus;
import io.gossip.serf.NameConflict;
import io.gossip.serf.Query;
import io.gossip.serf.Serf;
import io.gossip.serf.SerfState;
import io.gossip.serf.VirtualCluster;
import io.gossip.virtual.VirtualEventLoop;
import io.gossip.virtual.VirtualNetwork;
import io.gossip.wire.Bytes;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Two nodes with the same name, {@code twin}, in a cluster with others. */
class ClusterNamesTest {

    private static final Duration VOTE = Duration.ofSeconds(8);

    private final VirtualCluster cluster = new VirtualCluster(1);
    private final List<NameConflict> conflicts = new ArrayList<>();

    /** Others at 10.0.0.1 and so on. The first one is the seed of all nodes. */
    private List<Serf> others(int count) {
        return IntStream.rangeClosed(1, count)
                .mapToObj(number -> cluster.startWithSeed("n" + number, number, 1))
                .toList();
    }

    private Serf twin(int number) {
        Serf twin = cluster.startWithSeed("twin", number, 1);
        twin.onNameConflict(conflicts::add);
        return twin;
    }

    private void advance(int seconds) {
        cluster.time.advance(Duration.ofSeconds(seconds));
    }

    private static boolean allKnow(List<Serf> others, Serf twin) {
        return others.stream()
                .allMatch(other -> other.member("twin")
                        .filter(member -> member.status() == MemberStatus.ALIVE
                                && member.address().equals(twin.self().address()))
                        .isPresent());
    }

    private static InetSocketAddress address(Serf serf) {
        return serf.self().address().socketAddress();
    }

    @ParameterizedTest(name = "{0} ms")
    @ValueSource(ints = {500, 1200, 1600, 2500, 5000})
    void oneNodeKeepsTheNameIfTheFirstIsPausedWhenTheSecondStarts(int pauseMillis) {
        List<Serf> others = others(11);
        Serf first = twin(20);
        advance(20);
        VirtualEventLoop paused = cluster.transport("twin").eventLoop();
        paused.pause();
        Serf second = twin(21);
        cluster.time.advance(Duration.ofMillis(pauseMillis));
        paused.resume();
        advance(60);

        assertThat(conflicts).hasSize(1);
        assertThat(allKnow(others, first.nameConflict().isEmpty() ? first : second))
                .isTrue();
    }

    @Test
    void theNewcomerStopsUsingTheNameAndDisturbsNobody() {
        List<Serf> others = others(3);
        Serf first = twin(8);
        advance(5);
        Serf second = twin(9);
        cluster.await(VOTE, () -> !conflicts.isEmpty());

        assertThat(conflicts)
                .containsExactly(new NameConflict("twin", first.self().address()));
        assertThat(second.nameConflict()).contains(conflicts.get(0));
        assertThat(first.nameConflict()).isEmpty();
        assertThat(second.state()).isEqualTo(SerfState.ALIVE);

        // A node that finds the cluster through the loser learns only of the winner.
        Serf late = cluster.startWithSeed("late", 20, 9);
        Serf later = cluster.startWithSeed("later", 21, 9);
        advance(120);
        assertThat(allKnow(others, first)).isTrue();
        assertThat(allKnow(List.of(late, later), first)).isTrue();
        assertThat(second.members()).hasSize(6).allMatch(member -> member.status() == MemberStatus.ALIVE);
        assertThat(conflicts).hasSize(1);
        assertThat(cluster.events("n1")).filteredOn("JOIN twin"::equals).hasSize(1);
        assertThat(cluster.events("n1")).noneMatch(event -> event.startsWith("LEAVE") || event.startsWith("FAILED"));
    }

    @Test
    void aNodeWithoutANameStillSendsEventsAndQueries() {
        List<Serf> others = others(3);
        twin(8);
        advance(5);
        Serf second = twin(9);
        cluster.await(VOTE, () -> !conflicts.isEmpty());
        List<String> received = new ArrayList<>();
        others.get(2).onEvent(event -> received.add(event.name()));
        others.get(2).onQuery("load", query -> query.answer(Bytes.EMPTY));
        second.sendEvent("deploy", Bytes.EMPTY);
        second.setTags(Map.of("a", "b"));
        var asked = second.query(Query.of("load", Bytes.EMPTY).toNodes("n3"));
        cluster.await(Duration.ofSeconds(5), asked::isDone);
        assertThat(asked.join().answers()).containsOnlyKeys("n3");
        assertThat(received).containsExactly("deploy");
        assertThat(others.get(0).member("twin").orElseThrow().tags()).isEmpty();
    }

    @Test
    void theLoserLeavesWithoutTheWinner() {
        List<Serf> others = others(3);
        Serf first = twin(8);
        advance(5);
        Serf second = twin(9);
        cluster.await(VOTE, () -> !conflicts.isEmpty());
        var left = second.leave();
        cluster.await(Duration.ofSeconds(1), left::isDone);
        assertThat(second.state()).isEqualTo(SerfState.LEFT);
        assertThat(status(second, "twin")).isEqualTo(MemberStatus.LEFT);
        for (int i = 0; i < 60; i++) {
            advance(1);
            assertThat(allKnow(others, first)).isTrue();
        }
        second.shutdown();
        advance(60);
        assertThat(allKnow(others, first)).isTrue();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void theLoserGetsTheNameWhenTheOtherNodeIsGone(boolean leaves) {
        List<Serf> others = others(3);
        Serf first = twin(8);
        advance(5);
        Serf second = twin(9);
        cluster.await(VOTE, () -> !conflicts.isEmpty());
        if (leaves) {
            first.leave().thenRun(first::shutdown);
        } else {
            cluster.net.kill(address(first));
        }
        cluster.await(Duration.ofSeconds(40), () -> allKnow(others, second));
        advance(90);
        assertThat(allKnow(others, second)).isTrue();
        assertThat(second.nameConflict()).isEmpty();
        assertThat(conflicts).hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 3, 6})
    void aNodeThatRestartsAtAnotherAddressHasNoConflictWithItsEarlierRun(int seconds) {
        List<Serf> others = others(3);
        Serf first = twin(8);
        advance(5);
        cluster.net.kill(address(first));
        advance(seconds);
        Serf second = twin(9);
        cluster.await(Duration.ofSeconds(40), () -> allKnow(others, second));
        advance(60);
        assertThat(allKnow(others, second)).isTrue();
        assertThat(conflicts).isEmpty();
    }

    @Test
    void aNodeThatWasPausedAndReplacedLosesToItsReplacement() {
        List<Serf> others = others(3);
        Serf first = twin(8);
        advance(5);
        var paused = cluster.transport("twin").eventLoop();
        paused.pause();
        advance(30);
        Serf second = twin(9);
        cluster.await(Duration.ofSeconds(10), () -> allKnow(others, second));
        paused.resume();
        cluster.await(Duration.ofSeconds(60), () -> !conflicts.isEmpty());
        assertThat(conflicts)
                .containsExactly(new NameConflict("twin", second.self().address()));
        assertThat(first.nameConflict()).isPresent();
        advance(60);
        assertThat(allKnow(others, second)).isTrue();
    }

    @Test
    void withoutVotesNoNodeLoses() {
        Serf first = twin(1);
        Serf second = twin(9);
        advance(120);
        assertThat(List.of(first, second)).allMatch(twin -> twin.nameConflict().isEmpty());
        assertThat(conflicts).isEmpty();
    }

    /** Both halves know a live node by the name when they meet again. */
    @ParameterizedTest
    @ValueSource(ints = {4, 5})
    void oneNodeLosesWhenTwoClustersMerge(int count) {
        List<Serf> others = others(count);
        advance(5);
        List<InetSocketAddress> here = new ArrayList<>(List.of(address(others.get(0)), address(others.get(1))));
        List<InetSocketAddress> there = new ArrayList<>(
                others.stream().skip(2).map(ClusterNamesTest::address).toList());
        here.add(VirtualNetwork.address("10.0.0.8", 7946));
        there.add(VirtualNetwork.address("10.0.0.9", 7946));
        cluster.net.partition(here, there);
        Serf first = twin(8);
        Serf second = cluster.startWithSeed("twin", 9, 3);
        second.onNameConflict(conflicts::add);
        advance(60);
        assertThat(allKnow(others.subList(0, 2), first)).isTrue();
        assertThat(allKnow(others.subList(2, count), second)).isTrue();

        cluster.net.heal();
        cluster.await(Duration.ofMinutes(3), () -> allKnow(others, first) || allKnow(others, second));
        advance(60);
        assertThat(allKnow(others, count == 4 ? first : second)).isTrue();
        assertThat(List.of(first, second))
                .filteredOn(twin -> twin.nameConflict().isPresent())
                .hasSize(1);
    }
}
