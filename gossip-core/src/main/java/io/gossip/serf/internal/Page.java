package io.gossip.serf.internal;

import io.gossip.wire.Bytes;
import io.gossip.wire.WireException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** A piece of an attachment. All members that refer to the same content share one object. Thread-safe. */
public final class Page {

    private record Decoded(Object decoder, Object content) {}

    private final Bytes bytes;
    private final Consumer<WireException> onMalformed;
    private final AtomicBoolean reported = new AtomicBoolean();
    private volatile @Nullable Decoded decoded;

    /**
     * Creates a page that this node has written.
     *
     * @param bytes its content
     */
    public Page(Bytes bytes) {
        this(bytes, why -> {});
    }

    /**
     * Creates a page that was fetched.
     *
     * @param bytes its content
     * @param onMalformed called at most once, on the thread that decodes the page
     */
    public Page(Bytes bytes, Consumer<WireException> onMalformed) {
        this.bytes = bytes;
        this.onMalformed = onMalformed;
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
    public <T> T decode(Function<Page, T> decoder) {
        Decoded known = decoded;
        if (known == null || known.decoder != decoder) {
            known = new Decoded(decoder, decoder.apply(this));
            decoded = known;
        }
        return (T) known.content;
    }

    /**
     * Reports that a decoder has dropped the content, or a part of it.
     *
     * @param why the problem, for the log
     */
    public void reportMalformed(String why) {
        if (reported.compareAndSet(false, true)) {
            onMalformed.accept(new WireException(WireException.Reason.MALFORMED, why));
        }
    }
}
