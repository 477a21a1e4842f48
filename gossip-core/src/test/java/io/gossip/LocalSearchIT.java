package io.gossip;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.gossip.interop.Loopback;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Nodes that find others on their machine. Each test has its own label, so its nodes find only each other. */
class LocalSearchIT {

    private static final Duration SOON = Duration.ofSeconds(60);

    private final String label = UUID.randomUUID().toString();
    private final List<GossipNode> nodes = new ArrayList<>();

    @AfterEach
    void closeAll() {
        nodes.forEach(GossipNode::shutdown);
    }

    @Test
    void findEachOtherWhateverTheirPorts() {
        int port = Loopback.freePort();
        for (int i = 0; i < 12; i++) {
            start("n" + i, searching().bind("127.0.0.1", port).portFallback(65_535));
        }
        start("anywhere", searching());
        await().atMost(SOON)
                .until(() ->
                        nodes.stream().allMatch(node -> node.serf().members().size() == nodes.size()));
    }

    @Test
    void leaveNodesAloneThatAreAloneOnPurposeOrHaveTheirClusterElsewhere() {
        GossipNode elsewhere = start("elsewhere", withSeedElsewhere());
        GossipNode alone = start("alone", local());
        GossipNode otherLabel = start("other", searching().label("x" + label));
        GossipNode first = start("first", searching());
        GossipNode second = start("second", searching());
        await().atMost(SOON).until(() -> first.serf().members().size() == 2);
        // Two more searches, after a quarter and half a second.
        await().during(Duration.ofSeconds(2))
                .atMost(SOON)
                .until(() -> first.serf().members().size() == 2);
        assertThat(second.serf().members()).hasSize(2);
        assertThat(List.of(elsewhere, alone, otherLabel))
                .allSatisfy(node -> assertThat(node.serf().members()).hasSize(1));
    }

    @Test
    void leaveTheUsualPortToANodeWhoseClusterIsElsewhere() {
        int port = Loopback.freePort();
        GossipNode elsewhere = start("elsewhere", withSeedElsewhere().bind("127.0.0.1", port));
        GossipNode second = start("second", searching().bind("127.0.0.1", port).portFallback(9));
        assertThat(second.localAddress().getPort()).isGreaterThan(port);
        await().during(Duration.ofSeconds(2))
                .atMost(SOON)
                .until(() -> elsewhere.serf().members().size() == 1);
    }

    @Test
    void findANodeOnAUsualPortThatDoesNotLook() {
        int port = Loopback.freePort();
        GossipNode released = start("released", Gossip.builder().label(label).bind("127.0.0.1", port));
        start("new", searching().bind("127.0.0.1", port).portFallback(9));
        await().atMost(SOON).until(() -> released.serf().members().size() == 2);
    }

    @Test
    void canBeAskedWithoutBeingJoined() {
        GossipNode billing =
                start("billing", searching().tag("service", "billing").tag("port", "80"));
        assertThat(searching().lookup("BILLING").instances("billing")).hasSize(1);
        assertThat(billing.serf().members()).hasSize(1);
    }

    private GossipBuilder local() {
        return Gossip.builder().label(label).bind("127.0.0.1", 0);
    }

    /** The name has no address, so that no connection leaves this machine. */
    private GossipBuilder withSeedElsewhere() {
        return local().seeds("seed.example.org").resolver((host, port) -> {
            throw new UnknownHostException(host);
        });
    }

    private GossipBuilder searching() {
        return local().joinLocalNodes(true);
    }

    private GossipNode start(String name, GossipBuilder builder) {
        GossipNode node = builder.name(name).start();
        nodes.add(node);
        return node;
    }
}
