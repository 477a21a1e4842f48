package io.gossip.serf;

import io.gossip.memberlist.CompositeDelegate;
import io.gossip.memberlist.Node;
import io.gossip.wire.NodeState;
import java.util.List;
import java.util.function.Predicate;

/** Turns the application's filter, which judges members with tags, into delegates of the membership layer. */
final class MergeFilter {

    private MergeFilter() {}

    /** Announcements are judged too, or a refused cluster that has accepted this node would get in by gossip. */
    static CompositeDelegate delegates(SerfConfig config) {
        Predicate<List<Member>> filter = config.mergeFilter;
        if (filter == null) {
            return CompositeDelegate.none();
        }
        return CompositeDelegate.none()
                .withAlive(node -> filter.test(List.of(member(node))))
                .withMerge(nodes ->
                        filter.test(nodes.stream().map(MergeFilter::member).toList()));
    }

    private static Member member(Node node) {
        MemberStatus status = switch (node.state()) {
            case ALIVE, SUSPECT -> MemberStatus.ALIVE;
            case DEAD -> MemberStatus.FAILED;
            case LEFT -> MemberStatus.LEFT;
        };
        return new Member(
                node.name(),
                node.address(),
                Tags.decode(node.meta()),
                status,
                node.versions(),
                node.incarnation(),
                node.state() == NodeState.SUSPECT,
                Cause.UNKNOWN);
    }
}
