package io.gossip.memberlist.internal.proof;

import static io.gossip.memberlist.internal.content.Pages.FINGERPRINT_BYTES;

import io.gossip.memberlist.Identities;
import io.gossip.memberlist.internal.content.Downloads;
import io.gossip.memberlist.internal.content.Pages;
import io.gossip.wire.Bytes;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * The parts of a proof, and its three forms (protocol reference, section 12.6). All have the same signature, so every
 * node that has the chain can turn one into another.
 *
 * @param fingerprint identifies the chain. It grants nothing: the chain itself is checked
 * @param chain certificates in DER, the author's first; empty if the proof does not contain all of them
 * @param signature of the announcement
 */
record Proof(Bytes fingerprint, Bytes chain, Bytes signature) {

    /** As the first byte of a length, it would exceed every proof. */
    private static final byte SHORT_FORM = (byte) 0xFF;

    /** Reads any of the forms; null if the bytes are none of them. */
    static @Nullable Proof read(Bytes proof) {
        if (proof.length() <= 1 + FINGERPRINT_BYTES) {
            return null;
        }
        ByteBuffer in = proof.asBuffer();
        if (proof.at(0) == SHORT_FORM) {
            in.get();
            return new Proof(Downloads.take(in, FINGERPRINT_BYTES), Bytes.EMPTY, Bytes.of(in));
        }
        int length = in.getShort() & 0xFFFF;
        if (length >= in.remaining()) {
            return null;
        }
        Bytes shown = Downloads.take(in, length);
        int first = firstCertificateLength(shown);
        if (first == 0) {
            return null;
        }
        return length - first == FINGERPRINT_BYTES
                ? new Proof(Bytes.of(shown.asBuffer().position(first)), Bytes.EMPTY, Bytes.of(in))
                : new Proof(Pages.fingerprintOf(shown), shown, Bytes.of(in));
    }

    /** The fingerprint and the signature. */
    Bytes shortForm() {
        return Bytes.of(ByteBuffer.allocate(1 + FINGERPRINT_BYTES + signature.length())
                .put(SHORT_FORM)
                .put(fingerprint.asBuffer())
                .put(signature.asBuffer())
                .flip());
    }

    /**
     * The form for nodes that read no fingerprints. They check the first certificate and ignore what follows it, so the
     * fingerprint goes there if the chain has more.
     */
    Bytes longForm(Bytes ofChain) {
        int first = firstCertificateLength(ofChain);
        return first == 0 || first == ofChain.length()
                ? fullForm(ofChain)
                : form(Downloads.take(ofChain.asBuffer(), first), fingerprint);
    }

    /** The form that {@link Identities} makes and checks. It may be too long for a message. */
    Bytes fullForm(Bytes ofChain) {
        return form(ofChain, Bytes.EMPTY);
    }

    private Bytes form(Bytes certificates, Bytes suffix) {
        int length = certificates.length() + suffix.length();
        return Bytes.of(ByteBuffer.allocate(Short.BYTES + length + signature.length())
                .putShort((short) length)
                .put(certificates.asBuffer())
                .put(suffix.asBuffer())
                .put(signature.asBuffer())
                .flip());
    }

    /** A certificate is a DER sequence whose length takes one or two bytes. Returns 0 if there is none. */
    private static int firstCertificateLength(Bytes chain) {
        if (chain.length() < 4 || chain.at(0) != 0x30) {
            return 0;
        }
        int length = switch (chain.at(1) & 0xFF) {
            case 0x81 -> 3 + (chain.at(2) & 0xFF);
            case 0x82 -> 4 + ((chain.at(2) & 0xFF) << 8 | (chain.at(3) & 0xFF));
            default -> 0;
        };
        return length <= chain.length() ? length : 0;
    }
}
