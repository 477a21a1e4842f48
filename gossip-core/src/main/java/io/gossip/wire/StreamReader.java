package io.gossip.wire;

import io.gossip.internal.Internal;
import io.gossip.wire.WireException.Reason;
import java.nio.ByteBuffer;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Reads the single message of a stream, which may arrive in pieces of any size (protocol reference, section 6.3).
 *
 * <p>Buffers grow with the bytes that have arrived, never with a length that was only claimed. A failure is final:
 * every further call fails in the same way.
 *
 * <p><b>Answers to invalid requests.</b> When a request is invalid, the accepting side answers with an
 * {@link Message.ErrorResponse} if {@link #errorResponseDue()} returns true at that time. Otherwise it closes the
 * stream without an answer (section 6.6).
 */
@Internal
public final class StreamReader {

    enum Role {
        ACCEPTING,
        CONNECTING
    }

    private enum Phase {
        LABEL,
        ENCRYPTION,
        COMPRESSION,
        MESSAGE,
        DONE
    }

    private final Role role;
    private final FramingConfig config;
    private final WireLimits limits;
    private final LabelLayer label;
    private final CipherLayer cipher;
    private final MessageCodec.StreamDecoder decoder;

    private Phase phase;
    private @Nullable WireException failure;

    /** The received bytes; {@link #start} is the position of the next layer. */
    private WireOutput received = new WireOutput(0);

    private int start;

    /** Whether {@link #received} is the complete content, because a layer has been removed. */
    private boolean complete;

    private long receivedBytes;
    private int encryptedBytes;
    private boolean pushPull;

    StreamReader(
            Role role, FramingConfig config, LabelLayer label, CipherLayer cipher, MessageCodec.StreamDecoder decoder) {
        this.role = role;
        this.config = config;
        this.limits = config.limits();
        this.label = label;
        this.cipher = cipher;
        this.decoder = decoder;
        // Only the connecting side sends a label.
        this.phase = role == Role.ACCEPTING ? Phase.LABEL : Phase.ENCRYPTION;
    }

    /**
     * Processes the next bytes of the stream.
     *
     * @param arrived the next bytes; all of them are consumed
     * @return the message, once; null before it is complete and after it was returned
     * @throws WireException if the stream does not contain a message that is allowed in this direction, and should be
     *     closed
     */
    public @Nullable Message read(ByteBuffer arrived) throws WireException {
        if (failure != null) {
            throw failure;
        }
        try {
            return phase == Phase.DONE ? null : readOn(arrived);
        } catch (WireException rejection) {
            failure = rejection;
            received = new WireOutput(0);
            throw rejection;
        } finally {
            arrived.position(arrived.limit());
        }
    }

    /**
     * Whether the peer is informed about a failure at this point: the label was correct, and the layers around the
     * message have not been read completely. A wrong label, or an error in the message itself, is not answered.
     *
     * @return true if an {@link Message.ErrorResponse} with the text of the failure should be sent
     */
    public boolean errorResponseDue() {
        return role == Role.ACCEPTING && (phase == Phase.ENCRYPTION || phase == Phase.COMPRESSION);
    }

    /**
     * The number of bytes that had arrived when the message was complete.
     *
     * @return bytes including all layers, within {@link WireLimits#streamBytes()}
     */
    public int receivedBytes() {
        return (int) receivedBytes;
    }

    /**
     * The number of buffered bytes of an incomplete message.
     *
     * @return bytes, 0 after the message was returned or rejected
     */
    public int keptBytes() {
        return received.length();
    }

    /**
     * The length of the encrypted frame that contained the message.
     *
     * @return bytes after the frame's header; 0 if there was no encrypted frame
     */
    public int encryptedBytes() {
        return encryptedBytes;
    }

    /**
     * Whether the message is a push/pull.
     *
     * @return false until the type of the message is known
     */
    public boolean isPushPull() {
        return pushPull;
    }

    private @Nullable Message readOn(ByteBuffer arrived) throws WireException {
        receivedBytes += arrived.remaining();
        if (receivedBytes > limits.streamBytes()) {
            throw new WireException(Reason.TOO_LARGE, "a stream of more than " + limits.streamBytes() + " bytes");
        }
        if (!complete) {
            received.put(arrived);
        }
        if ((phase == Phase.LABEL && !readLabel())
                || (phase == Phase.ENCRYPTION && !readEncryption())
                || (phase == Phase.COMPRESSION && !readCompression())) {
            return null;
        }
        ByteBuffer body = rest();
        pushPull = body.hasRemaining() && body.get(0) == Message.PushPull.TYPE;
        Message message = decoder.decode(body);
        if (message == null) {
            if (complete) {
                throw new WireException(Reason.TRUNCATED, "an incomplete message");
            }
            return null;
        }
        if (!isExpected(message)) {
            String type = message.getClass().getSimpleName();
            throw new WireException(Reason.UNKNOWN_TYPE, "unexpected " + type);
        }
        phase = Phase.DONE;
        received = new WireOutput(0);
        return message;
    }

    private boolean readLabel() throws WireException {
        int header = label.accept(rest());
        if (header == LabelLayer.INCOMPLETE) {
            return false;
        }
        start = header;
        phase = Phase.ENCRYPTION;
        return true;
    }

    private boolean readEncryption() throws WireException {
        ByteBuffer frame = rest();
        if (!frame.hasRemaining()) {
            return false;
        }
        if (frame.get(0) != StreamFraming.FRAME_TYPE) {
            if (config.verifyIncoming() && cipher.isEnabled()) {
                throw new WireException(
                        Reason.ENCRYPTION,
                        role == Role.ACCEPTING
                                ? "encryption is configured but remote state is not encrypted"
                                : "it is not encrypted: the other node has no key, or requires a certificate");
            }
            phase = Phase.COMPRESSION;
            return true;
        }
        if (!cipher.isEnabled()) {
            throw new WireException(Reason.ENCRYPTION, "remote state is encrypted and encryption is not configured");
        }
        if (frame.remaining() < StreamFraming.FRAME_HEADER_BYTES) {
            return false;
        }
        byte[] header = new byte[StreamFraming.FRAME_HEADER_BYTES];
        frame.get(header);
        long length = frame.getInt(1) & 0xFFFF_FFFFL;
        if (length > limits.streamBytes()) {
            throw new WireException(Reason.TOO_LARGE, "an encrypted frame of " + length + " bytes");
        }
        if (frame.remaining() < length) {
            return false;
        }
        WireOutput plain = new WireOutput(0);
        cipher.open(frame.slice(StreamFraming.FRAME_HEADER_BYTES, (int) length), header, plain);
        encryptedBytes = (int) length;
        if (plain.length() == 0) {
            throw new WireException(Reason.TRUNCATED, "decrypted message is empty");
        }
        continueWith(plain);
        phase = Phase.COMPRESSION;
        return true;
    }

    private boolean readCompression() throws WireException {
        ByteBuffer wrapper = rest();
        if (wrapper.get() != CompressionLayer.TYPE) {
            phase = Phase.MESSAGE;
            return true;
        }
        WireOutput content = new WireOutput(0);
        try {
            MsgpackReader in = new MsgpackReader(wrapper);
            // Only answers to this node's own requests may use a compressor.
            List<Compressor> readable = role == Role.CONNECTING ? config.compressors() : List.of();
            new CompressionLayer(readable).decompress(in, limits.streamDecompressedBytes(), content);
        } catch (WireException notRead) {
            if (notRead.reason() == Reason.TRUNCATED && !complete) {
                return false;
            }
            throw notRead;
        }
        if (content.length() == 0) {
            throw new WireException(Reason.COMPRESSION, "decompressed message is empty");
        }
        if (content.view().get(0) == CompressionLayer.TYPE) {
            throw new WireException(Reason.NESTING, "a compressed message inside a compressed message");
        }
        continueWith(content);
        phase = Phase.MESSAGE;
        return true;
    }

    private void continueWith(WireOutput content) {
        received = content;
        start = 0;
        complete = true;
    }

    private ByteBuffer rest() {
        return received.view().slice(start, received.length() - start);
    }

    private boolean isExpected(Message message) {
        return switch (role) {
            case ACCEPTING -> MsgpackCodec.isRequest(message);
            case CONNECTING -> MsgpackCodec.isResponse(message);
        };
    }
}
