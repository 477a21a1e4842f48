package io.gossip.memberlist.internal.delegate;

import io.gossip.memberlist.EventDelegate;
import io.gossip.memberlist.Node;
import io.gossip.runtime.Backlog;
import org.jspecify.annotations.Nullable;

/**
 * A change reported to an {@link EventDelegate}.
 *
 * @param kind what happened
 * @param node the node after the change
 */
public record MemberChange(Kind kind, Node node) {

    public enum Kind {
        JOINED,
        UPDATED,
        REANNOUNCED,
        SUSPECTED,
        REFUSED,
        LEFT
    }

    void tell(EventDelegate delegate) {
        switch (kind) {
            case JOINED -> delegate.joined(node);
            case UPDATED -> delegate.updated(node);
            case REANNOUNCED -> delegate.reannounced(node);
            case SUSPECTED -> delegate.suspected(node);
            case REFUSED -> delegate.refused(node);
            case LEFT -> delegate.left(node);
        }
    }

    /**
     * Combines several changes of one node into one, for an application that is too slow: a node that joined and left is
     * not reported, and a node that left and returned is reported as updated. A node is known as joined until it has left.
     */
    static final class Sums implements Backlog.Sums<MemberChange, Kind> {

        @Override
        public String subject(MemberChange change) {
            return change.node().name();
        }

        @Override
        public @Nullable Kind after(MemberChange change) {
            return change.kind() == Kind.LEFT ? null : Kind.JOINED;
        }

        @Override
        public @Nullable MemberChange add(@Nullable Kind known, @Nullable MemberChange sum, MemberChange next) {
            if (next.kind() == Kind.LEFT) {
                return known == null ? null : next;
            }
            if (known == null) {
                return new MemberChange(Kind.JOINED, next.node());
            }
            boolean updated = sum != null && (sum.kind() == Kind.LEFT || sum.kind() == Kind.UPDATED);
            return updated ? new MemberChange(Kind.UPDATED, next.node()) : next;
        }
    }
}
