package io.gossip.internal;

/** The handler of a stream that wants to know when TCP has connected, which with TLS is long before the stream opens. */
public interface ConnectListener {

    /** The peer's operating system, or a proxy, has accepted the connection. Custom transports do not report this. */
    void connected();
}
