package io.gossip.serf.internal.event;

import static io.gossip.serf.Vectors.ascii;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gossip.memberlist.MemberlistConfig;
import io.gossip.serf.Serf;
import io.gossip.serf.SerfConfig;
import io.gossip.serf.VirtualCluster;
import io.gossip.serf.internal.member.DirectRecipients;
import io.gossip.serf.internal.member.LifecycleRig;
import io.gossip.serf.internal.message.Batch;
import io.gossip.serf.internal.message.UserEventMessage;
import io.gossip.wire.Bytes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** User events from their author straight to all members, in a cluster of whole nodes. */
@Tag("slow")
class EventSenderTest {

    private static final int BURST = 4_000;

    private final VirtualCluster cluster = new VirtualCluster(1);
    private final Map<String, List<String>> received = new TreeMap<>();
    private final List<Serf> nodes = new ArrayList<>();

    @Test
    void aBurstReachesAllMembersWithinASecond() {
        start(10);
        send(BURST);
        cluster.time.advance(Duration.ofSeconds(1));
        assertAllReceived(BURST);
    }

    @Test
    void aBurstFillsItsPackets() {
        start(10);
        long before = cluster.net.packetsSent();
        List<CompletableFuture<Void>> sent = IntStream.range(0, BURST)
                .mapToObj(i -> nodes.get(0).sendEvent("" + i, ascii("x".repeat(100))))
                .toList();
        cluster.await(Duration.ofSeconds(1), sent.get(BURST - 1)::isDone);

        long batchesForEachMember = (cluster.net.packetsSent() - before) / 9 / 2; // each has a receipt
        assertThat((double) BURST / batchesForEachMember)
                .as("events in a packet that has room for nine")
                .isGreaterThan(8.5);
    }

    @Test
    void theAuthorKnowsWhoHasNotConfirmed() {
        start(3);
        cluster.transport("node-2").eventLoop().pause();
        send(1);
        assertThat(awaitedAfter(Duration.ofMillis(50))).containsExactly("node-2");
        assertThat(awaitedAfter(Duration.ofSeconds(2))).containsExactly("node-2");
        cluster.transport("node-2").eventLoop().resume();
        assertThat(awaitedAfter(Duration.ofSeconds(1))).isEmpty();
    }

    @Test
    void aBurstReachesThreeHundredMembersAsQuickly() {
        Serf author = cluster.start("author", 1);
        List<Serf> members = new ArrayList<>();
        for (int i = 0; i < 300; i++) {
            // Without gossip and push/pulls of their own they know little of each other, which keeps the test short.
            String name = "node-" + i;
            members.add(cluster.start(
                    name,
                    "10.1." + i / 200 + "." + (1 + i % 200),
                    List.of(),
                    settings -> settings.memberlist(MemberlistConfig.lan(name)
                            .gossipInterval(Duration.ZERO)
                            .pushPullInterval(Duration.ZERO)
                            .seeds(List.of("10.0.0.1"))
                            .build())));
            cluster.time.advance(Duration.ofMillis(1)); // a seed answers 127 joins at a time
        }
        cluster.time.advance(Duration.ofMillis(200));
        assertThat(author.members()).hasSize(301);
        int[] deliveries = new int[1];
        members.forEach(member -> member.onEvent(event -> deliveries[0]++));

        List<CompletableFuture<Void>> sent = IntStream.range(0, 300)
                .mapToObj(i -> author.sendEvent("e" + i, Bytes.of(new byte[100])))
                .toList();
        cluster.time.advance(Duration.ofMillis(500));
        assertThat(deliveries[0]).isEqualTo(300 * 300);
        assertAllSucceeded(sent);
    }

    @Test
    void nothingIsLostIfPacketsAre() {
        start(5);
        cluster.net.setLoss(0.2);
        List<CompletableFuture<Void>> sent = send(1_000);
        cluster.time.advance(Duration.ofSeconds(20));
        assertThat(sent).allMatch(CompletableFuture::isDone);
        assertAllReceived(1_000);
    }

    @Test
    void eventsThatFillAPacketAreNoSlower() {
        start(5);
        String padding = "x".repeat(1_320);
        List<CompletableFuture<Void>> sent = IntStream.range(0, 500)
                .mapToObj(i -> nodes.get(0).sendEvent("" + i, ascii(padding)))
                .toList();
        cluster.time.advance(Duration.ofSeconds(5));
        assertThat(sent).allMatch(CompletableFuture::isDone);
        assertThat(received.values()).allMatch(events -> events.size() == 500);
    }

    @Test
    void aMemberWhoseListenersHangForTenSecondsGetsAllEvents() {
        start(3);
        cluster.dispatcher("node-2").block();
        List<CompletableFuture<Void>> sent = send(3_000);
        cluster.time.advance(Duration.ofSeconds(10));
        assertThat(received.get("node-1")).hasSize(3_000);
        assertThat(received.get("node-2")).isEmpty();

        cluster.dispatcher("node-2").unblock();
        cluster.time.advance(Duration.ofSeconds(30));
        assertThat(sent).allMatch(CompletableFuture::isDone);
        assertAllReceived(3_000);
    }

    @ParameterizedTest
    @ValueSource(ints = {8, 128, 1_024})
    void slowListenersSetThePaceAndLoseNothing(int queueDepth) {
        startSlow(queueDepth);
        List<CompletableFuture<Void>> sent = send(3_000);
        runSlowListener(10 + 3_000 / (queueDepth / 2), Duration.ofMillis(50));
        assertAllSucceeded(sent);
        assertAllReceived(3_000);
    }

    @Test
    void anAuthorWaitsForAMemberThatIsFarBehindButFollows() {
        startSlow(128);
        List<CompletableFuture<Void>> sent = new ArrayList<>();
        while (sent.size() < 8_000) {
            sent.addAll(send(1_000, sent.size()));
            runSlowListener(2, Duration.ofMillis(100));
        }
        assertThat(received.get("node-1")).hasSizeLessThan(6_000);
        runSlowListener(150, Duration.ofMillis(100));
        assertAllSucceeded(sent);
        assertAllReceived(8_000);
    }

    @Test
    void aListenerThatTakesASecondForEachEventIsNotGivenUp() {
        startSlow(2);
        List<CompletableFuture<Void>> sent = send(1_000);
        runSlowListener(550, Duration.ofSeconds(2));
        assertAllSucceeded(sent);
        assertAllReceived(1_000);
    }

    @Test
    void aSenderLearnsThatAMemberHasNotConfirmedItsEventsForAMinute() {
        start(3);
        cluster.dispatcher("node-2").block();
        List<CompletableFuture<Void>> sent = send(2_000);
        cluster.time.advance(Duration.ofSeconds(30));
        assertThat(sent).noneMatch(CompletableFuture::isCompletedExceptionally);
        cluster.time.advance(Duration.ofMinutes(2));
        assertThat(sent).allMatch(CompletableFuture::isDone).anyMatch(CompletableFuture::isCompletedExceptionally);
        assertThatThrownBy(() -> sent.get(1_999).join())
                .hasCauseInstanceOf(TimeoutException.class)
                .hasMessageContaining("node-2");
        cluster.dispatcher("node-2").unblock();
        assertConfirmedEventsWereReceived(sent);
    }

    @Test
    void aSenderLearnsThatAMemberMissesTooManyEvents() {
        start(3);
        cluster.dispatcher("node-2").block();
        List<CompletableFuture<Void>> sent = new ArrayList<>();
        for (int i = 0; i < 6_000; i++) {
            sent.add(nodes.get(0).sendEvent("tick", ascii("" + i)));
            if (i % 1_000 == 0) {
                cluster.time.advance(Duration.ofSeconds(1));
            }
        }
        cluster.time.advance(Duration.ofSeconds(10));
        assertThat(sent.get(5_999)).isCompletedExceptionally();
        cluster.dispatcher("node-2").unblock();
        cluster.time.advance(Duration.ofMinutes(1));
        assertThat(sent).allMatch(CompletableFuture::isDone);
        assertThat(received.get("node-2")).hasSizeGreaterThan(4_096);
        assertConfirmedEventsWereReceived(sent);
    }

    @Test
    void aSenderLearnsThatALostEventHasBecomeTooOld() {
        start(5);
        cluster.net.setLoss(0.05);
        String padding = "x".repeat(1_300);
        List<CompletableFuture<Void>> sent = new ArrayList<>();
        for (int i = 0; i < 20_000; i++) {
            sent.add(nodes.get(i % 5).sendEvent(i + "", ascii(padding)));
            if (i % 1_000 == 0) {
                cluster.time.advance(Duration.ofMillis(100));
            }
        }
        cluster.time.advance(Duration.ofMinutes(3));
        assertThat(sent).allMatch(CompletableFuture::isDone);
        assertConfirmedEventsWereReceived(sent);
    }

    @Test
    void aFastSenderWaitsSoThatALostEventDoesNotBecomeTooOld() {
        start(3);
        cluster.net.setLoss(1);
        List<CompletableFuture<Void>> sent = new ArrayList<>(send(1));
        cluster.time.advance(Duration.ofMillis(1));
        cluster.net.setLoss(0);
        while (sent.size() < 12_000) {
            List<CompletableFuture<Void>> next = send(1_000, sent.size());
            sent.addAll(next);
            cluster.await(Duration.ofSeconds(5), next.get(999)::isDone);
        }
        cluster.time.advance(Duration.ofSeconds(5));
        assertAllSucceeded(sent);
        assertAllReceived(sent.size());
    }

    @Test
    void aBurstReachesAllMembersOfAClusterWithAnAgentAlthoughOneHasJustDied() {
        start(3);
        startAgent();
        cluster.kill("node-2");
        received.remove("node-2");
        List<CompletableFuture<Void>> sent = IntStream.range(0, 1_000)
                .mapToObj(i -> nodes.get(0).sendEvent("" + i, ascii("x".repeat(100))))
                .toList();
        cluster.time.advance(Duration.ofMinutes(3));
        assertAllSucceeded(sent);
        assertAllReceived(1_000);
    }

    @Test
    void aBurstReachesAnAgentAlthoughOtherMembersHaveJustDied() {
        start(8);
        List<Bytes> atAgent = startAgent();
        IntStream.range(1, 8).forEach(i -> cluster.kill("node-" + i));
        List<CompletableFuture<Void>> sent = send(1_000);
        cluster.time.advance(Duration.ofMinutes(3));
        assertAllSucceeded(sent);
        assertThat(Set.copyOf(atAgent))
                .noneMatch(message -> message.at(0) == Batch.TYPE)
                .filteredOn(message -> message.at(0) == UserEventMessage.TYPE)
                .hasSize(1_000);
    }

    @Test
    void listenersThatPauseLoseNothingInAClusterWithAnAgent() {
        start(3);
        startAgent();
        cluster.dispatcher("node-2").block();
        List<CompletableFuture<Void>> sent = send(1_500);
        cluster.time.advance(Duration.ofSeconds(40));
        cluster.dispatcher("node-2").unblock();
        cluster.time.advance(Duration.ofMinutes(1));
        assertAllSucceeded(sent);
        assertAllReceived(1_500);
    }

    @Test
    void anAgentSlowsTheSenderToThePaceOfGossip() {
        start(3);
        startAgent();
        send(BURST);
        cluster.time.advance(Duration.ofSeconds(1));
        assertThat(received.get("node-1").size()).isBetween(32, 512);
    }

    @Test
    void othersForwardEventsToAMemberThatTheAuthorDoesNotReach() {
        start(4);
        cluster.net.block(
                cluster.transport("node-0").localAddress(),
                cluster.transport("node-3").localAddress());
        send(100);
        cluster.time.advance(Duration.ofSeconds(5));
        assertAllReceived(100);
    }

    @Test
    void aFrozenMemberCatchesUpWithoutDelayingTheOthers() {
        start(5);
        cluster.transport("node-4").eventLoop().pause();
        List<CompletableFuture<Void>> sent = send(BURST);
        cluster.time.advance(Duration.ofMillis(500));
        assertThat(received.get("node-3")).hasSize(BURST);
        assertThat(received.get("node-4")).isEmpty();

        cluster.transport("node-4").eventLoop().resume();
        cluster.time.advance(Duration.ofSeconds(5));
        assertThat(sent).allMatch(CompletableFuture::isDone);
        assertAllReceived(BURST);
    }

    @Test
    void aMemberThatFailsNoLongerCounts() {
        start(3);
        cluster.kill("node-2");
        List<CompletableFuture<Void>> sent = send(10);
        cluster.time.advance(Duration.ofSeconds(1));
        assertThat(sent).noneMatch(CompletableFuture::isDone);
        cluster.time.advance(Duration.ofSeconds(20));
        assertThat(sent).allMatch(CompletableFuture::isDone);
    }

    @Test
    void aMemberThatTheSenderDoesNotKnowYetGetsTheEvent() {
        start(3);
        Serf late = cluster.startWithSeed("late", 9, 2);
        List<String> events = listen("late", late);
        late.join(List.of("10.0.0.2"));
        cluster.await(Duration.ofSeconds(1), () -> late.members().size() == 4);
        assertThat(nodes.get(0).member("late")).isEmpty();

        send(1);
        cluster.time.advance(Duration.ofSeconds(2));
        assertThat(events).containsExactly("0");
    }

    /** An agent confirms nothing, and logs batches as unknown messages. It gets earlier events with the state. */
    @Test
    void agentThatJoinsGetsNoBatches() {
        start(3);
        cluster.dispatcher("node-2").block();
        send(3_000); // more than may wait for the blocked listener
        List<Bytes> received = cluster.startLikeGo("go", 9, 1);
        cluster.time.advance(Duration.ofMinutes(3));
        assertThat(received).isNotEmpty().noneMatch(message -> message.at(0) == Batch.TYPE);
    }

    @Test
    void eventsThatWaitForGossipAreSentWhenTheLastAgentIsGone() {
        start(3);
        startAgent();
        List<CompletableFuture<Void>> sent = send(4_000);
        cluster.kill("go");
        cluster.time.advance(Duration.ofMinutes(2));
        assertAllSucceeded(sent);
        assertAllReceived(4_000);
    }

    @Test
    void replacesGossipOnlyIfAllMembersReadBatches() {
        LifecycleRig rig = new LifecycleRig();
        DirectRecipients recipients = new DirectRecipients(rig.config, rig.members);
        assertThat(recipients.needsGossip()).isFalse();
        rig.join("go"); // announces Go's versions
        assertThat(recipients.needsGossip()).isTrue();
        rig.gone("go");
        assertThat(recipients.needsGossip()).isFalse();
    }

    private List<String> awaitedAfter(Duration time) {
        cluster.time.advance(time);
        CompletableFuture<List<String>> names = nodes.get(0).awaitedMembers();
        cluster.time.runUntilIdle();
        return names.join();
    }

    private void start(int size) {
        for (int i = 0; i < size; i++) {
            String name = "node-" + i;
            Serf node = i == 0 ? cluster.start(name, 1) : cluster.startWithSeed(name, i + 1, 1);
            nodes.add(node);
            listen(name, node);
        }
        cluster.await(
                Duration.ofSeconds(5),
                () -> nodes.stream().allMatch(node -> node.members().size() == size));
        cluster.time.advance(Duration.ofSeconds(5));
    }

    private void startSlow(int queueDepth) {
        start(2);
        MemberlistConfig config = MemberlistConfig.lan("slow")
                .seeds(List.of("10.0.0.1"))
                .handoffQueueDepth(queueDepth)
                .build();
        listen("slow", cluster.start("slow", 9, unused -> SerfConfig.builder(config)));
        cluster.time.advance(Duration.ofSeconds(5));
        cluster.dispatcher("slow").block();
    }

    /** After each pause, the listener handles the events that wait for it. */
    private void runSlowListener(int turns, Duration pause) {
        for (int turn = 0; turn < turns; turn++) {
            cluster.time.advance(pause);
            cluster.dispatcher("slow").unblock();
            cluster.time.runUntilIdle();
            cluster.dispatcher("slow").block();
        }
    }

    /** Returns the messages that the agent receives. */
    private List<Bytes> startAgent() {
        List<Bytes> messages = cluster.startLikeGo("go", 9, 1);
        cluster.await(
                Duration.ofSeconds(5),
                () -> nodes.stream().allMatch(node -> node.member("go").isPresent()));
        return messages;
    }

    private List<String> listen(String name, Serf node) {
        List<String> events = new ArrayList<>();
        received.put(name, events);
        node.onEvent(event -> events.add(event.name().equals("tick") ? event.text() : event.name()));
        return events;
    }

    private List<CompletableFuture<Void>> send(int count) {
        return send(count, 0);
    }

    private List<CompletableFuture<Void>> send(int count, int first) {
        return IntStream.range(first, first + count)
                .mapToObj(i -> nodes.get(0).sendEvent("tick", ascii("" + i)))
                .toList();
    }

    /** The events are numbered, by their name or their data. */
    private void assertConfirmedEventsWereReceived(List<CompletableFuture<Void>> sent) {
        cluster.time.runUntilIdle();
        Set<String> confirmed = IntStream.range(0, sent.size())
                .filter(i -> !sent.get(i).isCompletedExceptionally())
                .mapToObj(String::valueOf)
                .collect(Collectors.toSet());
        received.forEach((name, events) -> {
            assertThat(events).as(name).doesNotHaveDuplicates();
            Set<String> lost = new TreeSet<>(confirmed);
            events.forEach(lost::remove);
            assertThat(lost).as("lost by " + name).isEmpty();
        });
    }

    private static void assertAllSucceeded(List<CompletableFuture<Void>> sent) {
        assertThat(CompletableFuture.allOf(sent.toArray(CompletableFuture[]::new)))
                .isCompleted();
    }

    private void assertAllReceived(int count) {
        received.forEach(
                (name, events) -> assertThat(events).as(name).hasSize(count).doesNotHaveDuplicates());
    }
}
