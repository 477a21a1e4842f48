package io.gossip.serf.internal;

import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * What this node has of an attachment of a member: the last version that was complete.
 *
 * @param member the member's name
 * @param state whether that is the version which the member announces now
 * @param tags the member's tags while it announced that version, or no attachment at all; empty if there was no such time
 * @param pages the content of that version
 * @param certifiedNames the services that the member may offer, in lower case; null if it may offer any
 */
public record Attached(
        String member,
        State state,
        Map<String, String> tags,
        List<Page> pages,
        @Nullable Set<String> certifiedNames) {

    /** How far the announced version has come. */
    public enum State {
        /** It is here. */
        COMPLETE,

        /** It is being fetched. */
        AWAITED,

        /** It is being fetched, and an earlier one has just arrived. */
        BEHIND,

        /** It did not arrive in time, or the member is gone. */
        MISSING
    }
}
