package io.gossip.spring.boot.discovery;

import io.gossip.GossipNode;
import io.gossip.serf.Serf;
import io.gossip.spring.boot.GossipAutoConfiguration;
import io.gossip.spring.boot.internal.SpringTests;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.health.contributor.ReactiveHealthIndicator;
import org.springframework.cloud.client.ConditionalOnDiscoveryEnabled;
import org.springframework.cloud.client.ConditionalOnDiscoveryHealthIndicatorEnabled;
import org.springframework.cloud.client.ConditionalOnReactiveDiscoveryEnabled;
import org.springframework.cloud.client.ReactiveCommonsClientAutoConfiguration;
import org.springframework.cloud.client.discovery.ReactiveDiscoveryClient;
import org.springframework.cloud.client.discovery.composite.reactive.ReactiveCompositeDiscoveryClient;
import org.springframework.cloud.client.discovery.composite.reactive.ReactiveCompositeDiscoveryClientAutoConfiguration;
import org.springframework.cloud.client.discovery.health.DiscoveryClientHealthIndicatorProperties;
import org.springframework.cloud.client.discovery.health.reactive.ReactiveDiscoveryClientHealthIndicator;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Fallback;

/** The {@link ReactiveDiscoveryClient}. Like Spring Cloud Commons, requires {@code WebClient} on the class path. */
@AutoConfiguration(
        after = {GossipAutoConfiguration.class, ReactiveCompositeDiscoveryClientAutoConfiguration.class},
        before = ReactiveCommonsClientAutoConfiguration.class)
@ConditionalOnClass(ReactiveDiscoveryClient.class)
@ConditionalOnDiscoveryEnabled
@ConditionalOnReactiveDiscoveryEnabled
@ConditionalOnBean(GossipNode.class)
public final class GossipReactiveDiscoveryClientAutoConfiguration {

    @Bean
    @ConditionalOnMissingBean
    GossipReactiveDiscoveryClient gossipReactiveDiscoveryClient(CatalogView members) {
        return new GossipReactiveDiscoveryClient(members);
    }

    /**
     * Replaces Spring Cloud's composite client, whose bean definition is unconditional. Subclasses belong to the
     * application and are kept. Runs before the initialization, because spies and proxies wrap the bean after it.
     */
    @Bean
    static BeanPostProcessor gossipUnionReactiveDiscoveryClient(
            ObjectProvider<CatalogView> members, ObjectProvider<Serf> serf, BeanFactory beans) {
        return new BeanPostProcessor() {
            @Override
            public Object postProcessBeforeInitialization(Object bean, String name) {
                return bean.getClass() == ReactiveCompositeDiscoveryClient.class
                        ? new UnionReactiveDiscoveryClient.ReactiveCompositeDiscoveryClient(
                                members.getObject(),
                                serf.getObject()::members,
                                ((ReactiveCompositeDiscoveryClient) bean).getDiscoveryClients(),
                                !SpringTests.isTest(beans),
                                Registries.failoversOf(beans),
                                beans.getBean(ServiceIdSpelling.class))
                        : bean;
            }
        };
    }

    /**
     * Spring Cloud Commons creates this indicator for the blocking client, but leaves the reactive one to each
     * implementation.
     */
    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(ReactiveHealthIndicator.class)
    @EnableConfigurationProperties(DiscoveryClientHealthIndicatorProperties.class)
    static class Health {

        @Bean
        @Fallback
        @ConditionalOnMissingBean
        @ConditionalOnDiscoveryHealthIndicatorEnabled
        ReactiveDiscoveryClientHealthIndicator gossipReactiveDiscoveryClientHealthIndicator(
                GossipReactiveDiscoveryClient client, DiscoveryClientHealthIndicatorProperties properties) {
            return new ReactiveDiscoveryClientHealthIndicator(client, properties);
        }
    }
}
