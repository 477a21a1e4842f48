package io.gossip.serf.internal.event;

import static io.gossip.serf.Vectors.ascii;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gossip.serf.Coalescing;
import io.gossip.serf.MemberStatus;
import io.gossip.serf.Serf;
import io.gossip.serf.VirtualCluster;
import io.gossip.wire.Bytes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** User events between the applications of whole nodes. */
class ClusterEventsTest {

    private final VirtualCluster cluster = new VirtualCluster(1);
    private final List<String> received = new ArrayList<>();
    private Serf a;
    private Serf b;

    @BeforeEach
    void start() {
        a = cluster.start("a", 1);
        b = cluster.startWithSeed("b", 2, 1);
        cluster.await(
                Duration.ofSeconds(2),
                () -> a.members().size() == 2 && b.members().size() == 2);
        a.onEvent(event -> received.add("a: " + event.name() + " " + event.text()));
        b.onEvent(event -> received.add("b: " + event.name() + " " + event.text()));
    }

    @Test
    void anEventReachesTheApplicationsOfAllMembersOnce() {
        CompletableFuture<Void> sent = a.sendEvent("deploy", ascii("v1"));
        cluster.await(Duration.ofSeconds(5), sent::isDone);
        cluster.time.advance(Duration.ofMinutes(2));
        assertThat(sent).isCompletedWithValue(null);
        assertThat(received).containsExactlyInAnyOrder("a: deploy v1", "b: deploy v1");
    }

    @Test
    void aNodeCanSendEventsWhileItLeavesAndAfterwards() {
        CompletableFuture<Void> left = a.leave();
        CompletableFuture<Void> whileLeaving = a.sendEvent("deploy", ascii("v1"));
        cluster.await(Duration.ofSeconds(10), left::isDone);
        cluster.time.advance(Duration.ofSeconds(30));
        CompletableFuture<Void> afterwards = a.sendEvent("deploy", ascii("v2"));
        cluster.time.advance(Duration.ofSeconds(5));
        assertThat(whileLeaving).isCompletedWithValue(null);
        assertThat(afterwards).isCompletedWithValue(null);
        assertThat(received).containsOnlyOnce("b: deploy v1", "b: deploy v2");
        assertThat(b.member("a").orElseThrow().status()).isEqualTo(MemberStatus.LEFT);
    }

    @Test
    void aNodeThatJoinsLaterDoesNotGetOldEvents() {
        a.sendEvent("deploy", ascii("v1"));
        cluster.time.advance(Duration.ofSeconds(5));
        Serf c = cluster.startWithSeed("c", 3, 1);
        c.onEvent(event -> received.add("c: " + event.name() + " " + event.text()));
        cluster.time.advance(Duration.ofMinutes(2));
        a.sendEvent("deploy", ascii("v2"));
        cluster.time.advance(Duration.ofSeconds(5));
        assertThat(received).filteredOn(text -> text.startsWith("c")).containsExactly("c: deploy v2");
    }

    @Test
    void aNodeThatAsksForAReplayGetsOldEventsOnceEvenIfItListensLate() {
        a.sendEvent("deploy", ascii("v1"));
        cluster.time.advance(Duration.ofSeconds(5));
        Serf c = cluster.start("c", "10.0.0.3", List.of("10.0.0.1"), settings -> settings.replayEvents(true));
        cluster.time.advance(Duration.ofSeconds(5));
        c.onEvent(event -> received.add("c: " + event.name() + " " + event.text()));
        cluster.time.advance(Duration.ofMinutes(2));
        assertThat(received).filteredOn(text -> text.startsWith("c")).containsExactly("c: deploy v1");
    }

    @Test
    void aNodeThatWasCutOffGetsTheEventsThatItMissed() {
        cluster.net.block(
                cluster.transport("a").localAddress(), cluster.transport("b").localAddress());
        a.sendEvent("deploy", ascii("v1"));
        cluster.time.advance(Duration.ofMinutes(2));
        assertThat(received).containsExactly("a: deploy v1");
        cluster.net.heal();
        cluster.time.advance(Duration.ofMinutes(2));
        assertThat(received).containsExactly("a: deploy v1", "b: deploy v1");
    }

    @Test
    void aLonelyNodeStillReceivesItsOwnEvents() {
        Serf alone = cluster.start("alone", 9);
        alone.onEvent(event -> received.add(event.name()));
        CompletableFuture<Void> sent = alone.sendEvent("deploy", Bytes.EMPTY);
        cluster.time.runUntilIdle();
        assertThat(sent).isCompletedWithValue(null);
        assertThat(received).containsExactly("deploy");
    }

    @Test
    void aListenerThatEndedItsSubscriptionGetsNoMoreEvents() {
        a.onEvent(event -> received.add("second")).close();
        a.sendEvent("deploy", Bytes.EMPTY);
        cluster.time.runUntilIdle();
        assertThat(received).containsExactly("a: deploy ");
    }

    @Test
    void aSenderLearnsThatAnEventIsTooLong() {
        CompletableFuture<Void> sent = a.sendEvent("report", ascii("x".repeat(1_400)));
        cluster.time.runUntilIdle();
        assertThatThrownBy(sent::join)
                .hasCauseInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("the event 'report' takes 1444 bytes");
        assertThat(received).isEmpty();
    }

    @Test
    void aSenderLearnsThatItIsTooFast() {
        Serf busy = cluster.start("busy", 8, settings -> settings.maxQueueDepth(10));
        busy.join(List.of("10.0.0.1"));
        cluster.await(Duration.ofSeconds(2), () -> busy.members().size() == 3);
        List<CompletableFuture<Void>> sent = new ArrayList<>();
        for (int i = 0; i < 10_000; i++) {
            sent.add(busy.sendEvent("tick", ascii("" + i)));
        }
        cluster.time.advance(Duration.ofSeconds(10));
        List<CompletableFuture<Void>> rejected = sent.stream()
                .filter(CompletableFuture::isCompletedExceptionally)
                .toList();
        assertThat(sent).allMatch(CompletableFuture::isDone);
        assertThat(rejected).hasSizeBetween(1, 9_000);
        assertThatThrownBy(() -> rejected.get(0).join()).hasCauseInstanceOf(RejectedExecutionException.class);
        assertThat(received).hasSize(2 * (sent.size() - rejected.size()));
    }

    @Test
    void aListenerMayWaitForTheLatestOfManyEvents() {
        Coalescing periods = new Coalescing(Duration.ofSeconds(3), Duration.ofSeconds(1));
        List<String> combined = new ArrayList<>();
        b.onEvent(periods, event -> combined.add(event.name() + " " + event.text()));
        for (int i = 1; i <= 3; i++) {
            a.sendEvent("deploy", ascii("v" + i), true);
            a.sendEvent("restart", ascii("" + i), false);
        }
        cluster.time.advance(Duration.ofMillis(900));
        assertThat(combined).containsExactlyInAnyOrder("restart 1", "restart 2", "restart 3");
        cluster.time.advance(Duration.ofSeconds(2));
        assertThat(combined).hasSize(4).endsWith("deploy v3");
        a.sendEvent("deploy", ascii("v4"), true);
        cluster.time.advance(Duration.ofSeconds(60));
        assertThat(combined).hasSize(5).endsWith("deploy v4");
    }

    @Test
    void aListenerMayGetTheChangesOfManyMembersTogether() {
        List<List<String>> batches = new ArrayList<>();
        Coalescing periods = new Coalescing(Duration.ofSeconds(10), Duration.ofSeconds(2));
        a.subscribe(
                periods,
                changes -> batches.add(changes.stream()
                        .map(change -> change.type() + " " + change.member().name())
                        .toList()));
        b.setTags(Map.of("zone", "x"));
        cluster.startWithSeed("c", 3, 1);
        cluster.time.advance(Duration.ofSeconds(20));
        assertThat(batches).hasSize(1);
        assertThat(batches.get(0)).containsExactlyInAnyOrder("UPDATE b", "JOIN c");
        b.leave();
        cluster.time.advance(Duration.ofSeconds(20));
        assertThat(batches).hasSize(2).endsWith(List.of("LEAVE b"));
    }

    @Test
    void membersEstimateTheRoundTripTimeBetweenAnyTwo() {
        cluster.startWithSeed("c", 3, 1);
        cluster.time.advance(Duration.ofMinutes(2));
        Duration estimate =
                a.coordinate("b").orElseThrow().distanceTo(a.coordinate("c").orElseThrow());
        assertThat(estimate).isLessThan(Duration.ofMillis(20));
        assertThat(a.coordinate("unknown")).isEmpty();
    }
}
