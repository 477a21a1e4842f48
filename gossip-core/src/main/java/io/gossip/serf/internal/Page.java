package io.gossip.serf.internal;

import io.gossip.wire.Bytes;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** A piece of an attachment. All members that refer to the same content share one object. Thread-safe. */
public final class Page {

    private record Decoded(Object decoder, Object content) {}

    private final Bytes bytes;
    private volatile @Nullable Decoded decoded;

    /**
     * Creates a page.
     *
     * @param bytes its content
     */
    public Page(Bytes bytes) {
        this.bytes = bytes;
    }

    /**
     * The content.
     *
     * @return as it is sent
     */
    public Bytes bytes() {
        return bytes;
    }

    /**
     * Decodes the content on the caller's thread, unless the last call had the same decoder.
     *
     * @param decoder returns an immutable object; must be a constant
     * @param <T> the result of the decoder
     * @return that result
     */
    @SuppressWarnings("unchecked") // the content was made by this decoder
    public <T> T decode(Function<Bytes, T> decoder) {
        Decoded known = decoded;
        if (known == null || known.decoder != decoder) {
            known = new Decoded(decoder, decoder.apply(bytes));
            decoded = known;
        }
        return (T) known.content;
    }
}
