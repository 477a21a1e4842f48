package io.gossip.internal;

import java.time.Instant;

/**
 * A warning for operators with its kind, so that no program has to interpret its text.
 *
 * @param kind what has gone wrong
 * @param subject the name of the member that it is about, if the kind says so
 * @param time when it was noticed
 * @param text as in the log
 */
public record Problem(Kind kind, String subject, Instant time, String text) {

    /** What has gone wrong. */
    public enum Kind {
        /** No seed's name has an address. */
        SEEDS_UNRESOLVED,
        /** No seed answers. */
        SEEDS_SILENT,
        /** A seed answers, but does not let this node join. */
        SEEDS_REJECT,
        /** A message has another label. */
        OTHER_LABEL,
        /** A message cannot be decrypted, or is not encrypted. */
        OTHER_KEY,
        /** A TLS handshake has failed. */
        FAILED_HANDSHAKE,
        /** Input that is malformed or meant for another node, as from a port scanner or after an address is reused. */
        STRAY_INPUT,
        /** The member does not answer over UDP. */
        NO_UDP,
        /** The member does not answer over TCP. */
        NO_TCP,
        /** Two clusters have merged. */
        MERGE,
        /** This node's certificate is not valid yet. */
        CERTIFICATE_NOT_YET_VALID,
        /** This node's certificate has expired. */
        CERTIFICATE_EXPIRED,
        /** This node's certificate expires soon. */
        CERTIFICATE_EXPIRES,
        /** This node cannot use its new certificate. */
        RENEWAL_REFUSED,
        /** The text has all that is known: the problem in its first sentence, and any remedy after it. */
        SELF_EXPLANATORY
    }
}
