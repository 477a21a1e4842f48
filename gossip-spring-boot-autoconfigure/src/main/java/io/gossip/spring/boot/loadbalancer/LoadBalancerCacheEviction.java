package io.gossip.spring.boot.loadbalancer;

import io.gossip.spring.boot.internal.ReportsChangedEvent;
import java.util.Optional;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.cache.Cache;
import org.springframework.cloud.client.discovery.event.HeartbeatEvent;
import org.springframework.cloud.loadbalancer.cache.LoadBalancerCacheManager;
import org.springframework.cloud.loadbalancer.core.CachingServiceInstanceListSupplier;
import org.springframework.context.event.EventListener;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;

/**
 * Clears the cache of Spring Cloud's own supplier chains when a service changes. They are used if the application
 * selects one with {@code spring.cloud.loadbalancer.configurations}. A choice that is in progress during the change may
 * still cache the old list. The chain of this library has no cache.
 */
final class LoadBalancerCacheEviction {

    private final BeanFactory beanFactory;

    /** Takes the bean factory, because Spring Cloud excludes the cache manager from injection. */
    LoadBalancerCacheEviction(BeanFactory beanFactory) {
        this.beanFactory = beanFactory;
    }

    @EventListener({HeartbeatEvent.class, ReportsChangedEvent.class})
    @Order(Ordered.HIGHEST_PRECEDENCE)
    void servicesChanged() {
        Optional.ofNullable(beanFactory
                        .getBeanProvider(LoadBalancerCacheManager.class)
                        .getIfAvailable())
                .map(manager -> manager.getCache(CachingServiceInstanceListSupplier.SERVICE_INSTANCE_CACHE_NAME))
                .ifPresent(Cache::clear);
    }
}
