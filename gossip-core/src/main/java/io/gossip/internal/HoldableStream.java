package io.gossip.internal;

/** An accepted stream that can be held open for a {@link ProcessWatch}. Those of QUIC and of custom transports cannot. */
public interface HoldableStream {

    /** Frees this stream from the transport's deadline and limits for accepted streams. Its handler must have its own. */
    void hold();
}
