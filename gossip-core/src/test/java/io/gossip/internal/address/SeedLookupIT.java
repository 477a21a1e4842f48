package io.gossip.internal.address;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.gossip.Gossip;
import io.gossip.GossipNode;
import io.gossip.testing.Hosts;
import io.gossip.transport.AddressLookup;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SeedLookupIT {

    private static final String SERVICE = "_gossip._tcp.shop.test";

    private final Map<String, String> hosts = new HashMap<>(Map.of("pod.test.", "127.0.0.2"));
    private DnsServer dns;
    private SeedLookup lookup;

    @BeforeEach
    void startTheServer() throws IOException {
        dns = new DnsServer(0);
        lookup = new SeedLookup(dns.url(), (host, port) -> {
            if (!hosts.containsKey(host)) {
                throw new UnknownHostException(host + " is unknown");
            }
            return AddressLookup.byName(hosts.get(host), port);
        });
    }

    @AfterEach
    void closeTheServer() {
        dns.close();
    }

    @Test
    void theRecordsDetermineHostsAndPorts() throws Exception {
        dns.srv(SERVICE, "pod.test", 7001, 7002);

        assertThat(lookup.find(SERVICE, 7946)).containsExactlyInAnyOrder(pod(7001), pod(7002));
        assertThat(lookup.find(SERVICE + ".", 7946)).hasSize(2);
    }

    @Test
    void otherNamesAndThoseWithoutRecordsAreHostNames() throws Exception {
        dns.srv("_shop.test", "pod.test", 7001);
        hosts.put("_shop.test", "127.0.0.2");
        hosts.put(SERVICE, "127.0.0.2");

        assertThat(lookup.find("_shop.test", 7946)).containsExactly(pod(7946));
        assertThat(lookup.find(SERVICE, 7946)).containsExactly(pod(7946));
    }

    @Test
    void saysWhatIsMissing() {
        assertThatThrownBy(() -> lookup.find(SERVICE, 7946)).hasMessage("no SRV records for " + SERVICE);
        dns.srv(SERVICE, "", 7001);
        assertThatThrownBy(() -> lookup.find(SERVICE, 7946)).hasMessage("no SRV records for " + SERVICE);
        dns.srv(SERVICE, "gone.test", 7001);
        assertThatThrownBy(() -> lookup.find(SERVICE, 7946))
                .hasMessage("no host in the SRV records of " + SERVICE + " has an address: gone.test. is unknown");
    }

    @Test
    void eachAttemptDrawsFromAllRecords() throws Exception {
        dns.srv(
                SERVICE,
                "p",
                IntStream.rangeClosed(1, SeedLookup.MAX_TARGETS + 8).toArray());
        hosts.put("p.", "127.0.0.2");
        Set<InetSocketAddress> drawn = new HashSet<>();
        for (int attempt = 0; attempt < 30; attempt++) {
            List<InetSocketAddress> nodes = lookup.find(SERVICE, 7946);
            assertThat(nodes).hasSize(SeedLookup.MAX_TARGETS);
            drawn.addAll(nodes);
        }
        assertThat(drawn).hasSize(SeedLookup.MAX_TARGETS + 8);
    }

    /** On a host of its own, whose DNS server is that of the program below. */
    @Test
    void aNodeWithDefaultSettingsJoinsThroughRecordsThatAppearLater(@TempDir Path folder) throws Exception {
        Path resolver = Files.writeString(folder.resolve("resolv.conf"), "nameserver 127.0.0.1\n");
        try (Hosts machine = Hosts.create("a")) {
            Process process = machine.command(
                            "a",
                            List.of(
                                    "unshare",
                                    "--mount",
                                    "sh",
                                    "-c",
                                    "mount --bind \"$0\" /etc/resolv.conf && exec \"$@\"",
                                    resolver.toString(),
                                    Path.of(System.getProperty("java.home"), "bin", "java")
                                            .toString(),
                                    "-XX:TieredStopAtLevel=1",
                                    "-cp",
                                    System.getProperty(
                                            "surefire.test.class.path", System.getProperty("java.class.path")),
                                    TwoNodes.class.getName()))
                    .redirectErrorStream(true)
                    .start();
            String output = new String(process.getInputStream().readAllBytes(), UTF_8);
            assertThat(process.waitFor()).as(output).isZero();
        }
    }

    private static InetSocketAddress pod(int port) {
        return new InetSocketAddress("127.0.0.2", port);
    }

    /** Fails unless the nodes meet. */
    static final class TwoNodes {

        private TwoNodes() {}

        public static void main(String[] args) throws IOException {
            try (DnsServer dns = new DnsServer(53)) {
                GossipNode first = Gossip.builder().bind("127.0.0.2", 7001).start();
                GossipNode second = Gossip.builder().seeds(SERVICE).start();
                assertThat(second.firstJoin(Duration.ofSeconds(20)).join().orElseThrow())
                        .contains("no SRV records");
                dns.a("pod.test", "127.0.0.2");
                dns.srv(SERVICE, "pod.test", 7001);
                await().atMost(Duration.ofSeconds(30))
                        .until(() -> first.serf().members().size() == 2);
            }
        }
    }
}
