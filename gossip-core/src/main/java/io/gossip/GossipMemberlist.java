package io.gossip;

import io.gossip.keyring.LocalKeys;
import io.gossip.memberlist.CompositeDelegate;
import io.gossip.memberlist.Memberlist;
import io.gossip.wire.Address;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A running node without serf, with its own sockets; started by {@link GossipBuilder#startMemberlist}. Thread-safe. */
public final class GossipMemberlist implements AutoCloseable {

    private static final Duration LEAVE_TIMEOUT = Duration.ofSeconds(5);

    private final Memberlist memberlist;
    private final NodeResources resources;
    private final @Nullable ExitHook exitHook;
    private volatile boolean closed;

    private GossipMemberlist(Memberlist memberlist, NodeResources resources, boolean leaveOnShutdown) {
        this.memberlist = memberlist;
        this.resources = resources;
        this.exitHook = leaveOnShutdown ? ExitHook.install(this::leaveAndClose) : null;
    }

    static GossipMemberlist start(NodePlan plan, CompositeDelegate delegate) {
        NodeResources resources = NodeResources.connected(plan);
        return resources.start(
                () -> Memberlist.start(resources.settings, resources.environment, delegate, plan.metrics())
                        .thenApply(memberlist -> new GossipMemberlist(memberlist, resources, plan.leaveOnShutdown())));
    }

    /**
     * The cluster's members, and operations on the cluster such as joining and leaving.
     *
     * @return always the same object
     */
    public Memberlist memberlist() {
        return memberlist;
    }

    /**
     * The node's encryption keys, which can be changed while it runs.
     *
     * @return always the same object
     */
    public LocalKeys keys() {
        return resources.keys;
    }

    /**
     * The address this node listens on.
     *
     * @return the bound address and port; the wildcard address if all interfaces are bound
     */
    public InetSocketAddress localAddress() {
        return resources.localAddress;
    }

    /**
     * The address at which other nodes reach this one.
     *
     * @return the address announced now; unless an address to advertise was set, it may change with this machine's network
     */
    public Address advertisedAddress() {
        return memberlist.self().address();
    }

    /**
     * Why this node stopped working although it was not closed; see {@link GossipNode#failure()}.
     *
     * @return the cause; empty while the node works, and once it is closed
     */
    public Optional<Throwable> failure() {
        return closed ? Optional.empty() : resources.failure.get();
    }

    /**
     * Shuts down at once and releases the node's threads, without leaving the cluster; call {@link Memberlist#leave} first to leave. The
     * address is free again when this method returns. Waits no longer than {@link Memberlist#close()}, plus one second each for the threads and the meters.
     * Idempotent.
     */
    @Override
    public void close() {
        closed = true;
        memberlist.close();
        resources.close();
        if (exitHook != null) {
            exitHook.remove();
        }
    }

    private void leaveAndClose() {
        try {
            memberlist.leave(LEAVE_TIMEOUT).exceptionally(failure -> null).join();
        } finally {
            close();
        }
    }
}
