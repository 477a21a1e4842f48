package io.gossip.spring.boot.loadbalancer.internal.migration;

import io.gossip.spring.boot.discovery.GossipDiscoveryClient;
import io.gossip.spring.boot.internal.migration.OriginalInstances;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.springframework.beans.factory.BeanFactoryUtils;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.SearchStrategy;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.cloud.client.discovery.ReactiveDiscoveryClient;
import org.springframework.cloud.client.discovery.composite.CompositeDiscoveryClient;
import org.springframework.cloud.client.discovery.composite.reactive.ReactiveCompositeDiscoveryClient;
import org.springframework.cloud.loadbalancer.support.LoadBalancerClientFactory;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Condition;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Primary;
import org.springframework.core.type.AnnotatedTypeMetadata;
import reactor.core.publisher.Flux;

/**
 * Gives the {@link OriginalLists} to {@link OwnBalancers} that do not use the starter's suppliers. Their suppliers take
 * the discovery client from the context of their service, so that context gets a view of the application's client.
 * Absent unless the application has another registry.
 */
@Configuration(proxyBeanMethods = false)
@ConditionalOnClass(LoadBalancerClientFactory.class)
@Conditional(OriginalInstancesConfiguration.HasAnotherRegistry.class)
@ConditionalOnMissingBean(
        value = {DiscoveryClient.class, ReactiveDiscoveryClient.class},
        search = SearchStrategy.CURRENT)
public class OriginalInstancesConfiguration {

    @Bean(OriginalInstances.VIEWS)
    static OwnBalancers gossipOwnBalancers() {
        return new OwnBalancers();
    }

    @Bean
    @Primary
    @ConditionalOnBean(CompositeDiscoveryClient.class)
    CompositeDiscoveryClient gossipDiscoveryClientView(ApplicationContext context) {
        CompositeDiscoveryClient composite =
                inParent(context, CompositeDiscoveryClient.class).getObject();
        DiscoveryClient client = inParent(context, DiscoveryClient.class).getIfUnique(() -> composite);
        UnaryOperator<List<ServiceInstance>> view = view(context);
        return new CompositeDiscoveryClient(new ArrayList<>(composite.getDiscoveryClients())) {
            @Override
            public List<ServiceInstance> getInstances(String service) {
                return view.apply(client.getInstances(service));
            }

            @Override
            public List<String> getServices() {
                return client.getServices();
            }
        };
    }

    @Bean
    @Primary
    @ConditionalOnBean(ReactiveCompositeDiscoveryClient.class)
    ReactiveCompositeDiscoveryClient gossipReactiveDiscoveryClientView(ApplicationContext context) {
        ReactiveCompositeDiscoveryClient composite =
                inParent(context, ReactiveCompositeDiscoveryClient.class).getObject();
        ReactiveDiscoveryClient client =
                inParent(context, ReactiveDiscoveryClient.class).getIfUnique(() -> composite);
        UnaryOperator<List<ServiceInstance>> view = view(context);
        return new ReactiveCompositeDiscoveryClient(new ArrayList<>(composite.getDiscoveryClients())) {
            @Override
            public Flux<ServiceInstance> getInstances(String service) {
                return client.getInstances(service).collectList().flatMapIterable(view);
            }

            @Override
            public Flux<String> getServices() {
                return client.getServices();
            }
        };
    }

    private static <T> ObjectProvider<T> inParent(ApplicationContext context, Class<T> type) {
        return Objects.requireNonNull(context.getParent()).getBeanProvider(type);
    }

    private static UnaryOperator<List<ServiceInstance>> view(ApplicationContext context) {
        OwnBalancers balancers = context.getBean(OwnBalancers.class);
        OriginalLists lists = new OriginalLists(context.getBean(OriginalInstances.class));
        return all -> balancers.mayNeedOriginals() ? lists.withOriginals(lists.withoutUnlisted(all)) : all;
    }

    static final class HasAnotherRegistry implements Condition {

        /** The packages of the starter's clients, and of Spring Cloud's composite and simple ones. */
        private static final List<String> USUAL =
                List.of(GossipDiscoveryClient.class.getPackageName(), DiscoveryClient.class.getPackageName() + ".");

        @Override
        public boolean matches(ConditionContext context, AnnotatedTypeMetadata metadata) {
            ListableBeanFactory beans = Objects.requireNonNull(context.getBeanFactory());
            return Stream.of(DiscoveryClient.class, ReactiveDiscoveryClient.class)
                    .flatMap(type ->
                            Stream.of(BeanFactoryUtils.beanNamesForTypeIncludingAncestors(beans, type, true, false)))
                    .anyMatch(name -> {
                        Class<?> type = beans.getType(name, false);
                        return type != null && USUAL.stream().noneMatch(type.getPackageName()::startsWith);
                    });
        }
    }
}
