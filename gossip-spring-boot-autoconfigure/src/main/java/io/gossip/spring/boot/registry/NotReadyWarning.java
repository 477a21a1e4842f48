package io.gossip.spring.boot.registry;

import io.gossip.runtime.DaemonThreadFactory;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationEvent;
import org.springframework.context.event.ContextRefreshedEvent;
import org.springframework.context.event.SmartApplicationListener;

/**
 * Warns once if a server runs, but its application does not become ready and so is not offered. Other registries do not
 * wait for that, so a runner that never returns goes unnoticed until the last step of a migration.
 */
final class NotReadyWarning implements SmartApplicationListener, DisposableBean {

    private final ApplicationContext context;
    private final boolean offers;
    private final Duration patience;
    private final Executor executor;
    private final AtomicBoolean started = new AtomicBoolean();
    private final CountDownLatch readyOrClosed = new CountDownLatch(1);

    /** @param offers false if the application offers no service anyway */
    NotReadyWarning(ApplicationContext context, boolean offers) {
        this(
                context,
                offers,
                Duration.ofMinutes(1),
                task -> new DaemonThreadFactory("gossip-not-ready")
                        .newThread(task)
                        .start());
    }

    NotReadyWarning(ApplicationContext context, boolean offers, Duration patience, Executor executor) {
        this.context = context;
        this.offers = offers;
        this.patience = patience;
        this.executor = executor;
    }

    @Override
    public boolean supportsEventType(Class<? extends ApplicationEvent> type) {
        return ContextRefreshedEvent.class.isAssignableFrom(type)
                || AvailabilityChangeEvent.class.isAssignableFrom(type);
    }

    /** First, because a listener that never returns has the same effect as such a runner. */
    @Override
    public int getOrder() {
        return HIGHEST_PRECEDENCE;
    }

    @Override
    public void onApplicationEvent(ApplicationEvent event) {
        if (event.getSource() instanceof ApplicationContext source && source != context) {
            return; // a child with a server has a bean of its own
        }
        if (event instanceof AvailabilityChangeEvent<?> change
                && change.getState() == ReadinessState.ACCEPTING_TRAFFIC) {
            readyOrClosed.countDown();
        } else if (event instanceof ContextRefreshedEvent && waitsToBeOffered() && !started.getAndSet(true)) {
            executor.execute(this::warnUnlessReadyInTime);
        }
    }

    @Override
    public void destroy() {
        readyOrClosed.countDown();
    }

    private boolean waitsToBeOffered() {
        GossipRegistration registration =
                context.getBeanProvider(GossipRegistration.class).getIfUnique();
        return offers
                && Readiness.isPublishedIn(context)
                && (WebEndpoints.of(context).port().isPresent()
                        || context.getEnvironment().containsProperty("gossip.registration.port")
                        || (registration != null && registration.getPort() > 0));
    }

    private void warnUnlessReadyInTime() {
        try {
            if (!readyOrClosed.await(patience.toMillis(), TimeUnit.MILLISECONDS)) {
                LoggerFactory.getLogger(NotReadyWarning.class)
                        .warn(
                                "The server has run for {} s, but Gossip does not offer this application, because it is"
                                        + " not ready. Spring Boot reports it ready once every CommandLineRunner,"
                                        + " ApplicationRunner and listener of its start has returned. If one of them"
                                        + " runs forever, move its work to a thread of its own",
                                patience.toSeconds());
            }
        } catch (InterruptedException end) {
            Thread.currentThread().interrupt();
        }
    }
}
