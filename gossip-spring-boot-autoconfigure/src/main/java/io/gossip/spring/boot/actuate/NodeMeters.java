package io.gossip.spring.boot.actuate;

import io.gossip.memberlist.MemberlistMetrics;
import io.gossip.micrometer.internal.MetricsRelay;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationListener;
import org.springframework.context.event.ContextRefreshedEvent;
import org.springframework.core.Ordered;

/**
 * Holds back the measurements of the node until the context has started.
 *
 * <p>A thread of their own is not enough. With tracing, the first measurement takes a lock and then asks for a bean, while
 * the starting thread may hold the lock of the bean factory and record a measurement of the application.
 */
final class NodeMeters implements ApplicationListener<ContextRefreshedEvent>, Ordered, DisposableBean {

    private final ApplicationContext context;
    private @Nullable MemberlistMetrics meters;
    private @Nullable MetricsRelay relay;
    private boolean started;

    NodeMeters(ApplicationContext context) {
        this.context = context;
    }

    /** Returns what the node reports to instead of the given meters, which may be the application's own. */
    synchronized MemberlistMetrics holdBack(MemberlistMetrics target) {
        if (target instanceof MetricsRelay) {
            return target;
        }
        meters = target;
        relay = new MetricsRelay(target, !started);
        return relay;
    }

    /** Also receives the events of child contexts, which may start first. */
    @Override
    public synchronized void onApplicationEvent(ContextRefreshedEvent event) {
        if (event.getApplicationContext() == context) {
            started = true;
            if (relay != null) {
                relay.resume();
                relay.flush();
            }
        }
    }

    /** Before the application's listeners, which may read the meters or never return. */
    @Override
    public int getOrder() {
        return HIGHEST_PRECEDENCE;
    }

    /** After a failed start, the meters never learn that the node is closed. */
    @Override
    public synchronized void destroy() {
        if (!started && meters != null) {
            meters.closed();
        }
    }
}
