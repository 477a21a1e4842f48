package io.gossip.internal;

import java.util.Set;

/**
 * Identities whose proofs are a chain of certificates and a signature, so that a node may send a fingerprint in place of
 * the chain (protocol reference, section 12.6). The proofs of other identities travel as they are.
 */
public interface ChainedProofs {

    /** The longest chain in bytes that is sent and accepted. */
    int MAX_CHAIN_BYTES = 16_384;

    /**
     * The length of this node's signatures.
     *
     * @return bytes
     */
    int signatureBytes();

    /**
     * Whether this node's certificate is only valid together with that of an intermediate authority.
     *
     * @return false if it was issued by a trusted authority itself
     */
    boolean needsIntermediate();

    /**
     * Reports how long a signature may be, so that the current announcement fits into a packet.
     *
     * @param bytes the limit for the key of a renewed certificate
     */
    void roomForSignature(int bytes);

    /**
     * The names that a chain covers. Does not check whether it is valid.
     *
     * @param chain certificates in DER, the author's first
     * @return in lower case; none if the chain cannot be read
     */
    default Set<String> namesIn(byte[] chain) {
        return Set.of();
    }
}
