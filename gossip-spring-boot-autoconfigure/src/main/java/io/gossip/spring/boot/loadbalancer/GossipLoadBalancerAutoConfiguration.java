package io.gossip.spring.boot.loadbalancer;

import io.gossip.GossipNode;
import io.gossip.serf.Serf;
import io.gossip.spring.boot.GossipAutoConfiguration;
import io.gossip.spring.boot.GossipProperties;
import io.gossip.spring.boot.internal.SpringTests;
import io.gossip.spring.boot.loadbalancer.internal.ConnectionTests;
import io.gossip.spring.boot.loadbalancer.internal.Connectivity;
import io.gossip.spring.boot.loadbalancer.internal.RoutingConfiguration;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.cloud.client.ConditionalOnDiscoveryEnabled;
import org.springframework.cloud.loadbalancer.annotation.LoadBalancerClients;
import org.springframework.cloud.loadbalancer.cache.LoadBalancerCacheManager;
import org.springframework.cloud.loadbalancer.config.LoadBalancerAutoConfiguration;
import org.springframework.cloud.loadbalancer.config.LoadBalancerZoneConfig;
import org.springframework.cloud.loadbalancer.support.LoadBalancerClientFactory;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.core.env.Environment;

/**
 * Provides Spring Cloud LoadBalancer with instances and the zone of this node. Works without the discovery clients,
 * because the application may have disabled one or both.
 *
 * <p>If both are set, the load balancer uses {@code spring.cloud.loadbalancer.zone} instead of {@code gossip.zone}.
 */
@AutoConfiguration(after = GossipAutoConfiguration.class, before = LoadBalancerAutoConfiguration.class)
@ConditionalOnClass(LoadBalancerClientFactory.class)
@ConditionalOnDiscoveryEnabled
@ConditionalOnBean(GossipNode.class)
@ConditionalOnBooleanProperty(name = "spring.cloud.loadbalancer.enabled", matchIfMissing = true)
@LoadBalancerClients(defaultConfiguration = GossipLoadBalancerClientConfiguration.class)
@Import({RoutingConfiguration.class, FailoverHeaders.class})
public final class GossipLoadBalancerAutoConfiguration {

    @Bean
    @ConditionalOnMissingBean
    LoadBalancerZoneConfig zoneConfig(GossipNode node, Environment environment) {
        String ownZone =
                environment.getProperty("spring.cloud.loadbalancer.zone", "").strip();
        return new LoadBalancerZoneConfig(
                !ownZone.isEmpty() ? ownZone : node.serf().self().tags().get("zone"));
    }

    @Bean
    Connectivity gossipConnectivity(Serf serf, GossipProperties properties, BeanFactory beans) {
        return new Connectivity(
                properties.loadbalancer().learnFromCalls(),
                serf.processWatch(),
                new ConnectionTests(SpringTests.isTest(beans))::test,
                System::nanoTime);
    }

    /** Only if Spring's cache abstraction is on the class path; the load balancer does not require it. */
    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(LoadBalancerCacheManager.class)
    static class CacheEviction {

        @Bean
        LoadBalancerCacheEviction gossipLoadBalancerCacheEviction(BeanFactory beanFactory) {
            return new LoadBalancerCacheEviction(beanFactory);
        }
    }
}
