package io.gossip.agent;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import io.gossip.Gossip;
import io.gossip.GossipNode;
import io.gossip.discovery.ServiceInstance;
import io.gossip.discovery.internal.ProxiedInstances;
import io.gossip.spring.boot.internal.ImportedService;
import io.gossip.testing.Authority;
import io.gossip.testing.FreePorts;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.TimeGauge;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.net.ssl.SSLSocket;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.logging.LogLevel;
import org.springframework.boot.logging.LoggingSystem;
import org.springframework.boot.ssl.SslBundles;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;
import tools.jackson.databind.json.JsonMapper;

/** Whole agents of the clusters "west" and "east", each of which has a member that offers billing. */
@Tag("slow")
@ExtendWith(OutputCaptureExtension.class)
class SeveralClustersIT {

    private static final HttpClient HTTP = HttpClient.newHttpClient();

    private final List<AutoCloseable> running = new ArrayList<>();
    private final Map<String, GossipNode> members = new HashMap<>();
    private final int ports = FreePorts.first();

    @TempDir
    private Path folder;

    @BeforeEach
    void startMembers() throws IOException {
        Authority authority = new Authority("regions");
        write("ours", authority.issueFor(Authority.newKeys("EC", 256), "localhost"));
        write("foreign", new Authority("others").issueFor(Authority.newKeys("EC", 256), "localhost"));
        Files.writeString(folder.resolve("ca.crt"), authority.pem());
        for (String cluster : List.of("west", "east")) {
            GossipNode node = Gossip.builder()
                    .name(cluster + "-1")
                    .label(cluster)
                    .bind("127.0.0.1", 0)
                    .joinLocalNodes(false)
                    .start();
            running.add(node::shutdown);
            members.put(cluster, node);
            offer(cluster, "billing", 8080);
        }
    }

    @AfterEach
    void stopAll() throws Exception {
        Collections.reverse(running);
        for (AutoCloseable part : running) {
            part.close();
        }
    }

    @Test
    void restartingAnyAgentLosesNoInstanceEvenWhileTheLinkIsDown() throws Exception {
        List<ConfigurableApplicationContext> exporters = new ArrayList<>(List.of(exporter(0), exporter(1)));
        List<ConfigurableApplicationContext> importers = new ArrayList<>(List.of(importer(), importer()));
        soon().until(() -> page(importers.get(0)).contains("\"linked\":2"));
        soon().until(() -> imported().size() == 1);
        List<Integer> sizes = new CopyOnWriteArrayList<>();
        running.add(members.get("east")
                .serf()
                .onMembersChanged(() -> sizes.add(imported().size())));

        for (int i = 0; i < 2; i++) {
            exporters.get(i).close();
            int port = 8081 + i;
            offer("west", "billing", port);
            soon().untilAsserted(() ->
                    assertThat(imported()).extracting(ServiceInstance::port).containsExactly(port));
            exporters.set(i, exporter(i));
        }
        exporters.forEach(ConfigurableApplicationContext::close);
        soon().until(() -> ImportedService.isStale(imported().get(0).metadata()));
        for (int i = 0; i < 2; i++) {
            importers.get(i).close();
            ConfigurableApplicationContext restarted = importer();
            importers.set(i, restarted);
            soon().until(() -> new ProxiedInstances(members.get("east").serf())
                            .byMember().values().stream()
                                    .filter(entries -> entries.size() == 2)
                                    .count()
                    == 2);
        }

        assertThat(sizes).containsOnly(1);
        assertThat(page(importers.get(0))).contains("\"linked\":0,\"confirmed\":\"");
        assertThat(get(importers.get(0), "/actuator/health")).contains("UP");
        assertThat(command("services", "billing-west"))
                .containsPattern("billing-west +west-1 +http://127.0.0.1:8082 +stale");
        exporter(0);
        soon().until(() -> !ImportedService.isStale(imported().get(0).metadata()));
    }

    @Test
    void anExporterThatRestartsWithoutAnInstanceIsHeardAndRemovesNothing() {
        ConfigurableApplicationContext exporter = exporter(0);
        MeterRegistry meters = agent(
                        "east",
                        imports("west", 0),
                        List.of("agent.imports.west.urls=https://127.0.0.1:" + (ports + 1) + ",https://localhost:"
                                + ports))
                .getBean(MeterRegistry.class);
        soon().until(() -> imported().size() == 1);
        exporter.close();
        offer("west", "other", 8080);
        soon().until(() -> ImportedService.isStale(imported().get(0).metadata()));

        exporter(0);

        TimeGauge age = meters.get("gossip.import.age").timeGauge();
        soon().until(() -> age.value(TimeUnit.SECONDS) < 10);
        Counter errors = meters.get("gossip.import.errors").counter();
        double before = errors.count();
        soon().until(() -> errors.count() > before + 10);
        assertThat(imported()).singleElement().matches(one -> ImportedService.isStale(one.metadata()));
    }

    @Test
    void aLiveInstanceArrivesWhileItsExporterMissesTheOthers() {
        ConfigurableApplicationContext exporter = exporter(0);
        importer();
        soon().until(() -> imported().size() == 1);
        exporter.close();

        agent(
                "west",
                exports(1, "billing"),
                List.of(
                        "seeds=127.0.0.1:" + (ports + 2),
                        "node-name=sidecar",
                        "agent.check=tcp://127.0.0.1:" + (ports + 1),
                        "registration.service-name=billing"));

        soon().untilAsserted(() -> assertThat(imported())
                .extracting(one -> one.instanceId() + " " + ImportedService.isStale(one.metadata()))
                .containsExactlyInAnyOrder("west-1 true", "sidecar false"));
        exporter(0);
        soon().untilAsserted(() ->
                assertThat(imported()).extracting(ServiceInstance::instanceId).containsExactly("west-1"));
    }

    @Test
    void clustersImportFromEachOtherAndNeverPassOnWhatTheyImport() throws Exception {
        ConfigurableApplicationContext east = agent(
                "east",
                exports(1, "billing,billing-west"),
                imports("west", 0),
                List.of("agent.eureka.enabled=true", "agent.eureka.warm-up=0", "agent.eureka.port=" + (ports + 2)));
        ConfigurableApplicationContext west = agent(
                "west",
                exports(0, "billing"),
                List.of(
                        "agent.imports.east.urls=https://localhost:" + (ports + 1),
                        "agent.imports.east.ssl-bundle=ours",
                        "agent.imports.east.services=billing,billing-west"));

        soon().until(() -> imported().size() == 1
                && !members.get("west").catalog().instances("billing-east").isEmpty());

        assertThat(members.get("west").catalog().services()).containsExactly("billing", "billing-east", "gossip-agent");
        assertThat(members.get("east").serf().members()).hasSize(2);
        assertThat(get(west, "/actuator/prometheus"))
                .containsPattern("gossip_import_age_seconds\\{import=\"east\"} [0-9]\\.");
        assertThat(get(east, "/actuator/gossiptargets")).contains("east-1").doesNotContain("billing-west");
        assertThat(get(east, "/actuator/gossiptargets?service=billing-west")).contains("west-1");
        String eureka = "http://127.0.0.1:" + (ports + 2) + "/eureka/apps";
        soon().until(() -> get(eureka, "Java-EurekaClient").contains("BILLING-WEST"));
        assertThat(get(eureka, "Prometheus/3")).contains("east-1").doesNotContain("BILLING-WEST");

        offer("east", "Billing-West", 9090);
        soon().until(() -> imported().isEmpty());
        offer("east", "billing", 8080);
        soon().until(() -> imported().size() == 1);
    }

    @Test
    void onlyAnImporterWithThePasswordOrATrustedCertificateGetsTheExport(CapturedOutput log) {
        ConfigurableApplicationContext withPassword =
                agent("west", exports(0, "billing"), List.of("agent.export.password=sesame"));
        exporter(1);
        agent(
                "east",
                imports("right", 0),
                List.of("agent.imports.right.password=sesame", "agent.imports.right.ssl-bundle=trust"),
                imports("wrong", 0),
                List.of("agent.imports.wrong.password=barley"),
                imports("none", 0),
                imports("certified", 1),
                imports("foreign", 1),
                List.of("agent.imports.foreign.ssl-bundle=foreign"),
                imports("anonymous", 1),
                List.of("agent.imports.anonymous.ssl-bundle=trust"),
                imports("distrustful", 0),
                List.of("agent.imports.distrustful.password=sesame", "agent.imports.distrustful.ssl-bundle="),
                imports("misnamed", 1),
                List.of("agent.imports.misnamed.urls=https://127.0.0.1:" + (ports + 1)));

        soon().until(() -> Stream.of("wrong", "none", "foreign", "anonymous", "distrustful", "misnamed")
                .allMatch(name -> log.getAll().contains("Cannot import from " + name)));
        soon().untilAsserted(() -> assertThat(members.get("east").catalog().services())
                .containsExactly("billing", "billing-certified", "billing-right", "gossip-agent"));
        assertThat(withPassword
                        .getBean(MeterRegistry.class)
                        .counter("gossip.export.refused")
                        .count())
                .isPositive();
        assertThat(log.getAll()).doesNotContain("sesame", "barley");
    }

    @Test
    void anImporterWithAnOpenConnectionLosesTheExportWhileItsAuthorityIsNotTrusted(CapturedOutput log)
            throws IOException {
        Path trusted = Files.copy(folder.resolve("ca.crt"), folder.resolve("importers.crt"));
        agent(
                "west",
                exports(0, "billing"),
                List.of(
                        "--spring.ssl.bundle.pem.ours.truststore.certificate=file:" + trusted,
                        "--spring.ssl.bundle.pem.ours.keystore.verify-keys=true",
                        "--spring.ssl.bundle.pem.ours.reload-on-update=true",
                        "--spring.ssl.bundle.watch.file.quiet-period=200ms"));
        agent("east", imports("west", 0));
        soon().until(() -> imported().size() == 1);

        Files.writeString(trusted, new Authority("others").pem());
        soon().untilAsserted(() -> assertThat(log.getAll()).contains("is no longer trusted", "allows clientAuth"));
        offer("west", "billing", 8081);

        Files.writeString(trusted, Files.readString(folder.resolve("ca.crt")));
        soon().untilAsserted(() ->
                assertThat(imported()).extracting(ServiceInstance::port).containsExactly(8081));
    }

    @Test
    void anExpiredCertificateGetsNoExportEvenIfItIsInTheTruststore(CapturedOutput log) throws IOException {
        Authority others = new Authority("others");
        write("foreign", others.issueExpired("importer"));
        Path trusted = Files.writeString(
                folder.resolve("importers.crt"), Files.readString(folder.resolve("foreign.crt")) + others.pem());
        agent(
                "west",
                exports(0, "billing"),
                List.of("--spring.ssl.bundle.pem.ours.truststore.certificate=file:" + trusted));

        agent("east", imports("west", 0), List.of("agent.imports.west.ssl-bundle=foreign"));

        soon().until(() -> log.getAll().contains("its certificate has expired"));
        assertThat(imported()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"missing.key, missing.key", "foreign.key, matches none of the certificates"})
    void aKeyThatCannotBeUsedEndsTheStart(String file, String reason) {
        assertThatExceptionOfType(RuntimeException.class)
                .isThrownBy(() -> agent(
                        "west",
                        exports(0, "billing"),
                        List.of(
                                "--spring.ssl.bundle.pem.ours.keystore.verify-keys=true",
                                "--spring.ssl.bundle.pem.ours.keystore.private-key=file:" + folder.resolve(file))))
                .withStackTraceContaining(reason);
    }

    @ParameterizedTest
    @ValueSource(strings = {"first", "second"})
    void anExporterObeysTheAliasAndTheOptionsOfItsBundle(String alias) throws Exception {
        Authority authority = new Authority("regions");
        Files.writeString(folder.resolve("ca.crt"), authority.pem());
        KeyStore keys = KeyStore.getInstance("PKCS12");
        keys.load(null, null);
        for (String name : List.of("first", "second")) {
            Authority.Identity one = authority.issueFor(Authority.newKeys("EC", 256), "localhost");
            keys.setKeyEntry(name, one.key(), "sesame".toCharArray(), new Certificate[] {one.certificate()});
        }
        try (OutputStream out = Files.newOutputStream(folder.resolve("two.p12"))) {
            keys.store(out, "sesame".toCharArray());
        }
        String cipher = "TLS_ECDHE_ECDSA_WITH_AES_128_GCM_SHA256";
        SslBundles bundles = agent(
                        "west",
                        exports(0, "billing"),
                        List.of(
                                "agent.export.ssl-bundle=two",
                                "agent.export.password=sesame",
                                "--spring.ssl.bundle.jks.two.keystore.location=file:" + folder.resolve("two.p12"),
                                "--spring.ssl.bundle.jks.two.keystore.password=sesame",
                                "--spring.ssl.bundle.jks.two.key.alias=" + alias,
                                "--spring.ssl.bundle.jks.two.options.enabled-protocols=TLSv1.2",
                                "--spring.ssl.bundle.jks.two.options.ciphers=UNKNOWN," + cipher))
                .getBean(SslBundles.class);

        try (SSLSocket socket = (SSLSocket)
                bundles.getBundle("trust").createSslContext().getSocketFactory().createSocket("127.0.0.1", ports)) {
            assertThat(socket.getSession().getPeerCertificates()[0]).isEqualTo(keys.getCertificate(alias));
            assertThat(socket.getSession().getCipherSuite()).isEqualTo(cipher);
        }
    }

    @Test
    void theDebugLogOfTheHttpClientNeverShowsThePassword(CapturedOutput log) {
        agent("west", exports(0, "billing"), List.of("agent.export.password=sesame"));
        try {
            agent(
                    "east",
                    imports("west", 0),
                    List.of("agent.imports.west.password=sesame", "--logging.level.sun.net=debug"));

            soon().until(() ->
                    !members.get("east").catalog().instances("billing-west").isEmpty());
            assertThat(log.getAll()).doesNotContain("Authorization");
        } finally {
            LoggingSystem.get(getClass().getClassLoader()).setLogLevel("sun.net", LogLevel.INFO);
        }
    }

    @Test
    void anExporterWarnsOfAnInstanceOnLoopback(CapturedOutput log) {
        exporter(0);

        soon().until(() -> log.getAll().contains("An exported instance of billing has a loopback address"));
    }

    @Test
    void anExportNeverStartsWithoutAWayToRecogniseImporters() {
        assertThatExceptionOfType(RuntimeException.class)
                .isThrownBy(() -> agent("west", exports(0, "billing"), List.of("agent.export.ssl-bundle=key")))
                .withStackTraceContaining("gossip.agent.export.password");
    }

    @Test
    void anExporterThatNeverAnswersDelaysNeitherTheStartNorAnotherImport() throws Exception {
        running.add(new ServerSocket(ports + 1, 50, InetAddress.getLoopbackAddress()));
        exporter(0);
        write("foreign", new Authority("others").issueExpired("importer"));

        ConfigurableApplicationContext east = agent("east", imports("frozen", 1), imports("west", 0));

        assertThat(east.getBean(MeterRegistry.class)
                        .counter("gossip.import.errors", "import", "frozen")
                        .count())
                .as("requests that have timed out during the start")
                .isZero();
        soon().until(() -> imported().size() == 1);
        assertThat(get(east, "/actuator/health"))
                .as("with an expired certificate")
                .contains("UP");
    }

    /** TLS hands over whole records, so a single read of this answer takes half an hour. */
    @Test
    void anAnswerThatTricklesInIsGivenUpAndTheNextRequestWorks(CapturedOutput log) throws Exception {
        byte[] answer = ("{'services':{'billing':[{'id':'a','host':'127.0.0.1','port':80,'secure':false}]}}"
                        + " ".repeat(40_000))
                .replace('\'', '"')
                .getBytes(UTF_8);
        HttpsServer exporter = HttpsServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        exporter.setHttpsConfigurator(new HttpsConfigurator(
                exporter(0).getBean(SslBundles.class).getBundle("ours").createSslContext()));
        exporter.createContext("/", exchange -> {
            try (exchange) {
                exchange.sendResponseHeaders(200, answer.length);
                exchange.getResponseBody().write(answer);
            }
        });
        exporter.start();
        running.add(() -> exporter.stop(0));
        SlowProxy proxy = new SlowProxy(ports + 1, exporter.getAddress(), answer.length / 2);
        running.add(proxy);

        agent("east", imports("west", 1));

        soon().until(() -> imported().size() == 1);
        assertThat(log.getAll()).contains("its answer takes more than 15 s");
        soon().until(proxy::isSlowConnectionClosed);
    }

    private List<ServiceInstance> imported() {
        return members.get("east").catalog().instances("billing-west");
    }

    private void offer(String cluster, String service, int port) {
        members.get(cluster)
                .serf()
                .setTags(Map.of("service", service, "port", String.valueOf(port)))
                .join();
    }

    private ConfigurableApplicationContext exporter(int number) {
        return agent("west", exports(number, "billing"));
    }

    private ConfigurableApplicationContext importer() {
        return agent("east", imports("west", 0, 1));
    }

    private List<String> exports(int number, String services) {
        return List.of(
                "agent.export.services=" + services,
                "agent.export.address=127.0.0.1",
                "agent.export.port=" + (ports + number),
                "agent.export.ssl-bundle=ours");
    }

    private List<String> imports(String name, int... exporters) {
        String urls = IntStream.of(exporters)
                .mapToObj(number -> "https://localhost:" + (ports + number))
                .collect(Collectors.joining(","));
        return Stream.of("urls=" + urls, "services=billing", "ssl-bundle=ours")
                .map(rest -> "agent.imports." + name + "." + rest)
                .toList();
    }

    /** @param settings without "gossip.", or with "--" before another property; a later one replaces an earlier one */
    @SafeVarargs
    private ConfigurableApplicationContext agent(String cluster, List<String>... settings) {
        Map<String, String> options = new HashMap<>(Map.of(
                "server.port", "0",
                "gossip.bind-port", "0",
                "gossip.registration.drain-delay", "0",
                "gossip.label", cluster,
                "gossip.seeds", members.get(cluster).advertisedAddress().toString()));
        Map.of("ours", "ours", "foreign", "foreign", "key", "ours").forEach((bundle, file) -> {
            options.put(
                    "spring.ssl.bundle.pem." + bundle + ".keystore.certificate",
                    "file:" + folder.resolve(file + ".crt"));
            options.put(
                    "spring.ssl.bundle.pem." + bundle + ".keystore.private-key",
                    "file:" + folder.resolve(file + ".key"));
        });
        Stream.of("ours", "foreign", "trust")
                .forEach(bundle -> options.put(
                        "spring.ssl.bundle.pem." + bundle + ".truststore.certificate",
                        "file:" + folder.resolve("ca.crt")));
        for (List<String> some : settings) {
            some.stream()
                    .map(setting -> setting.split("=", 2))
                    .forEach(pair -> options.put(("gossip." + pair[0]).replace("gossip.--", ""), pair[1]));
        }
        ConfigurableApplicationContext agent = GossipAgent.application()
                .run(options.entrySet().stream().map(option -> "--" + option).toArray(String[]::new));
        running.add(agent);
        return agent;
    }

    private String command(String name, String service) throws Exception {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        String[] arguments = {
            name,
            service,
            "--gossip.label=east",
            "--gossip.seeds=" + members.get("east").advertisedAddress()
        };
        new LookupCommand(CommandLine.parse(arguments), new PrintStream(out, true, UTF_8), System.err).run();
        return out.toString(UTF_8);
    }

    private void write(String name, Authority.Identity identity) throws IOException {
        Files.writeString(folder.resolve(name + ".crt"), identity.certificatePem());
        Files.writeString(folder.resolve(name + ".key"), identity.keyPem());
    }

    private static String page(ConfigurableApplicationContext agent) throws Exception {
        return JsonMapper.shared()
                .readTree(get(agent, "/actuator/gossippage/state"))
                .path("imports")
                .toString();
    }

    private static String get(ConfigurableApplicationContext agent, String path) throws Exception {
        return get("http://127.0.0.1:" + agent.getEnvironment().getProperty("local.server.port") + path, "test");
    }

    private static String get(String url, String userAgent) throws Exception {
        return HTTP.send(
                        HttpRequest.newBuilder(URI.create(url))
                                .header("User-Agent", userAgent)
                                .build(),
                        BodyHandlers.ofString())
                .body();
    }

    private static ConditionFactory soon() {
        return await().atMost(Duration.ofSeconds(60));
    }
}
