package io.gossip.spring.boot.discovery;

import io.gossip.GossipNode;
import io.gossip.discovery.ServiceCatalog;
import io.gossip.serf.Serf;
import io.gossip.spring.boot.GossipAutoConfiguration;
import io.gossip.spring.boot.internal.migration.MigrationProperties;
import io.gossip.spring.boot.internal.migration.OriginalInstances;
import io.gossip.spring.boot.internal.source.InstanceSources;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.cloud.client.ConditionalOnDiscoveryEnabled;
import org.springframework.cloud.client.discovery.event.HeartbeatEvent;
import org.springframework.cloud.client.serviceregistry.AutoServiceRegistration;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.core.env.Environment;

/**
 * The beans that blocking and reactive discovery clients share, and the events that Spring Cloud expects of discovery.
 */
@AutoConfiguration(after = GossipAutoConfiguration.class)
@ConditionalOnClass(HeartbeatEvent.class)
@ConditionalOnDiscoveryEnabled
@ConditionalOnBean(GossipNode.class)
@EnableConfigurationProperties(MigrationProperties.class)
@Import(MissingLoadBalancer.class)
public final class GossipDiscoveryEventsAutoConfiguration {

    @Bean
    @ConditionalOnMissingBean
    CatalogView gossipCatalogView(InstanceSources sources) {
        return new CatalogView(sources);
    }

    @Bean
    OriginalInstances gossipOriginalInstances() {
        return GossipServiceInstance::originalOf;
    }

    @Bean
    ServiceIdSpelling gossipServiceIdSpelling(MigrationProperties properties, ListableBeanFactory beans) {
        return ServiceIdSpelling.of(properties, beans);
    }

    @Bean
    SmartInitializingSingleton gossipServiceIdWarning(
            MigrationProperties properties, ListableBeanFactory beans, Environment environment) {
        return () -> ServiceIdSpelling.warnIfRoutesChange(properties, beans, environment);
    }

    @Bean
    CatalogHeartbeat gossipCatalogHeartbeat(
            ServiceCatalog catalog, InstanceSources sources, Serf serf, ConfigurableApplicationContext context) {
        return new CatalogHeartbeat(catalog, sources, serf::onMembersChanged, context);
    }

    @Bean
    ClientOnlyAnnouncement gossipClientOnlyAnnouncement(
            ObjectProvider<AutoServiceRegistration> registrations,
            GossipNode node,
            ApplicationEventPublisher publisher) {
        return new ClientOnlyAnnouncement(registrations, node, publisher);
    }
}
