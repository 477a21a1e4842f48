package io.gossip.memberlist;

import io.gossip.virtual.DirectDispatcher;
import io.gossip.virtual.VirtualTransport;
import io.gossip.wire.NodeState;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** A complete {@link MemberlistNode} in a {@link TestCluster}, with an application that records all calls. */
public final class TestNode {

    public final String name;
    public final String host;
    public final VirtualTransport transport;
    public final RecordedApplication application;
    public final RecordedMetrics metrics = new RecordedMetrics();
    public final MemberlistNode node;

    /** The hosts this node looked up: one for each attempt to join. */
    public final List<String> lookups = new ArrayList<>();

    private final TestCluster cluster;

    TestNode(
            TestCluster cluster,
            MemberlistConfig config,
            VirtualTransport transport,
            OwnAddress ownAddress,
            long seed) {
        this.cluster = cluster;
        this.name = config.name();
        this.host = transport.localAddress().getAddress().getHostAddress();
        this.transport = transport;
        this.application = new RecordedApplication(transport.eventLoop());
        this.node = new MemberlistNode(
                config,
                new Environment(
                        transport.eventLoop(),
                        transport.hasCertificate() ? cluster.certified.apply(transport) : transport,
                        (host, callback) -> {
                            lookups.add(host);
                            cluster.net.resolver().resolve(host, callback);
                        },
                        new SplittableRandom(seed),
                        new SplittableRandom(-seed),
                        new DirectDispatcher(),
                        ownAddress),
                application.delegate(),
                metrics);
    }

    /** Runs something on the node's loop, as all calls must. */
    public void run(Runnable step) {
        transport.eventLoop().run(step);
    }

    public TestNode start() {
        run(node::start);
        return this;
    }

    /** Begins to join the others. */
    public List<JoinResult> join(TestNode... seeds) {
        List<JoinResult> results = new ArrayList<>();
        List<String> addresses = new ArrayList<>();
        for (TestNode seed : seeds) {
            addresses.add(seed.host);
        }
        run(() -> node.join(addresses, results::add));
        return results;
    }

    /** Leaves, and closes its socket when the others know. */
    public void leave() {
        run(() -> node.leave(Duration.ofSeconds(5), () -> node.shutdown(() -> {})));
        cluster.running.remove(this);
    }

    public void kill() {
        cluster.net.kill(transport.localAddress());
        cluster.running.remove(this);
    }

    /** Pauses the process for a while. */
    public void pause() {
        transport.eventLoop().pause();
    }

    public void resume() {
        transport.eventLoop().resume();
    }

    public @Nullable NodeState stateOf(TestNode other) {
        Node known = node.node(other.name);
        return known == null ? null : known.state();
    }

    /** The members that this node knows, and their states. */
    public Map<String, NodeState> view() {
        Map<String, NodeState> view = new TreeMap<>();
        for (Node member : node.members()) {
            view.put(member.name(), member.state());
        }
        return view;
    }

    /** When this node heard of something for the last time, in nanoseconds, or null. */
    public @Nullable Long lastHeardOf(String kind, TestNode other) {
        Long last = null;
        for (RecordedApplication.Event event : application.events) {
            if (event.is(kind, other.name)) {
                last = event.atNanos();
            }
        }
        return last;
    }

    @Override
    public String toString() {
        return name;
    }
}
