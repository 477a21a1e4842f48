package io.gossip.spring.boot;

import io.gossip.GossipNode;
import io.gossip.serf.SerfState;
import io.gossip.spring.boot.internal.EmergencyFile;
import io.gossip.spring.boot.internal.NodeKeeper;
import io.gossip.spring.boot.internal.Poller;
import io.gossip.spring.boot.internal.export.RemoteLists;
import io.gossip.spring.boot.internal.node.RunMode;
import java.time.Duration;
import java.util.List;
import org.springframework.context.SmartLifecycle;

/**
 * Disconnects the node from the network while the context is stopped. While it runs, the {@link NodeKeeper} decides. That has a
 * thread of its own, because it may wait for a hanging event loop, and the emergency file must be followed meanwhile.
 *
 * <p>Spring stops a context before a JVM checkpoint, which allows no open sockets, and starts it after the restore,
 * possibly on another machine. With a checkpoint on refresh, and in training runs that exit on refresh, beans are
 * created but not started: then the node opens no socket and joins no cluster.
 */
final class NodeConnection implements SmartLifecycle {

    private static final Duration PAUSE = Duration.ofSeconds(1);

    private final GossipNode node;
    private final GossipProperties properties;
    private final EmergencyFile emergency;
    private final NodeKeeper keeper;
    private final RemoteLists remote;
    private volatile List<Poller> pollers = List.of();
    private volatile boolean connects;
    private volatile boolean running;

    NodeConnection(
            GossipNode node, NodeSettings settings, EmergencyFile emergency, NodeKeeper keeper, RemoteLists remote) {
        this.node = node;
        this.properties = settings.properties();
        this.emergency = emergency;
        this.keeper = keeper;
        this.remote = remote;
        RunMode.Connects when = settings.mode().connects();
        this.connects = when == RunMode.Connects.LATER || (when == RunMode.Connects.NOW && emergency.stopsNode());
    }

    @Override
    public void start() {
        emergency.read(); // this may be another day and machine
        if (connects && emergency.stopsNode()) {
            keeper.holdBack();
        } else if (connects) {
            NodeSettings.namingProperties(properties, () -> {
                node.connect();
                return node;
            });
            FailFast.check(node, properties);
        }
        if (connects) {
            remote.start();
        }
        Poller keeping = new Poller("gossip-keeper", PAUSE, keeper::check);
        pollers = emergency.isConfigured()
                ? List.of(keeping, new Poller("gossip-emergency-file", PAUSE, emergency::read))
                : List.of(keeping);
        running = true;
    }

    /** If the context is closing, the node has already left, and {@link NodeCloser} closes it. */
    @Override
    public void stop() {
        running = false;
        pollers.forEach(Poller::stop);
        remote.stop();
        if (node.isConnected() && node.serf().state() == SerfState.ALIVE) {
            try {
                NodeCloser.leave(node, properties.leaveTimeout());
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
            node.disconnect();
            connects = true;
        }
    }

    @Override
    public boolean isRunning() {
        return running;
    }

    /**
     * Starts first and stops last, so that the node is connected while other beans run.
     *
     * @return the lowest phase
     */
    @Override
    public int getPhase() {
        return Integer.MIN_VALUE;
    }

    /** Spring's test support pauses idle contexts; the other members would consider a paused node failed. */
    @Override
    public boolean isPauseable() {
        return false;
    }
}
