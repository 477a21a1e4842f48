package io.gossip.spring.boot;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import io.gossip.Gossip;
import io.gossip.GossipNode;
import io.gossip.serf.Member;
import io.gossip.serf.MemberStatus;
import io.gossip.spring.boot.discovery.GossipDiscoveryClientAutoConfiguration;
import io.gossip.spring.boot.discovery.GossipDiscoveryEventsAutoConfiguration;
import io.gossip.spring.boot.internal.export.RemoteExport;
import io.gossip.spring.boot.internal.export.RemoteLists;
import io.gossip.spring.boot.internal.source.InstanceSources;
import io.gossip.testing.Authority;
import io.gossip.testing.FreePorts;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.logging.SimpleFormatter;
import java.util.logging.StreamHandler;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.boot.health.contributor.Status;
import org.springframework.boot.ssl.DefaultSslBundleRegistry;
import org.springframework.boot.ssl.SslBundle;
import org.springframework.boot.ssl.SslBundles;
import org.springframework.boot.ssl.pem.PemSslStoreBundle;
import org.springframework.boot.ssl.pem.PemSslStoreDetails;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.context.ApplicationContext;

/** An application with {@code gossip.remote.*}, and a server on loopback in place of the agent. */
class RemoteClusterIT {

    private static final String KEY = Base64.getEncoder().encodeToString(new byte[32]);

    private final AtomicInteger requests = new AtomicInteger();
    private HttpsServer agent;
    private Process copy;
    private SslBundle bundle;
    private String url;
    private ApplicationContextRunner laptop;

    @BeforeEach
    void export() throws IOException {
        Authority authority = new Authority("test");
        Authority.Identity identity = authority.issueFor(Authority.newKeys("EC", 256), "localhost");
        bundle = SslBundle.of(new PemSslStoreBundle(
                PemSslStoreDetails.forCertificate(identity.certificatePem()).withPrivateKey(identity.keyPem()),
                PemSslStoreDetails.forCertificate(authority.pem())));
        agent = HttpsServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        agent.setHttpsConfigurator(new HttpsConfigurator(bundle.createSslContext()));
        agent.createContext("/v1/services", exchange -> {
            requests.incrementAndGet();
            String right = "Basic " + Base64.getEncoder().encodeToString("importer:sesame'".getBytes(UTF_8));
            boolean allowed = right.equals(exchange.getRequestHeaders().getFirst("Authorization"));
            exchange.sendResponseHeaders(allowed ? 200 : 401, 0);
            exchange.getResponseBody().write("""
                    { "services": { "billing": [ { "host": "far", "port": 80 } ] } }""".getBytes(UTF_8));
            exchange.close();
        });
        agent.start();
        url = "https://localhost:" + agent.getAddress().getPort();
        laptop = new ApplicationContextRunner()
                .withConfiguration(AutoConfigurations.of(
                        GossipAutoConfiguration.class,
                        GossipDiscoveryEventsAutoConfiguration.class,
                        GossipDiscoveryClientAutoConfiguration.class))
                .withBean(SslBundles.class, () -> new DefaultSslBundleRegistry("test", bundle))
                .withPropertyValues(
                        "gossip.bind-port=0",
                        "gossip.seeds=",
                        "gossip.remote.urls=" + url,
                        "gossip.remote.password=\"sesame'\"",
                        "gossip.remote.ssl-bundle=test");
    }

    @AfterEach
    void stop() {
        agent.stop(0);
        if (copy != null) {
            copy.destroyForcibly();
        }
    }

    @Test
    void findsTheServiceAndACopyOnThisMachineTakesItsCallsWhileItRuns() {
        laptop.run(context -> {
            soon().untilAsserted(() -> assertThat(ports(context)).containsExactly(80));
            assertThat(context.getBean(DiscoveryClient.class).getServices()).containsExactly("billing");

            try (GossipNode local = Gossip.builder()
                    .bind("127.0.0.1", 0)
                    .seeds(context.getBean(GossipNode.class).advertisedAddress().toString())
                    .tags(Map.of("service", "billing", "port", "81"))
                    .start()) {
                assertThat(local.isConnected()).isTrue();
                soon().untilAsserted(() -> assertThat(ports(context)).containsExactly(81));
            }
            soon().untilAsserted(() -> assertThat(ports(context)).containsExactly(80));
        });
    }

    @Test
    @Tag("slow")
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "it pauses a process with a signal")
    void aLocalProcessKeepsItsCallsAtABreakpointAndLosesThemAsSoonAsItIsKilled() {
        laptop.run(context -> {
            GossipNode node = context.getBean(GossipNode.class);
            List<MemberStatus> statuses = new CopyOnWriteArrayList<>();
            node.serf().onMembersChanged(() -> statuses.add(statusOfTheCopy(node)));
            int port = FreePorts.first();
            soon().untilAsserted(() -> assertThat(ports(context)).containsExactly(80));

            startCopy(context, port);
            pauseUntilItHasFailed(context);
            signal("CONT");
            keepsItsCallsUntil(context, () -> statusOfTheCopy(node) == MemberStatus.ALIVE);
            soon().until(() -> node.serf().processWatch().isOpen("copy"));

            statuses.clear();
            kill(context);
            assertThat(statuses)
                    .as("it has not waited for the failure detector")
                    .doesNotContain(MemberStatus.FAILED);

            startCopy(context, port);
            pauseUntilItHasFailed(context);
            kill(context);
        });
    }

    @Test
    @Tag("slow")
    void aMemberThatHasTakenThePortOfAnEndedProcessDoesNotPassForIt() {
        laptop.run(context -> {
            int port = FreePorts.first();
            startCopy(context, port);
            GossipNode node = context.getBean(GossipNode.class);
            GossipNode other;
            synchronized (context.getBean(RemoteLists.class)) { // as if the caller stood at a breakpoint itself
                copy.destroyForcibly().onExit().join();
                other = Gossip.builder()
                        .bind("127.0.0.1", port)
                        .seeds(node.advertisedAddress().toString())
                        .start();
            }
            try (other) {
                soon().untilAsserted(() -> assertThat(ports(context)).containsExactly(80));
            }
        });
    }

    @Test
    void followsTheExportAgainOnceTheEmergencyFileIsGone(@TempDir Path folder) throws IOException {
        Path file = Files.writeString(folder.resolve("emergency.json"), """
                { "node": "stopped", "billing": [ { "host": "127.0.0.1", "port": 82 } ] }""");

        laptop.withPropertyValues("gossip.emergency-file=" + file).run(context -> {
            assertThat(ports(context)).containsExactly(82);
            Files.delete(file);
            soon().untilAsserted(() -> assertThat(ports(context)).containsExactly(80));
        });
    }

    /** A local copy of billing. The arguments are its gossip port and its seed. */
    static final class Copy {

        private Copy() {}

        public static void main(String[] arguments) throws IOException {
            GossipNode node = Gossip.builder()
                    .name("copy")
                    .bind("127.0.0.1", Integer.parseInt(arguments[0]))
                    .seeds(arguments[1])
                    .tags(Map.of("service", "Billing", "port", "81"))
                    .start();
            System.in.read();
            node.close();
        }
    }

    private void startCopy(ApplicationContext context, int port) throws IOException {
        copy = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:TieredStopAtLevel=1",
                        "-cp",
                        System.getProperty("java.class.path"),
                        Copy.class.getName(),
                        Integer.toString(port),
                        context.getBean(GossipNode.class).advertisedAddress().toString())
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .start();
        soon().untilAsserted(() -> assertThat(ports(context)).containsExactly(81));
        soon().until(() ->
                context.getBean(GossipNode.class).serf().processWatch().isOpen("copy"));
    }

    private void pauseUntilItHasFailed(ApplicationContext context) throws IOException, InterruptedException {
        signal("STOP");
        keepsItsCallsUntil(context, () -> statusOfTheCopy(context.getBean(GossipNode.class)) == MemberStatus.FAILED);
        int before = requests.get();
        keepsItsCallsUntil(context, () -> requests.get() > before + 1);
        assertThat(context.getBean(InstanceSources.class).describe())
                .containsExactly(Map.entry("Billing", "local-process"));
    }

    private static void keepsItsCallsUntil(ApplicationContext context, Callable<Boolean> end) {
        soon().pollInterval(Duration.ofMillis(1))
                .failFast(() -> assertThat(ports(context)).containsExactly(81))
                .until(end);
    }

    private void kill(ApplicationContext context) {
        copy.destroyForcibly().onExit().join();
        soon().untilAsserted(() -> assertThat(ports(context)).containsExactly(80));
    }

    private void signal(String name) throws IOException, InterruptedException {
        assertThat(new ProcessBuilder("sh", "-c", "kill -" + name + " " + copy.pid())
                        .start()
                        .waitFor())
                .isZero();
    }

    private static MemberStatus statusOfTheCopy(GossipNode node) {
        return node.serf().member("copy").map(Member::status).orElse(MemberStatus.LEFT);
    }

    @Test
    void aLookUpBeforeTheStartWaitsForTheAgent() throws IOException {
        GossipProperties.Remote settings = new GossipProperties.Remote(List.of(url), "sesame'", "test");
        RemoteExport export = RemoteCluster.connect(settings, (name, client) -> client.use(bundle));
        try {
            assertThat(export.download()).containsOnlyKeys("billing");
            agent.stop(0);
            export.close();
            assertThatIOException().isThrownBy(export::download).withMessageContaining(url);
        } finally {
            export.close();
        }
    }

    @Test
    void theNodeNeverLeavesThisMachineWhateverItsSettings() {
        try (GossipNode member = Gossip.builder()
                .bind("127.0.0.1", 0)
                .joinLocalNodes(false)
                .encryptionKey(KEY)
                .start()) {
            laptop.withPropertyValues(
                            "gossip.seeds=" + member.advertisedAddress(),
                            "gossip.encryption.key=" + KEY,
                            "gossip.bind-address=0.0.0.0",
                            "gossip.advertise-address=127.0.0.9",
                            "gossip.fail-fast=true")
                    .run(context -> {
                        GossipNode node = context.getBean(GossipNode.class);
                        assertThat(node.firstJoin(Duration.ofMinutes(1)).join()).isPresent();
                        assertThat(node.localAddress().getAddress().isLoopbackAddress())
                                .isTrue();
                        assertThat(node.advertisedAddress().toString()).startsWith("127.0.0.1:");
                        assertThat(member.serf().members()).hasSize(1);
                    });
        }
    }

    @Test
    void startsWithTheEmptyKeyOfAVariableThatTheLaptopLacks() {
        laptop.withPropertyValues("gossip.encryption.key=", "gossip.ssl.bundle=")
                .run(context ->
                        soon().untilAsserted(() -> assertThat(ports(context)).containsExactly(80)));
    }

    @ParameterizedTest
    @CsvSource({
        "gossip.remote.password=other, the password is missing or wrong",
        "gossip.remote.ssl-bundle=, its certificate is not accepted",
        "gossip.remote.urls=URL/wrong, there is no export at this URL",
        "gossip.remote.urls=BY_ADDRESS, its certificate is not accepted"
    })
    void aWrongSettingIsNamedAndTheApplicationStarts(String setting, String cause) {
        laptop.withPropertyValues(
                        setting.replace("URL", url).replace("BY_ADDRESS", url.replace("localhost", "127.0.0.1")))
                .run(context -> {
                    assertThat(ports(context)).isEmpty();
                    soon().untilAsserted(() -> assertThat(
                                    context.getBean(RemoteLists.class).trouble())
                            .contains(cause)
                            .doesNotContain("sesame"));
                });
    }

    @Test
    void aLookUpWaitsForTheFirstAnswerButNotUntilASilentAgentTimesOut() throws IOException {
        try (ServerSocket silent = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            laptop.withPropertyValues("gossip.remote.urls=https://localhost:" + silent.getLocalPort())
                    .run(context -> {
                        assertThat(ports(context)).isEmpty();
                        assertThat(context.getBean(RemoteLists.class)
                                        .firstAnswer()
                                        .getNow(null))
                                .as("it has waited for the limit, and not for the request")
                                .isEqualTo(false);
                    });
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "gossip.remote.urls=http://a|gossip.remote.urls[0]",
                "gossip.remote.urls=https://me:secret,secret@a|a URL with a user",
                "gossip.remote.password=|gossip.remote.password",
                "gossip.remote.password=secret${MISSING}|unresolved",
                "gossip.remote.ssl-bundle=other|gossip.remote.ssl-bundle"
            })
    void anInvalidSettingStopsTheStartAndNeverShowsAPassword(String setting, String message) {
        laptop.withPropertyValues(setting)
                .run(context -> assertThat(context)
                        .getFailure()
                        .rootCause()
                        .hasMessageContaining(message)
                        .hasMessageNotContaining("secret"));
    }

    @Test
    void twoApplicationsWithTheSamePortAndTheGateOfProductionStartAndAreReady() {
        ApplicationContextRunner asInProduction = laptop.withPropertyValues(
                        "gossip.bind-port=" + FreePorts.first(), "gossip.ready-members=gossip-ready")
                .withBean(
                        "readinessStateHealthIndicator",
                        HealthIndicator.class,
                        () -> () -> Health.up().build());

        asInProduction.run(first -> asInProduction.run(second -> assertThat(
                        second.getBean(HealthIndicator.class).health().getStatus())
                .isEqualTo(Status.UP)));
    }

    @Test
    void theDebugLogOfTheJdkNeverShowsThePassword() {
        Logger jdk = Logger.getLogger("sun.net.www.protocol.http.HttpURLConnection");
        ByteArrayOutputStream log = new ByteArrayOutputStream();
        StreamHandler handler = new StreamHandler(log, new SimpleFormatter());
        handler.setLevel(Level.ALL);
        jdk.addHandler(handler);
        jdk.setLevel(Level.ALL);
        try {
            laptop.run(context -> soon().until(() -> !ports(context).isEmpty()));
        } finally {
            jdk.setLevel(null);
            jdk.removeHandler(handler);
        }

        handler.flush();
        assertThat(log.toString(UTF_8)).contains("200 OK").doesNotContain("Authorization");
    }

    @Test
    void anApplicationThatJoinsNoClusterAsksNoAgentAndNeedsNoPassword() {
        laptop.withPropertyValues("gossip.remote.password=sesame${MISSING}")
                .withBean(GossipBuilderCustomizer.class, () -> builder -> builder.connected(false))
                .run(context -> {
                    assertThat(ports(context)).isEmpty();
                    assertThat(requests).hasValue(0);
                    assertThat(context.getBean(GossipProperties.class).toString())
                            .doesNotContain("sesame");
                });
    }

    private static ConditionFactory soon() {
        return Awaitility.await().atMost(Duration.ofMinutes(1));
    }

    private static List<Integer> ports(ApplicationContext context) {
        return context.getBean(DiscoveryClient.class).getInstances("billing").stream()
                .map(ServiceInstance::getPort)
                .toList();
    }
}
