package io.gossip.serf;

import static io.gossip.serf.Vectors.ascii;
import static io.gossip.serf.VirtualCluster.status;
import static java.nio.file.StandardOpenOption.APPEND;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.memberlist.MemberlistMetrics;
import io.gossip.memberlist.SeedAddress;
import io.gossip.runtime.Subscription;
import io.gossip.snapshot.SnapshotFile;
import io.gossip.virtual.VirtualNetwork;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Nodes that are restarted with their snapshot file and without seeds. */
class RestartTest {

    private static final Duration SOON = Duration.ofSeconds(5);

    private final VirtualCluster cluster = new VirtualCluster(1);
    private final Map<String, SnapshotFile> files = new HashMap<>();
    private final List<String> received = new ArrayList<>();

    @TempDir
    private Path folder;

    private Serf a;
    private Serf b;
    private Serf c;

    @BeforeEach
    void startThree() {
        a = start("a", 1);
        b = start("b", 2, "10.0.0.1");
        c = start("c", 3, "10.0.0.1");
        cluster.await(
                SOON,
                () -> List.of(a, b, c).stream().allMatch(node -> node.members().size() == 3));
    }

    @AfterEach
    void closeFiles() {
        files.values().forEach(SnapshotFile::close);
    }

    @Test
    void aKilledNodeFindsItsClusterAndGetsOnlyTheEventsThatItMissed() {
        listen(c);
        send("old");
        assertThat(received).containsExactly("old");
        kill("c");
        send("missed 1");
        send("missed 2");
        c = start("c", 3);
        cluster.await(SOON, () -> c.members().size() == 3);
        listen(c);
        send("new");
        cluster.time.advance(Duration.ofMinutes(2));
        assertThat(received).containsExactly("old", "missed 1", "missed 2", "new");
    }

    @Test
    void aNodeThatIsBackBeforeAnyOtherNoticesGetsNoOldEvent() {
        listen(c);
        send("old");
        cluster.time.advance(Duration.ofMinutes(1));
        kill("c");
        c = start("c", 3);
        listen(c);
        cluster.time.advance(Duration.ofMinutes(2));
        assertThat(c.members()).hasSize(3);
        assertThat(received).containsExactly("old");
    }

    @Test
    void eventsWithoutAListenerAreDeliveredAfterTheNextStart() {
        kill("c");
        send("missed");
        c = start("c", 3);
        cluster.await(SOON, () -> c.members().size() == 3);
        send("later");
        kill("c"); // the application has failed to start
        c = start("c", 3);
        cluster.await(SOON, () -> c.members().size() == 3);
        listen(c);
        assertThat(received).containsExactly("missed", "later");
    }

    @Test
    void eventsThatWaitForAThreadOfTheApplicationAreDeliveredAfterTheNextStart() {
        List<Runnable> waiting = new ArrayList<>();
        Subscription subscription = c.onEvent(waiting::add, event -> received.add(event.text()));
        cluster.time.runUntilIdle();
        send("first");
        send("second");
        waiting.get(0).run();
        subscription.close();
        waiting.get(1).run();
        assertThat(received).containsExactly("first");

        kill("c");
        c = start("c", 3);
        cluster.await(SOON, () -> c.members().size() == 3);
        listen(c);
        assertThat(received).containsExactly("first", "second");
    }

    @Test
    void eventsBeyondThoseThatWaitForTheFirstListenerAreCounted() {
        AtomicInteger dropped = new AtomicInteger();
        cluster.metrics = new MemberlistMetrics() {
            @Override
            public void messageDropped() {
                dropped.incrementAndGet();
            }
        };
        kill("c");
        c = start("c", 3);
        cluster.await(SOON, () -> c.members().size() == 3);
        for (int i = 0; i < 1_100; i++) {
            a.sendEvent("event", ascii("" + i));
        }
        cluster.time.advance(SOON);
        listen(c);
        assertThat(received).hasSize(1_024).contains("0");
        assertThat(dropped).hasValue(76);
    }

    @Test
    void aSenderLearnsThatAMemberWithoutAListenerKeepsNoMoreEvents() {
        List.of(a, b).forEach(node -> node.onEvent(event -> {}));
        List<CompletableFuture<Void>> kept = IntStream.range(0, 1_024)
                .mapToObj(i -> a.sendEvent("event", ascii("" + i)))
                .toList();
        cluster.time.advance(SOON);
        CompletableFuture<Void> dropped = a.sendEvent("event", ascii("dropped"));
        cluster.time.advance(SOON);
        listen(c);
        CompletableFuture<Void> later = a.sendEvent("event", ascii("later"));
        cluster.time.advance(SOON);

        assertThat(kept).allSatisfy(future -> assertThat(future).isCompleted());
        assertThat(dropped).failsWithin(Duration.ZERO).withThrowableThat().withMessageContaining("c may have dropped");
        assertThat(later).isCompleted();
        assertThat(received).hasSize(1_025).endsWith("later");
    }

    @Test
    void aNodeDoesNotGetEventsFromBeforeItsFirstRun() {
        send("ancient");
        Serf d = start("d", 4, "10.0.0.1");
        cluster.await(SOON, () -> d.members().size() == 4);
        kill("d");
        listen(start("d", 4));
        cluster.time.advance(Duration.ofMinutes(2));
        assertThat(received).isEmpty();
    }

    @Test
    void aQueryIsNotAnsweredAgain() {
        c.onQuery("load", query -> received.add(query.text()));
        a.query(Query.of("load", ascii("old")));
        cluster.await(SOON, () -> received.contains("old"));
        kill("c");
        c = start("c", 3);
        c.onQuery("load", query -> received.add(query.text()));
        cluster.await(SOON, () -> c.members().size() == 3);
        cluster.time.advance(SOON);
        a.query(Query.of("load", ascii("new")));
        cluster.time.advance(SOON);
        assertThat(received).containsExactly("old", "new");
    }

    @Test
    void nodesThatLeaveTogetherFindEachOtherAgain() {
        List.of(a, b, c).forEach(Serf::leave);
        cluster.time.advance(Duration.ofSeconds(10));
        List.of("a", "b", "c").forEach(this::kill);
        a = start("a", 1);
        b = start("b", 2);
        c = start("c", 3);
        cluster.await(
                Duration.ofMinutes(1),
                () -> List.of(a, b, c).stream().allMatch(node -> node.members().size() == 3));
    }

    @Test
    void theLastNodeRemembersTheOneItLostLast() {
        kill("b");
        kill("c");
        cluster.await(
                Duration.ofMinutes(2),
                () -> status(a, "b") == MemberStatus.FAILED && status(a, "c") == MemberStatus.FAILED);
        kill("a");
        a = start("a", 1);
        cluster.time.advance(SOON);
        assertThat(a.members()).hasSize(1);
        b = cluster.start("b", 2);
        c = cluster.start("c", 3);
        cluster.await(
                Duration.ofMinutes(1),
                () -> status(b, "a") == MemberStatus.ALIVE || status(c, "a") == MemberStatus.ALIVE);
    }

    @Test
    void halvesThatAreRestartedTwiceDuringASplitFindEachOtherAfterwards() {
        Serf d = start("d", 4, "10.0.0.1");
        cluster.await(
                SOON,
                () -> List.of(a, b, c, d).stream()
                        .allMatch(node -> node.members().size() == 4));
        cluster.net.partition(List.of(address(1), address(2)), List.of(address(3), address(4)));
        cluster.time.advance(Duration.ofMinutes(3));
        for (int restart = 0; restart < 2; restart++) {
            List.of("a", "b", "c", "d").forEach(this::kill);
            a = start("a", 1);
            start("b", 2);
            start("c", 3);
            start("d", 4);
            cluster.time.advance(Duration.ofMinutes(1));
        }
        assertThat(a.members()).hasSize(2);

        cluster.net.heal();

        cluster.await(Duration.ofMinutes(1), () -> a.members().size() == 4);
    }

    @Test
    void manyLostMembersDoNotDelayTheSearchForLiveOnes() {
        kill("c");
        try (SnapshotFile file = SnapshotFile.open(folder.resolve("c"), () -> 0)) {
            file.lost(IntStream.range(10, 200)
                    .mapToObj(number -> new SeedAddress("gone" + number, "10.0.0." + number, 7946))
                    .toList());
        }

        c = start("c", 3);

        cluster.await(Duration.ofMillis(100), () -> c.members().size() == 3);
    }

    @Test
    void restartsDoNotProlongTheSearchForALostMember() throws IOException {
        kill("b");
        cluster.time.advance(Duration.ofMinutes(1));
        kill("c");
        Instant since = lostSince("c").orElseThrow();
        cluster.time.advance(Duration.ofMinutes(10));
        c = start("c", 3);
        cluster.time.advance(Duration.ofMinutes(1));
        kill("c");
        assertThat(lostSince("c")).contains(since);

        Instant longAgo = since.minus(Duration.ofHours(72));
        Files.writeString(folder.resolve("c"), "# lost since: " + longAgo.getEpochSecond() + " b\n", APPEND);
        c = start("c", 3);
        cluster.time.advance(Duration.ofMinutes(1));
        kill("c");
        assertThat(lostSince("c")).isEmpty();
    }

    private Optional<Instant> lostSince(String owner) {
        try (SnapshotFile file = SnapshotFile.open(folder.resolve(owner), () -> 0)) {
            return file.snapshot().lost().stream()
                    .findFirst()
                    .map(member -> file.snapshot().lostSince(member).orElseThrow());
        }
    }

    @Test
    void aMemberThatLeftIsNotRememberedAsLost() {
        b.leave();
        cluster.time.advance(Duration.ofMinutes(1));
        kill("c");

        try (SnapshotFile file = SnapshotFile.open(folder.resolve("c"), () -> 0)) {
            assertThat(file.snapshot().lost()).isEmpty();
        }
    }

    @Test
    void aRememberedAddressDoesNotCountIfAnotherNodeHasIt() {
        List.of("a", "b", "c").forEach(this::kill);
        cluster.time.advance(SOON); // until no packet is under way to the old nodes
        Serf x = cluster.start("x", 1);
        Serf y = cluster.start("y", 2);
        c = start("c", 3);
        cluster.time.advance(Duration.ofMinutes(5));
        assertThat(List.of(c, x, y)).allMatch(node -> node.members().size() == 1);
    }

    private Serf start(String name, int number, String... seeds) {
        SnapshotFile file = SnapshotFile.open(folder.resolve(name), () -> 0);
        files.put(name, file);
        return cluster.start(name, "10.0.0." + number, List.of(seeds), settings -> settings.snapshotFile(file));
    }

    private static InetSocketAddress address(int number) {
        return VirtualNetwork.address("10.0.0." + number, 7946);
    }

    private void kill(String name) {
        cluster.time.runUntilIdle(); // the file is written after the members are visible
        cluster.kill(name);
        files.remove(name).close();
    }

    private void listen(Serf node) {
        node.onEvent(event -> received.add(event.text()));
        cluster.time.runUntilIdle();
    }

    private void send(String text) {
        a.sendEvent("event", ascii(text));
        cluster.time.advance(SOON);
    }
}
