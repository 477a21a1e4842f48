package io.gossip.internal.certificate;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.testing.Authority;
import java.security.Principal;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class OwnKeyTest {

    @Test
    void theKeyIsOfferedForItsTypeAsTheJdkAndBouncyCastleNameIt() {
        Authority.Identity node = new Authority("cluster").issue("web", "EC", 256);
        OwnKey key = new OwnKey(node.key(), List.of(node.certificate()));

        assertThat(Stream.of("EC", "EC_RSA", "EC/secp256r1", "EC/secp384r1", "RSA", "EdDSA"))
                .filteredOn(type -> key.getServerAliases(type, new Principal[0]) != null)
                .containsExactly("EC", "EC_RSA", "EC/secp256r1");
    }
}
