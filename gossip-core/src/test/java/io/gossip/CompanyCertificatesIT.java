package io.gossip;

import static io.gossip.Nodes.address;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.gossip.runtime.ConfigurationException;
import io.gossip.serf.Tags;
import io.gossip.testing.Authority;
import io.gossip.wire.Bytes;
import java.security.KeyPair;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.SplittableRandom;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Verified names with certificates as companies issue them, on real sockets. */
@Tag("slow")
class CompanyCertificatesIT {

    private static final Duration SOON = Duration.ofSeconds(20);
    private static final Authority ROOT = new Authority("root");
    private static final Authority TEAM = ROOT.intermediate("company").intermediate("team");
    private static final KeyPair RSA = Authority.newKeys("RSA", 4096);
    private static final String[] KUBERNETES = {
        "billing", "billing.shop", "billing.shop.svc", "billing.shop.svc.cluster.local"
    };

    @AutoClose
    private final Nodes nodes = new Nodes();

    /** Without exchanges of state after the joins, so that only gossip and requests for chains spread the news. */
    @ParameterizedTest(name = "QUIC: {0}")
    @ValueSource(booleans = {false, true})
    void longKeysIntermediatesAndSpiffeIdentitiesLeaveRoomForAllTags(boolean quic) {
        GossipNode shop = nodes.start(node("shop-1", ROOT.issue("shop")).quic(quic));
        GossipNode web = nodes.start(
                node("web-1", TEAM.issueFor(Authority.newKeys("EC", 256), "spiffe://example.com/ns/shop/sa/web"))
                        .quic(quic)
                        .tags(allTags("web", 1))
                        .seeds(address(shop)));
        await().atMost(SOON).until(() -> web.serf().members().size() == 2);
        GossipNode billing =
                nodes.start(node("billing-7d9f8b6c5d-x2k4a-10.244.133.117-7946", TEAM.issueFor(RSA, KUBERNETES))
                        .quic(quic)
                        .tags(allTags("billing", 1))
                        .seeds(address(web)));
        await().atMost(SOON)
                .untilAsserted(() -> assertThat(nodes.all())
                        .allSatisfy(
                                node -> assertThat(node.catalog().services()).containsExactly("billing", "web")));

        billing.serf().setTags(allTags("billing", 2)).join();
        await().atMost(SOON)
                .untilAsserted(() -> assertThat(nodes.all())
                        .allSatisfy(node -> assertThat(node.serf()
                                        .member(billing.serf().self().name())
                                        .orElseThrow()
                                        .tags())
                                .isEqualTo(allTags("billing", 2))));
    }

    @Test
    void startNamesTheCertificateIfPacketsAreTooSmallForItsSignature() {
        assertThatThrownBy(() -> nodes.start(node("billing-1", TEAM.issueFor(RSA, KUBERNETES))
                        .tags(allTags("billing", 1))
                        .memberlist(settings -> settings.packetSize(1_000))))
                .isInstanceOf(ConfigurationException.class)
                .hasMessageContaining("packetSize")
                .hasMessageContaining("529 bytes that prove them with its certificate");
    }

    /** Exactly 512 bytes, which hardly compress. */
    private static Map<String, String> allTags(String service, long seed) {
        Map<String, String> tags = new HashMap<>(Map.of("service", service, "port", "8080", "more", "x".repeat(300)));
        StringBuilder more = new StringBuilder();
        new SplittableRandom(seed)
                .ints(300 + 512 - Tags.encode(tags).length(), '!', '~')
                .forEach(more::appendCodePoint);
        tags.put("more", more.toString());
        assertThat(Tags.encode(tags)).extracting(Bytes::length).isEqualTo(512);
        return tags;
    }

    private static GossipBuilder node(String name, Authority.Identity identity) {
        return Gossip.builder()
                .name(name)
                .bind("127.0.0.1", 0)
                .memberlist(settings -> settings.pushPullInterval(Duration.ZERO))
                .credentials(identity.credentials())
                .certifiedNames(CertifiedNames.VERIFIED);
    }
}
