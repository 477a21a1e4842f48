package io.gossip.memberlist.internal.join;

import static io.gossip.memberlist.Say.alive;
import static io.gossip.memberlist.Say.dead;
import static io.gossip.memberlist.Say.known;
import static io.gossip.memberlist.Say.left;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.memberlist.MemberlistConfigBuilder;
import io.gossip.memberlist.Peer;
import io.gossip.memberlist.Rig;
import io.gossip.memberlist.Say;
import io.gossip.wire.Bytes;
import io.gossip.wire.Message;
import io.gossip.wire.Message.Ack;
import io.gossip.wire.Message.Ping;
import io.gossip.wire.Message.PushPull;
import io.gossip.wire.Message.PushPullNode;
import io.gossip.wire.NodeState;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.UnaryOperator;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Seeds are {@link Peer}s or unused addresses; each attempt looks its host up once. */
class RejoinerTest {

    private record Attempt(long atMillis, String host) {}

    private Rig rig = new Rig();
    private final List<Attempt> attempts = new ArrayList<>();
    private long startNanos;
    private int joined;

    @Test
    void triesAllSeedsAtOnceAndEachOnlyOnce() {
        start("10.0.0.2", "10.0.0.3", "10.0.0.2:7946");
        assertThat(attempts).containsExactly(new Attempt(0, "10.0.0.2"), new Attempt(0, "10.0.0.3"));
    }

    @Test
    void doublesTheWaitUpToFourSecondsAndAfterFiveMinutesUpToTheLongest() {
        start("10.0.0.2");
        rig.time.advance(Duration.ofMinutes(5));
        assertThat(waits()).startsWith(250L, 500L, 1000L, 2000L, 4000L).allMatch(wait -> wait <= 4000);
        rig.time.advance(Duration.ofMinutes(2));
        assertThat(waits()).containsSequence(4000L, 8000L, 16_000L, 30_000L, 30_000L);
    }

    @Test
    void hurriesAgainWhenASeedHasLeftButNotForOtherMembers() {
        rig.peers("b", "c", "d", "e");
        start("10.0.0.2");
        rig.time.advance(Duration.ofMinutes(10));
        attempts.clear();
        rig.router.dead(left("c", 1));
        rig.time.advance(Duration.ofMinutes(1));
        assertThat(attempts).hasSize(2);
        attempts.clear();
        rig.router.dead(left("b", 1));
        rig.time.advance(Duration.ofSeconds(12));
        assertThat(attempts).hasSize(3);
    }

    @Test
    void aSeedThatKeepsFailingIsLeftInPeaceEvenInAHurry() {
        rig.peers("b", "c", "d", "e", "f");
        Peer foreign = rig.stranger("z").answersStreams(request -> null);
        start(host(foreign));
        rig.time.advance(Duration.ofMinutes(10));
        foreign.requests.clear();
        rig.router.dead(dead("b", 1, "c"));
        rig.time.advance(Duration.ofMinutes(5));
        assertThat(foreign.requests).hasSizeBetween(3, 8);
    }

    @Test
    void aNewAddressOfASeedIsTriedWhileTheOldOneDoesNotAnswer() {
        Peer stale = rig.stranger("c").hangsOnStreams();
        cluster("b", "b");
        rig.net.name("seed.example", host(stale));
        start("seed.example");
        rig.advanceMillis(1000);
        rig.net.name("seed.example", "10.0.0.2");
        rig.advanceMillis(1000);
        assertThat(joined).isOne();
    }

    @Test
    void aLoadBalancerAsSeedGetsAboutOneExchangeFromTheWholeClusterInEachInterval() {
        rig.peers("b", "c", "d");
        Peer balancer = cluster("z", "b", "c", "d");
        start(host(balancer));
        rig.time.advance(Duration.ofHours(1));
        assertThat(balancer.requests).as("a quarter of 120 intervals").hasSizeBetween(20, 36);
    }

    @Test
    void shortensEveryWaitByUpToAHalf() {
        for (int seed = 0; seed < 50; seed++) {
            rig = new Rig();
            attempts.clear();
            start(new SplittableRandom(seed), settings -> settings.seeds(List.of("10.0.0.2")));
            rig.time.advance(Duration.ofSeconds(2));
            assertThat(waits().get(0)).isBetween(125L, 250L);
            assertThat(waits().get(1)).isBetween(250L, 500L);
        }
    }

    @Test
    void aSeedThatDoesNotAnswerHoldsUpNoOther() {
        Peer c = rig.stranger("c").hangsOnStreams();
        start("10.0.0.3", "10.0.0.2");
        rig.time.advance(Duration.ofSeconds(5));
        assertThat(c.requests).hasSize(1);
        assertThat(attempts.stream().filter(attempt -> attempt.host.equals("10.0.0.2")))
                .hasSize(5);
    }

    @Test
    void looksASeedUpAnewEachTime() {
        Peer b = cluster("b", "b");
        rig.net.name("seed.example", "10.0.0.9");
        start("seed.example");
        rig.time.advance(Duration.ofMinutes(5));
        assertThat(b.requests).isEmpty();
        rig.net.name("seed.example", "10.0.0.2");
        rig.time.advance(Duration.ofSeconds(31));
        assertThat(b.requests).hasSize(1);
        assertThat(joined).isOne();
    }

    @Test
    void membersAreNotTried() {
        Peer b = rig.peer("b").answersStreams(request -> view());
        rig.peer("c");
        start("10.0.0.2");
        rig.time.advance(Duration.ofMinutes(30));
        assertThat(attempts).isNotEmpty();
        assertThat(b.requests).isEmpty();
    }

    @Test
    void addressThatTurnsOutToBeAMemberIsNotTriedAnyMore() {
        List<Peer> all = new ArrayList<>();
        for (char name = 'b'; name <= 'm'; name++) {
            all.add(cluster(String.valueOf(name), "b", "c", "d", "e", "f", "g", "h", "i", "j", "k", "l", "m"));
        }
        rig.net.name("all", all.stream().map(RejoinerTest::host).toArray(String[]::new));
        start("all");
        rig.time.runUntilIdle();
        assertThat(all.stream().mapToInt(peer -> peer.requests.size()).sum()).isLessThanOrEqualTo(8);
        assertThat(rig.table.memberCount()).isEqualTo(13);
    }

    @Test
    void itsOwnAddressIsNotTried() {
        start("10.0.0.1");
        rig.time.advance(Duration.ofMinutes(3));
        assertThat(rig.metrics.streamsConnected).isZero();
        assertThat(joined).isZero();
    }

    @Test
    void aSeedOutsideTheClusterIsTriedInEveryIntervalHoweverManyMembersAreLost() {
        rig.peers("b", "c", "d", "e");
        start("10.0.0.99");
        for (char name = 'f'; name <= 'y'; name++) {
            rig.peer(String.valueOf(name));
            rig.router.dead(dead(String.valueOf(name), 1, "b"));
        }
        rig.time.advance(Duration.ofMinutes(10));
        attempts.clear();
        rig.time.advance(Duration.ofHours(1));
        assertThat(attempts)
                .filteredOn(attempt -> attempt.host.equals("10.0.0.99"))
                .hasSize(120);
    }

    @Test
    void deadNodeIsTriedUntilItIsForgotten() {
        rig.peers("b", "c");
        start(longest(), settings -> settings.rejoinMemory(Duration.ofMinutes(60)));
        rig.router.dead(dead("c", 1, "b"));
        rig.time.advance(Duration.ofMinutes(60));
        assertThat(attempts).hasSizeBetween(30, 90).allMatch(attempt -> attempt.host.equals("10.0.0.3"));
        attempts.clear();
        rig.time.advance(Duration.ofMinutes(60));
        assertThat(attempts).isEmpty();
        assertThat(rig.loop.waitingTimers()).isZero();
    }

    @Test
    void aLostMemberIsToldTheStateOnlyAfterItHasAnsweredByItsName() {
        rig.peer("b");
        Peer c = rig.peer("c").answersStreams(RejoinerTest::asMember);
        start();
        rig.router.dead(dead("c", 1, "b"));
        rig.time.advance(Duration.ofMinutes(5));
        assertThat(c.requests).hasSize(2);
        assertThat(c.requests.get(0))
                .isInstanceOfSatisfying(
                        Ping.class, ping -> assertThat(ping.node()).isEqualTo("c"));
        assertThat(c.requests.get(1)).isInstanceOf(PushPull.class);
        assertThat(rig.state("c")).isEqualTo(NodeState.ALIVE);
    }

    /** In many networks an address soon belongs to another machine, and that one to another cluster. */
    @Test
    void aNodeThatHasTheAddressOfALostMemberIsToldNothingAndLeftInPeace() {
        rig.peer("b");
        Peer other = rig.peer("c").answersStreams(request -> asNode("x", request));
        start();
        rig.router.dead(dead("c", 1, "b"));
        rig.time.advance(Duration.ofHours(5));
        assertThat(other.requests)
                .extracting(request -> ((Ping) request).node())
                .containsExactly("c", "");
        assertThat(rig.loop.waitingTimers()).isZero();
    }

    /** Docker accepts streams to a container's published port also while the container is down. */
    @Test
    void aProxyInFrontOfALostMemberIsNotTakenForAnotherNode() {
        rig.peer("b");
        Peer c = rig.peer("c").answersStreams(request -> null);
        start();
        rig.router.dead(dead("c", 1, "b"));
        rig.time.advance(Duration.ofMinutes(30));
        c.answersStreams(RejoinerTest::asMember);
        rig.time.advance(Duration.ofMinutes(5));
        assertThat(rig.state("c")).isEqualTo(NodeState.ALIVE);
    }

    @Test
    void itIsIsolatedWhenNoSeedHasAnsweredForAMinute() {
        Rejoiner rejoiner = start("10.0.0.1", "10.0.0.8", "10.0.0.9");
        rig.time.advance(Duration.ofSeconds(59));
        assertThat(rejoiner.isolation()).isNull();
        rig.time.advance(Duration.ofSeconds(31));
        assertThat(rejoiner.isolation())
                .startsWith("none of the configured seeds answers: ")
                .contains("10.0.0.8:7946: ", "10.0.0.9:7946: ")
                .doesNotContain("10.0.0.1:");
        rig.peer("b");
        assertThat(rejoiner.isolation()).isNull();
    }

    @Test
    void seedsOnTheSameMachineAreMissedAsWell() {
        Rejoiner rejoiner = start("10.0.0.1", "127.0.0.1:7947");
        rig.time.advance(Duration.ofMinutes(2));
        assertThat(rejoiner.isolation()).contains("127.0.0.1:7947: ");
    }

    /** Both come from the network. */
    @Test
    void invalidNamesAndPortsAreNotFatal() {
        rig.peer("b");
        start();
        for (String name : List.of("/", "a/b", "é\n")) {
            rig.router.alive(alive(name, 1, Say.address("10.0.0.9", 0)));
            rig.router.dead(dead(name, 1, "b"));
        }
        rig.router.dead(dead("b", 1, "c"));
        rig.time.advance(Duration.ofMinutes(5));
        assertThat(attempts).hasSizeGreaterThan(10);
    }

    @Test
    void nodeThatCameBackIsNotTriedAnyMore() {
        rig.peers("b", "c");
        start();
        rig.router.dead(dead("c", 1, "b"));
        rig.router.alive(alive("c", 2));
        rig.time.advance(Duration.ofMinutes(60));
        assertThat(attempts).isEmpty();
    }

    @Test
    void nodeThatLeftIsNotCalledBack() {
        rig.peers("b", "c", "d");
        Rejoiner rejoiner = start();
        rig.router.dead(left("c", 1));
        rig.router.dead(dead("d", 1, "b"));
        rejoiner.dismiss("d");
        rig.time.advance(Duration.ofMinutes(60));
        assertThat(attempts).isEmpty();
    }

    @Test
    void singleNodeTriesAFewLostMembersAtATime() {
        List<String> names = List.of("b", "c", "d", "e", "f", "g");
        names.forEach(rig::peer);
        start(new SplittableRandom(1), settings -> settings);
        names.forEach(name -> rig.router.dead(dead(name, 1, "x")));
        rig.advanceMillis(250);
        assertThat(attempts).as("three, and perhaps another that is split off").hasSizeBetween(3, 4);
        rig.time.advance(Duration.ofMinutes(5));
        assertThat(attempts.stream().map(Attempt::host).distinct()).hasSize(6);
    }

    @Test
    void beginsAnewWhenItIsAloneAgain() {
        Peer b = cluster("b", "b");
        start("10.0.0.2");
        rig.time.advance(Duration.ofMinutes(10));
        attempts.clear();
        b.answersStreams(request -> null);
        rig.router.dead(dead("b", 1, "c"));
        startNanos = rig.time.nanoTime();
        rig.time.advance(Duration.ofSeconds(34));
        assertThat(attempts)
                .extracting(Attempt::atMillis)
                .startsWith(250L, 250L, 750L, 750L, 1750L); // as seed and as member
    }

    @Test
    void logsOnceThatItHasJoinedAndAgainAfterBeingAlone() {
        List<Peer> seeds = List.of(cluster("b", "b", "c"), cluster("c", "b", "c"));
        start("10.0.0.2", "10.0.0.3");
        rig.time.advance(Duration.ofMinutes(3));
        assertThat(joined).isOne();
        seeds.forEach(seed -> rig.router.dead(dead(seed.name, 1, "x")));
        seeds.forEach(seed -> seed.answersStreams(request -> view(known(seed.name, 2, NodeState.ALIVE))));
        rig.time.advance(Duration.ofMinutes(3));
        assertThat(joined).isEqualTo(2);
    }

    @Test
    void afterItIsStoppedNothingIsTried() {
        Peer b = cluster("b", "b");
        rig.peers("c", "d");
        Rejoiner rejoiner = start("10.0.0.2");
        rejoiner.stop();
        rig.time.runUntilIdle();
        rig.router.dead(dead("c", 1, "d"));
        rig.router.dead(dead("d", 1, "c"));
        attempts.clear();
        rig.time.advance(Duration.ofMinutes(10));
        assertThat(attempts).isEmpty();
        assertThat(b.requests).isEmpty();
        assertThat(rig.loop.waitingTimers()).isZero();
    }

    @Test
    void noTimerRunsWithoutAnAddressToTry() {
        rig.peers("b", "c");
        start();
        rig.time.advance(Duration.ofMinutes(10));
        assertThat(rig.loop.waitingTimers()).isZero();
    }

    @Test
    void intervalOfZeroStopsTheAttemptsInACluster() {
        rig.peers("b", "c");
        start(longest(), settings -> settings.seeds(List.of("10.0.0.9")).rejoinInterval(Duration.ZERO));
        attempts.clear();
        rig.time.advance(Duration.ofMinutes(10));
        assertThat(attempts).isEmpty();
        rig.router.dead(dead("b", 1, "c"));
        rig.router.dead(left("c", 1));
        rig.time.advance(Duration.ofSeconds(10));
        assertThat(attempts).isNotEmpty();
    }

    private Rejoiner start(String... seeds) {
        return start(longest(), settings -> settings.seeds(List.of(seeds)));
    }

    private Rejoiner start(RandomGenerator random, UnaryOperator<MemberlistConfigBuilder> settings) {
        rig.time.advance(Duration.ofSeconds(10));
        rig.forget();
        startNanos = rig.time.nanoTime();
        Joiner joiner = new Joiner(
                (host, callback) -> {
                    attempts.add(new Attempt(millis(), host));
                    rig.net.resolver().resolve(host, callback);
                },
                (seed, done) -> rig.antiEntropy.exchange(seed, true, done),
                7946,
                false);
        Rejoiner rejoiner = new Rejoiner(
                settings.apply(rig.config.toBuilder()).build(),
                rig.loop,
                random,
                rig.table,
                joiner,
                rig.antiEntropy,
                rig.socket.localAddress()::equals,
                rig.warnings);
        rig.virtualLoop.run(() -> rejoiner.start(() -> joined++));
        return rejoiner;
    }

    /** A node that answers with what all of these know: each other. */
    private Peer cluster(String name, String... all) {
        return rig.stranger(name)
                .answersStreams(request -> new PushPull(
                        true,
                        List.of(all).stream()
                                .map(member -> known(member, 1, NodeState.ALIVE))
                                .toList(),
                        Say.text(""),
                        0));
    }

    private static @Nullable Message asMember(Message request) {
        return asNode("c", request);
    }

    /** What a node of that name answers. */
    private static @Nullable Message asNode(String name, Message request) {
        if (request instanceof Ping ping) {
            boolean isMeant = ping.node().isEmpty() || ping.node().equals(name);
            return isMeant ? new Ack(ping.sequence(), Bytes.EMPTY) : null;
        }
        return view(known(name, 2, NodeState.ALIVE));
    }

    private static PushPull view(PushPullNode... nodes) {
        return new PushPull(true, List.of(nodes), Say.text(""), 0);
    }

    private static String host(Peer peer) {
        return peer.socketAddress.getAddress().getHostAddress();
    }

    /** Always chooses the longest wait; all other choices are random. */
    private static RandomGenerator longest() {
        SplittableRandom chance = new SplittableRandom(3);
        return new RandomGenerator() {
            @Override
            public long nextLong() {
                return chance.nextLong();
            }

            @Override
            public long nextLong(long bound) {
                return bound - 1;
            }
        };
    }

    private long millis() {
        return Duration.ofNanos(rig.time.nanoTime() - startNanos).toMillis();
    }

    private List<Long> waits() {
        List<Long> waits = new ArrayList<>();
        for (int i = 1; i < attempts.size(); i++) {
            waits.add(attempts.get(i).atMillis() - attempts.get(i - 1).atMillis());
        }
        return waits;
    }
}
