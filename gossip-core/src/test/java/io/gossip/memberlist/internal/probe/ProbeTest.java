package io.gossip.memberlist.internal.probe;

import static io.gossip.memberlist.Say.address;
import static io.gossip.memberlist.Say.addressOf;
import static io.gossip.memberlist.Say.alive;
import static io.gossip.memberlist.Say.suspect;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.memberlist.Peer;
import io.gossip.memberlist.Refinement;
import io.gossip.memberlist.Rig;
import io.gossip.memberlist.Say;
import io.gossip.testing.RecordedLog;
import io.gossip.wire.Bytes;
import io.gossip.wire.FramingConfig;
import io.gossip.wire.Message;
import io.gossip.wire.Message.Ack;
import io.gossip.wire.Message.IndirectPing;
import io.gossip.wire.Message.Nack;
import io.gossip.wire.Message.Ping;
import io.gossip.wire.Message.Suspect;
import io.gossip.wire.NodeState;
import io.gossip.wire.Versions;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The node probes "b"; all other running nodes can help. Times are those of the LAN profile: 500 ms and 1 s. */
class ProbeTest {

    private Rig rig = new Rig();
    private Peer b = rig.peer("b");
    private int ended;
    private long number;
    private long start;

    private void use(Rig other) {
        rig = other;
        b = rig.peer("b");
    }

    private Probe probe() {
        return probe(Duration.ofSeconds(1));
    }

    private Probe probe(Duration interval) {
        rig.advanceMillis(2000);
        rig.forget();
        b.heard.clear();
        start = rig.time.nanoTime();
        Probe probe = new Probe(rig.probeTools, rig.entry("b"), interval.toNanos(), false, over -> ended++);
        probe.start();
        return probe;
    }

    /** Only pings of probes count: those that precede gossip have the number 0. */
    private long lastPing() {
        List<Ping> pings = b.heard(Ping.class).stream()
                .filter(ping -> ping.sequence() != 0)
                .toList();
        return pings.get(pings.size() - 1).sequence();
    }

    @Nested
    class ThatIsAnswered {

        @Test
        void succeedsWithASinglePing() {
            b.answersPings();
            rig.health.adjust(3);
            probe();
            rig.time.runUntilIdle();
            assertThat(ended).isEqualTo(1);
            assertThat(rig.health.score()).isEqualTo(2);
            rig.advanceMillis(5000);
            assertThat(ended).isEqualTo(1);
            assertThat(b.heard(Ping.class)).hasSize(1);
            assertThat(rig.state("b")).isEqualTo(NodeState.ALIVE);
            assertThat(rig.loop.waitingTimers()).isZero();
        }

        @Test
        void reportsHowLongTheAnswerTook() {
            rig.net.setLatency(Duration.ofMillis(30));
            b.answersPings();
            probe();
            rig.advanceMillis(5000);
            assertThat(rig.metrics.probes).containsExactly(60_000_000L);
        }

        @Test
        void namesItsNodeAndLetsTheAckComeBackToWhereThePingCameFrom() {
            probe();
            rig.time.runUntilIdle();
            Ping ping = b.heard(Ping.class).get(0);
            assertThat(ping).isEqualTo(new Ping(ping.sequence(), "b", null, "a"));
        }

        @Test
        void carriesNews() {
            rig.advanceMillis(2000);
            rig.forget();
            Probe probe = new Probe(
                    rig.probeTools, rig.entry("b"), Duration.ofSeconds(1).toNanos(), false, over -> ended++);
            rig.router.alive(alive("c", 1));
            probe.start();
            rig.time.runUntilIdle();
            assertThat(b.heard)
                    .filteredOn(heard -> heard.message() instanceof Ping)
                    .singleElement()
                    .satisfies(
                            heard -> assertThat(heard.wholePacket()).hasSize(2).contains(alive("c", 1)));
        }

        @Test
        void isSatisfiedByALateAck() {
            probe();
            rig.advanceMillis(999);
            b.tells(new Ack(lastPing(), Bytes.EMPTY));
            assertThat(ended).isEqualTo(1);
            rig.advanceMillis(5000);
            assertThat(rig.state("b")).isEqualTo(NodeState.ALIVE);
        }

        @Test
        void isNotSatisfiedByAnAckThatIsTooLate() {
            probe();
            rig.advanceMillis(1000);
            assertThat(rig.state("b")).isEqualTo(NodeState.SUSPECT);
            b.tells(new Ack(lastPing(), Bytes.EMPTY));
            assertThat(rig.state("b")).isEqualTo(NodeState.SUSPECT);
            assertThat(ended).isEqualTo(1);
        }

        @Test
        void isNotSatisfiedByAnotherNumber() {
            probe();
            rig.time.runUntilIdle();
            b.tells(new Ack(lastPing() + 1, Bytes.EMPTY));
            rig.advanceMillis(1000);
            assertThat(rig.state("b")).isEqualTo(NodeState.SUSPECT);
        }

        /** As behind NAT, or from a container whose port is published under another number. */
        @Test
        void isSatisfiedByAnAckFromAnotherAddress() {
            Peer nat = rig.stranger("x");
            b.on(Ping.class, ping -> nat.sends(rig.transport.localAddress(), new Ack(ping.sequence(), Bytes.EMPTY)));
            probe();
            rig.time.runUntilIdle();
            assertThat(ended).isEqualTo(1);
            rig.advanceMillis(5000);
            assertThat(b.requests).as("no ping over TCP").isEmpty();
            assertThat(rig.state("b")).isEqualTo(NodeState.ALIVE);
        }

        @Test
        void usesAnUnpredictableSequenceNumber() {
            b.answersPings();
            for (int i = 0; i < 100; i++) {
                probe();
                rig.time.runUntilIdle();
                long previous = number;
                number = lastPing();
                assertThat(Math.abs(number - previous)).isGreaterThan(1000);
            }
        }
    }

    @Nested
    class ThatIsNotAnswered {

        @Test
        void asksHelpersAfterHalfASecondAndSuspectsAfterAWholeOne() {
            Peer c = rig.peer("c");
            probe();
            rig.advanceMillis(499);
            assertThat(c.heard).isEmpty();
            rig.advanceMillis(1);
            assertThat(c.heard(IndirectPing.class)).hasSize(1);
            rig.advanceMillis(499);
            assertThat(rig.state("b")).isEqualTo(NodeState.ALIVE);
            assertThat(ended).isZero();
            rig.advanceMillis(1);
            assertThat(rig.state("b")).isEqualTo(NodeState.SUSPECT);
            assertThat(ended).isEqualTo(1);
            assertThat(rig.news()).containsExactly(suspect("b", 1, "a"));
        }

        @Test
        void reportsHowLongItWaited() {
            probe();
            rig.advanceMillis(5000);
            assertThat(rig.metrics.probes).containsExactly(1_000_000_000L);
        }

        @Test
        void takesTheStretchedIntervalButTheSameTimeout() {
            Peer c = rig.peer("c");
            probe(Duration.ofSeconds(4));
            rig.advanceMillis(500);
            assertThat(c.heard(IndirectPing.class)).hasSize(1);
            rig.advanceMillis(3499);
            assertThat(rig.state("b")).isEqualTo(NodeState.ALIVE);
            rig.advanceMillis(1);
            assertThat(rig.state("b")).isEqualTo(NodeState.SUSPECT);
        }

        @Test
        void isNotHeldAgainstAMemberThatHasRefutedMeanwhile() {
            probe();
            rig.advanceMillis(700);
            rig.router.alive(alive("b", 2));
            rig.advanceMillis(300);
            assertThat(ended).isEqualTo(1);
            assertThat(rig.state("b")).isEqualTo(NodeState.ALIVE);
        }

        @Test
        void confirmsTheSuspicionOfOthers() {
            rig.peers("c", "d", "e");
            rig.router.suspect(suspect("b", 1, "c"));
            probe();
            rig.advanceMillis(1000);
            assertThat(rig.news()).contains(suspect("b", 1, "a"));
        }

        @Test
        void ignoresAMemberThatHasLeftMeanwhile() {
            probe();
            rig.advanceMillis(700);
            rig.router.dead(Say.left("b", 1));
            rig.advanceMillis(300);
            assertThat(rig.state("b")).isEqualTo(NodeState.LEFT);
            assertThat(ended).isEqualTo(1);
        }
    }

    @Nested
    class ThatIsRefused {

        private final Peer c = rig.peer("c");

        private void refuse() {
            b.transport.close(() -> {});
            probe();
        }

        @Test
        void tellsOthersOnceAHelperHasHadTimeToReachTheTarget() {
            c.answersPings(); // and nothing else in time, like Go nodes
            refuse();
            rig.advanceMillis(50);
            assertThat(c.heard(IndirectPing.class)).hasSize(1);
            rig.advanceMillis(9);
            assertThat(rig.application.takeEvents()).isEmpty();
            rig.advanceMillis(2);
            assertThat(rig.application.takeEvents()).containsExactly("refused b");
            assertThat(c.heard(Suspect.class)).containsExactly(new Suspect(1, "b", "a", true));
        }

        @Test
        void tellsNoMemberIfAHelperReachesTheTarget() {
            c.answersPings().answersHelpRequestsWithAck();
            refuse();
            rig.advanceMillis(5000);
            assertThat(rig.application.takeEvents()).isEmpty();
            assertThat(c.heard(Suspect.class)).isEmpty();
            assertThat(rig.pendingAcks.size()).isZero();
            assertThat(rig.loop.waitingTimers()).isZero();
        }

        @Test
        void givesADistantHelperMoreTime() {
            c.answersPings();
            rig.net.setLatency(Duration.ofMillis(20));
            refuse();
            rig.advanceMillis(50 + 40 + 40 + 10 + 80 - 1);
            assertThat(rig.application.takeEvents()).isEmpty();
            rig.advanceMillis(2);
            assertThat(rig.application.takeEvents()).containsExactly("refused b");
        }

        @Test
        void countsAtOnceIfThereIsNoHelper() {
            rig.router.dead(Say.left("c", 1));
            refuse();
            rig.advanceMillis(50);
            assertThat(rig.application.takeEvents()).containsExactly("refused b");
        }

        @Test
        void staysWithThisNodeIfNoHelperAnswers() {
            refuse();
            rig.advanceMillis(100);
            assertThat(rig.application.takeEvents()).containsExactly("refused b");
            rig.advanceMillis(899);
            assertThat(c.heard(Suspect.class)).isEmpty();
        }

        @Test
        void raisesNoSuspicionIfMembersPingThisNodeButNoHelperAnswers() {
            refuse();
            c.tells(new Ping(1, "a", null, "c"));
            rig.advanceMillis(5000);
            assertThat(rig.state("b")).isEqualTo(NodeState.ALIVE);
            assertThat(c.heard(Suspect.class)).isEmpty();
        }

        @Test
        void raisesASuspicionAlthoughAStrangerPingsThisNode() {
            refuse();
            rig.stranger("x").tells(new Ping(1, "", null, "x"));
            rig.advanceMillis(1000);
            assertThat(rig.state("b")).isEqualTo(NodeState.SUSPECT);
        }

        @Test
        void waitsForTheEndOfTheProbeAfterARefusalThatWasWrong() {
            c.answersPings();
            refuse();
            rig.advanceMillis(55);
            c.tells(new Ack(c.heard(IndirectPing.class).get(0).sequence(), Bytes.EMPTY));
            probe();
            rig.advanceMillis(999);
            assertThat(rig.application.takeEvents()).isEmpty();
            rig.advanceMillis(1);
            assertThat(rig.application.takeEvents()).containsExactly("refused b");
        }

        @Test
        void suspectsNoSoonerThanAfterSilence() {
            refuse();
            rig.advanceMillis(999);
            assertThat(rig.state("b")).isEqualTo(NodeState.ALIVE);
            rig.advanceMillis(1);
            assertThat(rig.state("b")).isEqualTo(NodeState.SUSPECT);
        }

        @Test
        void isSatisfiedByAnAckAllTheSame() {
            refuse();
            rig.advanceMillis(600);
            c.tells(new Ack(c.heard(IndirectPing.class).get(0).sequence(), Bytes.EMPTY));
            rig.advanceMillis(60_000);
            assertThat(rig.application.takeEvents()).containsExactly("refused b");
            assertThat(rig.application.reannounced).containsExactly("b@1");
        }

        @Test
        void needNotWaitIfItIsUrgent() {
            c.answersPings();
            b.transport.close(() -> {});
            rig.advanceMillis(1);
            new Probe(rig.probeTools, rig.entry("b"), Duration.ofSeconds(1).toNanos(), true, over -> {}).start();
            rig.advanceMillis(10);
            assertThat(rig.application.takeEvents()).contains("refused b");
        }

        @Test
        void countsAsSilenceWithoutTheRefinement() {
            use(new Rig(settings -> settings.without(Refinement.REFUSAL)));
            b.transport.close(() -> {});
            probe();
            rig.advanceMillis(999);
            assertThat(rig.application.takeEvents()).isEmpty();
        }
    }

    @Nested
    class WithHelpers {

        @Test
        void tellsThemWhichNodeToPingAndWhere() {
            Peer c = rig.peer("c");
            probe();
            rig.advanceMillis(500);
            assertThat(c.heard(IndirectPing.class))
                    .containsExactly(new IndirectPing(lastPing(), addressOf("b"), "b", true, null, "a"));
        }

        @Test
        void asksTheConfiguredNumberOfOtherAliveMembers() {
            List<Peer> able = rig.peers("c", "d", "e", "f", "g");
            List<Peer> unable = rig.peers("h", "i", "j");
            rig.router.suspect(suspect("h", 1, "c"));
            rig.router.dead(Say.dead("i", 1, "c"));
            rig.router.dead(Say.left("j", 1));
            probe();
            rig.advanceMillis(500);
            assertThat(able.stream()
                            .filter(peer -> !peer.heard(IndirectPing.class).isEmpty()))
                    .hasSize(3);
            assertThat(unable)
                    .allSatisfy(
                            peer -> assertThat(peer.heard(IndirectPing.class)).isEmpty());
            assertThat(b.heard(IndirectPing.class)).isEmpty();
        }

        @Test
        void asksMoreMembersIfNoneOfThemAnswers() {
            List<Peer> all = rig.peers("cdefghijklmnopqrstuvwxyz".split("", 24));
            probe();
            rig.advanceMillis(999);
            assertThat(all.stream().flatMap(peer -> peer.heard(IndirectPing.class).stream()))
                    .hasSize(3 + 6 + 12);
        }

        @Test
        void asksNoMoreMembersIfOneOfThemAnswers() {
            List<Peer> all = rig.peers("c", "d", "e", "f", "g");
            all.subList(0, 3).forEach(Peer::answersPings);
            probe();
            rig.advanceMillis(999);
            assertThat(all.stream().flatMap(peer -> peer.heard(IndirectPing.class).stream()))
                    .hasSize(3);
        }

        @Test
        void beginsWithTheOneThatHelpedLast() {
            rig.peers("d", "e", "f", "g", "h", "i", "j", "k", "l", "m");
            rig.peer("c").answersPings().answersHelpRequestsWithAck();
            probe();
            rig.advanceMillis(999);
            for (int probes = 2; probes < 10; probes++) {
                probe();
                rig.advanceMillis(500);
                assertThat(ended).isEqualTo(probes);
            }
        }

        @Test
        void isSatisfiedByAnAckThatOneOfThemPassesOn() {
            rig.peer("c").answersHelpRequestsWithAck();
            rig.health.adjust(3);
            probe();
            rig.advanceMillis(500);
            assertThat(ended).isEqualTo(1);
            assertThat(rig.health.score()).isEqualTo(2);
            rig.advanceMillis(5000);
            assertThat(rig.state("b")).isEqualTo(NodeState.ALIVE);
        }

        @Test
        void wantsANackOnlyFromNodesThatCanSendIt() {
            Peer c = rig.peer("c");
            rig.router.alive(alive("c", 2, new Versions(1, 3, 2, 0, 0, 0)));
            probe();
            rig.advanceMillis(500);
            assertThat(c.heard(IndirectPing.class).get(0).nack()).isFalse();
            rig.advanceMillis(500);
            assertThat(rig.health.score()).as("no nack was expected").isEqualTo(1);
        }

        @ParameterizedTest(name = "of 3 helpers {0} say that there was no answer: health {1}")
        @CsvSource({"3, 0", "2, 1", "1, 2", "0, 3"})
        void eachSilentHelperWorsensLocalHealth(int nacks, int score) {
            List<Peer> helpers = rig.peers("c", "d", "e");
            helpers.subList(0, nacks).forEach(Peer::answersHelpRequestsWithNack);
            probe();
            rig.advanceMillis(1000);
            assertThat(rig.state("b")).isEqualTo(NodeState.SUSPECT);
            assertThat(rig.health.score()).isEqualTo(score);
        }

        @ParameterizedTest(name = "one helper answers after {0} ms: health {1}")
        @CsvSource({"49, 0", "50, 3"})
        void silentHelpersDoNotCountIfOneAnswersPromptly(int millis, int score) {
            Peer c = rig.peers("c", "d", "e").get(0);
            probe();
            rig.advanceMillis(500 + millis);
            c.tells(new Ack(c.heard(Ping.class).get(0).sequence(), Bytes.EMPTY));
            rig.advanceMillis(500);
            assertThat(rig.state("b")).isEqualTo(NodeState.SUSPECT);
            assertThat(rig.health.score()).isEqualTo(score);
        }

        @Test
        void theSilenceOfASuspectAndOfItsHelpersDoesNotWorsenLocalHealth() {
            rig.peers("c", "d", "e");
            rig.router.suspect(suspect("b", 1, "c"));
            probe();
            rig.advanceMillis(1000);
            assertThat(ended).isOne();
            assertThat(rig.health.score()).isZero();
        }

        @Test
        void theSilenceOfTheOnlyOtherMemberDoesNotWorsenLocalHealth() {
            probe();
            rig.advanceMillis(1000);
            assertThat(rig.state("b")).isEqualTo(NodeState.SUSPECT);
            assertThat(rig.health.score()).isZero();
        }

        @ParameterizedTest(name = "{0} helpers: health {1}")
        @CsvSource({"0, 1", "3, 3"})
        void withoutTheRefinementLocalHealthFollowsLifeguard(int helpers, int score) {
            use(new Rig(config -> config.without(Refinement.REFUSAL)));
            List.of("c", "d", "e")
                    .subList(0, helpers)
                    .forEach(name -> rig.peer(name).answersPings());
            probe();
            rig.advanceMillis(1000);
            assertThat(rig.health.score()).isEqualTo(score);
        }

        @Test
        void findsTheOneSurvivorOfManyBecauseItHasPingedThisNode() {
            IntStream.range(1, 250).forEach(i -> rig.router.alive(alive("dead" + i, 1, address("10.0.1." + i, 7946))));
            Peer survivor = rig.peer("c").answersPings();
            probe();
            rig.advanceMillis(100);
            survivor.tells(new Ping(1, "a", null, "c"));
            rig.advanceMillis(900);
            assertThat(rig.state("b")).isEqualTo(NodeState.SUSPECT);
            assertThat(rig.health.score()).isZero();
        }

        @Test
        void goesOnWaitingAfterANack() {
            Peer c = rig.peer("c").answersHelpRequestsWithNack();
            Peer d = rig.peer("d");
            probe();
            rig.advanceMillis(600);
            d.tells(new Ack(lastPing(), Bytes.EMPTY));
            assertThat(c.heard(IndirectPing.class)).hasSize(1);
            assertThat(ended).isEqualTo(1);
            assertThat(rig.state("b")).isEqualTo(NodeState.ALIVE);
        }

        @Test
        void countsANackFromAnotherAddress() {
            rig.peers("c", "d");
            Peer nat = rig.stranger("x");
            probe();
            rig.advanceMillis(600);
            nat.tells(new Nack(lastPing()), new Nack(lastPing() ^ 1));
            rig.advanceMillis(400);
            assertThat(rig.health.score()).isEqualTo(1);
        }

        @Test
        void toleratesMoreNacksThanExpected() {
            Peer c = rig.peer("c").answersHelpRequestsWithNack().answersHelpRequestsWithNack();
            probe();
            rig.advanceMillis(1000);
            assertThat(c.heard(IndirectPing.class)).hasSize(1);
            assertThat(rig.health.score()).isZero();
        }
    }

    @Nested
    class OverTcp {

        @Test
        void isSatisfiedWhenItsTimeIsOverAndNotBefore() {
            b.answersStreams(request -> new Ack(((Ping) request).sequence(), Bytes.EMPTY));
            rig.health.adjust(3);
            probe();
            rig.advanceMillis(500);
            assertThat(b.requests).containsExactly(new Ping(lastPing(), "b", null, "a"));
            rig.advanceMillis(499);
            assertThat(ended).isZero();
            rig.advanceMillis(1);
            assertThat(ended).isEqualTo(1);
            assertThat(rig.state("b")).isEqualTo(NodeState.ALIVE);
            assertThat(rig.health.score()).isEqualTo(2);
        }

        /** A firewall that drops UDP usually keeps doing so. */
        @Test
        void warnsOfClosedUdpOnceInTenMinutes() {
            b.answersStreams(request -> new Ack(((Ping) request).sequence(), Bytes.EMPTY));
            try (RecordedLog log = new RecordedLog()) {
                for (int i = 0; i < 200; i++) { // one in three seconds
                    probe();
                    rig.advanceMillis(1000);
                }
                assertThat(log.messagesOf("Probe"))
                        .containsExactly(
                                "'b' answers over TCP but not over UDP: check that no firewall drops UDP packets to"
                                        + " 10.0.0.2:7946");
                probe();
                rig.advanceMillis(1000);
                assertThat(log.messagesOf("Probe")).hasSize(2);
            }
        }

        @Test
        void isNotSatisfiedByTheWrongNumber() {
            b.answersStreams(request -> new Ack(((Ping) request).sequence() + 1, Bytes.EMPTY));
            probe();
            rig.advanceMillis(1000);
            assertThat(rig.state("b")).isEqualTo(NodeState.SUSPECT);
        }

        @Test
        void isNotSatisfiedByAConnectionWithoutAnAnswer() {
            b.hangsOnStreams();
            probe();
            rig.advanceMillis(1000);
            assertThat(rig.state("b")).isEqualTo(NodeState.SUSPECT);
            assertThat(rig.socket.openConnections()).isZero();
        }

        @Test
        void isNotTriedWhereItIsNotUnderstood() {
            rig.router.alive(alive("b", 2, new Versions(1, 2, 2, 0, 0, 0)));
            b.answersStreams(request -> new Ack(((Ping) request).sequence(), Bytes.EMPTY));
            probe();
            rig.advanceMillis(1000);
            assertThat(b.requests).isEmpty();
            assertThat(rig.state("b")).isEqualTo(NodeState.SUSPECT);
        }

        @Test
        void mayBeSwitchedOff() {
            use(new Rig(settings -> settings.tcpFallback(false)));
            b.answersStreams(request -> new Ack(((Ping) request).sequence(), Bytes.EMPTY));
            probe();
            rig.advanceMillis(1000);
            assertThat(b.requests).isEmpty();
            assertThat(rig.state("b")).isEqualTo(NodeState.SUSPECT);
        }

        @Test
        void mayBeSwitchedOffForSomeNodes() {
            use(new Rig(settings -> settings.tcpFallbackFor("c"::equals)));
            b.answersStreams(request -> new Ack(((Ping) request).sequence(), Bytes.EMPTY));
            probe();
            rig.advanceMillis(1000);
            assertThat(b.requests).isEmpty();
            assertThat(rig.state("b")).isEqualTo(NodeState.SUSPECT);
        }

        @Test
        void isTriedIfThatQuestionFails() {
            use(new Rig(settings -> settings.tcpFallbackFor(name -> {
                throw new IllegalStateException("no idea about " + name);
            })));
            b.answersStreams(request -> new Ack(((Ping) request).sequence(), Bytes.EMPTY));
            probe();
            rig.advanceMillis(1000);
            assertThat(b.requests).hasSize(1);
            assertThat(ended).isEqualTo(1);
            assertThat(rig.state("b")).isEqualTo(NodeState.ALIVE);
        }

        @Test
        void isNotTriedWhenThePingIsAnswered() {
            b.answersPings();
            probe();
            rig.advanceMillis(1000);
            assertThat(b.requests).isEmpty();
        }
    }

    @Nested
    class OfASuspect {

        @Test
        void tellsItThatItIsSuspectedSoThatItCanRefute() {
            rig.router.alive(alive("b", 4));
            rig.router.suspect(suspect("b", 4, "c"));
            probe();
            rig.router.alive(alive("d", 1));
            rig.time.runUntilIdle();
            List<Message> packet = b.heard.get(0).wholePacket();
            assertThat(packet).containsExactly(new Ping(lastPing(), "b", null, "a"), suspect("b", 4, "a"));
        }

        @Test
        void isAnOrdinaryProbeIfThePacketWouldBeTooLong() {
            String name = "b".repeat(230);
            rig = new Rig(settings ->
                    settings.packetSize(512).framing(FramingConfig.plain().withCompression(false)));
            b = rig.peer(name);
            rig.router.suspect(suspect(name, 1, "c"));
            rig.forget();
            new Probe(rig.probeTools, rig.entry(name), Duration.ofSeconds(1).toNanos(), false, over -> {}).start();
            rig.time.runUntilIdle();
            assertThat(b.heard(Ping.class)).hasSize(1);
            assertThat(rig.transport.sent)
                    .allSatisfy(sent -> assertThat(sent.bytes()).hasSizeLessThanOrEqualTo(512));
        }

        @Test
        void isAnOrdinaryProbeWithoutTheBuddySystem() {
            use(new Rig(settings -> settings.buddySystem(false)));
            rig.router.suspect(suspect("b", 1, "c"));
            probe();
            rig.router.alive(alive("d", 1));
            rig.time.runUntilIdle();
            assertThat(b.heard.get(0).wholePacket()).containsExactly(new Ping(lastPing(), "b", null, "a"));
        }

        @ParameterizedTest
        @ValueSource(ints = {4, 5})
        void hasAChecksumWhereItIsUnderstood(int protocolMax) {
            rig.router.alive(alive("b", 4, new Versions(1, protocolMax, 2, 0, 0, 0)));
            rig.router.suspect(suspect("b", 4, "c"));
            probe();
            byte first = rig.transport.sent.get(0).bytes()[0];
            assertThat(first == 12).isEqualTo(protocolMax == 5);
        }
    }

    @Nested
    class WhoseSocketFails {

        @Test
        void startsItsClockWhenThePingHasReallyBeenSent() {
            Peer c = rig.peer("c");
            rig.advanceMillis(2000);
            rig.transport.blockFor(Duration.ofSeconds(3));
            probe();
            rig.advanceMillis(3499);
            assertThat(c.heard(IndirectPing.class)).isEmpty();
            assertThat(rig.state("b")).isEqualTo(NodeState.ALIVE);
            rig.transport.blockFor(Duration.ZERO);
            rig.advanceMillis(1);
            assertThat(c.heardAtMillis(IndirectPing.class, start)).containsExactly(3500L);
            rig.advanceMillis(499);
            assertThat(rig.state("b")).isEqualTo(NodeState.ALIVE);
            rig.advanceMillis(1);
            assertThat(rig.state("b")).isEqualTo(NodeState.SUSPECT);
        }

        @Test
        void doesNotBlameTheTargetIfRequestsToHelpersCannotBeSent() {
            Peer c = rig.peer("c");
            probe();
            rig.advanceMillis(100);
            rig.socket.blockIo();
            rig.advanceMillis(4900);
            assertThat(rig.state("b")).isEqualTo(NodeState.ALIVE);
            rig.socket.unblockIo();
            rig.advanceMillis(499);
            assertThat(c.heardAtMillis(IndirectPing.class, start)).containsExactly(5000L);
            assertThat(rig.state("b")).isEqualTo(NodeState.ALIVE);
            rig.advanceMillis(1);
            assertThat(rig.state("b")).isEqualTo(NodeState.SUSPECT);
            assertThat(ended).isEqualTo(1);
        }

        @Test
        void hearsWhatCameInWhileItCouldNeitherSendNorHear() {
            rig.peer("c"); // the request to it tells that nothing can be sent
            probe();
            rig.socket.blockIo();
            rig.time.runUntilIdle();
            rig.advanceMillis(3000);
            b.tells(new Ack(lastPing(), Bytes.EMPTY));
            rig.socket.unblockIo();
            rig.advanceMillis(5000);
            assertThat(rig.state("b")).isEqualTo(NodeState.ALIVE);
        }

        @ParameterizedTest
        @ValueSource(ints = {0, 100, 700})
        void failsAsSoonAsAllIsSentIfItsClockDoesNotWait(int blockedAfterMillis) {
            use(new Rig(settings -> settings.without(Refinement.CLOCK_WAITS_FOR_SENDING)));
            rig.peer("c");
            if (blockedAfterMillis == 0) {
                rig.advanceMillis(2000);
                rig.socket.blockIo();
                probe();
            } else {
                probe();
                rig.advanceMillis(blockedAfterMillis);
                rig.socket.blockIo();
            }
            long blockedUntil = rig.time.nanoTime() + Duration.ofSeconds(3).toNanos();
            rig.advanceMillis(2999);
            boolean allWasSentBefore = blockedAfterMillis > 500;
            assertThat(rig.state("b")).isEqualTo(allWasSentBefore ? NodeState.SUSPECT : NodeState.ALIVE);
            rig.advanceMillis(1);
            rig.socket.unblockIo();
            rig.time.runUntilIdle();
            assertThat(rig.state("b")).isEqualTo(NodeState.SUSPECT);
            assertThat(ended).isEqualTo(1);
            assertThat(rig.time.nanoTime()).isEqualTo(blockedUntil);
        }

        @Test
        void asksOthersAtOnceWhenThePingCannotBeSent() {
            b.answersStreams(request -> null);
            rig.transport.breakSocket();
            probe();
            rig.advanceMillis(1);
            assertThat(b.requests).as("TCP ping").hasSize(1);
            rig.advanceMillis(998);
            assertThat(rig.state("b")).isEqualTo(NodeState.ALIVE);
            rig.advanceMillis(1);
            assertThat(rig.state("b")).isEqualTo(NodeState.SUSPECT);
            assertThat(ended).isEqualTo(1);
        }

        @Test
        void endsInTimeWhenOthersCannotBeAsked() {
            rig.peer("c");
            b.answersStreams(request -> null);
            probe();
            rig.advanceMillis(499);
            rig.transport.breakSocket();
            rig.advanceMillis(500);
            assertThat(b.requests).as("TCP ping").hasSize(1);
            assertThat(ended).isZero();
            rig.advanceMillis(1);
            assertThat(rig.state("b")).isEqualTo(NodeState.SUSPECT);
            assertThat(ended).isEqualTo(1);
        }

        @Test
        void isNoSignOfHealthEvenIfOthersReachTheTarget() {
            b.answersStreams(request -> new Ack(((Ping) request).sequence(), Bytes.EMPTY));
            rig.health.adjust(3);
            rig.transport.breakSocket();
            probe();
            rig.advanceMillis(1000);
            assertThat(rig.state("b")).isEqualTo(NodeState.ALIVE);
            assertThat(rig.health.score()).isEqualTo(3);
        }
    }

    @Nested
    class ThatIsGivenUp {

        @Test
        void saysNothingAboutItsTargetWhenInconclusive() {
            Probe probe = probe();
            rig.advanceMillis(800);
            probe.inconclusive();
            assertThat(ended).isEqualTo(1);
            rig.advanceMillis(5000);
            assertThat(rig.state("b")).isEqualTo(NodeState.ALIVE);
            assertThat(rig.health.score()).isZero();
            assertThat(ended).isEqualTo(1);
            assertThat(rig.metrics.probes).isEmpty();
        }

        @Test
        void startsNothingNewWhenCancelled() {
            Probe probe = probe();
            probe.cancel();
            rig.advanceMillis(5000);
            assertThat(ended).isZero();
            assertThat(rig.metrics.probes).isEmpty();
            assertThat(rig.state("b")).isEqualTo(NodeState.ALIVE);
            assertThat(rig.loop.waitingTimers()).isZero();
        }

        @Test
        void ignoresWhatComesAfterItsEnd() {
            b.answersPings();
            Probe probe = probe();
            rig.time.runUntilIdle();
            probe.inconclusive();
            probe.cancel();
            assertThat(ended).isEqualTo(1);
        }
    }
}
