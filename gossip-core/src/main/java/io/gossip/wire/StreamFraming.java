package io.gossip.wire;

import io.gossip.internal.Internal;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.random.RandomGenerator;

/**
 * The layers around the messages of a stream (protocol reference, section 6), outermost first:
 *
 * <pre>[label] [encryption frame] [compression] message</pre>
 *
 * <p>The connecting side sends one request, which starts with the label. The accepting side answers with one response
 * without a label, or not at all. With encryption, both sides authenticate the label. Owned by one event loop.
 */
@Internal
public final class StreamFraming {

    /** The first byte of an encrypted frame. */
    static final int FRAME_TYPE = 10;

    /** Type byte and length of an encryption frame, which are authenticated together with its content. */
    static final int FRAME_HEADER_BYTES = 5;

    private final FramingConfig config;
    private final MessageCodec codec;
    private final LabelLayer label;
    private final CipherLayer cipher;
    private int messageLength;

    /**
     * Creates the configured layers.
     *
     * @param config the configuration
     * @param codec encodes and decodes the messages
     * @param nonces generates nonces for encryption; with the same requirements as for {@link PacketFraming}
     */
    public StreamFraming(FramingConfig config, MessageCodec codec, RandomGenerator nonces) {
        this.config = config;
        this.codec = codec;
        this.label = new LabelLayer(config);
        this.cipher = new CipherLayer(config, nonces);
    }

    /**
     * Encodes a request, which the connecting side sends. A push/pull also lists the configured compressors.
     *
     * @param request a ping, push/pull or user message
     * @return the bytes, which belong to the caller
     */
    public ByteBuffer sealRequest(Message request) {
        WireOutput out = new WireOutput(512);
        label.write(out);
        Message listing = request instanceof Message.PushPull state
                ? new Message.PushPull(
                        state.join(),
                        state.nodes(),
                        state.userState(),
                        state.skippedNodes(),
                        config.compressors().stream().map(Compressor::name).toList(),
                        state.wanted(),
                        state.chains())
                : request;
        return seal(listing, List.of(), out);
    }

    /**
     * Encodes a response, which the accepting side sends.
     *
     * @param response an ack, push/pull or error response
     * @return the bytes, which belong to the caller
     */
    public ByteBuffer sealResponse(Message response) {
        return sealResponse(response, List.of());
    }

    /**
     * Encodes a response for a node that can read more than Go's compression.
     *
     * @param response an ack, push/pull or error response
     * @param readable names of {@link Compressor}s from the request, the preferred one first
     * @return the bytes, which belong to the caller
     */
    public ByteBuffer sealResponse(Message response, List<String> readable) {
        return seal(response, readable, new WireOutput(512));
    }

    /**
     * The length of the last encoded message without any layer.
     *
     * @return bytes; 0 if there was none
     */
    public int messageLength() {
        return messageLength;
    }

    /**
     * The maximum length of an encoded request or response for a receiver with the same limits.
     *
     * @return number of bytes
     */
    public int maxBytes() {
        return config.limits().streamBytes();
    }

    /**
     * Creates a reader for a request, which the accepting side receives.
     *
     * @return a reader for one stream
     */
    public StreamReader requestReader() {
        return new StreamReader(StreamReader.Role.ACCEPTING, config, label, cipher, codec.newStreamDecoder());
    }

    /**
     * Creates a reader for a response, which the connecting side receives.
     *
     * @return a reader for one stream
     */
    public StreamReader responseReader() {
        return new StreamReader(StreamReader.Role.CONNECTING, config, label, cipher, codec.newStreamDecoder());
    }

    // Streams are rare and their messages may be large, so the buffers are not kept.
    private ByteBuffer seal(Message message, List<String> readable, WireOutput out) {
        boolean encrypt = cipher.isSealing();
        if (!encrypt && !config.compression()) {
            int start = out.length();
            codec.encodeStream(message, out);
            messageLength = out.length() - start;
            return out.view();
        }
        WireOutput plain = new WireOutput(512);
        codec.encodeStream(message, plain);
        messageLength = plain.length();
        if (config.compression()) {
            // Even if the message becomes longer, as in Go.
            WireOutput compressed = encrypt ? new WireOutput(512) : out;
            compress(plain.view(), readable, compressed);
            plain = compressed;
        }
        if (encrypt) {
            int start = out.length();
            out.put(FRAME_TYPE);
            out.putInt(cipher.sealedLength(plain.length()));
            byte[] header = new byte[FRAME_HEADER_BYTES];
            out.view().get(start, header);
            cipher.seal(plain.view(), header, out);
        }
        return out.view();
    }

    private void compress(ByteBuffer content, List<String> readable, WireOutput out) {
        for (String name : readable) {
            for (Compressor compressor : config.compressors()) {
                if (compressor.name().equals(name)) {
                    new CompressionLayer().compress(content, compressor, out);
                    return;
                }
            }
        }
        new CompressionLayer().compress(content, out);
    }
}
