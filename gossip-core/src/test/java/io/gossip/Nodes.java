package io.gossip;

import java.util.ArrayList;
import java.util.List;

/** The nodes that one test starts on real sockets, and shuts down at its end. */
final class Nodes implements AutoCloseable {

    private final List<GossipNode> started = new ArrayList<>();

    /** As a seed. */
    static String address(GossipNode node) {
        return "127.0.0.1:" + node.localAddress().getPort();
    }

    GossipNode start(GossipBuilder builder) {
        GossipNode node = builder.start();
        started.add(node);
        return node;
    }

    List<GossipNode> all() {
        return List.copyOf(started);
    }

    @Override
    public void close() {
        started.forEach(GossipNode::shutdown);
    }
}
