package io.gossip.spring.boot.app;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.gossip.Gossip;
import io.gossip.GossipNode;
import io.gossip.serf.MemberStatus;
import io.gossip.spring.boot.event.GossipUserEvent;
import io.gossip.testing.FreePorts;
import io.gossip.wire.Bytes;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.event.EventListener;

/** An application with a snapshot file is stopped, as in a rolling update, and started again without seeds. */
@Tag("slow")
class RestartedApplicationIT {

    private static final Duration SOON = Duration.ofSeconds(60);

    private final int gossipPort = FreePorts.first();

    @TempDir
    private Path folder;

    @Test
    void findsItsClusterAndGetsTheEventsThatItMissed() {
        try (GossipNode other = Gossip.builder()
                .name("other")
                .bind("127.0.0.1", 0)
                .label("restarted")
                .start()) {
            try (ConfigurableApplicationContext first =
                    start(other.advertisedAddress().toString())) {
                await().atMost(SOON).until(() -> isAlive(other));
                send(other, "old");
                await().atMost(SOON).until(() -> received(first).equals(List.of("old")));
            }
            assertThat(isAlive(other)).isFalse();
            send(other, "missed");

            try (ConfigurableApplicationContext second = start("")) {
                await().atMost(SOON).until(() -> isAlive(other));
                send(other, "new");
                await().atMost(SOON).until(() -> received(second).contains("new"));
                assertThat(received(second)).containsExactly("missed", "new");
            }
        }
    }

    private ConfigurableApplicationContext start(String seeds) {
        return TestApplication.start(
                Listening.class,
                TestApplication.arguments(
                        "inventory",
                        gossipPort,
                        "--gossip.node-name=application",
                        "--gossip.label=restarted",
                        "--gossip.seeds=" + seeds,
                        "--gossip.snapshot-file=" + folder + "/gossip-${server.port:8080}.snapshot"));
    }

    private static boolean isAlive(GossipNode other) {
        return other.serf().member("application").stream().anyMatch(member -> member.status() == MemberStatus.ALIVE);
    }

    private static void send(GossipNode node, String text) {
        node.serf()
                .sendEvent("event", Bytes.of(text.getBytes(StandardCharsets.UTF_8)))
                .join();
    }

    private static List<String> received(ConfigurableApplicationContext application) {
        return application.getBean(Listening.class).received;
    }

    /** Collects the events of the cluster. */
    @SpringBootConfiguration(proxyBeanMethods = false)
    @EnableAutoConfiguration
    static class Listening {

        private final List<String> received = new CopyOnWriteArrayList<>();

        @EventListener
        void received(GossipUserEvent event) {
            received.add(event.text());
        }
    }
}
