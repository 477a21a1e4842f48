package io.gossip.spring.boot.loadbalancer.internal;

import io.gossip.GossipNode;
import io.gossip.spring.boot.GossipProperties;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.binder.MeterBinder;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** The beans about zones and fallbacks that the load balancer and gRPC share. An application may have either without the other. */
@Configuration(proxyBeanMethods = false)
public final class RoutingConfiguration {

    @Bean
    ZonesByService gossipZonesByService(GossipProperties properties, GossipNode node) {
        return new ZonesByService(properties.loadbalancer(), new FellowInstances(node.catalog(), node.serf()::self));
    }

    @Bean
    Failovers gossipFailovers(GossipProperties properties) {
        return new Failovers(properties.loadbalancer());
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(MeterBinder.class)
    static class RoutingMeters {

        @Bean
        MeterBinder gossipFallbackMeter(Failovers all) {
            return registry -> all.forEach(
                    failover -> FunctionCounter.builder("gossip.loadbalancer.fallback", failover, Failover::calls)
                            .description("Calls that were sent to the fallback of a service")
                            .tags("target", failover.service(), "fallback", failover.fallback())
                            .register(registry));
        }

        @Bean
        MeterBinder gossipCrossZoneMeter(ZonesByService all) {
            return registry -> all.forEach(
                    zones -> FunctionCounter.builder("gossip.loadbalancer.crosszone", zones, Zones::crossZoneCalls)
                            .description("Calls that were sent to an instance in another zone")
                            .tags("target", zones.service())
                            .register(registry));
        }
    }
}
