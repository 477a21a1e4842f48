package io.gossip.spring.boot.actuate;

import io.gossip.memberlist.MemberlistMetrics;
import io.gossip.micrometer.MemberGauges;
import io.gossip.micrometer.MicrometerMetrics;
import io.gossip.serf.Serf;
import io.gossip.spring.boot.GossipAutoConfiguration;
import io.gossip.spring.boot.GossipBuilderCustomizer;
import io.gossip.spring.boot.GossipProperties;
import io.gossip.spring.boot.internal.source.EmergencyFile;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.binder.MeterBinder;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.micrometer.metrics.autoconfigure.CompositeMeterRegistryAutoConfiguration;
import org.springframework.boot.micrometer.metrics.autoconfigure.MetricsAutoConfiguration;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Fallback;
import org.springframework.context.annotation.Lazy;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;

/** Registers the node's meters. {@code management.metrics.enable.gossip=false} disables them, as for all meters. */
@AutoConfiguration(
        after = {
            GossipAutoConfiguration.class,
            MetricsAutoConfiguration.class,
            CompositeMeterRegistryAutoConfiguration.class
        })
@ConditionalOnClass(MeterRegistry.class)
@ConditionalOnBean({Serf.class, MeterRegistry.class})
public final class GossipMetricsAutoConfiguration {

    @Bean
    NodeMeters gossipNodeMeters(ApplicationContext context) {
        return new NodeMeters(context);
    }

    // Lazy: a GossipNode bean of the application may not use this bean, and its meters would stay at 0.
    @Bean
    @Lazy
    @ConditionalOnMissingBean
    MemberlistMetrics gossipMetrics(NodeMeters meters, MeterRegistry registry) {
        return meters.holdBack(new MicrometerMetrics(registry, Tags.empty()));
    }

    /** Metrics of the application may record meters as well. */
    @Bean
    @Order(Ordered.HIGHEST_PRECEDENCE)
    GossipBuilderCustomizer gossipMetricsRelay(NodeMeters meters, ObjectProvider<MemberlistMetrics> metrics) {
        return builder -> metrics.ifAvailable(target -> builder.metrics(meters.holdBack(target)));
    }

    @Bean
    @Fallback
    MeterBinder gossipEmergencyGauge(EmergencyFile emergency) {
        return registry -> {
            if (emergency.isConfigured()) {
                Gauge.builder("gossip.emergency.file", emergency, file -> file.status() == null ? 0 : 1)
                        .description("Whether the emergency file exists")
                        .register(registry);
            }
        };
    }

    @Bean
    @ConditionalOnMissingBean
    MemberGauges gossipMemberGauges(Serf serf, MeterRegistry registry, GossipProperties properties) {
        Integer expected = properties.expectedMembers();
        return new MemberGauges(serf, registry, Tags.empty(), expected == null ? 0 : expected);
    }
}
