package io.gossip.spring.boot.event.internal;

import io.gossip.spring.boot.event.GossipEventPublisher;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.beans.factory.SmartFactoryBean;
import org.springframework.beans.factory.config.BeanFactoryPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.ApplicationEventPublisherAware;
import org.springframework.context.SmartLifecycle;
import org.springframework.core.PriorityOrdered;

/**
 * Makes the {@link GossipEventPublisher} a bean that is found by its own class, but not as a {@code Consumer}.
 *
 * <p>Spring Cloud Function takes every {@code Consumer} bean for a function of the application, and Spring Cloud Stream
 * binds an application's function by itself only if there is no other. The publisher has to stay a {@code Consumer},
 * because applications with a node of their own pass it to {@code GossipBuilder.onEvent}.
 */
public final class GossipEventPublisherFactory
        implements SmartFactoryBean<Object>,
                BeanFactoryPostProcessor,
                PriorityOrdered,
                ApplicationEventPublisherAware,
                SmartLifecycle,
                DisposableBean {

    @SuppressWarnings("NullAway.Init") // Spring calls the setter before it uses the bean
    private GossipEventPublisher publisher;

    /** Not a parameter: to autowire one this early, Spring would create factory beans of the application unprocessed. */
    @Override
    public void setApplicationEventPublisher(ApplicationEventPublisher context) {
        publisher = new GossipEventPublisher(context);
    }

    /** Spring asks {@link #supportsType} only of factories that exist, and it creates post-processors first. */
    @Override
    public void postProcessBeanFactory(ConfigurableListableBeanFactory beans) {}

    @Override
    public int getOrder() {
        return LOWEST_PRECEDENCE;
    }

    @Override
    public Class<?> getObjectType() {
        return Object.class;
    }

    @Override
    public boolean supportsType(Class<?> type) {
        return type == GossipEventPublisher.class;
    }

    @Override
    public Object getObject() {
        return publisher;
    }

    @Override
    public <S> @Nullable S getObject(Class<S> type) {
        return type.isInstance(publisher) ? type.cast(publisher) : null;
    }

    // Spring manages the life cycle of a factory, and not that of its object.

    @Override
    public void start() {
        publisher.start();
    }

    @Override
    public void stop() {
        publisher.stop();
    }

    @Override
    public boolean isRunning() {
        return publisher.isRunning();
    }

    @Override
    public int getPhase() {
        return publisher.getPhase();
    }

    @Override
    public boolean isPauseable() {
        return publisher.isPauseable();
    }

    @Override
    public void destroy() {
        publisher.destroy();
    }
}
