package io.gossip.memberlist.internal.delegate;

import io.gossip.memberlist.Node;
import io.gossip.memberlist.internal.table.MemberEntry;
import io.gossip.memberlist.internal.table.MemberTable;
import io.gossip.runtime.NamedList;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** The members of a node as an immutable list, in which only those are replaced that have changed. */
public final class PublishedNodes {

    private final MemberTable table;
    private final Set<String> changed = new LinkedHashSet<>();
    private NamedList<Node> members = new NamedList<>(List.of(), Node::name);

    /** Must be created before the node starts. */
    public PublishedNodes(MemberTable table, DelegateInvoker invoker) {
        this.table = table;
        invoker.onNewSnapshot(changed::add);
    }

    /** All members, alive or suspect, including this node. */
    public NamedList<Node> current() {
        for (Iterator<String> names = changed.iterator(); names.hasNext(); names.remove()) {
            String name = names.next();
            MemberEntry entry = table.get(name);
            members = entry == null || entry.isGone() ? members.without(name) : members.with(entry.snapshot());
        }
        return members;
    }
}
