package io.gossip.spring.boot;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.Gossip;
import io.gossip.GossipNode;
import io.gossip.runtime.ConfigurationException;
import io.gossip.serf.Serf;
import io.gossip.testing.FreePorts;
import org.junit.jupiter.api.Test;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;

class FailFastIT {

    private final ApplicationContextRunner runner = new ApplicationContextRunner()
            .withConfiguration(AutoConfigurations.of(GossipAutoConfiguration.class))
            .withPropertyValues("gossip.bind-port=0", "gossip.fail-fast=true");

    @Test
    void theStartFailsWithTheReasonIfNoSeedAnswers() {
        String seed = "127.0.0.1:" + FreePorts.first();

        runner.withPropertyValues("gossip.seeds=" + seed)
                .run(context -> assertThat(context)
                        .getFailure()
                        .rootCause()
                        .isInstanceOf(ConfigurationException.class)
                        .hasMessageContainingAll("gossip.seeds", "gossip.fail-fast", "no seed answers: " + seed));
    }

    @Test
    void theApplicationStartsAsAMemberIfOneSeedAnswers() {
        try (GossipNode seed = Gossip.builder().bind("127.0.0.1", 0).start()) {
            runner.withPropertyValues("gossip.seeds=127.0.0.1:" + FreePorts.first() + "," + seed.advertisedAddress())
                    .run(context ->
                            assertThat(context.getBean(Serf.class).members()).hasSize(2));
        }
    }

    @Test
    void aNodeThatIsNotConnectedStarts() {
        runner.withBean(GossipBuilderCustomizer.class, () -> builder -> builder.connected(false))
                .run(context -> assertThat(context).hasNotFailed());
    }
}
