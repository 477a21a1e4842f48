package io.gossip;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.gossip.interop.Loopback;
import io.gossip.memberlist.JoinResult;
import io.gossip.micrometer.MicrometerMetrics;
import io.gossip.runtime.ConfigurationException;
import io.gossip.testing.Authority;
import io.gossip.testing.Hosts;
import io.gossip.testing.ThisMachine;
import io.gossip.testing.UdpRelay;
import io.gossip.wire.Bytes;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.File;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Nodes with QUIC as a user sets it, on real sockets. */
@Tag("slow")
class QuicNodeIT {

    private static final Duration SOON = Duration.ofSeconds(30);
    private static final Authority AUTHORITY = new Authority("cluster");

    private final List<GossipNode> open = new ArrayList<>();

    @TempDir
    private Path directory;

    @AfterEach
    void closeAll() {
        open.forEach(GossipNode::shutdown);
    }

    @ParameterizedTest
    @CsvSource({"127.0.0.1, ''", "::1, shop"})
    void nodesWithAndWithoutQuicFormOneCluster(String host, String label) {
        ThisMachine.assumeAddress(host);
        MeterRegistry meters = new SimpleMeterRegistry();
        GossipNode first =
                start(quic("n1").bind(host, 0).label(label).metrics(new MicrometerMetrics(meters, Tags.empty())));
        String seed = first.advertisedAddress().toString();
        GossipNode second = start(quic("n2").bind(host, 0).label(label).seeds(seed));
        GossipNode without =
                start(quic("n3").bind(host, 0).label(label).seeds(seed).quic(false));
        await().atMost(SOON)
                .until(() ->
                        open.stream().allMatch(node -> node.serf().members().size() == 3)
                                && meters.get("gossip.quic.connections").gauge().value() > 0);

        AtomicInteger received = new AtomicInteger();
        second.serf().onEvent(event -> received.incrementAndGet());
        without.serf().onEvent(event -> received.incrementAndGet());
        IntStream.range(0, 200)
                .mapToObj(i -> first.serf().sendEvent("event-" + i, Bytes.of(new byte[100])))
                .toList()
                .forEach(CompletableFuture::join);
        await().atMost(SOON).until(() -> received.get() == 400);
        assertThat(first.serf()
                        .join(List.of(without.advertisedAddress().toString()))
                        .join()
                        .contacted())
                .isOne();
        assertThat(without.serf().rejectedInputs()).isZero();
    }

    @ParameterizedTest
    @CsvSource({"EC, 256", "EC, 384", "RSA, 2048"})
    void servicesAreLookedUpOverUdpAlone(String algorithm, int bits) throws Exception {
        Credentials credentials = AUTHORITY.issue("node", algorithm, bits).credentials();
        GossipNode seed = start(
                quic("n1").credentials(credentials).tag("service", "orders").tag("port", "8080"));
        try (UdpRelay relay = new UdpRelay(Loopback.freePort(), seed.localAddress())) {
            GossipBuilder client = quic("n2")
                    .credentials(credentials)
                    .seeds("127.0.0.1:" + relay.address().getPort());
            assertThat(client.lookup("orders").services()).containsExactly("orders");
        }
    }

    @ParameterizedTest
    @CsvSource({"EC, 521", "Ed25519, 255"})
    void keyThatQuicCannotUseFailsTheStart(String algorithm, int bits) {
        assertThatThrownBy(quic("n1")
                        .credentials(AUTHORITY.issue("n1", algorithm, bits).credentials())::start)
                .isInstanceOf(ConfigurationException.class)
                .hasMessageContaining("P-256");
    }

    @ParameterizedTest
    @CsvSource({"EC, 521", "Ed25519, 255"})
    void renewalToAKeyThatQuicCannotUseIsRefused(String algorithm, int bits) throws Exception {
        AtomicReference<Credentials> current =
                new AtomicReference<>(AUTHORITY.issue("n1").credentials());
        GossipNode renewed = start(quic("n1").credentials(current::get));
        current.set(AUTHORITY.issue("n1", algorithm, bits).credentials());
        int port = Loopback.freePort();
        try (UdpRelay onlyUdp = new UdpRelay(port, renewed.localAddress())) {
            assertThat(start(quic("n2"))
                            .serf()
                            .join(List.of("127.0.0.1:" + onlyUdp.address().getPort()))
                            .join()
                            .failures())
                    .isEmpty();
        }
        assertThat(renewed.certificateWarnings())
                .singleElement()
                .asString()
                .contains("is not used: QUIC needs an RSA key");
    }

    @Test
    void seedIsAskedOverQuicIfAProxyClosesTheTcpConnection() throws Exception {
        GossipNode seed = start(quic("n1"));
        int port = Loopback.freePort();
        try (UdpRelay relay = new UdpRelay(port, seed.localAddress());
                ServerSocket proxy = new ServerSocket(port, 1, relay.address().getAddress())) {
            CompletableFuture<JoinResult> joined = start(quic("n2")).serf().join(List.of("127.0.0.1:" + port));
            proxy.accept().close();
            assertThat(joined.join().failures()).isEmpty();
        }
    }

    @Test
    void quicWithoutACertificateFailsTheStart() {
        assertThatThrownBy(Gossip.builder().quic(true)::start)
                .hasMessage("quic is true, but must be false without credentials");
    }

    @ParameterizedTest
    @ValueSource(strings = {"netty-codec-native-quic", "-quic-"})
    @Tag("slow")
    void missingLibraryFailsTheStartAndNamesTheDependency(String missing) throws Exception {
        assertThat(failedStart(jar -> !jar.contains(missing)))
                .contains(
                        "ConfigurationException: quic is true", "io.netty:netty-codec-native-quic with the classifier");
    }

    /** A folder that forbids execution takes a mount, so this one cannot be written. */
    @Test
    @Tag("slow")
    void libraryThatCannotBeUnpackedFailsTheStartAndNamesTheFolder(@TempDir Path parent) throws Exception {
        Path folder = Files.createFile(parent.resolve("no-folder"));

        assertThat(failedStart(jar -> true, "-Dio.netty.native.workdir=" + folder))
                .contains("ConfigurationException: quic is true", "is on the class path", folder + ", which must")
                .doesNotContain("Add the dependency");
    }

    private String failedStart(Predicate<String> jars, String... options) throws Exception {
        String classPath = Stream.of(
                        System.getProperty("surefire.test.class.path", System.getProperty("java.class.path"))
                                .split(File.pathSeparator))
                .filter(jars)
                .collect(Collectors.joining(File.pathSeparator));
        List<String> command = new ArrayList<>(List.of(options));
        command.add(0, Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(List.of("-cp", classPath, Hosts.class.getName(), certificate()));
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        process.getOutputStream().close();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).isNotZero();
        return output;
    }

    @Test
    @Tag("slow")
    void clusterWorksWhereAFirewallDropsTcp() throws Exception {
        List<String> names = List.of("a", "b", "c");
        try (Hosts hosts = Hosts.create(names.toArray(String[]::new))) {
            List<Hosts.Node> nodes = new ArrayList<>();
            String[] settings = {certificate(), "seeds=10.77.0.1"};
            for (String name : names) {
                hosts.address(name, "10.77.0." + (nodes.size() + 1));
                List<String> drop = List.of("iptables", "-A", "INPUT", "-p", "tcp", "-j", "DROP");
                assertThat(hosts.command(name, drop).start().waitFor()).isZero();
                nodes.add(hosts.node(name, settings));
            }
            awaitAlive(nodes, 3);
            nodes.remove(2).kill();
            awaitAlive(nodes, 2);
            nodes.add(hosts.node("c", settings));
            awaitAlive(nodes, 3);
            assertThat(nodes.get(0).lines()).noneMatch(line -> line.contains("b FAILED"));
        }
    }

    private static void awaitAlive(List<Hosts.Node> nodes, int alive) {
        await().atMost(Duration.ofMinutes(1))
                .untilAsserted(() -> assertThat(nodes)
                        .allSatisfy(node -> assertThat(node.members().values())
                                .as("%s", node.lines())
                                .filteredOn(state -> state.startsWith("ALIVE"))
                                .hasSize(alive)));
    }

    private String certificate() throws Exception {
        Path file = directory.resolve("node.p12");
        AUTHORITY.issue("node").save(file);
        return "quic=" + file;
    }

    private GossipNode start(GossipBuilder builder) {
        GossipNode node = builder.start();
        open.add(node);
        return node;
    }

    private static GossipBuilder quic(String name) {
        return Gossip.builder()
                .name(name)
                .bind("127.0.0.1", 0)
                .credentials(AUTHORITY.issue(name).credentials())
                .quic(true);
    }
}
