package io.gossip.internal;

import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * What the access of a node with a certificate depends on.
 *
 * @param until when the first certificate of its chain expires, including that of the authority
 * @param authority the fingerprint of the authority's public key
 */
public record Access(Instant until, long authority) {

    /** A stream that knows the certificate of its peer. Those of custom transports do not. */
    public interface Source {

        /**
         * The access of the peer, as it was when the stream was opened.
         *
         * @return null if the stream has no TLS, or the certificate leads to no trusted authority
         */
        @Nullable
        Access peerAccess();
    }

    /** A transport that knows the current truststore. */
    public interface Trust {

        /**
         * Whether an authority is in the truststore now.
         *
         * @param authority its fingerprint
         * @return false if it was removed, or never was there
         */
        boolean trusts(long authority);
    }

    /**
     * Whether the node still has access.
     *
     * @param now the current time
     * @param trust the current truststore
     * @return false once a certificate has expired, or the authority is no longer trusted
     */
    public boolean holds(Instant now, Trust trust) {
        return !now.isAfter(until) && trust.trusts(authority);
    }

    /**
     * Whether one certificate comes from the owner of another.
     *
     * @param issuer the certificate of an authority
     * @param certificate the one to check
     * @return true if it names the issuer and has its signature
     */
    public static boolean hasIssued(X509Certificate issuer, X509Certificate certificate) {
        if (!issuer.getSubjectX500Principal().equals(certificate.getIssuerX500Principal())) {
            return false;
        }
        try {
            certificate.verify(issuer.getPublicKey());
            return true;
        } catch (GeneralSecurityException anotherIssuerOfThatName) {
            return false;
        }
    }
}
