package io.gossip.agent.eureka;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gossip.Gossip;
import io.gossip.GossipNode;
import io.gossip.agent.internal.Offers;
import java.net.InetAddress;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.springframework.context.support.DefaultLifecycleProcessor;
import org.springframework.core.SpringProperties;

class EurekaPasswordTest {

    @Test
    void aTrainingRunNeedsNoPasswordButTheServerDoes() {
        EurekaProperties empty =
                new EurekaProperties(true, 0, InetAddress.getLoopbackAddress(), "", true, List.of(), Duration.ZERO);
        new DefaultLifecycleProcessor(); // loads the class before the property is set, so that this JVM does not exit
        try (GossipNode node = Gossip.builder().connected(false).start()) {
            assertThatThrownBy(() -> new EurekaServer(node, new Offers(node), empty))
                    .hasMessageContaining("password is empty");

            SpringProperties.setProperty(DefaultLifecycleProcessor.EXIT_PROPERTY_NAME, "onRefresh");
            EurekaServer server = new EurekaServer(node, new Offers(node), empty);

            assertThatThrownBy(server::start).hasMessageContaining("password is empty");
        } finally {
            SpringProperties.setProperty(DefaultLifecycleProcessor.EXIT_PROPERTY_NAME, null);
        }
    }
}
