package io.gossip.benchmarks.codecs;

import io.gossip.wire.Message;
import io.gossip.wire.MessageCodec;
import io.gossip.wire.WireException;
import io.gossip.wire.WireException.Reason;
import io.gossip.wire.WireOutput;
import java.nio.ByteBuffer;
import java.util.function.Consumer;

/**
 * Example of a codec that adds another checksum or cipher to each message. All nodes need the same one. It writes the
 * type byte, by which the node tells messages from its own layers, then a length and the sealed message.
 *
 * @param format the codec of the messages inside
 * @param seal the checksum or cipher
 */
record SealingCodec(MessageCodec format, Seal seal) implements MessageCodec {

    private static final int HEADER_BYTES = 1 + Integer.BYTES;

    /** Protects a message. */
    interface Seal {
        byte[] close(byte[] message);

        byte[] open(byte[] sealed) throws WireException;
    }

    @Override
    public void encodePacket(Message message, WireOutput out) {
        write(plain -> format.encodePacket(message, plain), out);
    }

    @Override
    public void encodeStream(Message message, WireOutput out) {
        write(plain -> format.encodeStream(message, plain), out);
    }

    @Override
    public Message decodePacket(ByteBuffer in) throws WireException {
        if (!isComplete(in)) {
            throw new WireException(Reason.TRUNCATED, "an incomplete message");
        }
        return format.decodePacket(open(in));
    }

    @Override
    public StreamDecoder newStreamDecoder() {
        return in -> isComplete(in) ? format.newStreamDecoder().decode(open(in)) : null;
    }

    private void write(Consumer<WireOutput> encoder, WireOutput out) {
        WireOutput plain = new WireOutput(0);
        encoder.accept(plain);
        byte[] message = plain.toBytes().toArray();
        byte[] sealed = seal.close(message);
        out.put(ByteBuffer.allocate(HEADER_BYTES)
                .put(message[0])
                .putInt(sealed.length)
                .flip());
        out.put(ByteBuffer.wrap(sealed));
    }

    private static boolean isComplete(ByteBuffer in) {
        return in.remaining() >= HEADER_BYTES
                && in.remaining() - HEADER_BYTES >= Integer.toUnsignedLong(in.getInt(in.position() + 1));
    }

    private ByteBuffer open(ByteBuffer in) throws WireException {
        byte[] sealed = new byte[in.getInt(in.position() + 1)];
        in.get(in.position() + HEADER_BYTES, sealed);
        return ByteBuffer.wrap(seal.open(sealed));
    }
}
