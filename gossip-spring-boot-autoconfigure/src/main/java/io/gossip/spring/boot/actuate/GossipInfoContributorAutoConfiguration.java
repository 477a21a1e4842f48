package io.gossip.spring.boot.actuate;

import io.gossip.GossipNode;
import io.gossip.serf.Serf;
import io.gossip.spring.boot.GossipAutoConfiguration;
import org.springframework.boot.actuate.autoconfigure.info.ConditionalOnEnabledInfoContributor;
import org.springframework.boot.actuate.autoconfigure.info.InfoContributorFallback;
import org.springframework.boot.actuate.info.InfoContributor;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Fallback;

/** The part {@code gossip} of the actuator endpoint {@code info}, which is off by default, like Spring Boot's own optional parts. */
@AutoConfiguration(after = GossipAutoConfiguration.class)
@ConditionalOnClass({InfoContributor.class, ConditionalOnEnabledInfoContributor.class})
@ConditionalOnBean(GossipNode.class)
@ConditionalOnEnabledInfoContributor(value = "gossip", fallback = InfoContributorFallback.DISABLE)
public final class GossipInfoContributorAutoConfiguration {

    @Bean
    @Fallback
    InfoContributor gossipInfoContributor(Serf serf) {
        return new GossipInfoContributor(serf);
    }
}
