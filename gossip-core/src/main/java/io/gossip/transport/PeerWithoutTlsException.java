package io.gossip.transport;

import io.gossip.internal.Internal;
import java.io.IOException;

/** Reports that a peer accepted a connection, but did not answer with TLS. */
@Internal
public final class PeerWithoutTlsException extends IOException {

    private static final long serialVersionUID = 1L;

    /** Creates the exception. */
    public PeerWithoutTlsException() {
        super("the other node does not use TLS: give it a certificate, too");
    }
}
