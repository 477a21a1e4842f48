package io.gossip.spring.boot.loadbalancer.internal;

import io.gossip.GossipNode;
import io.gossip.spring.boot.GossipProperties;
import io.gossip.spring.boot.discovery.CatalogView;
import io.gossip.spring.boot.internal.source.EmergencyFile;
import io.micrometer.core.instrument.binder.MeterBinder;
import java.util.Map;
import java.util.concurrent.ThreadLocalRandom;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Fallback;

/** The beans that the load balancer and gRPC share. An application may have either without the other. */
@Configuration(proxyBeanMethods = false)
public final class RoutingConfiguration {

    @Bean
    BalancedServices gossipBalancedServices(
            GossipProperties properties,
            GossipNode node,
            EmergencyFile emergency,
            ObjectProvider<CatalogView> members) {
        CallersByZone callersByZone = new CallersByZone(node.catalog(), node.serf()::self);
        return new BalancedServices(
                properties.loadbalancer(),
                members.getIfAvailable(() -> new CatalogView(node.catalog()))::instances,
                // The catalog is not to be trusted in an emergency.
                () -> emergency.lists().isEmpty() ? callersByZone.get() : Map.of(),
                System::nanoTime,
                () -> ThreadLocalRandom.current().nextDouble());
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(MeterBinder.class)
    static class Meters {

        @Bean
        @Fallback
        MeterBinder gossipLoadBalancerMeters(BalancedServices services) {
            return new LoadBalancerMeters(services);
        }
    }
}
