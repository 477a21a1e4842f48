package io.gossip.memberlist.internal.link;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.memberlist.JoinResult;
import io.gossip.memberlist.MemberlistConfig;
import io.gossip.memberlist.Say;
import io.gossip.memberlist.TestCluster;
import io.gossip.memberlist.TestNode;
import io.gossip.wire.Bytes;
import io.gossip.wire.FramingConfig;
import io.gossip.wire.Keyring;
import io.gossip.wire.WireException.Reason;
import io.gossip.wire.WireLimits;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Clusters whose nodes have certificates, in virtual time (protocol reference, sections 6.9 and 12.5). */
class CertificatesTest {

    private static final Bytes KEY = Say.text("aaaaaaaaaaaaaaaa");
    private static final Duration A_WHILE = Duration.ofSeconds(40);

    /** The settings of a node. */
    private enum Setup {
        PLAIN(false, false, true, true),
        ACCEPTS_TLS(true, false, false, false),
        USES_TLS(true, false, false, true),
        KEY_ONLY(false, true, true, true),
        KEY_AND_CERTIFICATE(true, true, true, true),
        CERTIFICATE(true, false, true, true);

        private final boolean certificate;
        private final boolean key;
        private final boolean verifyIncoming;
        private final boolean verifyOutgoing;

        Setup(boolean certificate, boolean key, boolean verifyIncoming, boolean verifyOutgoing) {
            this.certificate = certificate;
            this.key = key;
            this.verifyIncoming = verifyIncoming;
            this.verifyOutgoing = verifyOutgoing;
        }
    }

    /** The ways in which a running cluster gets certificates. */
    static Stream<List<Setup>> migrations() {
        return Stream.of(
                List.of(Setup.PLAIN, Setup.ACCEPTS_TLS, Setup.USES_TLS, Setup.CERTIFICATE),
                List.of(Setup.KEY_ONLY, Setup.KEY_AND_CERTIFICATE, Setup.CERTIFICATE));
    }

    private final TestCluster cluster = new TestCluster(1);
    private final List<TestNode> started = new ArrayList<>();

    @ParameterizedTest
    @MethodSource("migrations")
    void runningClusterMovesToCertificatesWithoutLosingAMember(List<Setup> steps) {
        TestNode[] nodes = new TestNode[4];
        for (int i = 0; i < nodes.length; i++) {
            nodes[i] = start(i, steps.get(0));
            nodes[i].join(nodes[0]);
        }
        assertThat(cluster.time.advanceUntil(cluster::converged, A_WHILE)).isTrue();
        for (Setup step : steps.subList(1, steps.size())) {
            for (int i = 0; i < nodes.length; i++) {
                nodes[i].leave();
                cluster.advance(Duration.ofSeconds(10));
                nodes[i] = start(i, step);
                List<JoinResult> joined = nodes[i].join(nodes[(i + 1) % nodes.length]);
                cluster.advance(A_WHILE); // with push/pulls
                assertThat(joined).as("node %s: %s", i, step).allMatch(result -> result.contacted() == 1);
                assertThat(cluster.converged()).as("node %s: %s", i, step).isTrue();
            }
        }
        assertThat(started).allSatisfy(node -> {
            assertThat(node.application.declaredDead()).as("%s", node).isEmpty();
            assertThat(node.metrics.suspected).as("%s", node).isZero();
        });
        assertThat(start(9, Setup.PLAIN).join(nodes[0]))
                .satisfies(results -> cluster.advance(A_WHILE))
                .allSatisfy(result ->
                        assertThat(result.failures()).singleElement().asString().contains("a certificate is required"));
        assertThat(nodes[0].metrics.rejected).contains(Reason.ENCRYPTION);
    }

    @Test
    void nodesThatFindEachOtherAtTheSameTimeCanReadAllPackets() {
        TestNode a = start(0, Setup.CERTIFICATE);
        TestNode b = start(1, Setup.CERTIFICATE);
        a.join(b);
        b.join(a);
        cluster.advance(A_WHILE);
        assertThat(cluster.converged()).isTrue();
        assertThat(started).allSatisfy(node -> {
            assertThat(node.metrics.rejected).isEmpty();
            assertThat(node.metrics.suspected).isZero();
        });
    }

    @Test
    void nodeWithoutAKeyNeverSendsAnythingToANodeWithoutACertificate() {
        TestNode keyOnly = start(1, Setup.KEY_ONLY);
        List<JoinResult> results = start(0, Setup.CERTIFICATE).join(keyOnly);
        cluster.advance(A_WHILE);
        assertThat(results.get(0).failures()).singleElement().asString().contains("does not use TLS");
        assertThat(keyOnly.view()).containsOnlyKeys("n1");
        assertThat(keyOnly.metrics.packetsReceived).isZero();
    }

    /** Members of one cluster cannot read the packets of the other until they have exchanged keys. */
    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void twoClustersMergeWithoutLosingAMember(long seed) {
        TestCluster merging = new TestCluster(seed);
        merging.certificates = true;
        List<TestNode> nodes = new ArrayList<>();
        for (int i = 0; i < 12; i++) {
            nodes.add(merging.start());
        }
        for (int i = 0; i < 6; i++) {
            nodes.get(i).join(nodes.get(0));
            nodes.get(i + 6).join(nodes.get(6));
        }
        merging.advance(Duration.ofMinutes(20)); // both have settled keys
        nodes.get(3).join(nodes.get(9));
        assertThat(merging.time.advanceUntil(merging::converged, Duration.ofSeconds(30)))
                .isTrue();
        merging.advance(Duration.ofMinutes(1));
        assertThat(nodes).allSatisfy(node -> {
            assertThat(node.metrics.died).isZero();
            assertThat(node.view()).hasSize(12);
        });
    }

    @Test
    @Tag("slow")
    void keyIsRenewedEveryHourAndAllMembersCanReadIt() {
        cluster.certificates = true;
        List<TestNode> nodes = cluster.form(5);
        nodes.forEach(node -> node.metrics.rejected.clear());
        cluster.advance(Duration.ofHours(5));
        assertThat(cluster.converged()).isTrue();
        assertThat(nodes).allSatisfy(node -> {
            assertThat(node.metrics.rejected).isEmpty();
            assertThat(node.metrics.suspected).isZero();
        });
    }

    private TestNode start(int index, Setup setup) {
        cluster.certificates = setup.certificate;
        Keyring keyring = new Keyring();
        if (setup.key) {
            keyring.add(KEY);
        }
        FramingConfig framing = new FramingConfig(
                "", false, true, keyring, setup.verifyIncoming, setup.verifyOutgoing, 1, false, WireLimits.DEFAULTS);
        TestNode node = cluster.prepare(MemberlistConfig.lan("n" + index).framing(framing), "10.0.0." + (1 + index))
                .start();
        started.add(node);
        return node;
    }
}
