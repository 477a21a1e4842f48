package io.gossip.applications.eureka;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.springframework.boot.SpringApplication;

/** Agents beside two Eureka servers that replicate to each other, with each peer's own URL as the guide demands. */
class EurekaPeersIT {

    private static final int INSTANCES = 16;
    private static final int ROUNDS = 4;

    private final Programs programs = new Programs();
    private final List<Endpoint> peers = List.of(endpoint(), endpoint());
    private final List<Endpoint> agents = List.of(endpoint(), endpoint());
    private final List<Endpoint> all =
            Stream.concat(peers.stream(), agents.stream()).toList();

    /** Runs a peer. Each needs its own process, because Eureka keeps its server in a static field. */
    public static void main(String[] arguments) {
        SpringApplication.run(Applications.EurekaServer.class, arguments);
    }

    @AfterEach
    void closeAll() {
        programs.close();
    }

    @Test
    void anOverrideReachesBothPeersAndBothAgentsAndIsNotUndone() throws IOException {
        startAll();
        for (int i = 0; i < INSTANCES; i++) {
            assertThat(agents.get(i % 2).register(Endpoint.instance("STOCK").put("instanceId", "i" + i)))
                    .isEqualTo(204);
        }
        awaitLasting("UP");
        Random random = new Random(1);
        for (int round = 0; round < ROUNDS; round++) {
            String status = round % 2 == 0 ? "OUT_OF_SERVICE" : "UP";
            for (int i = 0; i < INSTANCES; i++) {
                Endpoint at = all.get(random.nextInt(all.size()));
                assertThat(at.status(round % 2 == 0 ? "PUT" : "DELETE", "apps/STOCK/i" + i + "/status?value=" + status))
                        .isEqualTo(200);
            }
            awaitLasting(status);
        }
    }

    /** Waits until all list the status for longer than the agents' fetches are apart. No agent may take it back. */
    private void awaitLasting(String status) {
        Set<String> arrived = new HashSet<>();
        Set<String> undone = new HashSet<>();
        await().atMost(Duration.ofMinutes(2))
                .during(Duration.ofSeconds(11))
                .pollInterval(Duration.ofMillis(500))
                .untilAsserted(() -> {
                    Set<String> now = new HashSet<>();
                    all.forEach(at -> at.all(false).instances().forEach((id, fields) -> {
                        if (status.equals(fields.get("status"))) {
                            now.add(at.url() + id);
                        }
                    }));
                    arrived.stream().filter(any -> !now.contains(any)).forEach(undone::add);
                    arrived.addAll(now);
                    assertThat(now).hasSize(all.size() * INSTANCES);
                });
        assertThat(undone).as("took back %s", status).isEmpty();
    }

    private void startAll() throws IOException {
        for (int i = 0; i < 2; i++) {
            programs.start(
                    "peer-" + i,
                    Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                    "-XX:TieredStopAtLevel=1",
                    "-XX:+UseSerialGC",
                    "-cp",
                    System.getProperty("java.class.path"),
                    EurekaPeersIT.class.getName(),
                    "--gossip.enabled=false",
                    "--server.address=127.0.0.1",
                    "--server.port=" + port(peers.get(i)),
                    "--eureka.instance.hostname=localhost", // a URL with this host would not count as a peer
                    "--eureka.client.service-url.defaultZone="
                            + peers.get(1 - i).url(),
                    "--eureka.client.register-with-eureka=false",
                    "--eureka.client.fetch-registry=false",
                    "--eureka.server.peer-node-read-timeout-ms=30000", // after a timeout, a peer repeats old changes
                    // A list that is being built misses the changes of that moment until it expires.
                    "--eureka.server.response-cache-auto-expiration-in-seconds=3",
                    "--eureka.server.response-cache-update-interval-ms=3000");
        }
        await().atMost(Duration.ofMinutes(5)).until(() -> peers.stream().allMatch(Endpoint::answers));
        List<Integer> ports = List.of(programs.freePort(), programs.freePort());
        for (int i = 0; i < 2; i++) {
            programs.jar(
                    "agent-of-peers-" + i,
                    "target/gossip-agent.jar",
                    List.of(
                            "gossip.bind-port=" + ports.get(i),
                            "gossip.seeds=127.0.0.1:" + ports.get(1 - i),
                            "gossip.registration.enabled=false",
                            "server.port=0",
                            "gossip.agent.eureka.enabled=true",
                            "gossip.agent.eureka.address=127.0.0.1",
                            "gossip.agent.eureka.port=" + port(agents.get(i)),
                            "gossip.agent.eureka.warm-up=0s",
                            "gossip.agent.eureka.servers=" + peers.get(0).url() + ","
                                    + peers.get(1).url()));
        }
        await().atMost(Duration.ofMinutes(5)).until(() -> agents.stream().allMatch(Endpoint::answers));
    }

    private Endpoint endpoint() {
        return new Endpoint("http://127.0.0.1:" + programs.freePort() + "/eureka/");
    }

    private static int port(Endpoint endpoint) {
        return URI.create(endpoint.url()).getPort();
    }
}
