package io.gossip.internal.certificate;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.testing.Authority;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.Signature;
import java.util.Arrays;
import java.util.HexFormat;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SignaturesTest {

    private static final byte[] CONTENT = {1, 2, 3};

    @ParameterizedTest
    @ValueSource(ints = {256, 384, 521})
    void olderMembersAndThisOneAcceptEachOthersSignatures(int bits) throws GeneralSecurityException {
        KeyPair keys = Authority.newKeys("EC", bits);
        Signature older = Signature.getInstance("SHA256withECDSAinP1363Format");
        for (int i = 0; i < 4; i++) {
            older.initSign(keys.getPrivate());
            older.update(CONTENT);
            byte[] theirs = older.sign();
            byte[] ours = Signatures.sign(keys.getPrivate(), keys.getPublic(), CONTENT);
            older.initVerify(keys.getPublic());
            older.update(CONTENT);

            assertThat(older.verify(ours)).isTrue();
            assertThat(ours).hasSameSizeAs(theirs);
            assertThat(Signatures.verify(keys.getPublic(), CONTENT, theirs)).isTrue();
        }
    }

    @ParameterizedTest
    @CsvSource({
        "010203 040506, 300a 0203010203 0203040506",
        "000001 000506, 3007 020101 02020506",
        "800000 ff0001, 300c 020400800000 020400ff0001",
        "008000 000080, 3009 0203008000 02020080"
    })
    void numbersWithLeadingZerosOrAHighBitKeepTheirValue(String pair, String der) {
        assertThat(Signatures.toDer(hex(pair))).isEqualTo(hex(der));
        assertThat(Signatures.fromDer(hex(der), 3)).isEqualTo(hex(pair));
    }

    @Test
    void aSignatureOfAnotherLengthIsWrong() throws GeneralSecurityException {
        KeyPair keys = Authority.newKeys("EC", 256);
        byte[] genuine = Signatures.sign(keys.getPrivate(), keys.getPublic(), CONTENT);
        for (int length : new int[] {0, 1, 63, 65, 600}) {
            assertThat(Signatures.verify(keys.getPublic(), CONTENT, Arrays.copyOf(genuine, length)))
                    .isFalse();
        }
    }

    private static byte[] hex(String text) {
        return HexFormat.of().parseHex(text.replace(" ", ""));
    }
}
