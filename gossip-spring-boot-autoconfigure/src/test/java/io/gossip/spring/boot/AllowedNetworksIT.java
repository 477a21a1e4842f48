package io.gossip.spring.boot;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.Gossip;
import io.gossip.GossipNode;
import io.gossip.serf.Member;
import io.gossip.serf.Serf;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;

class AllowedNetworksIT {

    @Test
    void aNodeWithAnAddressElsewhereDoesNotBecomeAMember() {
        GossipNode inside = Gossip.builder().name("inside").bind("127.0.0.1", 0).start();
        GossipNode outside = Gossip.builder()
                .name("outside")
                .bind("127.0.0.1", 0)
                .advertise("127.0.0.2", 0)
                .start();
        try {
            new ApplicationContextRunner()
                    .withConfiguration(AutoConfigurations.of(GossipAutoConfiguration.class))
                    .withPropertyValues(
                            "gossip.node-name=self",
                            "gossip.bind-port=0",
                            "gossip.seeds=",
                            "gossip.leave-timeout=0",
                            "gossip.allowed-networks=fd00::/8, 127.0.0.0/31")
                    .run(context -> {
                        Serf serf = context.getBean(Serf.class);
                        List<String> both = List.of(
                                inside.advertisedAddress().toString(),
                                "127.0.0.1:" + outside.localAddress().getPort());

                        assertThat(serf.join(both).join().contacted()).isEqualTo(2);
                        assertThat(serf.members()).extracting(Member::name).containsExactly("inside", "self");
                    });
        } finally {
            inside.shutdown();
            outside.shutdown();
        }
    }
}
