package io.gossip.internal;

import java.time.Instant;

/**
 * A warning for operators with its kind, so that no program has to interpret its text.
 *
 * @param subject the name of the member that it is about, if the kind says so
 */
public record Problem(Kind kind, String subject, Instant time, String text) {

    /** What has gone wrong. */
    public enum Kind {
        SEEDS_UNRESOLVED,
        SEEDS_SILENT,
        SEEDS_REJECT,
        OTHER_LABEL,
        OTHER_KEY,
        FAILED_HANDSHAKE,
        /** Input that is malformed or meant for another node, as from a port scanner or after an address is reused. */
        STRAY_INPUT,
        /** About a member. */
        NO_UDP,
        /** About a member. */
        NO_TCP,
        MERGE,
        CERTIFICATE_NOT_YET_VALID,
        CERTIFICATE_EXPIRED,
        CERTIFICATE_EXPIRES,
        RENEWAL_REFUSED,
        /** The text has all that is known: the problem in its first sentence, and any remedy after it. */
        SELF_EXPLANATORY
    }
}
