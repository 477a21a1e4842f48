package io.gossip.memberlist.internal.link;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.internal.Access;
import io.gossip.internal.ProcessWatch;
import io.gossip.memberlist.MemberlistConfig;
import io.gossip.memberlist.Say;
import io.gossip.memberlist.TestCluster;
import io.gossip.memberlist.TestNode;
import io.gossip.wire.Address;
import io.gossip.wire.Bytes;
import io.gossip.wire.FramingConfig;
import io.gossip.wire.Keyring;
import io.gossip.wire.NodeState;
import io.gossip.wire.WireLimits;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Whole clusters in virtual time in which a node loses its access (protocol reference, section 12.5). */
@Tag("slow")
class EndOfAccessTest {

    private static final Duration MINUTE = Duration.ofMinutes(1);
    private static final String HOST = "10.9.0.1";
    private static final Bytes OLD_KEY = Say.text("aaaaaaaaaaaaaaaa");
    private static final Bytes NEW_KEY = Say.text("bbbbbbbbbbbbbbbb");

    private final Certificates certificates = new Certificates();
    private TestCluster cluster = cluster(1);

    @ParameterizedTest
    @CsvSource({"2, 1", "3, 2", "5, 3", "5, 4", "12, 5", "12, 6", "30, 7"})
    void expiredNodeIsOutWithinAMinuteAndNoOtherIsSuspected(int size, long seed) {
        cluster = cluster(seed);
        List<TestNode> valid = cluster.form(size);
        TestNode expiring = join(expiringIn(Duration.ofMinutes(7)), valid.get(0));
        watchForSuspicions(valid, Duration.ofMinutes(7));
        assertThat(cluster.converged()).isTrue();

        watchForSuspicions(valid, MINUTE);

        assertShutOut(expiring, valid);
        certificates.issued.remove(HOST);
        assertThat(cluster.time.advanceUntil(cluster::converged, Duration.ofSeconds(75)))
                .isTrue();
    }

    @Test
    void largeClusterReplacesTheKeyWithAFewStreamsForEachMember() {
        List<TestNode> valid = Stream.generate(cluster::start).limit(100).toList();
        certificates.issued.put(HOST, ofOldAuthority());
        TestNode excluded = cluster.start("a", HOST);
        cluster.running.stream().skip(1).forEach(node -> node.join(valid.get(0)));
        cluster.advance(MINUTE);
        assertThat(cluster.converged()).isTrue();
        valid.forEach(node -> node.metrics.streamsAccepted = 0);

        valid.forEach(node -> certificates.withoutOldAuthority.add(node.host));
        watchForSuspicions(valid, MINUTE);

        assertShutOut(excluded, valid);
        assertThat(valid.stream().mapToInt(node -> node.metrics.streamsAccepted).sum())
                .isLessThan(8 * valid.size());
        assertThat(valid)
                .allSatisfy(node -> assertThat(node.metrics.streamsAccepted).isLessThan(25));
    }

    @Test
    void accessEndsAlthoughTheOnlyNodeThatSawTheCertificateIsGone() {
        List<TestNode> valid = new ArrayList<>(cluster.form(5));
        cluster.advance(MINUTE);
        TestNode seed = valid.remove(0);
        TestNode expiring = cluster.start("thief", HOST);
        certificates.issued.put(HOST, expiringIn(MINUTE));
        valid.forEach(
                node -> cluster.net.blockStreams(node.transport.localAddress(), expiring.transport.localAddress()));
        expiring.join(seed);
        cluster.advance(Duration.ofSeconds(3));
        seed.kill();

        cluster.advance(MINUTE.multipliedBy(2).minusSeconds(3));

        assertShutOut(expiring, valid);
    }

    @Test
    void accessEndsIfTheAuthorityIsRemovedByRestarts() {
        List<TestNode> before = cluster.form(3);
        TestNode excluded = join(ofOldAuthority(), before.get(0));
        cluster.advance(MINUTE);
        List<TestNode> after = new ArrayList<>();
        for (TestNode old : before) {
            TestNode fresh = cluster.start();
            certificates.withoutOldAuthority.add(fresh.host);
            fresh.join(old);
            after.add(fresh);
            cluster.advance(Duration.ofSeconds(5));
            old.leave();
        }

        watchForSuspicions(after, MINUTE);

        assertShutOut(excluded, after);
    }

    @Test
    void noMemberIsSuspectedWhileOnlySomeDistrustAnAuthority() {
        List<TestNode> valid = cluster.form(8);
        join(ofOldAuthority(), valid.get(7));
        certificates.withoutOldAuthority.add(valid.get(0).host);
        watchForSuspicions(valid, Duration.ofMinutes(10));
    }

    @Test
    void certificateThatWasRenewedInTimeCostsNothing() {
        cluster.net.setLatency(Duration.ofMillis(40));
        List<TestNode> all = new ArrayList<>(cluster.form(10));
        all.add(join(expiringIn(MINUTE), all.get(0)));
        certificates.issued.remove(HOST);
        all.forEach(node -> node.metrics.rejected.clear());

        watchForSuspicions(all, Duration.ofMinutes(3));

        assertThat(all).allSatisfy(node -> assertThat(node.metrics.rejected).isEmpty());
    }

    @Test
    void membersReadEachOtherAfterAnOutageInWhichEachMadeAKey() {
        List<TestNode> all = new ArrayList<>(cluster.form(29));
        all.add(join(expiringIn(MINUTE.multipliedBy(5)), all.get(0)));
        certificates.issued.remove(HOST);
        cluster.advance(MINUTE.multipliedBy(5).minusSeconds(5));
        all.forEach(from -> all.stream()
                .filter(to -> !to.equals(from))
                .forEach(to -> cluster.net.block(from.transport.localAddress(), to.transport.localAddress())));
        cluster.advance(MINUTE);
        cluster.net.heal();
        cluster.advance(MINUTE.multipliedBy(2));
        all.forEach(node -> node.metrics.rejected.clear());

        cluster.advance(Duration.ofSeconds(30));

        assertThat(cluster.converged()).isTrue();
        assertThat(all).allSatisfy(node -> assertThat(node.metrics.rejected).isEmpty());
    }

    @Test
    void memberThatMissedTheReplacementReturns() {
        List<TestNode> valid = cluster.form(5);
        TestNode expiring = join(expiringIn(MINUTE), valid.get(0));
        cluster.advance(Duration.ofSeconds(50));
        valid.get(4).pause();
        cluster.advance(MINUTE);
        valid.get(4).resume();

        cluster.advance(MINUTE);

        assertShutOut(expiring, valid);
    }

    @Test
    void heldStreamEndsWithItsCertificateAndTheNextOneHasTheRenewed() {
        cluster.watched = true;
        TestNode member = cluster.start();
        TestNode caller = join(expiringIn(MINUTE), member);
        ProcessWatch watch = caller.node.layer().watchProcesses();
        caller.run(() -> watch.keep(member.name));
        cluster.advance(Duration.ofSeconds(5));
        assertThat(watch.isOpen(member.name)).isTrue();
        certificates.issued.remove(HOST);

        assertThat(cluster.time.advanceUntil(() -> !watch.isOpen(member.name), MINUTE.multipliedBy(2)))
                .isTrue();
        assertThat(cluster.time.advanceUntil(() -> watch.isOpen(member.name) || watch.isGone(member.name), MINUTE))
                .isTrue();
        assertThat(watch.isOpen(member.name)).isTrue();
        assertThat(member.metrics.rejected).isEmpty();
    }

    @Test
    void removedKeyOpensNoNodeThatHasOnlyACertificate() {
        Keyring shared = Keyring.of(List.of(), OLD_KEY);
        TestNode both = start("both", "10.0.0.1", shared);
        TestNode certified = start("certified", "10.0.0.2", new Keyring());
        certified.join(both);
        cluster.certificates = false;
        TestNode stranger = start("stranger", HOST, Keyring.of(List.of(), OLD_KEY));
        cluster.running.remove(stranger);
        watchForSuspicions(List.of(both, certified), Duration.ofMinutes(10));
        assertThat(certified.metrics.rejected).isEmpty();

        shared.add(NEW_KEY);
        shared.use(NEW_KEY);
        shared.remove(OLD_KEY);
        watchForSuspicions(List.of(both, certified), MINUTE);

        assertShutOut(stranger, List.of(both, certified));
    }

    @Test
    void sharedKeyEndsWithTheMigration() {
        TestNode both = start("both", "10.0.0.1", Keyring.of(List.of(), OLD_KEY));
        List<TestNode> certified =
                List.of(start("c1", "10.0.0.2", new Keyring()), start("c2", "10.0.0.3", new Keyring()));
        certified.forEach(node -> node.join(both));
        cluster.certificates = false;
        TestNode stranger = start("stranger", HOST, Keyring.of(List.of(), OLD_KEY));
        cluster.advance(Duration.ofSeconds(20));

        both.leave();
        watchForSuspicions(certified, MINUTE);

        assertShutOut(stranger, certified);
    }

    @Test
    void fewUnreadablePacketsAreKeptAndAllAreCountedInTheEnd() {
        List<TestNode> nodes = cluster.form(2);
        TestNode receiver = nodes.get(0);
        TestNode sender = nodes.get(1);
        cluster.advance(MINUTE);
        receiver.metrics.rejected.clear();
        sender.pause();
        for (int i = 0; i < 100; i++) {
            sender.transport.send(receiver.transport.localAddress(), ByteBuffer.allocate(50), PacketSender.NO_LISTENER);
        }
        cluster.advance(Duration.ofMillis(100));
        assertThat(receiver.metrics.rejected).hasSize(100 - MissingKeys.MAX_PACKETS_PER_SENDER);
        sender.resume();
        cluster.advance(Duration.ofMillis(100));
        assertThat(receiver.metrics.rejected).hasSize(100);
    }

    private TestCluster cluster(long seed) {
        TestCluster created = new TestCluster(seed);
        created.certificates = true;
        created.certified = certificates::around;
        return created;
    }

    private TestNode start(String name, String host, Keyring keyring) {
        FramingConfig framing = new FramingConfig("", false, true, keyring, true, true, 1, false, WireLimits.DEFAULTS);
        return cluster.prepare(MemberlistConfig.lan(name).framing(framing), host)
                .start();
    }

    private Access expiringIn(Duration time) {
        return new Access(Instant.EPOCH.plusNanos(cluster.time.nanoTime()).plus(time), Certificates.AUTHORITY);
    }

    private static Access ofOldAuthority() {
        return new Access(Certificates.VALID.until(), Certificates.OLD_AUTHORITY);
    }

    /** Its name comes first, so it is the one that would make the hourly key. */
    private TestNode join(Access access, TestNode seed) {
        certificates.issued.put(HOST, access);
        TestNode node = cluster.start("a", HOST);
        node.join(seed);
        assertThat(cluster.time.advanceUntil(cluster::converged, MINUTE)).isTrue();
        return node;
    }

    /** Lets time pass. A suspicion would make its target refute it with a higher incarnation. */
    private void watchForSuspicions(List<TestNode> nodes, Duration time) {
        List<Long> before = incarnations(nodes);
        cluster.advance(time);
        assertThat(incarnations(nodes)).isEqualTo(before);
    }

    private static List<Long> incarnations(List<TestNode> nodes) {
        return nodes.stream()
                .map(node -> node.node.node(node.name).incarnation())
                .toList();
    }

    private void assertShutOut(TestNode outsider, List<TestNode> members) {
        for (TestNode member : members) {
            assertThat(member.view()).as("%s", member).doesNotContainKey(outsider.name);
            assertThat(members).allMatch(other -> member.stateOf(other) == NodeState.ALIVE);
            send(outsider, member);
            send(member, outsider);
        }
        cluster.advance(Duration.ofSeconds(11));
        assertThat(outsider.application.messages).isEmpty();
        assertThat(members).allMatch(member -> member.application.messages.isEmpty());
    }

    private static void send(TestNode from, TestNode to) {
        Address address = Address.of(to.transport.localAddress());
        from.run(() -> assertThat(from.node.sendBestEffort(address, Say.text("secret")))
                .isNull());
    }
}
