package io.gossip.benchmarks.codecs;

import com.dynatrace.hash4j.hashing.Hashing;
import io.gossip.wire.WireException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import net.jpountz.xxhash.XXHashFactory;

/** Examples of other checksums than CRC-32. */
enum Checksum implements SealingCodec.Seal {
    XXHASH_32,
    XXHASH_64,
    XXHASH_3,
    MURMUR3;

    private static final XXHashFactory XXHASH = XXHashFactory.fastestInstance();

    long of(byte[] bytes) {
        return switch (this) {
            case XXHASH_32 -> XXHASH.hash32().hash(bytes, 0, bytes.length, 0);
            case XXHASH_64 -> XXHASH.hash64().hash(bytes, 0, bytes.length, 0);
            case XXHASH_3 -> Hashing.xxh3_64().hashBytesToLong(bytes);
            case MURMUR3 -> Hashing.murmur3_32().hashBytesToInt(bytes);
        };
    }

    @Override
    public byte[] close(byte[] message) {
        return ByteBuffer.allocate(message.length + Long.BYTES)
                .put(message)
                .putLong(of(message))
                .array();
    }

    @Override
    public byte[] open(byte[] sealed) throws WireException {
        byte[] message = Arrays.copyOf(sealed, Math.max(0, sealed.length - Long.BYTES));
        if (!Arrays.equals(close(message), sealed)) {
            throw new WireException(WireException.Reason.CHECKSUM, "the checksum does not match");
        }
        return message;
    }
}
