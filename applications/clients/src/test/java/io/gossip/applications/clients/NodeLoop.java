package io.gossip.applications.clients;

import io.gossip.GossipBuilder;
import io.gossip.runtime.netty.NettyEventLoop;
import io.gossip.spring.boot.GossipBuilderCustomizer;
import io.gossip.transport.netty.NettyTransport;
import io.gossip.transport.netty.NettyTransportConfig;
import java.util.concurrent.CompletableFuture;

/** Gives tests the event loop of a caller's node. */
final class NodeLoop implements GossipBuilderCustomizer {

    private volatile NettyEventLoop loop;

    @Override
    public void customize(GossipBuilder builder) {
        builder.transport((next, address) -> {
            loop = next;
            return NettyTransport.bind(next, address, NettyTransportConfig.defaults());
        });
    }

    void execute(Runnable task) {
        loop.execute(task);
    }

    /** Blocks the loop until the result is completed. */
    CompletableFuture<Void> hang() {
        CompletableFuture<Void> end = new CompletableFuture<>();
        execute(end::join);
        return end;
    }
}
