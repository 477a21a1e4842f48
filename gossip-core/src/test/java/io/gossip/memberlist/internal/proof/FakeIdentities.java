package io.gossip.memberlist.internal.proof;

import io.gossip.internal.ChainedProofs;
import io.gossip.memberlist.Identities;
import io.gossip.memberlist.internal.content.Downloads;
import io.gossip.memberlist.internal.content.Pages;
import io.gossip.wire.Bytes;
import io.gossip.wire.Message.Alive;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Consumer;

/** Identities with proofs of the real layout, but without cryptography. Like those of the first release, they have no fingerprints. */
class FakeIdentities implements Identities {

    static final int SIGNATURE_BYTES = 64;

    Bytes chain;
    private final boolean required;

    FakeIdentities(Bytes chain, boolean required) {
        this.chain = chain;
        this.required = required;
    }

    /** Certificates of the given lengths with random content. */
    static Bytes chain(long seed, int... lengths) {
        SplittableRandom random = new SplittableRandom(seed);
        ByteBuffer out = ByteBuffer.allocate(Arrays.stream(lengths).sum());
        for (int length : lengths) {
            byte[] content = new byte[length - 4];
            random.nextBytes(content);
            out.putShort((short) 0x3082).putShort((short) content.length).put(content);
        }
        return Bytes.of(out.flip());
    }

    @Override
    public Bytes prove(Alive announcement) {
        return Bytes.of(ByteBuffer.allocate(2 + chain.length() + SIGNATURE_BYTES)
                .putShort((short) chain.length())
                .put(chain.asBuffer())
                .put(signature(announcement, chain).asBuffer())
                .flip());
    }

    @Override
    public boolean isCurrent(Bytes proof) {
        return chain.equals(chainIn(proof));
    }

    @Override
    public boolean isRequired() {
        return required;
    }

    @Override
    public void check(List<Alive> announcements, Consumer<List<String>> objections) {
        objections.accept(announcements.stream()
                .map(one -> isGenuine(one) ? "" : "forged")
                .toList());
    }

    private static boolean isGenuine(Alive announcement) {
        Bytes shown = chainIn(announcement.proof());
        return shown.length() >= 32
                && Bytes.of(announcement.proof().asBuffer().position(2 + shown.length()))
                        .equals(signature(announcement, shown));
    }

    private static Bytes chainIn(Bytes proof) {
        ByteBuffer in = proof.asBuffer();
        int length = in.remaining() < 2 ? 0 : in.getShort() & 0xFFFF;
        return length > in.remaining() ? Bytes.EMPTY : Downloads.take(in, length);
    }

    /** Depends on the first certificate, as a real one does. */
    private static Bytes signature(Alive announcement, Bytes chain) {
        String signed = announcement.node()
                + announcement.incarnation()
                + announcement.meta().hashCode()
                + Downloads.take(chain.asBuffer(), 32).hashCode();
        Bytes hash = Pages.fingerprintOf(Bytes.of(signed.getBytes(StandardCharsets.UTF_8)));
        return Bytes.of(Arrays.copyOf(hash.toArray(), SIGNATURE_BYTES));
    }

    /** Identities whose chains may be replaced by fingerprints. */
    static final class Chained extends FakeIdentities implements ChainedProofs {

        int room;

        Chained(Bytes chain, boolean required) {
            super(chain, required);
        }

        @Override
        public int signatureBytes() {
            return SIGNATURE_BYTES;
        }

        @Override
        public boolean needsIntermediate() {
            return chain.asBuffer().getShort(2) + 4 < chain.length();
        }

        @Override
        public void roomForSignature(int bytes) {
            room = bytes;
        }
    }
}
