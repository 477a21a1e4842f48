package io.gossip.memberlist.internal.probe;

import static io.gossip.memberlist.Say.alive;
import static io.gossip.memberlist.Say.dead;
import static io.gossip.memberlist.Say.left;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.memberlist.Peer;
import io.gossip.memberlist.Refinement;
import io.gossip.memberlist.Rig;
import io.gossip.memberlist.Say;
import io.gossip.wire.Message.Ping;
import io.gossip.wire.Message.Suspect;
import io.gossip.wire.NodeState;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class FailureDetectorTest {

    private Rig rig = new Rig();
    private final List<String> probed = new ArrayList<>();

    private List<Peer> healthy(String... names) {
        List<Peer> peers = rig.peers(names);
        for (Peer peer : peers) {
            peer.answersPings();
            peer.on(Ping.class, ping -> probed.add(peer.name));
        }
        return peers;
    }

    @Test
    void probesEveryNodeOnceInEachRound() {
        healthy("b", "c", "d", "e", "f");
        long start = rig.time.nanoTime();
        rig.loop.calendar(nanos -> nanos - start + Duration.ofDays(1).toNanos());
        rig.failureDetector.start(0);
        rig.advanceMillis(49_999);
        assertThat(probed).hasSize(50);
        for (int round = 0; round < 10; round++) {
            assertThat(probed.subList(5 * round, 5 * round + 5)).doesNotHaveDuplicates();
        }
    }

    @ParameterizedTest
    @ValueSource(doubles = {0, -1, 0.5, 2, 4, 1000})
    void probesEveryMemberAtAnySpeedOfTheCalendar(double speed) {
        healthy("b", "c", "d", "e");
        long start = rig.time.nanoTime();
        rig.loop.calendar(nanos -> (long) (speed * (nanos - start)));
        rig.failureDetector.start(0);
        rig.advanceMillis(199_999);
        assertThat(probed).hasSize(200);
        assertThat(List.of("b", "c", "d", "e")).allMatch(name -> Collections.frequency(probed, name) >= 25);
    }

    @Test
    void aNodeWithExtendedProbesSkipsNoMember() {
        List<Peer> silent = rig.peers("b", "c", "d", "e", "f", "g", "h", "i", "j");
        silent.forEach(peer -> peer.on(Ping.class, ping -> {
            probed.add(peer.name);
            rig.router.alive(alive(peer.name, rig.incarnation(peer.name) + 1));
        }));
        rig.health.adjust(7);
        rig.failureDetector.start(0);
        rig.advanceMillis(100 * 8000);
        for (int first = 0; first + 17 <= probed.size(); first++) {
            assertThat(new HashSet<>(probed.subList(first, first + 17))).hasSize(9);
        }
        assertThat(probed).hasSizeGreaterThan(99);
    }

    @Test
    void wastesNoTickHoweverSmallTheCluster() {
        healthy("b");
        rig.failureDetector.start(0);
        rig.advanceMillis(99_999);
        assertThat(probed).hasSize(100);
    }

    @Test
    void startsAfterItsOffsetAndProbesEveryInterval() {
        Peer b = healthy("b").get(0);
        long start = rig.time.nanoTime();
        rig.failureDetector.start(Duration.ofMillis(300).toNanos());
        rig.advanceMillis(3500);
        assertThat(b.heardAtMillis(Ping.class, start)).containsExactly(300L, 1300L, 2300L, 3300L);
    }

    @Test
    void probesNeitherItselfNorDepartedNodes() {
        healthy("b", "c", "d");
        rig.router.dead(dead("b", 1, "c"));
        rig.router.dead(left("c", 1));
        rig.failureDetector.start(0);
        rig.advanceMillis(9999);
        assertThat(probed).hasSize(10).containsOnly("d");
    }

    @Test
    void probesADoubtfulMemberOutOfTurnButNotMoreOftenThanOthers() {
        healthy("b", "c");
        rig.failureDetector.probeNow("b");
        rig.advanceMillis(999);
        assertThat(probed).as("just joined").isEmpty();
        rig.advanceMillis(1);
        for (int i = 0; i < 20; i++) {
            rig.failureDetector.probeNow("b");
            rig.failureDetector.probeNow("nobody");
            rig.failureDetector.probeNow("a");
            rig.advanceMillis(100);
        }
        assertThat(probed).containsExactly("b", "b");
    }

    @Test
    void doubtsAboutAMemberThatAnswersReachNoOtherNode() {
        Peer other = healthy("b", "c").get(1);
        rig.failureDetector.start(0);

        for (int i = 0; i < 600; i++) {
            rig.failureDetector.probeNow("b");
            rig.advanceMillis(100);
            assertThat(rig.state("b")).isEqualTo(NodeState.ALIVE);
        }

        assertThat(other.heard).isNotEmpty().hasSameSizeAs(other.heard(Ping.class));
    }

    @Test
    void probesSuspects() {
        healthy("b");
        rig.router.suspect(Say.suspect("b", 1, "c"));
        rig.failureDetector.start(0);
        rig.time.runUntilIdle();
        assertThat(probed).containsExactly("b");
    }

    @Test
    void waitsForAMemberToProbe() {
        rig.failureDetector.start(0);
        rig.advanceMillis(5500);
        healthy("b");
        rig.advanceMillis(499);
        assertThat(probed).isEmpty();
        rig.advanceMillis(1);
        assertThat(probed).containsExactly("b");
    }

    @Test
    void silentlyForgetsDepartedNodesAtTheEndOfAPass() {
        healthy("b", "c");
        rig.router.dead(dead("b", 1, "c"));
        rig.forget();
        rig.failureDetector.start(0);
        rig.advanceMillis(30_000);
        assertThat(rig.state("b")).isEqualTo(NodeState.DEAD);
        rig.advanceMillis(2000);
        assertThat(rig.table.get("b")).isNull();
        assertThat(rig.application.takeEvents()).isEmpty();
    }

    /** In larger clusters the push/pulls are rarer, and it remembers them for longer. */
    @Test
    void remembersMembersThatLeftForTwoPushPulls() {
        healthy("b", "c");
        rig.router.dead(left("b", 1));
        rig.failureDetector.start(0);
        rig.advanceMillis(60_000);
        assertThat(rig.state("b")).isEqualTo(NodeState.LEFT);
        rig.advanceMillis(2000);
        assertThat(rig.table.get("b")).isNull();
    }

    @Test
    void aNodeThatLeftLongAgoRemembersItself() {
        healthy("b");
        rig.failureDetector.start(0);
        rig.own.leave(() -> {});
        rig.time.advance(Duration.ofMinutes(2));
        assertThat(rig.table.self().state()).isEqualTo(NodeState.LEFT);
        assertThat(probed).as("it goes on to probe").hasSizeGreaterThan(115);
    }

    @Test
    void aProbeThatFailsTakesTheWholeIntervalAndTheNextStartsThen() {
        rig = new Rig(config -> config.without(Refinement.REFUSAL));
        Peer b = rig.peer("b");
        long start = rig.time.nanoTime();
        rig.failureDetector.start(0);
        rig.advanceMillis(3500);
        assertThat(b.heardAtMillis(Ping.class, start))
                .as("the second one is stretched already")
                .containsExactly(0L, 1000L, 3000L);
    }

    @Test
    void unhealthyNodeWaitsLongerForAnswers() {
        Peer b = rig.peer("b");
        rig.health.adjust(3);
        long start = rig.time.nanoTime();
        rig.failureDetector.start(0);
        rig.advanceMillis(3999);
        assertThat(b.heardAtMillis(Ping.class, start)).as("one probe at a time").containsExactly(0L);
        assertThat(rig.state("b")).isEqualTo(NodeState.ALIVE);
        rig.advanceMillis(1);
        assertThat(rig.state("b")).isEqualTo(NodeState.SUSPECT);
        rig.time.runUntilIdle();
        assertThat(b.heardAtMillis(Ping.class, start)).containsExactly(0L, 4000L);
        assertThat(rig.metrics.degradedProbes).isEqualTo(2);
    }

    @Test
    void answersRestoreHealthAndTheProbeInterval() {
        Peer b = healthy("b").get(0);
        rig.health.adjust(3);
        long start = rig.time.nanoTime();
        rig.failureDetector.start(0);
        rig.advanceMillis(4500);
        assertThat(b.heardAtMillis(Ping.class, start)).containsExactly(0L, 1000L, 2000L, 3000L, 4000L);
        assertThat(rig.health.score()).isZero();
        assertThat(rig.metrics.degradedProbes).isEqualTo(3);
    }

    @Test
    void afterAPauseNoMemberIsBlamedAndProbingGoesOn() {
        Peer b = rig.peer("b");
        rig.failureDetector.start(0);
        rig.advanceMillis(900);
        rig.failureDetector.stalled();
        rig.advanceMillis(150);
        assertThat(rig.state("b")).isEqualTo(NodeState.ALIVE);
        assertThat(b.heard(Ping.class)).hasSize(2);
    }

    @Test
    void afterAPauseWithoutAProbeNothingIsDifferent() {
        healthy("b");
        rig.failureDetector.start(0);
        rig.advanceMillis(100);
        rig.failureDetector.stalled();
        rig.advanceMillis(1899);
        assertThat(probed).hasSize(2);
    }

    @Test
    void stopsInTheMiddleOfAProbe() {
        Peer b = rig.peer("b");
        rig.failureDetector.start(0);
        rig.advanceMillis(700);
        rig.failureDetector.stop();
        rig.advanceMillis(10_000);
        assertThat(rig.state("b")).isEqualTo(NodeState.ALIVE);
        assertThat(b.heard(Ping.class)).hasSize(1);
        assertThat(rig.loop.waitingTimers()).isZero();
    }

    @Test
    void stopsProbesOutOfTurn() {
        rig.peer("b");
        rig.advanceMillis(1000);
        rig.failureDetector.probeNow("b");
        rig.failureDetector.stop();
        assertThat(rig.failureDetector.openProbesOutOfTurn()).isEmpty();
        assertThat(rig.pendingAcks.size()).isZero();
    }

    @Test
    void stopsBetweenProbes() {
        healthy("b");
        rig.failureDetector.start(0);
        rig.advanceMillis(1500);
        rig.failureDetector.stop();
        rig.advanceMillis(10_000);
        assertThat(probed).hasSize(2);
    }

    @Test
    void mayBeSwitchedOff() {
        rig = new Rig(settings -> settings.probeInterval(Duration.ZERO));
        healthy("b");
        rig.failureDetector.start(0);
        rig.advanceMillis(10_000);
        assertThat(probed).isEmpty();
        assertThat(rig.loop.waitingTimers()).isZero();
    }

    @Test
    void aSuspectHearsTheSuspicionWithTheNextProbe() {
        Peer b = rig.peer("b");
        rig.failureDetector.start(0);
        rig.advanceMillis(1000);
        assertThat(b.heard.stream()
                        .filter(heard -> heard.message() instanceof Ping)
                        .reduce((first, second) -> second)
                        .orElseThrow()
                        .wholePacket())
                .hasSize(2)
                .contains(new Suspect(1, "b", "a"));
        b.tells(alive("b", 2));
        assertThat(rig.state("b")).isEqualTo(NodeState.ALIVE);
    }
}
