package io.gossip.memberlist;

import io.gossip.transport.Transport;
import io.gossip.virtual.VirtualNetwork;
import io.gossip.virtual.VirtualTime;
import io.gossip.virtual.VirtualTransport;
import io.gossip.wire.NodeState;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/** Nodes {@code n1}, {@code n2} and so on in virtual time; one seed makes the whole run repeatable. */
public final class TestCluster {

    public final VirtualTime time = new VirtualTime();
    public final VirtualNetwork net;
    public final List<TestNode> running = new ArrayList<>();
    private final long seed;
    private final Function<String, MemberlistConfigBuilder> profile;
    private int started;

    /** Whether nodes that start get a certificate. */
    public boolean certificates;

    /** Wraps the transports of nodes with a certificate. */
    public UnaryOperator<Transport> certified = UnaryOperator.identity();

    /** Whether nodes that start let callers watch their process. */
    public boolean watched;

    public TestCluster(long seed) {
        this(seed, MemberlistConfig::lan);
    }

    public TestCluster(long seed, Function<String, MemberlistConfigBuilder> profile) {
        this.seed = seed;
        this.profile = profile;
        this.net = new VirtualNetwork(time, new SplittableRandom(seed));
        net.setJitter(Duration.ofMillis(1));
    }

    /** Starts one more node, alone. */
    public TestNode start() {
        int number = started + 1;
        return start("n" + number, "10.0." + number / 250 + "." + (1 + number % 250));
    }

    /** Starts a node of a given name at a given address, alone. */
    public TestNode start(String name, String host) {
        return prepare(name, host).start();
    }

    public TestNode prepare(String name, String host) {
        return prepare(profile.apply(name), host);
    }

    /** Makes a node with settings of its own. */
    public TestNode prepare(MemberlistConfigBuilder settings, String host) {
        return prepare(settings, host, OwnAddress.FIXED);
    }

    /** Makes a node whose machine changes networks. */
    public TestNode prepare(MemberlistConfigBuilder settings, String host, OwnAddress ownAddress) {
        VirtualTransport transport = net.bind(host, 7946);
        if (certificates) {
            transport.certify();
        }
        TestNode node = new TestNode(this, settings.build(), transport, ownAddress, seed * 1000 + started++);
        if (watched) {
            node.node.layer().watchProcesses();
        }
        running.add(node);
        return node;
    }

    /** Starts this many nodes, joins them all through the first, and waits until they know each other. */
    public List<TestNode> form(int size) {
        List<TestNode> nodes = new ArrayList<>();
        for (int i = 0; i < size; i++) {
            nodes.add(start());
        }
        for (TestNode node : nodes.subList(1, size)) {
            node.join(nodes.get(0));
        }
        if (!time.advanceUntil(this::converged, Duration.ofMinutes(1))) {
            throw new AssertionError("not converged after a minute");
        }
        return nodes;
    }

    /** Whether every running node sees exactly the running nodes, all alive. */
    public boolean converged() {
        Map<String, NodeState> expected = new TreeMap<>();
        for (TestNode node : running) {
            expected.put(node.name, NodeState.ALIVE);
        }
        for (TestNode node : running) {
            if (node.node.aliveCount() != expected.size() || !node.view().equals(expected)) {
                return false;
            }
        }
        return true;
    }

    /** Whether every running node believes this of a node. */
    public boolean all(TestNode about, NodeState state) {
        return running.stream().filter(node -> node != about).allMatch(node -> node.stateOf(about) == state);
    }

    public void forgetEvents() {
        running.forEach(node -> node.application.events.clear());
    }

    public void advance(Duration duration) {
        time.advance(duration);
    }
}
