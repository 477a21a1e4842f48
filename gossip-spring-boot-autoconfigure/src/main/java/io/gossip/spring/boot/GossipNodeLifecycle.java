package io.gossip.spring.boot;

import io.gossip.GossipNode;
import io.gossip.discovery.Catalog;
import io.gossip.internal.Internal;
import io.gossip.serf.MemberStatus;
import io.gossip.spring.boot.internal.node.NodeSupervisor;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.web.server.context.WebServerApplicationContext;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationContextAware;
import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.SmartLifecycle;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.core.Ordered;

/**
 * Makes the node leave the cluster as soon as the context begins to close, before any server of the application stops
 * accepting requests.
 *
 * <p>Callers choose another instance once they learn of the leave. Until then they send requests, so closing waits
 * until the leave has been announced, for at most the leave timeout. If this node offered a service and there are other
 * members, closing also waits for the drain delay.
 *
 * <p>The node leaves on {@link ContextClosedEvent}, which Spring publishes first, and not in a lifecycle phase: gRPC
 * servers stop in the very first phase, and Spring limits the duration of each phase. If the application delivers
 * events on other threads, the node leaves in {@link #PHASE}, which precedes the graceful shutdown of the web server.
 *
 * <p>A context that is only stopped, and may be started again, does not leave here; see {@link NodeSupervisor}.
 */
@Internal
public final class GossipNodeLifecycle
        implements SmartLifecycle, ApplicationListener<ContextClosedEvent>, ApplicationContextAware, Ordered {

    /** Higher than the phase of the web server's graceful shutdown: starts after it and stops before it. */
    public static final int PHASE = WebServerApplicationContext.GRACEFUL_SHUTDOWN_PHASE + 512;

    private final GossipNode node;
    private final Duration leaveTimeout;
    private final Duration drainDelay;

    private volatile @Nullable ApplicationContext context;
    private volatile boolean running;

    /** When the drain delay ends: until then callers that have not learned of the change may send requests. */
    private volatile long drained = System.nanoTime();

    private boolean left;

    /**
     * Manages the leave of a node.
     *
     * @param node the node
     * @param leaveTimeout maximum time to wait until other nodes know of the leave
     * @param drainDelay how long to accept requests after the leave was announced
     */
    public GossipNodeLifecycle(GossipNode node, Duration leaveTimeout, Duration drainDelay) {
        this.node = node;
        this.leaveTimeout = leaveTimeout;
        this.drainDelay = drainDelay;
    }

    /**
     * Whether the context is closing, so that the node leaves.
     *
     * @return false while the application runs, and also if the context is only stopped
     */
    public boolean isClosing() {
        return context instanceof ConfigurableApplicationContext closing && closing.isClosed();
    }

    /**
     * Records that this node has just stopped offering a service. A context that closes soon afterwards waits for the
     * rest of the drain delay.
     */
    public void serviceWithdrawn() {
        drained = System.nanoTime() + drainDelay.toNanos();
    }

    @Override
    public void setApplicationContext(ApplicationContext context) {
        this.context = context;
    }

    /**
     * Also receives the events of child contexts. Callers may use the web server of a child context, so its shutdown
     * waits for the drain delay as well.
     */
    @Override
    public void onApplicationEvent(ContextClosedEvent event) {
        if (event.getApplicationContext() == context) {
            leave();
        } else if (othersAreThere()) {
            drain();
        }
    }

    @Override
    public void start() {
        running = true;
    }

    @Override
    public void stop() {
        if (isClosing()) {
            leave();
        }
        running = false;
    }

    private synchronized void leave() {
        if (left) {
            return;
        }
        left = true;
        boolean called = othersAreThere();
        if (offersService()) {
            serviceWithdrawn();
        }
        NodeSupervisor.leave(node, leaveTimeout);
        if (called) {
            drain();
        }
    }

    private void drain() {
        try {
            TimeUnit.NANOSECONDS.sleep(drained - System.nanoTime());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private boolean othersAreThere() {
        String self = node.serf().self().name();
        return node.serf().members().stream()
                .anyMatch(member ->
                        member.status() == MemberStatus.ALIVE && !member.name().equals(self));
    }

    private boolean offersService() {
        String self = node.serf().self().name();
        Catalog catalog = node.catalog().current();
        return catalog.services().stream()
                .flatMap(service -> catalog.instances(service).stream())
                .anyMatch(instance -> instance.member().equals(self));
    }

    @Override
    public boolean isRunning() {
        return running;
    }

    @Override
    public int getPhase() {
        return PHASE;
    }

    /** Before all other listeners, because some of them stop servers and executors. */
    @Override
    public int getOrder() {
        return HIGHEST_PRECEDENCE;
    }

    /** Spring's test support pauses idle contexts; the other members would consider a paused node failed. */
    @Override
    public boolean isPauseable() {
        return false;
    }
}
