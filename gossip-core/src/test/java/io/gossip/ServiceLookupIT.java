package io.gossip;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.awaitility.Awaitility.await;

import io.gossip.discovery.ServiceInstance;
import io.gossip.interop.Loopback;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Asks real nodes for their services without becoming a member. */
class ServiceLookupIT {

    private static final String KEY = "MDEyMzQ1Njc4OWFiY2RlZg==";

    private final List<GossipNode> open = new ArrayList<>();

    @AfterEach
    void closeAll() {
        open.forEach(GossipNode::shutdown);
    }

    @Test
    void findsAServiceThatAnotherMemberOffers() {
        GossipNode seed = start(client());
        start(client().name("config-1")
                .tag("service", "config")
                .tag("port", "8888")
                .seeds(address(seed)));
        await().until(() -> seed.serf().members().size() == 2);

        assertThat(client().seeds(address(seed)).lookup("CONFIG").instances("config"))
                .containsExactly(
                        new ServiceInstance("config-1", "config", "127.0.0.1", 8888, false, Map.of(), "config-1"));
        assertThat(client().seeds(address(seed)).lookup("billing").services()).containsExactly("config");
        assertThat(seed.serf().members()).hasSize(2);
        assertThat(seed.serf().rejectedInputs()).isZero();
    }

    @Test
    void needsTheKeyAndTheLabelOfTheCluster() {
        GossipNode seed = start(client().encryptionKey(KEY)
                .label("blue")
                .tag("service", "config")
                .tag("port", "1"));

        assertThat(client().encryptionKey(KEY)
                        .label("blue")
                        .seeds(address(seed))
                        .lookup("config")
                        .services())
                .containsExactly("config");
        assertThatExceptionOfType(UncheckedIOException.class)
                .isThrownBy(() -> client().label("blue").seeds(address(seed)).lookup("config"))
                .withMessageContaining("no seed answers: " + address(seed) + ": ");
        assertThatExceptionOfType(UncheckedIOException.class)
                .isThrownBy(
                        () -> client().encryptionKey(KEY).seeds(address(seed)).lookup("config"));
    }

    @Test
    void saysThatNoSeedAnswers() {
        String unreachable = "127.0.0.1:" + Loopback.freePort();

        assertThatExceptionOfType(UncheckedIOException.class)
                .isThrownBy(() -> client().seeds(unreachable).lookup("config"))
                .withMessageContaining("no seed answers: " + unreachable + ": ");
    }

    private GossipNode start(GossipBuilder builder) {
        GossipNode node = builder.start();
        open.add(node);
        return node;
    }

    private static GossipBuilder client() {
        return Gossip.builder().bind("127.0.0.1", 0).profile(Profile.LOCAL);
    }

    private static String address(GossipNode node) {
        return node.advertisedAddress().toString();
    }
}
