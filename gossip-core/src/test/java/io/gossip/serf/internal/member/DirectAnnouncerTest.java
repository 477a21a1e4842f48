package io.gossip.serf.internal.member;

import static io.gossip.serf.VirtualCluster.status;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.runtime.Subscription;
import io.gossip.serf.MemberStatus;
import io.gossip.serf.Serf;
import io.gossip.serf.VirtualCluster;
import io.gossip.serf.internal.message.Batch;
import io.gossip.serf.internal.message.LeaveIntent;
import io.gossip.virtual.Fate;
import io.gossip.virtual.LinkRule;
import io.gossip.virtual.VirtualNetwork;
import io.gossip.wire.Bytes;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Joins, new tags and leaves straight from their author to all members. */
class DirectAnnouncerTest {

    private static final int SIZE = 30;
    private static final Duration ONE_HOP = Duration.ofMillis(3);

    private final VirtualCluster cluster = new VirtualCluster(1);
    private final List<Serf> others = new ArrayList<>();
    private Serf author;

    @BeforeEach
    void start() {
        author = cluster.start("author", 1);
        for (int i = 2; i <= SIZE; i++) {
            others.add(cluster.startWithSeed("node-" + i, i, 1));
        }
        cluster.time.advance(Duration.ofSeconds(10));
        cluster.net.setLatency(Duration.ofMillis(2));
    }

    @Test
    void newTagsReachAllMembersInOneHop() {
        assertThat(author.setTags(Map.of("service", "billing"))).isNotCompletedExceptionally();
        cluster.time.advance(ONE_HOP);
        assertThat(others).allMatch(node -> tags(node).containsKey("service"));
    }

    @Test
    void aNewMemberIsKnownToAllOneHopAfterItHasJoined() {
        Serf newcomer = cluster.startWithSeed("newcomer", 99, 1);
        cluster.await(Duration.ofSeconds(1), () -> newcomer.members().size() > 1);
        cluster.time.advance(ONE_HOP);
        assertThat(others).allMatch(node -> status(node, "newcomer") == MemberStatus.ALIVE);
    }

    @Test
    void aLeaveReachesAllMembersInOneHop() {
        CompletableFuture<Void> left = author.leave();
        cluster.time.advance(ONE_HOP);
        assertThat(others).allMatch(node -> status(node, "author") == MemberStatus.LEAVING);

        cluster.await(Duration.ofSeconds(2), () -> author.self().status() == MemberStatus.LEFT);
        cluster.time.advance(ONE_HOP);
        assertThat(others).allMatch(node -> status(node, "author") == MemberStatus.LEFT);
        cluster.await(Duration.ofSeconds(2), left::isDone);
    }

    @Test
    void aLeaveWaitsForAMemberThatLosesAllPacketsForASecond() {
        Subscription loss = losePacketsTo("node-2");
        assertThat(author.leave()).isNotDone();
        cluster.time.advance(Duration.ofMillis(1_100));
        assertThat(status(others.get(0), "author")).isEqualTo(MemberStatus.ALIVE);
        assertThat(author.self().status()).isEqualTo(MemberStatus.LEAVING);

        loss.close();
        cluster.time.advance(Duration.ofMillis(200));
        assertThat(cluster.events("node-2")).contains("LEAVE author").doesNotContain("FAILED author");
    }

    @Test
    void aMemberThatGetsNoPacketsOfTheAuthorDelaysTheLeaveByTwoSecondsAndLearnsByGossip() {
        cluster.net.blockPacketsOneWay(address("author"), address("node-2"));
        CompletableFuture<Void> left = author.leave();
        cluster.time.advance(Duration.ofMillis(2_010));
        assertThat(author.self().status()).isEqualTo(MemberStatus.LEFT);
        cluster.await(Duration.ofSeconds(2), left::isDone);
        assertThat(cluster.events("node-2")).contains("LEAVE author").doesNotContain("FAILED author");
    }

    @Test
    void aNodeThatJoinsDuringALeaveIsToldAtOnce() {
        losePacketsTo("node-2"); // so that the leave outlasts the gossip
        assertThat(author.leave()).isNotDone();
        cluster.time.advance(Duration.ofMillis(1_100));
        Serf newcomer = cluster.startWithSeed("newcomer", 99, 3);
        cluster.await(Duration.ofSeconds(1), () -> newcomer.members().size() > 1);
        cluster.time.advance(ONE_HOP.multipliedBy(2));
        assertThat(status(newcomer, "author")).isEqualTo(MemberStatus.LEAVING);
    }

    @Test
    void tagsThatKeepChangingAreLeftToGossip() {
        int[] packets = new int[1];
        cluster.net.onPacket(packet -> packets[0] += packet.from().equals(address("author")) ? 1 : 0);
        for (int i = 1; i <= 1_000; i++) {
            assertThat(author.setTags(Map.of("load", "" + i))).isNotCompletedExceptionally();
            cluster.time.advance(Duration.ofMillis(10));
        }
        assertThat(packets[0]).as("packets in 10 s").isLessThan(1_700);
        cluster.time.advance(Duration.ofSeconds(2));
        assertThat(others).allMatch(node -> tags(node).equals(Map.of("load", "1000")));
    }

    @Test
    void anAgentIsAskedForNoConfirmation() {
        List<Bytes> received = cluster.startLikeGo("go", 99, 1);
        cluster.time.advance(Duration.ofSeconds(5));
        CompletableFuture<Void> left = author.leave();
        cluster.await(Duration.ofSeconds(3), left::isDone);
        assertThat(received)
                .anyMatch(message -> message.at(0) == LeaveIntent.TYPE)
                .noneMatch(message -> message.at(0) == Batch.TYPE);
    }

    @Test
    void tagsAndALeaveGoStraightToThousandsOfMembers() {
        int size = 2_100;
        cluster.startSeedOfCrowd(98, size, author.self());
        Serf newcomer = cluster.startWithSeed("newcomer", 99, 98);
        cluster.await(Duration.ofSeconds(1), () -> newcomer.members().size() > size);
        cluster.time.advance(Duration.ofMillis(100));
        Set<InetSocketAddress> receivers = new HashSet<>();
        cluster.net.onPacket(packet -> {
            if (packet.from().equals(address("newcomer"))) {
                receivers.add(packet.to());
            }
        });

        assertThat(newcomer.setTags(Map.of("service", "billing"))).isNotCompletedExceptionally();
        cluster.time.advance(Duration.ofMillis(100));
        assertThat(receivers.size()).isGreaterThanOrEqualTo(size);

        receivers.clear();
        assertThat(newcomer.leave()).isNotDone();
        cluster.time.advance(Duration.ofMillis(100));
        assertThat(receivers.size()).isGreaterThanOrEqualTo(size);
    }

    private static Map<String, String> tags(Serf node) {
        return node.member("author").orElseThrow().tags();
    }

    private InetSocketAddress address(String name) {
        return cluster.transport(name).localAddress();
    }

    private Subscription losePacketsTo(String name) {
        return cluster.net.add(new LinkRule() {
            @Override
            public void packet(VirtualNetwork.Packet packet, Fate fate) {
                if (packet.to().equals(address(name))) {
                    fate.lose();
                }
            }
        });
    }
}
