package io.gossip.serf;

import static io.gossip.serf.VirtualCluster.status;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.keyring.LocalKeys;
import io.gossip.memberlist.MemberlistConfig;
import io.gossip.memberlist.Say;
import io.gossip.transport.Transport;
import io.gossip.virtual.VirtualNetwork;
import io.gossip.virtual.VirtualTransport;
import io.gossip.wire.Bytes;
import io.gossip.wire.FramingConfig;
import io.gossip.wire.Keyring;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What {@code SECURITY.md} says about recorded packets and a leaked key, including the weaknesses that it admits. */
class ThreatModelTest {

    private static final Bytes LEAKED = Say.text("0123456789abcdef");
    private static final Bytes NEW = Say.text("fedcba9876543210");
    private static final Duration MINUTE = Duration.ofMinutes(1);

    private static final Transport.SendListener UNHEEDED = new Transport.SendListener() {
        @Override
        public void sent() {}

        @Override
        public void failed(Throwable cause) {
            throw new AssertionError(cause);
        }
    };

    private final VirtualCluster cluster = new VirtualCluster(1);
    private final List<VirtualNetwork.Packet> packets = new ArrayList<>();
    private final List<String> handled = new ArrayList<>();
    private Serf a;
    private Serf b;
    private Serf other;

    @BeforeEach
    void start() {
        cluster.net.onPacket(packets::add);
        a = start("a", 1, LEAKED);
        b = start("b", 2, LEAKED);
        other = start("other", 3, LEAKED);
        cluster.await(
                MINUTE,
                () -> List.of(a, b, other).stream()
                        .allMatch(node -> node.members().size() == 3));
    }

    @Test
    void anyoneWhoKnowsTheLabelJoinsAClusterWithoutAKey() {
        List<Serf> open = new ArrayList<>();
        for (String name : List.of("member", "outsider")) {
            MemberlistConfig config = MemberlistConfig.lan(name)
                    .framing(FramingConfig.plain().withLabel("blue"))
                    .seeds(List.of("10.0.0.20"))
                    .build();
            open.add(cluster.start(name, 20 + open.size(), settings -> settings.memberlist(config)));
        }
        open.get(0).onEvent(event -> handled.add(event.name()));
        cluster.await(
                MINUTE, () -> open.stream().allMatch(node -> node.members().size() == 2));

        done(open.get(1).sendEvent("event of the outsider", Bytes.EMPTY));

        cluster.await(MINUTE, () -> handled.contains("event of the outsider"));
    }

    @Test
    void recordedPacketsChangeNothingWhileTheMembersRememberThem() {
        List<VirtualNetwork.Packet> recording = recordAnEventAQueryAndALeave();

        replay(recording);

        assertThat(handled).isEmpty();
        assertThat(status(a, "other")).isEqualTo(MemberStatus.LEFT);
    }

    @Test
    void aRestartedMemberRunsARecordedQueryAgain() {
        List<VirtualNetwork.Packet> recording = recordAnEventAQueryAndALeave();
        cluster.kill("b");
        b = start("b", 2, LEAKED);
        cluster.time.advance(Duration.ofSeconds(10));

        replay(recording);

        assertThat(handled).containsExactly("b: query");
    }

    @Test
    void aRestartedClusterTakesRecordedPacketsForNews() {
        List<VirtualNetwork.Packet> recording = recordAnEventAQueryAndALeave();
        cluster.kill("a");
        cluster.kill("b");
        a = start("a", 1, LEAKED);
        b = start("b", 2, LEAKED);
        cluster.time.advance(Duration.ofSeconds(10));

        replay(recording);

        assertThat(handled).contains("b: event", "b: query");
        assertThat(cluster.events("b")).contains("JOIN other");
    }

    @Test
    void aRecordedLeaveHidesALiveMemberOfARestartedClusterForSeconds() {
        List<VirtualNetwork.Packet> recording = recordAnEventAQueryAndALeave();
        cluster.kill("a");
        cluster.kill("b");
        a = start("a", 1, LEAKED);
        b = start("b", 2, LEAKED);
        other = start("other", 3, LEAKED);
        cluster.time.advance(Duration.ofSeconds(10));
        List<MemberStatus> seen = new ArrayList<>();
        b.onMembersChanged(() -> seen.add(status(b, "other")));

        replay(recording);

        assertThat(seen).containsAnyOf(MemberStatus.LEAVING, MemberStatus.LEFT);
        cluster.await(Duration.ofSeconds(10), () -> status(b, "other") == MemberStatus.ALIVE);
    }

    @Test
    void aRotationTellsTheNewKeyToWhoeverHasTheOldOne() {
        assertThat(done(a.clusterKeys().rotate(NEW)).succeeded()).isTrue();

        assertThat(done(other.clusterKeys().list()).keys().get("a")).containsExactly(NEW);
    }

    @Test
    void aRotationLocksOutAHolderOfTheKeyWhomTheFirewallBlocksMeanwhile() {
        cluster.net.partition(
                List.of(cluster.transport("other").localAddress()),
                List.of(
                        cluster.transport("a").localAddress(),
                        cluster.transport("b").localAddress()));
        cluster.await(MINUTE, () -> status(a, "other") == MemberStatus.FAILED);
        done(a.forceLeave("other", true));
        assertThat(done(a.clusterKeys().rotate(NEW)).succeeded()).isTrue();
        cluster.net.heal();

        assertOtherIsLockedOut();
    }

    @Test
    void aRollingRestartWithANewKeySplitsTheClusterAndLocksOutTheOldKey() {
        cluster.kill("a");
        a = start("a", 1, NEW);
        cluster.time.advance(MINUTE);
        assertThat(a.members()).hasSize(1);
        cluster.kill("b");
        b = start("b", 2, NEW);

        assertOtherIsLockedOut();
    }

    private void assertOtherIsLockedOut() {
        cluster.time.advance(MINUTE);
        assertThat(done(other.join(List.of("10.0.0.1", "10.0.0.2"))).contacted())
                .isZero();
        other.sendEvent("event of other", Bytes.EMPTY);
        done(a.sendEvent("event", Bytes.EMPTY));
        cluster.time.advance(MINUTE);

        assertThat(a.members()).extracting(Member::name).containsExactly("a", "b");
        assertThat(handled).containsExactlyInAnyOrder("a: event", "b: event", "other: event of other");
    }

    private List<VirtualNetwork.Packet> recordAnEventAQueryAndALeave() {
        done(a.sendEvent("event", Bytes.EMPTY));
        done(a.query(Query.of("query", Bytes.EMPTY), (member, answer) -> {}));
        done(other.leave());
        cluster.kill("other");
        cluster.time.advance(Duration.ofSeconds(10));
        assertThat(handled).contains("b: event", "b: query");
        handled.clear();
        return List.copyOf(packets);
    }

    private void replay(List<VirtualNetwork.Packet> recording) {
        VirtualTransport outsider = cluster.net.bind("10.0.0.9", 7946);
        for (VirtualNetwork.Packet packet : recording) {
            outsider.eventLoop().execute(() -> outsider.send(packet.to(), ByteBuffer.wrap(packet.bytes()), UNHEEDED));
            cluster.time.advance(Duration.ofMillis(10));
        }
        cluster.time.advance(Duration.ofSeconds(1));
    }

    private Serf start(String name, int number, Bytes key) {
        Keyring keyring = Keyring.of(List.of(key), key);
        MemberlistConfig config = MemberlistConfig.lan(name)
                .framing(FramingConfig.plain().withKeyring(keyring))
                .seeds(List.of("10.0.0.1"))
                .build();
        Serf node = cluster.start(
                name,
                number,
                settings -> settings.memberlist(config).keys(new LocalKeys(keyring, null, Runnable::run)));
        node.onEvent(event -> handled.add(name + ": " + event.name()));
        node.onQuery("query", query -> handled.add(name + ": query"));
        return node;
    }

    private <T> T done(CompletableFuture<T> future) {
        cluster.await(MINUTE, future::isDone);
        return future.join();
    }
}
