package io.gossip.serf;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.memberlist.MemberlistConfig;
import io.gossip.testing.RecordedLog;
import io.gossip.transport.Transport;
import io.gossip.transport.internal.SendBuffer;
import io.gossip.wire.Bytes;
import io.gossip.wire.Versions;
import java.lang.reflect.Proxy;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** One node among thousands of members. */
class LargeClusterTest {

    private static final int SIZE = 3_000;

    private final VirtualCluster cluster = new VirtualCluster(1);
    private final Set<InetSocketAddress> receivers = new HashSet<>();
    private int packets;

    @Test
    void theFirstListIsNoSignOfASlowApplication() {
        try (RecordedLog log = new RecordedLog()) {
            joinCrowd();
            assertThat(log.messagesOf("Backlog")).isEmpty();
        }
        assertThat(cluster.events("node")).hasSizeGreaterThan(SIZE);
    }

    @Test
    void anEventGoesStraightToAll() {
        assertThat(joinCrowd().sendEvent("refresh", Bytes.EMPTY)).isNotDone();
        assertAllAreSentAPacket();
    }

    @Test
    void theLastMemberHasAWholeIntervalToConfirmAnEvent() {
        Serf node = joinCrowd();
        int before = cluster.transport("node").openConnections();
        assertThat(node.sendEvent("refresh", Bytes.EMPTY)).isNotDone();
        cluster.time.advance(Duration.ofMillis(250));
        assertThat(cluster.transport("node").openConnections()).isLessThan(before + 10);
        cluster.time.advance(Duration.ofMillis(151));
        assertThat(cluster.transport("node").openConnections()).isGreaterThan(100);
    }

    @Test
    void theLastMemberHasAWholeIntervalToConfirmALeave() {
        assertThat(joinCrowd().leave()).isNotDone();
        cluster.time.advance(Duration.ofMillis(205));
        assertThat(packets).isBetween(SIZE - 1, SIZE + 100);
        cluster.time.advance(Duration.ofMillis(100));
        assertThat(packets).as("with the repetition").isGreaterThan(SIZE * 3 / 2);
    }

    @Test
    void sevenChangesOfTagsAfterTheJoinGoStraightToAll() {
        Serf node = joinCrowd();
        for (int change = 1; change <= 7; change++) {
            assertThat(node.setTags(Map.of("version", "" + change))).isNotCompletedExceptionally();
            assertAllAreSentAPacket();
        }
    }

    @Test
    void aQueryGoesStraightToAllButFrequentOnesDoNotPileUp() {
        Serf node = joinCrowd();
        for (int i = 0; i < 10; i++) {
            assertThat(node.query(Query.of("load", Bytes.EMPTY))).isNotDone();
        }
        assertAllAreSentAPacket();
        assertThat(packets).isLessThan(SIZE + 100);
    }

    @Test
    void aQueryForManyGoNodesIsLeftToGossip() {
        Member model = cluster.start("model", 3).self();
        Serf node = joinCrowd(
                new Member("go", model.address(), Map.of(), MemberStatus.ALIVE, new Versions(1, 5, 2, 2, 5, 4), 1));

        assertThat(node.query(Query.of("load", Bytes.EMPTY))).isNotDone();

        cluster.time.advance(Duration.ofMillis(100));
        assertThat(packets).isLessThan(100);
    }

    @Test
    void aQueryForFewMembersTakesJustTheSpareRoomOfTheSocket() {
        cluster.wrapper = transport -> (Transport) Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {Transport.class, SendBuffer.class},
                (proxy, method, arguments) ->
                        method.getName().equals("hasSpareRoom") ? packets < 10 : method.invoke(transport, arguments));
        Serf node = joinCrowd();
        String[] few = node.members().stream().map(Member::name).limit(30).toArray(String[]::new);

        assertThat(node.query(Query.of("load", Bytes.EMPTY).toNodes(few))).isNotDone();

        cluster.time.advance(Duration.ofMillis(1));
        assertThat(packets).isBetween(10, 15);
    }

    /** The buffer is that of Linux by default. */
    @Test
    @Tag("slow")
    void allAnswersToAQueryFitThroughTheReceiveBuffer() {
        Serf asker = cluster.start("asker", 1);
        int size = 500;
        for (int i = 0; i < size; i++) {
            // Without gossip and push/pulls of their own they know little of each other, which keeps the test short.
            MemberlistConfig quiet = MemberlistConfig.lan("node-" + i)
                    .gossipInterval(Duration.ZERO)
                    .pushPullInterval(Duration.ZERO)
                    .seeds(List.of("10.0.0.1"))
                    .build();
            String host = "10.1." + i / 200 + "." + (1 + i % 200);
            cluster.start(quiet.name(), host, List.of(), settings -> settings.memberlist(quiet))
                    .onQuery("load", query -> query.answer(Bytes.EMPTY).isDone());
            cluster.time.advance(Duration.ofMillis(1)); // a seed answers 127 joins at a time
        }
        cluster.await(Duration.ofSeconds(1), () -> asker.members().size() > size);
        cluster.time.advance(Duration.ofMillis(200));
        cluster.transport("asker").receiveBuffer(500);
        cluster.transport("asker").eventLoop().inputCost(30_000);

        CompletableFuture<QueryResult> result = asker.query(Query.of("load", Bytes.EMPTY));
        cluster.await(Duration.ofSeconds(20), result::isDone);
        assertThat(result.join().answers()).hasSize(size);
    }

    private Serf joinCrowd() {
        return joinCrowd(cluster.start("model", 3).self());
    }

    private Serf joinCrowd(Member model) {
        cluster.startSeedOfCrowd(1, SIZE, model);
        Serf node = cluster.startWithSeed("node", 2, 1);
        cluster.await(Duration.ofSeconds(1), () -> node.members().size() > SIZE);
        cluster.time.advance(Duration.ofMillis(100));
        cluster.net.onPacket(packet -> {
            if (packet.from().equals(cluster.transport("node").localAddress())) {
                receivers.add(packet.to());
                packets++;
            }
        });
        return node;
    }

    private void assertAllAreSentAPacket() {
        cluster.time.advance(Duration.ofMillis(100));
        assertThat(receivers.size()).isGreaterThanOrEqualTo(SIZE - 1); // one may be suspected by now
        receivers.clear();
    }
}
