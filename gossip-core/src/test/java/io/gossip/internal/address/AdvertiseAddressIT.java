package io.gossip.internal.address;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.entry;
import static org.awaitility.Awaitility.await;

import io.gossip.testing.Hosts;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Which address a node announces on hosts with real networks, and how it follows them. */
@Tag("slow")
class AdvertiseAddressIT {

    private static final Duration SOON = Duration.ofSeconds(30);

    @Test
    void onACloudServerWithDockerItIsTheOneThatLeadsToTheSeeds() {
        try (Hosts hosts = Hosts.create("a", "b")) {
            String seeds = "seeds=203.0.113.1,203.0.113.2";
            hosts.address("a", "203.0.113.1");
            hosts.address("b", "203.0.113.2");
            for (String host : new String[] {"a", "b"}) {
                hosts.ip(host, "link add docker0 type bridge");
                hosts.ip(host, "addr add 172.17.0.1/16 dev docker0");
                hosts.ip(host, "link set docker0 up");
            }
            Hosts.Node a = hosts.node("a", seeds);
            Hosts.Node b = hosts.node("b", seeds);
            Map<String, String> both = Map.of("a", "ALIVE 203.0.113.1:7946", "b", "ALIVE 203.0.113.2:7946");
            await().atMost(SOON).untilAsserted(() -> {
                assertThat(a.members()).isEqualTo(both);
                assertThat(b.members()).isEqualTo(both);
            });
        }
    }

    /** A laptop: started without a network, then in one, then in another one. */
    @Test
    void itFollowsTheNetworkOfTheMachine() {
        try (Hosts hosts = Hosts.create("home", "laptop")) {
            hosts.address("home", "10.7.0.1");
            Hosts.Node home = hosts.node("home", "seeds=10.7.0.2");
            Hosts.Node laptop = hosts.node("laptop", "seeds=10.7.0.1,unknown.example");
            await().atMost(SOON)
                    .untilAsserted(() ->
                            assertThat(laptop.members()).containsExactly(entry("laptop", "ALIVE 127.0.0.1:7946")));
            hosts.address("laptop", "10.7.0.2");
            await().atMost(SOON)
                    .untilAsserted(() -> assertThat(home.members()).containsEntry("laptop", "ALIVE 10.7.0.2:7946"));
            hosts.ip("laptop", "addr flush dev eth0");
            hosts.address("laptop", "10.7.0.3");
            await().atMost(SOON).untilAsserted(() -> {
                assertThat(home.members()).containsEntry("laptop", "ALIVE 10.7.0.3:7946");
                assertThat(laptop.members()).containsEntry("home", "ALIVE 10.7.0.1:7946");
            });
        }
    }

    @Test
    void unreachableNodeLogsTheProblemAndTheRemedy() {
        try (Hosts hosts = Hosts.create("a", "container")) {
            hosts.address("a", "10.7.0.1");
            hosts.address("container", "10.7.0.2");
            Hosts.Node a = hosts.node("a", "seeds=10.7.0.1");
            Hosts.Node container = hosts.node("container", "seeds=10.7.0.1", "advertise=172.17.0.2");
            await().atMost(SOON)
                    .untilAsserted(() -> assertThat(container.lines())
                            .filteredOn(line -> line.contains("gossip.advertise-address"))
                            .singleElement()
                            .asString()
                            .contains("172.17.0.2:7946"));
            assertThat(container.members()).containsEntry("a", "ALIVE 10.7.0.1:7946");
            await().atMost(SOON)
                    .untilAsserted(() -> assertThat(a.members()).containsEntry("container", "FAILED 172.17.0.2:7946"));
        }
    }
}
