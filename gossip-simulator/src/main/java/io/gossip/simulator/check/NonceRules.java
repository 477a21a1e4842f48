package io.gossip.simulator.check;

import io.gossip.virtual.VirtualNetwork.Packet;
import io.gossip.wire.Bytes;
import io.gossip.wire.FramingConfig;
import java.nio.ByteBuffer;
import java.util.HexFormat;

/** No process uses a nonce again, in a packet or on a stream, that it or another one has used. */
final class NonceRules extends Rules {

    private static final int HAS_LABEL = 244;
    private static final int LABEL_HEADER_BYTES = 2;
    private static final int ENCRYPTED_STREAM = 10;
    private static final int STREAM_HEADER_BYTES = 5;
    private static final int VERSION_BYTES = 1;
    private static final int NONCE_BYTES = 12;

    NonceRules(ObservedNode process, Checker checker) {
        super(process, checker);
    }

    @Override
    void sent(ObservedPacket packet) {
        FramingConfig framing = config().framing();
        if (!framing.keyring().isEmpty() && framing.verifyOutgoing()) {
            byte[] bytes = packet.raw().bytes();
            use(bytes, labelBytes(bytes));
        }
    }

    @Override
    void streamSent(Packet piece) {
        int start = labelBytes(piece.bytes());
        // The keyring may have changed since: a request is sealed before the stream is open.
        if (piece.bytes()[start] == ENCRYPTED_STREAM) {
            use(piece.bytes(), start + STREAM_HEADER_BYTES);
        }
    }

    private void use(byte[] sent, int start) {
        byte[] nonce = new byte[NONCE_BYTES];
        ByteBuffer.wrap(sent).get(start + VERSION_BYTES, nonce);
        if (!history().isNew(Bytes.of(nonce))) {
            violated(Safety.S30, HexFormat.of().formatHex(nonce) + " was used before");
        }
    }

    private static int labelBytes(byte[] sent) {
        return Byte.toUnsignedInt(sent[0]) == HAS_LABEL ? LABEL_HEADER_BYTES + Byte.toUnsignedInt(sent[1]) : 0;
    }
}
