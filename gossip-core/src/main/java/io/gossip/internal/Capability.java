package io.gossip.internal;

/**
 * What a node can do beyond the protocols of memberlist and Serf. A node announces each capability as one bit of the highest versions that
 * it supports. No protocol has so high a version, and Go nodes pass the numbers on unchanged.
 *
 * <p>All free bits of {@code protocolMax} are taken. A new capability gets the next bit of {@code delegateMax}: 32, 64 or 128.
 */
public enum Capability {
    /** Reads detailed greetings, and replaces packet keys that were exposed (protocol reference, section 12.5). */
    KEY_DETAILS(8, 0),
    /** Accepts streams with TLS (section 6.9). */
    TLS(16, 0),
    /** Accepts QUIC connections (section 6.10). */
    QUIC(32, 0),
    /** Holds a stream open for each caller that asks (section 6.11). */
    HELD_STREAMS(64, 0),
    /** Reads short proofs, and answers requests for chains of certificates (section 12.6). */
    FINGERPRINTS(128, 0),
    /** Reads batches of events, and answers the queries that only this engine knows (serf protocol reference, section 3.11). */
    BATCHES(0, 8),
    /** Passes on versions of attachments (serf protocol reference, section 3.13). */
    VERSION_MESSAGES(0, 16);

    /** The bit in the highest version of memberlist's protocol, or 0. */
    public final int protocolBit;

    /** The bit in the highest version of Serf's protocol, or 0. */
    public final int delegateBit;

    Capability(int protocolBit, int delegateBit) {
        this.protocolBit = protocolBit;
        this.delegateBit = delegateBit;
    }
}
