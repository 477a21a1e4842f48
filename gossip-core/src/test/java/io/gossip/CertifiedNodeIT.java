package io.gossip;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.sun.management.UnixOperatingSystemMXBean;
import io.gossip.discovery.ServiceInstance;
import io.gossip.memberlist.CompositeDelegate;
import io.gossip.memberlist.JoinResult;
import io.gossip.memberlist.NodeDelegate;
import io.gossip.runtime.ConfigurationException;
import io.gossip.testing.Authority;
import io.gossip.testing.RecordedLog;
import io.gossip.wire.Bytes;
import java.lang.management.ManagementFactory;
import java.net.InetAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;

/** Nodes with certificates as a user sets them, on real sockets. */
class CertifiedNodeIT {

    private static final Duration SOON = Duration.ofSeconds(20);
    private static final Authority AUTHORITY = new Authority("cluster");
    private static final Authority OTHER = new Authority("other");

    private final List<GossipNode> open = new ArrayList<>();
    private final RecordedLog log = new RecordedLog();

    @AfterEach
    void closeAll() {
        open.forEach(GossipNode::shutdown);
        log.close();
    }

    @Test
    void nodesWithCertificatesNeedNoSharedKey() {
        GossipNode first = start("n1", AUTHORITY.issue("n1").credentials());
        GossipNode second = start("n2", AUTHORITY.issue("n2").credentials(), first);
        GossipNode third = start("n3", AUTHORITY.issue("n3", "Ed25519", 255).credentials(), second);
        await().atMost(SOON)
                .until(() ->
                        open.stream().allMatch(node -> node.serf().members().size() == 3));
        assertThat(first.serf().encrypted()).isTrue();
        assertThat(first.keys().list()).isEmpty();
        List<String> heard = new CopyOnWriteArrayList<>();
        third.serf().onEvent(event -> heard.add(event.name()));
        first.serf().sendEvent("deployed", Bytes.EMPTY).join();
        await().atMost(SOON).until(() -> heard.contains("deployed"));
        assertThat(warnings()).isEmpty();
    }

    @Test
    void messageArrivesIfTheSenderClosesDuringTheHandshake() {
        List<Bytes> received = new CopyOnWriteArrayList<>();
        CompositeDelegate delegate = CompositeDelegate.none().withNode(new NodeDelegate() {
            @Override
            public void messageReceived(Bytes payload) {
                received.add(payload);
            }
        });
        Credentials credentials = AUTHORITY.issue("node").credentials();
        try (GossipMemberlist sender = local("n1")
                        .profile(Profile.LAN)
                        .credentials(credentials)
                        .startMemberlist(delegate);
                GossipMemberlist receiver = local("n2")
                        .profile(Profile.LAN)
                        .credentials(credentials)
                        .startMemberlist(delegate)) {
            for (int i = 0; i < 20; i++) {
                sender.memberlist()
                        .sendReliable(receiver.memberlist().self().address(), Bytes.of(new byte[100]))
                        .join();
            }
            await().atMost(SOON).untilAsserted(() -> assertThat(received).hasSize(20));
        }
    }

    @Test
    void bothSidesLogThatACertificateHasExpired() {
        GossipNode member = start("n1", AUTHORITY.issue("n1").credentials());
        assertThat(refusal(AUTHORITY.issueExpired("old").credentials(), member)).contains("it has expired");
        assertThat(warnings()).anyMatch(line -> line.contains("is not valid today"));
        assertThat(warnings()).anyMatch(line -> line.contains("The certificate of this node expired at"));
    }

    @Test
    void bothSidesLogThatANodeIsOfAnUnknownAuthority() {
        GossipNode member = start("n1", AUTHORITY.issue("n1").credentials());
        assertThat(refusal(OTHER.issue("stranger").credentials(AUTHORITY.certificate()), member))
                .contains("does not trust its authority");
        assertThat(warnings()).anyMatch(line -> line.contains("an authority that this node"));
    }

    @Test
    void bothSidesLogThatAMemberIsOfAnUnknownAuthority() {
        GossipNode member = start("n1", AUTHORITY.issue("n1").credentials());
        assertThat(refusal(OTHER.issue("stranger").credentials(), member))
                .contains("an authority that this node does not trust");
        await().atMost(SOON)
                .until(() -> warnings().stream().anyMatch(line -> line.contains("does not trust its authority")));
    }

    @Test
    void bothSidesLogThatTheOtherHasNoCertificate() {
        GossipNode member = start("n1", AUTHORITY.issue("n1").credentials());
        GossipNode plain = track(local("plain").start());
        assertThat(plain.serf().join(List.of(address(member))).join().failures())
                .singleElement()
                .asString()
                .contains("a certificate is required");
        assertThat(warnings()).anyMatch(line -> line.contains("a stream without TLS"));
        assertThat(member.serf().join(List.of(address(plain))).join().failures())
                .singleElement()
                .asString()
                .contains("does not use TLS");
        assertThat(member.serf().members()).hasSize(1);
    }

    @Test
    void seedWithAKeyAndALabelLogsThatItHasNoCertificate() {
        GossipNode seed =
                track(local("seed").label("shop").encryptionKey(new byte[32]).start());
        assertThat(refusal(AUTHORITY.issue("n1").credentials(), seed)).contains("give it a certificate");
        assertThat(warnings()).anyMatch(line -> line.contains("a TLS handshake, but this node has no certificate"));
    }

    @Test
    void anotherAuthorityWithTheSameNameIsReportedAsUnknown() {
        GossipNode member = start("n1", AUTHORITY.issue("n1").credentials());
        assertThat(refusal(new Authority("cluster").issue("stranger").credentials(), member))
                .contains("an authority that this node does not trust");
    }

    @Test
    void rejectedNodesWarnWithinSecondsAndTheSeedNamesEachProblem() {
        GossipNode seed = start("n1", AUTHORITY.issue("n1").credentials());
        start("old", AUTHORITY.issueExpired("old").credentials(), seed);
        start("stranger", OTHER.issue("stranger").credentials(AUTHORITY.certificate()), seed);
        track(local("plain").seeds(address(seed)).start());
        await().atMost(SOON)
                .untilAsserted(() -> assertThat(warnings())
                        .filteredOn(line -> line.contains("This node cannot join through " + address(seed)))
                        .hasSize(3)
                        .allMatch(line -> line.contains("valid certificates")));
        assertThat(log.messages())
                .anyMatch(line -> line.matches("Failed handshake with .* is not valid today.*"))
                .anyMatch(line -> line.matches("Failed handshake with .* an authority that this node.*"))
                .noneMatch(line -> line.contains("normal for the first node"));
    }

    @Test
    void renewedCertificateIsUsedWithoutARestart() {
        AtomicReference<Credentials> current =
                new AtomicReference<>(AUTHORITY.issue("n1").credentials());
        GossipNode first = track(local("n1").credentials(current::get).start());
        Credentials renewed = OTHER.issue("n2").credentials();
        assertThat(refusal(renewed, first)).contains("does not trust");
        current.set(OTHER.issue("n1").credentials());
        GossipNode second = start("n3", renewed, first);
        await().atMost(SOON).until(() -> second.serf().members().size() == 2);
    }

    @Test
    void certificateForTheWebServerDoesNotCoverBilling() {
        GossipNode billing =
                start(verified("billing-1").tag("service", "billing").tag("port", "8080"), "billing");
        GossipNode web = start(verified("web-1").tag("service", "web").tag("port", "8080"), "web", billing);
        GossipNode third = start(verified("shop-1"), "shop", web);
        await().atMost(SOON)
                .until(() ->
                        open.stream().allMatch(node -> node.serf().members().size() == 3));
        assertThat(third.catalog().services()).containsExactly("billing", "web");

        web.serf().setTags(Map.of("service", "billing", "port", "9999")).join();
        await().atMost(SOON)
                .until(() -> warnings().stream()
                        .anyMatch(line ->
                                line.contains("it offers the service 'billing', but its certificate is for [web]")));
        assertThat(third.catalog().instances("billing"))
                .extracting(ServiceInstance::port)
                .containsExactly(8080);
        assertThatThrownBy(() -> start(verified("billing-2"), "web"))
                .isInstanceOf(ConfigurationException.class)
                .hasMessageContaining("'billing-2'")
                .hasMessageContaining("one of [web]");
    }

    @Test
    void servicesCanBeLookedUpWithACertificate() {
        GossipNode member = track(local("n1")
                .tag("service", "orders")
                .tag("port", "8080")
                .credentials(AUTHORITY.issue("n1").credentials())
                .start());
        assertThat(Gossip.builder()
                        .seeds(address(member))
                        .credentials(AUTHORITY.issue("client").credentials())
                        .lookup("orders")
                        .services())
                .containsExactly("orders");
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "there are no file descriptors to count")
    void thousandFailedHandshakesLeaveNothingBehind() throws Exception {
        GossipNode member = start("n1", AUTHORITY.issue("n1").credentials());
        refusal(OTHER.issue("stranger").credentials(), member);
        await().atMost(SOON).until(() -> openFiles() > 0);
        long before = openFiles();
        long threads = tlsThreads();
        for (int i = 0; i < 1000; i++) {
            try (Socket socket = new Socket(
                    InetAddress.getLoopbackAddress(), member.localAddress().getPort())) {
                socket.getOutputStream().write(new byte[] {22, 3, 1, 0, 5, 1, 0, 0, 1, (byte) i});
                if (i % 2 == 0) {
                    socket.setSoTimeout(10_000);
                    socket.getInputStream().readAllBytes();
                }
            }
        }
        await().atMost(SOON).until(() -> openFiles() <= before);
        assertThat(tlsThreads()).isLessThanOrEqualTo(threads);
        GossipNode second = start("n2", AUTHORITY.issue("n2").credentials(), member);
        await().atMost(SOON).until(() -> second.serf().members().size() == 2);
    }

    private List<String> warnings() {
        return log.lines().stream().filter(line -> line.startsWith("WARN")).toList();
    }

    /** Why a node with such a certificate cannot join. */
    private String refusal(Credentials credentials, GossipNode member) {
        try (GossipNode stranger = local("stranger").credentials(credentials).start()) {
            JoinResult result = stranger.serf().join(List.of(address(member))).join();
            assertThat(result.contacted()).isZero();
            return result.failures().toString();
        }
    }

    private static long tlsThreads() {
        return Thread.getAllStackTraces().keySet().stream()
                .filter(thread -> thread.getName().startsWith("gossip-tls"))
                .count();
    }

    private static long openFiles() {
        return ((UnixOperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean()).getOpenFileDescriptorCount();
    }

    private GossipNode start(String name, Credentials credentials, GossipNode... seeds) {
        return track(local(name)
                .credentials(credentials)
                .seeds(Stream.of(seeds).map(CertifiedNodeIT::address).toList())
                .start());
    }

    /** A weakness that {@code SECURITY.md} admits. */
    @Test
    void aLookUpBelievesItsSeedEvenIfNamesAreVerified() {
        GossipNode web = start(local("web-1").tag("service", "billing").tag("port", "8080"), "web");

        assertThat(verified("shop-1")
                        .seeds(address(web))
                        .credentials(AUTHORITY.issue("shop").credentials())
                        .lookup("billing")
                        .services())
                .containsExactly("billing");
    }

    private static GossipBuilder verified(String name) {
        return local(name).certifiedNames(CertifiedNames.VERIFIED);
    }

    private GossipNode start(GossipBuilder builder, String certificate, GossipNode... seeds) {
        return track(builder.credentials(AUTHORITY.issue(certificate).credentials())
                .seeds(Stream.of(seeds).map(CertifiedNodeIT::address).toList())
                .start());
    }

    private GossipNode track(GossipNode node) {
        open.add(node);
        return node;
    }

    private static GossipBuilder local(String name) {
        return Gossip.builder().name(name).bind("127.0.0.1", 0).profile(Profile.LOCAL);
    }

    private static String address(GossipNode node) {
        return "127.0.0.1:" + node.localAddress().getPort();
    }
}
