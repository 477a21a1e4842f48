package io.gossip.spring.boot.discovery;

import io.gossip.discovery.Catalog;
import io.gossip.discovery.ServiceCatalog;
import io.gossip.runtime.DaemonThreadFactory;
import io.gossip.runtime.Subscription;
import io.gossip.runtime.UserCode;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor.DiscardPolicy;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.cloud.client.discovery.event.HeartbeatEvent;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.SmartLifecycle;

/**
 * Publishes a {@link HeartbeatEvent} whenever a service has changed, so that listeners with a copy of the services
 * (gateway routes, admin servers, the load balancer's cache) refresh it.
 *
 * <p>Follows the list of members and not their events, because there is no event when a member begins to leave,
 * although its services are withdrawn then. The event's value is a counter, because listeners compare it with the last
 * value they saw. Events are published on a thread of their own, so that a slow listener delays only other listeners,
 * and the state here needs no lock.
 */
final class CatalogHeartbeat implements SmartLifecycle, DisposableBean {

    private final ServiceCatalog catalog;
    private final Function<Runnable, Subscription> membersChanged;
    private final ApplicationEventPublisher publisher;
    private final ThreadPoolExecutor thread = DaemonThreadFactory.executor("gossip-heartbeat", 1, 1);

    private final UserCode listeners = new UserCode(System::nanoTime);
    private Catalog announced = Catalog.EMPTY;
    private long changes;
    private volatile @Nullable Subscription subscription;

    /**
     * Creates the heartbeat without starting it.
     *
     * @param catalog the services
     * @param membersChanged registers a callback for changes of the member list
     * @param publisher publishes the events
     */
    CatalogHeartbeat(
            ServiceCatalog catalog,
            Function<Runnable, Subscription> membersChanged,
            ApplicationEventPublisher publisher) {
        this.catalog = catalog;
        this.membersChanged = membersChanged;
        this.publisher = publisher;
        thread.setRejectedExecutionHandler(new DiscardPolicy()); // one queued run sees all changes until it starts
    }

    @Override
    public void start() {
        subscription = membersChanged.apply(() -> thread.execute(this::beat));
        // Announces the services that were found before the start.
        thread.execute(this::beat);
    }

    private void beat() {
        Catalog now = catalog.current();
        if (isRunning() && !now.equals(announced)) {
            announced = now;
            changes++;
            listeners.run(
                    "A listener for HeartbeatEvent", () -> publisher.publishEvent(new HeartbeatEvent(this, changes)));
        }
    }

    @Override
    public void stop() {
        Subscription ending = subscription;
        subscription = null;
        if (ending != null) {
            ending.close();
        }
    }

    @Override
    public boolean isRunning() {
        return subscription != null;
    }

    /**
     * Starts first and stops last, like the events of members.
     *
     * @return the lowest phase
     */
    @Override
    public int getPhase() {
        return Integer.MIN_VALUE;
    }

    @Override
    public boolean isPauseable() {
        return false;
    }

    @Override
    public void destroy() {
        thread.shutdownNow();
    }
}
