package io.gossip;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.gossip.memberlist.CompositeDelegate;
import io.gossip.testing.ThisMachine;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Nodes on IPv4, on IPv6 and on both, in one cluster. */
class DualStackIT {

    private final List<GossipMemberlist> nodes = new ArrayList<>();

    @AfterEach
    void closeAll() {
        nodes.forEach(GossipMemberlist::close);
    }

    /** Both wildcard addresses listen on IPv4 and IPv6, for packets and for streams. The node announces only one address. */
    @ParameterizedTest
    @CsvSource({"0.0.0.0, 127.0.0.1", "0.0.0.0, ::1", "'::', 127.0.0.1", "'::', ::1"})
    void oneNodeServesBothKindsOfNodes(String wildcard, String announced) throws Exception {
        ThisMachine.assumeAddress("::1");
        GossipMemberlist both = start(wildcard, announced);
        int port = both.localAddress().getPort();
        for (String only : new String[] {"127.0.0.1", "::1"}) {
            GossipMemberlist other = start(only, only);
            String seed = only.contains(":") ? "[" + only + "]:" + port : only + ":" + port;
            assertThat(other.memberlist()
                            .join(List.of(seed))
                            .get(10, TimeUnit.SECONDS)
                            .failures())
                    .as("stream from %s", only)
                    .isEmpty();
            assertThat(both.memberlist()
                            .ping("node-" + only, other.advertisedAddress())
                            .get(10, TimeUnit.SECONDS))
                    .as("packet to and from %s", only)
                    .isPositive();
        }
        await().atMost(Duration.ofSeconds(10))
                .until(() -> both.memberlist().members().size() == 3);
        assertThat(both.advertisedAddress().socketAddress().getAddress().getHostAddress())
                .isEqualTo(announced.equals("::1") ? "0:0:0:0:0:0:0:1" : announced);
    }

    private GossipMemberlist start(String address, String announced) {
        GossipMemberlist node = Gossip.builder()
                .name("node-" + address)
                .bind(address, 0)
                .advertise(announced, 0)
                .startMemberlist(CompositeDelegate.none());
        nodes.add(node);
        return node;
    }
}
