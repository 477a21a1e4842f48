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
import org.springframework.cloud.client.CommonsClientAutoConfiguration;
import org.springframework.cloud.client.ConditionalOnBlockingDiscoveryEnabled;
import org.springframework.cloud.client.ConditionalOnDiscoveryEnabled;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.cloud.client.discovery.composite.CompositeDiscoveryClient;
import org.springframework.cloud.client.discovery.simple.SimpleDiscoveryClientAutoConfiguration;
import org.springframework.context.annotation.Bean;

/**
 * The blocking {@link DiscoveryClient}. Configured before {@code CommonsClientAutoConfiguration}, which adds the health
 * indicator only if there is a client.
 */
@AutoConfiguration(
        after = GossipAutoConfiguration.class,
        before = {SimpleDiscoveryClientAutoConfiguration.class, CommonsClientAutoConfiguration.class})
@ConditionalOnClass(DiscoveryClient.class)
@ConditionalOnDiscoveryEnabled
@ConditionalOnBlockingDiscoveryEnabled
@ConditionalOnBean(GossipNode.class)
public final class GossipDiscoveryClientAutoConfiguration {

    @Bean
    @ConditionalOnMissingBean
    GossipDiscoveryClient gossipDiscoveryClient(CatalogView members) {
        return new GossipDiscoveryClient(members);
    }

    /**
     * Replaces Spring Cloud's composite client, whose bean definition is unconditional. Subclasses belong to the
     * application and are kept. Runs before the initialization, because spies and proxies wrap the bean after it.
     */
    @Bean
    static BeanPostProcessor gossipUnionDiscoveryClient(
            ObjectProvider<CatalogView> members, ObjectProvider<Serf> serf, BeanFactory beans) {
        return new BeanPostProcessor() {
            @Override
            public Object postProcessBeforeInitialization(Object bean, String name) {
                return bean.getClass() == CompositeDiscoveryClient.class
                        ? new UnionDiscoveryClient(
                                members.getObject(),
                                serf.getObject()::members,
                                ((CompositeDiscoveryClient) bean).getDiscoveryClients(),
                                !SpringTests.isTest(beans),
                                Registries.failoversOf(beans),
                                beans.getBean(ServiceIdSpelling.class))
                        : bean;
            }
        };
    }
}
