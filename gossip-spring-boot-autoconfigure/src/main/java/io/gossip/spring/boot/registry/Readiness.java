package io.gossip.spring.boot.registry;

import io.gossip.spring.boot.internal.ServiceCheck;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.context.ApplicationContext;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.context.event.EventListener;

/**
 * Tells the registry whether the application accepts traffic, and triggers the registration when it does so for the
 * first time.
 *
 * <p>Spring Boot publishes this state: accepting after the last runner, refusing when the context closes, and any
 * change that the application makes in between. Events of child contexts are received as well; each counts for the
 * service of its own context. Services that are registered in code are withdrawn if all applications refuse traffic.
 */
final class Readiness implements ServiceCheck {

    private static final Logger log = LoggerFactory.getLogger(Readiness.class);

    private static final int MILLIS_BETWEEN_LOOKS = 100;

    private final ApplicationContext context;
    private final GossipServiceRegistry registry;
    private final ObjectProvider<GossipAutoServiceRegistration> registration;

    /** The state of the context that has the registry; the beans of its children share it. */
    private final Shared shared;

    private static final class Shared {
        private final ApplicationContext owner;
        private volatile boolean ownerAccepts;
        private volatile boolean checkPasses = true;
        private volatile @Nullable AvailabilityChangeEvent<ReadinessState> latest;

        Shared(ApplicationContext owner, boolean ownerAccepts) {
            this.owner = owner;
            this.ownerAccepts = ownerAccepts;
        }
    }

    Readiness(
            ApplicationContext context,
            GossipServiceRegistry registry,
            ObjectProvider<GossipAutoServiceRegistration> registration) {
        this.context = context;
        this.registry = registry;
        this.registration = registration;
        ApplicationContext parent = context.getParent();
        Readiness above =
                parent == null ? null : parent.getBeanProvider(Readiness.class).getIfAvailable();
        this.shared = above != null && above.registry.equals(registry)
                ? above.shared
                : new Shared(context, registry.acceptsTraffic());
    }

    /**
     * Whether a {@code SpringApplication} runs the context. Otherwise no event reports that the application is ready.
     */
    static boolean isPublishedIn(ApplicationContext context) {
        return context.containsLocalBean("springApplicationArguments");
    }

    @EventListener
    void changed(AvailabilityChangeEvent<ReadinessState> event) {
        if (shared.latest == event) {
            return; // the bean of a child context has handled it, and knows better whose it is
        }
        shared.latest = event;
        ApplicationContext application = event.getSource() instanceof ApplicationContext source ? source : context;
        boolean accepts = event.getState() == ReadinessState.ACCEPTING_TRAFFIC;
        if (!accepts || WebEndpoints.of(application).isStarted()) {
            apply(application, accepts);
        } else {
            Thread thread = new Thread(() -> applyWhenStarted(application, event), "gossip-registration");
            thread.setDaemon(true);
            thread.start();
        }
    }

    /**
     * Waits until the servlet container has started. The application in a WAR file is ready earlier, because the
     * container may deploy others first, and there is no event for the end of that.
     */
    private void applyWhenStarted(ApplicationContext application, AvailabilityChangeEvent<ReadinessState> event) {
        try {
            while (shared.latest == event) {
                if (WebEndpoints.of(application).isStarted()) {
                    apply(application, true);
                    return;
                }
                Thread.sleep(MILLIS_BETWEEN_LOOKS);
            }
        } catch (InterruptedException end) {
            Thread.currentThread().interrupt();
        } catch (RuntimeException e) {
            log.error("Could not register this application", e);
        }
    }

    private void apply(ApplicationContext application, boolean accepts) {
        GossipAutoServiceRegistration automatic = registration.getIfAvailable();
        if (application == shared.owner) {
            shared.ownerAccepts = accepts;
        } else if (automatic != null) {
            automatic.ready(application, accepts);
        }
        tellRegistry(automatic);
        if (accepts && automatic != null) {
            automatic.accepts(application);
            tellRegistry(automatic);
        }
    }

    @Override
    public boolean passes() {
        return shared.checkPasses;
    }

    @Override
    public void passes(boolean passes) {
        shared.checkPasses = passes;
        tellRegistry(registration.getIfAvailable());
    }

    private void tellRegistry(@Nullable GossipAutoServiceRegistration automatic) {
        synchronized (shared) {
            registry.acceptsTraffic(
                    shared.ownerAccepts && shared.checkPasses && (automatic == null || !automatic.allRefuse()));
        }
    }

    @EventListener
    void closed(ContextClosedEvent event) {
        shared.latest = null;
        GossipAutoServiceRegistration automatic = registration.getIfAvailable();
        ApplicationContext closed = event.getApplicationContext();
        if (closed != shared.owner && automatic != null) {
            automatic.closed(closed);
            tellRegistry(automatic);
        }
    }
}
