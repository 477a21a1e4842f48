package io.gossip.interop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.gossip.CertifiedNames;
import io.gossip.Gossip;
import io.gossip.GossipNode;
import io.gossip.keyring.KeyText;
import io.gossip.serf.Member;
import io.gossip.testing.Authority;
import io.gossip.wire.Bytes;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Java nodes with certificates and a shared key, and a real {@code serf} agent that only has the key. */
@Tag("slow")
class CertificatesInteropIT {

    private static final Authority AUTHORITY = new Authority("cluster");
    private static final String KEY = KeyText.of(Bytes.of("0123456789abcdef".getBytes(StandardCharsets.US_ASCII)));

    @TempDir
    private Path directory;

    @BeforeAll
    static void needsSerf() {
        assumeTrue(SerfRelease.DEBIAN.isInstalled(), SerfRelease.MISSING);
    }

    /** The agent would log every stream with TLS, and every packet that it cannot decrypt. */
    @Test
    void agentNeverGetsWhatItCannotRead() throws Exception {
        try (GoAgent go = GoAgent.start(SerfRelease.DEBIAN, directory, "go-1", "-encrypt=" + KEY);
                GossipNode first = java("java-1", go.address());
                GossipNode second = java("java-2", go.address())) {
            await().atMost(Duration.ofSeconds(20))
                    .until(() -> first.serf().members().size() == 3
                            && second.serf().members().size() == 3
                            && go.status("java-2").equals("alive"));
            for (GossipNode node : List.of(first, second)) {
                assertThat(node.serf().join(List.of(go.address())).join().contacted())
                        .isEqualTo(1);
                assertThat(node.serf().members())
                        .filteredOn(member -> member.versions().readsTls()
                                && member.versions().readsQuic())
                        .extracting(Member::name)
                        .containsExactlyInAnyOrder("java-1", "java-2");
            }
            first.serf().setTags(Map.of("role", "web")).join();
            await().atMost(Duration.ofSeconds(20))
                    .until(() ->
                            second.serf().member("java-1").orElseThrow().tags().containsKey("role"));
            assertThat(first.serf().rejectedInputs()).isZero();
            assertThat(second.serf().rejectedInputs()).isZero();
            // A busy machine can delay the answer to a ping. Unreadable input causes other complaints.
            assertThat(go.complaints()).allMatch(line -> line.contains("i/o timeout"));
        }
    }

    private static GossipNode java(String name, String seed) {
        return Gossip.builder()
                .name(name)
                .bind("127.0.0.1", 0)
                .encryptionKey(KEY)
                .credentials(AUTHORITY.issue(name).credentials())
                .quic(true)
                .certifiedNames(CertifiedNames.PROVEN)
                .seeds(seed)
                .start();
    }
}
