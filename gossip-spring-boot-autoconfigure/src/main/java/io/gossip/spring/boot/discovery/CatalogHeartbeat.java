package io.gossip.spring.boot.discovery;

import io.gossip.discovery.Catalog;
import io.gossip.discovery.ServiceCatalog;
import io.gossip.discovery.ServiceInstance;
import io.gossip.runtime.DaemonThreadFactory;
import io.gossip.runtime.Subscription;
import io.gossip.runtime.UserCode;
import io.gossip.spring.boot.internal.LazyListeners;
import io.gossip.spring.boot.internal.ReportsChangedEvent;
import io.gossip.spring.boot.internal.SelfReport;
import io.gossip.spring.boot.internal.source.InstanceSources;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor.DiscardPolicy;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.cloud.client.discovery.event.HeartbeatEvent;
import org.springframework.cloud.client.discovery.event.InstanceRegisteredEvent;
import org.springframework.context.ApplicationEvent;
import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.SmartLifecycle;

/**
 * Publishes a {@link HeartbeatEvent} whenever a service has changed, so that listeners with a copy of the services
 * (gateway routes, admin servers, the load balancer's cache) refresh it.
 *
 * <p>Follows the list of members and not their events, because there is no event when a member begins to leave,
 * although its services are withdrawn then. The event's value is a counter, because listeners compare it with the last
 * value they saw. Events are published on a thread of their own, so that a slow listener delays only other listeners,
 * and the state here needs no lock.
 *
 * <p>Such listeners also read the services when the application is ready or registered, on the thread that starts it.
 * That reading may begin before a heartbeat and end after it, and so replace a newer copy. Therefore the heartbeat is
 * repeated after the listeners of these events.
 *
 * <p>If only the reports of instances about themselves have changed, a {@link ReportsChangedEvent} is published instead.
 */
final class CatalogHeartbeat implements SmartLifecycle, DisposableBean {

    private static final Set<String> REPORTS = Set.of(SelfReport.UNHEALTHY, SelfReport.FAILING, SelfReport.WARMTH);

    /**
     * Added to the counter once another registry has published a heartbeat. Eureka and Consul count too, and a listener
     * ignores a heartbeat with the value of the last one, whichever registry has published it.
     */
    private static final long BEYOND_OTHER_COUNTERS = 1L << 62;

    private final ServiceCatalog catalog;
    private final Subscription otherSources;
    private final Function<Runnable, Subscription> membersChanged;
    private final ConfigurableApplicationContext context;
    private final ThreadPoolExecutor thread = DaemonThreadFactory.executor("gossip-heartbeat", 1, 1);

    private final UserCode listeners = new UserCode(System::nanoTime);
    private final ApplicationListener<ApplicationEvent> afterOtherListeners = this::observe;
    private final AtomicBoolean repeats = new AtomicBoolean();
    private final AtomicBoolean listsChanged = new AtomicBoolean();
    private Catalog announced = Catalog.EMPTY;
    private long changes;
    private volatile long offset;

    /** Whether the members changed during the last heartbeat, so that its listeners may have read anything. */
    private boolean overtaken;

    private volatile @Nullable Subscription subscription;

    /**
     * Creates the heartbeat without starting it.
     *
     * @param catalog the services
     * @param sources report the changes of the lists beside the catalog
     * @param membersChanged registers a callback for changes of the member list
     * @param context publishes the events
     */
    CatalogHeartbeat(
            ServiceCatalog catalog,
            InstanceSources sources,
            Function<Runnable, Subscription> membersChanged,
            ConfigurableApplicationContext context) {
        this.catalog = catalog;
        this.membersChanged = membersChanged;
        this.context = context;
        thread.setRejectedExecutionHandler(new DiscardPolicy()); // one queued run sees all changes until it starts
        this.otherSources = sources.onListsChanged(() -> {
            listsChanged.set(true);
            thread.execute(this::beat);
        });
    }

    @Override
    public void start() {
        LazyListeners.create(context, HeartbeatEvent.class, ReportsChangedEvent.class);
        subscription = membersChanged.apply(() -> thread.execute(this::beat));
        // Spring calls listeners of the same order in the order in which they were added.
        context.addApplicationListener(afterOtherListeners);
        // Announces the services that were found before the start.
        thread.execute(this::beat);
    }

    private void observe(ApplicationEvent event) {
        if (event instanceof HeartbeatEvent && !equals(event.getSource())) {
            offset = BEYOND_OTHER_COUNTERS;
        } else if (event instanceof ApplicationReadyEvent || event instanceof InstanceRegisteredEvent) {
            repeats.set(true);
            thread.execute(this::beat);
        }
    }

    /** Compares identity: the services may have changed and changed back, and a listener has read them in between. */
    @SuppressWarnings("ReferenceEquality")
    private void beat() {
        if (!isRunning()) {
            return;
        }
        // First, because reading the catalog may be what fails.
        if (listsChanged.getAndSet(false)) {
            publishHeartbeat();
        }
        boolean repeated = repeats.getAndSet(false);
        Catalog now = catalog.current();
        boolean nothingYet = changes == 0 && now.equals(Catalog.EMPTY);
        if (!nothingYet && (repeated || now != announced)) {
            boolean onlyReports = !repeated && !overtaken && differOnlyInReports(announced, now);
            announced = now;
            if (onlyReports) {
                listeners.run("A listener for all events", () -> context.publishEvent(new ReportsChangedEvent(this)));
            } else {
                publishHeartbeat();
                overtaken = !thread.getQueue().isEmpty();
            }
        } else {
            overtaken = false;
        }
    }

    private void publishHeartbeat() {
        long value = offset + ++changes;
        listeners.run("A listener for HeartbeatEvent", () -> context.publishEvent(new HeartbeatEvent(this, value)));
    }

    private static boolean differOnlyInReports(Catalog one, Catalog other) {
        return !one.equals(other)
                && one.services().equals(other.services())
                && one.services().stream()
                        .allMatch(service -> areEqualWithoutReports(one.instances(service), other.instances(service)));
    }

    @SuppressWarnings("ReferenceEquality") // lists and instances that have not changed are usually the same objects
    private static boolean areEqualWithoutReports(List<ServiceInstance> some, List<ServiceInstance> others) {
        boolean equal = some.size() == others.size();
        for (int i = 0; equal && some != others && i < some.size(); i++) {
            equal = some.get(i) == others.get(i) || withoutReports(some.get(i)).equals(withoutReports(others.get(i)));
        }
        return equal;
    }

    private static List<?> withoutReports(ServiceInstance instance) {
        Map<String, String> metadata = new HashMap<>(instance.metadata());
        metadata.keySet().removeAll(REPORTS);
        return List.of(
                instance.instanceId(),
                instance.host(),
                instance.port(),
                instance.secure(),
                instance.member(),
                instance.suspected(),
                metadata);
    }

    @Override
    public void stop() {
        context.removeApplicationListener(afterOtherListeners);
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
        otherSources.close();
        thread.shutdownNow();
    }
}
