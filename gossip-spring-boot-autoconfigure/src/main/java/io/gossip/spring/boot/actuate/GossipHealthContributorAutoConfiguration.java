package io.gossip.spring.boot.actuate;

import io.gossip.GossipNode;
import io.gossip.spring.boot.GossipAutoConfiguration;
import io.gossip.spring.boot.internal.export.RemoteLists;
import io.gossip.spring.boot.internal.node.NodeSupervisor;
import io.gossip.spring.boot.internal.source.EmergencyFile;
import java.util.Optional;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.health.autoconfigure.contributor.ConditionalOnEnabledHealthIndicator;
import org.springframework.boot.health.contributor.HealthContributor;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Fallback;
import org.springframework.core.env.Environment;

/** The health indicator {@code gossip}. */
@AutoConfiguration(after = GossipAutoConfiguration.class)
@ConditionalOnClass({HealthContributor.class, ConditionalOnEnabledHealthIndicator.class})
@ConditionalOnBean(GossipNode.class)
@ConditionalOnEnabledHealthIndicator("gossip")
public final class GossipHealthContributorAutoConfiguration {

    @Bean
    @Fallback
    @ConditionalOnMissingBean(name = {"gossipHealthIndicator", "gossipHealthContributor"})
    HealthContributor gossipHealthContributor(
            GossipNode node,
            Environment environment,
            EmergencyFile emergency,
            NodeSupervisor supervisor,
            RemoteLists remote) {
        boolean downWhenIsolated =
                environment.getProperty("management.health.gossip.down-when-isolated", Boolean.class, false);
        return new GossipHealthIndicator(node, downWhenIsolated, health -> {
            Optional.ofNullable(emergency.status()).ifPresent(status -> health.withDetail("emergencyFile", status));
            Optional.ofNullable(remote.trouble()).ifPresent(why -> health.withDetail("remote", why));
            Optional.ofNullable(supervisor.trouble())
                    .ifPresent(why -> health.down().withDetail("error", why));
        });
    }
}
