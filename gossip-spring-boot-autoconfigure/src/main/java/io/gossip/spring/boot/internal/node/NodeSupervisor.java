package io.gossip.spring.boot.internal.node;

import static io.gossip.spring.boot.internal.node.ConnectionState.CLOSED;
import static io.gossip.spring.boot.internal.node.ConnectionState.OFFLINE;
import static io.gossip.spring.boot.internal.node.ConnectionState.RESTARTING;
import static io.gossip.spring.boot.internal.node.ConnectionState.RUNNING;
import static io.gossip.spring.boot.internal.node.ConnectionState.STOPPED;
import static io.gossip.spring.boot.internal.node.ConnectionState.WAITING;

import io.gossip.GossipNode;
import io.gossip.serf.MemberStatus;
import io.gossip.serf.SerfState;
import io.gossip.spring.boot.internal.Poller;
import io.gossip.spring.boot.internal.export.RemoteLists;
import io.gossip.spring.boot.internal.source.EmergencyFile;
import io.gossip.spring.boot.internal.source.KeptLists;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.context.SmartLifecycle;
import org.springframework.util.function.SingletonSupplier;

/**
 * Connects, disconnects and closes the node; {@code docs/design/node-and-instances.md} has the diagram of its states.
 * The node's objects, tags and listeners outlast a disconnection. A node that has left is not connected again.
 *
 * <p>The node's bean depends on this one, so the node closes after all beans that use it, even after a failed start.
 *
 * <p>A node breaks if an {@link Error} strikes its event loop, typically because the application has run out of memory
 * for a moment. If it keeps breaking, or cannot connect, the pauses grow, so that the cluster does not see it come and
 * go all the time. While it is replaced, listeners see all members go and come back, and callers use the kept lists.
 */
public final class NodeSupervisor implements SmartLifecycle, DisposableBean {

    /** The answer to an operator who tries to reach other members in the state {@link ConnectionState#STOPPED}. */
    public static final String STOPPED_MESSAGE = "The emergency file stops this node, so it reaches no other member";

    /** Counted from the join. Longer than a changed ConfigMap takes to reach all pods, whose nodes then start again. */
    static final Duration KEEPS_LISTS_FOR = Duration.ofMinutes(5);

    private static final Logger log = LoggerFactory.getLogger(NodeSupervisor.class);

    private static final Duration CHECK_INTERVAL = Duration.ofSeconds(1);
    private static final long MIN_PAUSE = Duration.ofSeconds(2).toNanos();
    private static final long MAX_PAUSE = Duration.ofMinutes(1).toNanos();
    private static final int MAX_MEMBERS_ASKED = 5;

    private final SingletonSupplier<GossipNode> bean;
    private final Consumer<GossipNode> connector;
    private final Duration leaveTimeout;
    private final EmergencyFile emergency;
    private final KeptLists kept;
    private final SingletonSupplier<RemoteLists> remote;
    private final LongSupplier nanoTime;

    private volatile ConnectionState state;
    private volatile @Nullable GossipNode owned;
    private volatile List<Poller> pollers = List.of();
    private volatile @Nullable String failure;
    private volatile @Nullable String connectFailure;

    /** The members of a broken node. Its seeds may be gone by now, or it may be the seed itself. */
    private List<String> members = List.of();

    private long pause;
    private long lastAttempt;
    private long lastAlone;

    /**
     * @param node supplies the node, which is created after this object, and may be the application's own
     * @param connector connects the node when the context starts, and throws if the start must fail
     */
    public NodeSupervisor(
            RunMode mode,
            Supplier<GossipNode> node,
            Consumer<GossipNode> connector,
            Duration leaveTimeout,
            EmergencyFile emergency,
            KeptLists kept,
            Supplier<RemoteLists> remote,
            LongSupplier nanoTime) {
        this.bean = SingletonSupplier.of(node);
        this.connector = connector;
        this.leaveTimeout = leaveTimeout;
        this.emergency = emergency;
        this.kept = kept;
        this.remote = SingletonSupplier.of(remote);
        this.nanoTime = nanoTime;
        this.lastAttempt = nanoTime.getAsLong();
        this.state = mode.initialState() == RUNNING && emergency.stopsNode() ? WAITING : mode.initialState();
    }

    /** Whether the starter's node opens its sockets when it is built. */
    public boolean connectsAtOnce() {
        return state == RUNNING;
    }

    /** Closes this node in the end. The application closes a node of its own. */
    public void own(GossipNode node) {
        owned = node;
    }

    /** The application may connect and disconnect a running node itself, so the node has the last word on that. */
    public ConnectionState state() {
        // Reads the state before and after, because the supervisor may be connecting or disconnecting the node.
        boolean disconnected = state == RUNNING && !bean.obtain().isConnected();
        ConnectionState now = state;
        return disconnected && now == RUNNING ? OFFLINE : now;
    }

    public boolean isStopped() {
        return state == STOPPED;
    }

    /** What has broken the node, and why it does not run again yet; null if nothing is wrong. */
    public @Nullable String trouble() {
        String cause = failure;
        String obstacle = connectFailure;
        if (state != RESTARTING || (cause == null && obstacle == null)) {
            return null;
        }
        return (cause == null ? "" : cause + ". ")
                + (obstacle == null ? "The node is being replaced" : "The node cannot start again: " + obstacle);
    }

    /** The file has a thread of its own, because a check may wait for a hanging event loop. */
    @Override
    public void start() {
        GossipNode node = bean.obtain();
        emergency.read(); // this may be another day and machine
        if (state == WAITING && emergency.stopsNode()) {
            state = STOPPED;
            node.disconnect(); // so that it does not claim all keys
        } else if (state == WAITING) {
            connector.accept(node);
            state = RUNNING;
        }
        remote.obtain().start();
        Poller checks = new Poller("gossip-supervisor", CHECK_INTERVAL, this::check);
        pollers = emergency.isConfigured()
                ? List.of(checks, new Poller("gossip-emergency-file", CHECK_INTERVAL, emergency::read))
                : List.of(checks);
    }

    /** Does what is due now. Blocks for seconds if the event loop hangs. One thread at a time may call this. */
    void check() {
        ConnectionState now = state();
        GossipNode node = bean.obtain();
        SerfState membership = node.serf().state();
        if (membership == SerfState.LEAVING || membership == SerfState.LEFT) {
            return;
        }
        boolean stop = emergency.stopsNode();
        boolean due = nanoTime.getAsLong() - lastAttempt >= pause;
        if (now == STOPPED || now == RESTARTING) {
            state = stop ? STOPPED : RESTARTING;
            if (stop && node.isConnected()) { // the application has connected it, or the last attempt has failed
                node.disconnect();
            }
        } else if (now != RUNNING || membership != SerfState.ALIVE) {
            return;
        } else if (stop) {
            log.warn("Stopping the node, as the emergency file demands");
            pause = 0;
            members = List.of();
            disconnect(node, STOPPED);
        } else if (due && node.failure().isPresent()) {
            members = someMembers(node);
            failure = node.failure().orElseThrow().toString();
            log.warn("The node is broken: {}. The node is being replaced", failure);
            disconnect(node, RESTARTING);
        } else if (!kept.lists().isEmpty()) {
            releaseLists(node);
        }
        if (state == RESTARTING && due) {
            reconnect(node);
        }
    }

    private List<String> someMembers(GossipNode node) {
        String self = node.serf().self().name();
        List<String> others = new ArrayList<>();
        node.serf().members().stream()
                .filter(member ->
                        member.status() == MemberStatus.ALIVE && !member.name().equals(self))
                .forEach(member -> others.add(member.address().toString()));
        Collections.shuffle(others);
        // A node that has broken before it could join knows no member.
        return others.isEmpty()
                ? members
                : others.stream().limit(MAX_MEMBERS_ASKED).toList();
    }

    private void disconnect(GossipNode node, ConnectionState next) {
        state = next;
        try {
            kept.keep(node.catalog().current());
        } finally { // the catalog may be what is broken
            node.disconnect();
        }
    }

    private void reconnect(GossipNode node) {
        long now = nanoTime.getAsLong();
        pause = now - lastAttempt > 2 * MAX_PAUSE ? MIN_PAUSE : Math.min(Math.max(2 * pause, MIN_PAUSE), MAX_PAUSE);
        lastAttempt = now;
        lastAlone = now;
        try {
            node.disconnect(); // the last attempt to do so may have run out of memory
            node.connect();
            state = RUNNING;
            failure = null;
            connectFailure = null;
            log.info("The node runs again");
            if (!members.isEmpty()) {
                var unused = node.serf().join(members);
            }
        } catch (RuntimeException | Error e) {
            connectFailure = e.toString();
            log.error("Could not start the node again; the next attempt follows in {} s", pause / 1_000_000_000, e);
        }
    }

    private void releaseLists(GossipNode node) {
        if (node.serf().members().size() == 1) {
            lastAlone = nanoTime.getAsLong();
        }
        if (nanoTime.getAsLong() - lastAlone >= KEEPS_LISTS_FOR.toNanos()) {
            kept.releaseAll();
        } else {
            kept.release(node.catalog().current());
        }
    }

    /** If the context is closing, the node has left already, and stays connected until {@link #destroy}. */
    @Override
    public void stop() {
        pollers.forEach(Poller::stop);
        pollers = List.of();
        remote.obtain().stop();
        GossipNode node = bean.obtain();
        if (state == STOPPED) {
            state = WAITING;
        } else if (state() == RUNNING && node.serf().state() == SerfState.ALIVE) {
            leave(node, leaveTimeout);
            state = WAITING;
            node.disconnect();
        }
    }

    /** In an orderly shutdown the node has left already. After a failed start, it leaves here. */
    @Override
    public void destroy() {
        state = CLOSED;
        GossipNode node = owned;
        if (node != null) {
            if (node.serf().state() == SerfState.ALIVE) {
                leave(node, leaveTimeout);
            }
            node.shutdown();
        }
    }

    /** Announces the leave and waits until other nodes know of it, for at most the given time. */
    public static void leave(GossipNode node, Duration timeout) {
        try {
            node.leave().get(timeout.toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (TimeoutException slow) {
            log.info("Leave not confirmed by other nodes within {}", timeout);
        } catch (ExecutionException e) {
            log.warn("Could not announce the leave", e.getCause());
        }
    }

    @Override
    public boolean isRunning() {
        return !pollers.isEmpty();
    }

    /** Starts first and stops last, so that the node is connected while other beans run. */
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
