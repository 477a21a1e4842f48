package io.gossip.serf;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.memberlist.MemberlistConfig;
import io.gossip.memberlist.MemberlistConfigBuilder;
import io.gossip.memberlist.TestCluster;
import io.gossip.memberlist.TestNode;
import io.gossip.wire.Bytes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Members with different timers and packet sizes, up to the ends of the ranges of {@code gossip.memberlist.*}. */
class MixedTimersTest {

    private static final int SIZE = 4;

    /** After this time, the starter stops a node that is still leaving. */
    private static final Duration LEAVE_TIMEOUT = Duration.ofSeconds(5);

    private enum Timers {
        DEFAULT(settings -> settings),
        LEAST(settings -> settings.probeInterval(Duration.ofMillis(100))
                .probeTimeout(Duration.ofMillis(50))
                .suspicionMultiplier(1)
                .gossipInterval(Duration.ofMillis(50))
                .pushPullInterval(Duration.ofSeconds(1))
                .packetSize(1200)),
        GREATEST(settings -> settings.probeInterval(Duration.ofMinutes(1))
                .probeTimeout(Duration.ofMinutes(1))
                .suspicionMultiplier(100)
                .gossipInterval(Duration.ofSeconds(5))
                .pushPullInterval(Duration.ofMinutes(10))
                .packetSize(9000));

        @SuppressWarnings("ImmutableEnumChecker") // the functions have no state
        private final UnaryOperator<MemberlistConfigBuilder> change;

        Timers(UnaryOperator<MemberlistConfigBuilder> change) {
            this.change = change;
        }
    }

    private final VirtualCluster cluster = new VirtualCluster(1);
    private final List<Serf> nodes = new ArrayList<>();
    private final List<String> suspected = new ArrayList<>();
    private final List<String> received = new ArrayList<>();

    static Stream<Arguments> changes() {
        return Stream.of(Timers.values())
                .flatMap(from ->
                        Stream.of(Timers.values()).filter(to -> to != from).map(to -> Arguments.of(from, to)));
    }

    @ParameterizedTest
    @MethodSource("changes")
    void aRollingUpdateOfTheTimersKeepsOneClusterInWhichNobodyIsSuspected(Timers from, Timers to) {
        for (int number = 1; number <= SIZE; number++) {
            start(number, from);
        }
        for (int number = SIZE + 1; number <= 2 * SIZE; number++) {
            Serf old = nodes.remove(0);
            CompletableFuture<Void> leave = old.leave();
            cluster.await(Duration.ofMillis(100), () -> nodes.stream().allMatch(this::knowsTheRunningNodes));
            cluster.time.advanceUntil(leave::isDone, LEAVE_TIMEOUT);
            finish(old.shutdown());
            start(number, to);

            cluster.time.advance(Duration.ofSeconds(45));

            assertThat(nodes).allMatch(this::knowsTheRunningNodes);
            reachEveryMember(nodes.get(0), number);
            reachEveryMember(nodes.get(SIZE - 1), number);
        }

        assertThat(suspected).isEmpty();
        for (int number = 1; number <= 2 * SIZE; number++) {
            assertThat(cluster.events("n" + number)).noneMatch(event -> event.startsWith("FAILED"));
        }
        assertThat(nodes)
                .allSatisfy(node -> assertThat(node.warnings())
                        .as("a member answers a query that is longer than its own packets, but warns")
                        .allMatch(warning -> warning.text().contains("too long to be forwarded")));
    }

    @ParameterizedTest
    @MethodSource("changes")
    void theMembersWithTheShorterTimersDeclareALostHostDeadForAll(Timers some, Timers others) {
        for (int number = 1; number <= SIZE; number++) {
            start(number, number % 2 == 0 ? some : others);
        }
        cluster.time.advance(Duration.ofSeconds(10));

        nodes.remove(0);
        cluster.transport("n1").eventLoop().suspend();

        cluster.await(
                Duration.ofSeconds(40),
                () -> nodes.stream().allMatch(node -> VirtualCluster.status(node, "n1") == MemberStatus.FAILED));
        assertThat(suspected).containsOnly("n1");
    }

    /** The reason why the starter allows members with certificates at most one minute. */
    @ParameterizedTest
    @CsvSource({"PT1M, true", "PT10M, false"})
    void membersWithCertificatesReadEachOthersPacketsUnlessTheirPushPullIntervalsAreFarApart(
            Duration longer, boolean readable) {
        TestCluster certified = new TestCluster(
                1,
                name -> MemberlistConfig.lan(name)
                        .probeInterval(Duration.ofSeconds(10))
                        .pushPullInterval(name.equals("n1") ? longer : Duration.ofSeconds(10)));
        certified.certificates = true;
        List<TestNode> members = certified.form(2);
        certified.advance(Duration.ofMinutes(1));
        members.forEach(member -> member.metrics.rejected.clear());

        certified.advance(Duration.ofHours(4));

        assertThat(certified.converged()).isTrue();
        assertThat(members.stream().allMatch(member -> member.metrics.rejected.isEmpty()))
                .isEqualTo(readable);
    }

    /** With the longest tags, an event that fills the sender's packet, and a query that nearly does. */
    private void reachEveryMember(Serf sender, int round) {
        Map<String, String> tags = Map.of("round", String.valueOf(round), "more", "x".repeat(490));
        Bytes payload = noise(sender.config().memberlist().gossip().packetSize() - 150);
        received.clear();

        finish(sender.setTags(tags));
        finish(sender.sendEvent("news", payload));
        CompletableFuture<QueryResult> query = sender.query(Query.of("who", payload));
        finish(query);

        assertThat(query.join().answers()).hasSize(SIZE);
        assertThat(received).hasSize(SIZE).doesNotHaveDuplicates();
        assertThat(nodes)
                .allSatisfy(node -> assertThat(node.member(sender.self().name()).map(Member::tags))
                        .contains(tags));
    }

    private void start(int number, Timers timers) {
        String name = "n" + number;
        List<String> seeds = nodes.isEmpty()
                ? List.of()
                : List.of(nodes.get(0).self().address().toString());
        MemberlistConfig config =
                timers.change.apply(MemberlistConfig.lan(name).seeds(seeds)).build();
        Serf node = cluster.start(name, number, settings -> settings.memberlist(config));
        node.onSuspicion(member -> suspected.add(member.name()));
        node.onEvent(event -> received.add(name));
        node.onQuery("who", query -> {
            CompletableFuture<Void> unused = query.answer(noise(1000));
        });
        nodes.add(node);
        cluster.await(Duration.ofSeconds(5), () -> nodes.stream().allMatch(this::knowsTheRunningNodes));
    }

    private boolean knowsTheRunningNodes(Serf node) {
        return node.members().stream()
                .filter(member -> member.status() == MemberStatus.ALIVE)
                .map(Member::name)
                .sorted()
                .toList()
                .equals(nodes.stream()
                        .map(other -> other.self().name())
                        .sorted()
                        .toList());
    }

    private void finish(CompletableFuture<?> future) {
        cluster.await(Duration.ofSeconds(30), future::isDone);
        assertThat(future).isCompleted();
    }

    /** Bytes that compression does not shorten. */
    private static Bytes noise(int length) {
        byte[] bytes = new byte[length];
        new SplittableRandom(length).nextBytes(bytes);
        return Bytes.of(bytes);
    }
}
