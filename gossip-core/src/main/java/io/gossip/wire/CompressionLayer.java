package io.gossip.wire;

import io.gossip.wire.WireException.Reason;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A compressed message inside a message (protocol reference, sections 4.10 and 5.5).
 *
 * <pre>09 | {Algo: 0, Buf: LZW of the content}
 * 09 | {Algo: 255, Buf: the compressed content, Name: a {@link Compressor}'s}</pre>
 */
final class CompressionLayer {

    static final int TYPE = 9;

    private static final FieldNames FIELDS = FieldNames.inDeclarationOrder("Algo", "Buf", "Name");
    private static final int ALGORITHM = 0;
    private static final int CONTENT = 1;
    private static final int NAME = 2;

    private static final int ALGORITHM_LZW = 0;
    private static final int ALGORITHM_NAMED = 255;

    private static final int MAX_NAME_BYTES = 31;
    private static final int BUFFER_BYTES = 8192;

    /** Type byte, map header, both keys, the algorithm, and the shortest header of the content. */
    private static final int MIN_OVERHEAD = 1 + 1 + 5 + 1 + 4 + 1;

    private final List<Compressor> readable;
    private final WireOutput compressed = new WireOutput(0);

    // Created when first used: many nodes only read, or only write.
    private @Nullable LzwEncoder encoder;
    private @Nullable LzwDecoder decoder;

    CompressionLayer() {
        this(List.of());
    }

    /** Creates a layer that also reads what these compressors have written. */
    CompressionLayer(List<Compressor> readable) {
        this.readable = readable;
    }

    /** Appends the compressed form even if it is longer than the content, as required for streams. */
    void compress(ByteBuffer content, WireOutput out) {
        encode(content, Integer.MAX_VALUE);
        write(compressed.view(), null, out);
    }

    /** Appends the form that the compressor writes. The content must be backed by an array. */
    void compress(ByteBuffer content, Compressor compressor, WireOutput out) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (OutputStream stream = compressor.compress(bytes)) {
            stream.write(content.array(), content.arrayOffset() + content.position(), content.remaining());
        } catch (IOException e) {
            throw new UncheckedIOException("cannot compress with " + compressor.name(), e);
        }
        write(ByteBuffer.wrap(bytes.toByteArray()), compressor, out);
    }

    /** Appends the compressed form if it is smaller than the content, as required for packets; returns whether it is. */
    boolean compressIfSmaller(ByteBuffer content, WireOutput out) {
        int length = content.remaining();
        if (length <= MIN_OVERHEAD || !encode(content, length - MIN_OVERHEAD - 1)) {
            return false;
        }
        int start = out.length();
        write(compressed.view(), null, out);
        if (out.length() - start < length) {
            return true;
        }
        out.truncate(start);
        return false;
    }

    /**
     * Reads from after the type byte and appends the content.
     *
     * @throws WireException {@link Reason#TRUNCATED} if and only if more bytes are needed
     */
    void decompress(MsgpackReader in, int maxLength, WireOutput out) throws WireException {
        long algorithm = 0;
        String name = "";
        ByteBuffer content = Bytes.EMPTY.asBuffer();
        StructFields fields = in.readStruct(FIELDS);
        for (int field = fields.next(); field != StructFields.END; field = fields.next()) {
            switch (field) {
                case ALGORITHM -> algorithm = in.readUnsigned(ALGORITHM_NAMED);
                case CONTENT -> content = in.readBytesView(Integer.MAX_VALUE);
                case NAME -> name = in.readString(MAX_NAME_BYTES);
                default -> throw new AssertionError(field);
            }
        }
        if (algorithm == ALGORITHM_LZW) {
            if (decoder == null) {
                decoder = new LzwDecoder();
            }
            decoder.decode(content, maxLength, out);
            return;
        }
        for (Compressor compressor : readable) {
            if (algorithm == ALGORITHM_NAMED && compressor.name().equals(name)) {
                decompress(compressor, content, maxLength, out);
                return;
            }
        }
        throw new WireException(Reason.COMPRESSION, "cannot decompress unknown algorithm " + algorithm);
    }

    /** Memory grows with the content that is really there, and only up to the limit. */
    private static void decompress(Compressor compressor, ByteBuffer content, int maxLength, WireOutput out)
            throws WireException {
        int start = out.length();
        byte[] compressed = new byte[content.remaining()];
        content.get(content.position(), compressed);
        byte[] buffer = new byte[BUFFER_BYTES];
        try (InputStream stream = compressor.decompress(new ByteArrayInputStream(compressed))) {
            for (int count = stream.read(buffer); count >= 0; count = stream.read(buffer)) {
                if (out.length() - start + count > maxLength) {
                    throw new WireException(Reason.TOO_LARGE, "decompresses to more than " + maxLength + " bytes");
                }
                out.put(buffer, 0, count);
            }
        } catch (IOException | RuntimeException e) {
            throw new WireException(Reason.COMPRESSION, "invalid " + compressor.name() + " data");
        }
    }

    private boolean encode(ByteBuffer content, int maxLength) {
        compressed.truncate(0);
        if (encoder == null) {
            encoder = new LzwEncoder(compressed);
        }
        return encoder.encode(content, maxLength);
    }

    /** Wraps content that is already compressed: by the compressor, or with LZW if there is none. */
    private static void write(ByteBuffer content, @Nullable Compressor compressor, WireOutput out) {
        MsgpackWriter msgpack = new MsgpackWriter(out);
        out.put(TYPE);
        msgpack.writeMapHeader(compressor == null ? 2 : 3);
        msgpack.field(FIELDS, ALGORITHM).writeUnsigned(compressor == null ? ALGORITHM_LZW : ALGORITHM_NAMED);
        msgpack.field(FIELDS, CONTENT).writeBytes(content);
        if (compressor != null) {
            msgpack.field(FIELDS, NAME).writeString(compressor.name());
        }
    }
}
