package io.gossip.spring.boot.bus;

import io.gossip.CertifiedNames;
import io.gossip.GossipNode;
import io.gossip.serf.Serf;
import io.gossip.spring.boot.GossipAutoConfiguration;
import io.gossip.spring.boot.GossipProperties;
import io.gossip.spring.boot.internal.SpringTests;
import io.gossip.spring.boot.internal.node.NodeSupervisor;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.boot.LazyInitializationExcludeFilter;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.cloud.bus.BusBridge;
import org.springframework.cloud.bus.BusConsumer;
import org.springframework.cloud.bus.BusProperties;
import org.springframework.cloud.bus.BusStreamAutoConfiguration;
import org.springframework.cloud.bus.ConditionalOnBusEnabled;
import org.springframework.cloud.bus.endpoint.AbstractBusEndpoint;
import org.springframework.cloud.bus.event.EnvironmentChangeListener;
import org.springframework.cloud.bus.event.ShutdownListener;
import org.springframework.context.annotation.Bean;
import org.springframework.messaging.converter.MessageConverter;
import tools.jackson.databind.json.JsonMapper;

/** Sends the events of Spring Cloud Bus through the cluster, unless Spring Cloud Stream sends them through a broker. */
@AutoConfiguration(after = {GossipAutoConfiguration.class, BusStreamAutoConfiguration.class})
@ConditionalOnClass({BusBridge.class, JsonMapper.class})
@ConditionalOnBusEnabled
@ConditionalOnBean(GossipNode.class)
public final class GossipBusAutoConfiguration {

    @Bean
    @ConditionalOnMissingBean(BusBridge.class)
    GossipBusBridge gossipBusBridge(
            GossipNode node,
            Serf serf,
            BusProperties properties,
            ObjectProvider<JsonMapper> mapper,
            @Qualifier("busJsonConverter") MessageConverter converter,
            BusConsumer consumer,
            GossipProperties gossip,
            NodeSupervisor supervisor,
            ListableBeanFactory beans) {
        if (gossip.ssl().names() == CertifiedNames.VERIFIED) {
            warnOfListener(
                    beans,
                    EnvironmentChangeListener.class,
                    "env",
                    "change the properties of this application, and so take its calls to any service");
            warnOfListener(beans, ShutdownListener.class, "shutdown", "stop this application");
        }
        // The node of a test has no sockets unless the test asks for them, so only its virtual members can reach it.
        boolean test = SpringTests.isTest(beans);
        return new GossipBusBridge(
                serf,
                properties.getDestination(),
                new BusJson(mapper.getIfAvailable(JsonMapper::shared), converter),
                consumer,
                () -> serf.encrypted() || (test && !node.isConnected()),
                supervisor::isStopped);
    }

    /** Verified names promise protection from a compromised member, but an event has no proven sender. */
    private static void warnOfListener(ListableBeanFactory beans, Class<?> listener, String name, String effect) {
        if (beans.getBeanNamesForType(listener, true, false).length > 0) {
            LoggerFactory.getLogger(GossipBusAutoConfiguration.class)
                    .warn(
                            "Although names are verified, any member can {} through Spring Cloud Bus."
                                    + " Set spring.cloud.bus.{}.enabled=false to prevent that",
                            effect,
                            name);
        }
    }

    /**
     * The bridge must know when the application started. The endpoints must get the same bus id as the rest of the bus, or their events
     * are not sent; a refresh can change that id.
     */
    @Bean
    @ConditionalOnBean(GossipBusBridge.class)
    static LazyInitializationExcludeFilter gossipBusLazyInitializationExcludeFilter() {
        return LazyInitializationExcludeFilter.forBeanTypes(GossipBusBridge.class, AbstractBusEndpoint.class);
    }
}
