package io.gossip.spring.boot;

import io.gossip.GossipBuilder;
import io.gossip.runtime.netty.NettyEventLoop;
import io.gossip.transport.netty.NettyTransport;
import io.gossip.transport.netty.NettyTransportConfig;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;

/** Lets a test strike the event loop of a node, and keep the node from binding its sockets. */
public final class BreakableNode implements GossipBuilderCustomizer {

    private final AtomicInteger binds = new AtomicInteger();
    private volatile NettyEventLoop loop;
    private volatile boolean refusing;

    @Override
    public void customize(GossipBuilder builder) {
        builder.transport((next, address) -> {
            binds.incrementAndGet();
            if (refusing) {
                throw new OutOfMemoryError("no room for sockets");
            }
            loop = next;
            return NettyTransport.bind(next, address, NettyTransportConfig.defaults());
        });
    }

    /** Returns when the node is broken. */
    public void runOutOfMemory() {
        NettyEventLoop struck = loop;
        struck.execute(() -> {
            throw new OutOfMemoryError("on purpose");
        });
        while (struck.failure().isEmpty()) {
            Thread.onSpinWait();
        }
    }

    /** Blocks the loop until the result is completed. */
    public CompletableFuture<Void> hang() {
        CompletableFuture<Void> end = new CompletableFuture<>();
        loop.execute(end::join);
        return end;
    }

    public void refuseSockets(boolean refuse) {
        refusing = refuse;
    }

    /** How often the node has tried to connect, including its start. */
    public int attempts() {
        return binds.get();
    }
}
