package io.gossip.micrometer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.gossip.serf.Query;
import io.gossip.serf.Serf;
import io.gossip.transport.Transport;
import io.gossip.virtual.VirtualNetwork;
import io.gossip.virtual.VirtualTime;
import io.gossip.virtual.VirtualTransport;
import io.gossip.wire.Bytes;
import io.gossip.wire.FramingConfig;
import io.gossip.wire.Keyring;
import io.micrometer.core.instrument.Tags;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.io.File;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Provokes each cause for which {@code monitoring/prometheus-rules.yml} has an alert. The nodes are real, in virtual time. They are scraped every 30
 * seconds, and {@code promtool} evaluates the rules over what they have reported.
 */
@Tag("slow")
class AlertRulesIT {

    private static final Path RULES =
            Path.of("..", "monitoring", "prometheus-rules.yml").toAbsolutePath().normalize();
    private static final Path DASHBOARD = Path.of("..", "monitoring", "grafana-dashboard.json");

    private static final Duration INTERVAL = Duration.ofSeconds(30);

    private static final Pattern SAMPLE = Pattern.compile("^(gossip_\\w+)(?:\\{(.*)})? (\\S+)$", Pattern.MULTILINE);

    /** A node and its own registry, which is scraped as one instance. */
    private record Instance(String name, Serf serf, PrometheusMeterRegistry registry) {}

    private final VirtualTime time = new VirtualTime();
    private final VirtualNetwork net = new VirtualNetwork(time, new SplittableRandom(1));
    private final List<Instance> running = new ArrayList<>();
    private final Map<String, List<String>> series = new LinkedHashMap<>();
    private int scrapes;
    private int expectedMembers;
    private FramingConfig framing = FramingConfig.plain();

    @TempDir
    private Path directory;

    @BeforeAll
    static void needsPromtool() {
        boolean installed = Arrays.stream(System.getenv("PATH").split(File.pathSeparator))
                .anyMatch(path -> Files.isExecutable(Path.of(path, "promtool")));
        assumeTrue(installed, "promtool, of Debian's package prometheus, is not installed");
    }

    private void start(int number) {
        start(number, "web" + number + "-" + scrapes);
    }

    private void start(int number, String name) {
        PrometheusMeterRegistry registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
        Serf serf = VirtualNode.start(time, net, number, name, new MicrometerMetrics(registry, Tags.empty()), framing);
        new MemberGauges(serf, registry, Tags.empty(), expectedMembers);
        running.add(new Instance(name, serf, registry));
    }

    private void startCluster(int size) {
        IntStream.rangeClosed(1, size).forEach(this::start);
        run(Duration.ofMinutes(15));
    }

    private void kill(int number) {
        net.kill(address(number));
        running.removeIf(instance -> instance.name().startsWith("web" + number + "-"));
    }

    private static Keyring keyring(int length) {
        Bytes key = Bytes.of(new byte[length]);
        return Keyring.of(List.of(key), key);
    }

    private static InetSocketAddress address(int number) {
        return VirtualNetwork.address("10.0.0." + number, 7946);
    }

    /** Lets time pass, and scrapes all instances. */
    private void run(Duration duration) {
        for (long left = duration.dividedBy(INTERVAL); left > 0; left--) {
            // Not all at the same moment, as a real Prometheus.
            for (Instance instance : running) {
                time.advance(INTERVAL.dividedBy(running.size()));
                SAMPLE.matcher(instance.registry().scrape()).results().forEach(sample -> record(instance, sample));
            }
            scrapes++;
            series.values().forEach(values -> fill(values, scrapes));
        }
    }

    private void record(Instance instance, MatchResult sample) {
        String own = sample.group(2) == null ? "" : sample.group(2) + ",";
        String name = sample.group(1) + "{" + own + "instance=\"" + instance.name() + "\",job=\"web\"}";
        List<String> values = series.computeIfAbsent(name, first -> new ArrayList<>());
        fill(values, scrapes);
        values.add(sample.group(3));
    }

    /** Promtool writes a missing sample as an underscore. */
    private static void fill(List<String> values, int length) {
        while (values.size() < length) {
            values.add("_");
        }
    }

    /** All alerts that have fired since the start. */
    private void assertFired(String... alerts) throws IOException, InterruptedException {
        String input = series.entrySet().stream()
                .map(entry -> "      - series: '" + entry.getKey() + "'\n        values: '"
                        + String.join(" ", entry.getValue()) + "'\n")
                .collect(Collectors.joining());
        String expected = Arrays.stream(alerts)
                .sorted()
                .map(alert -> "          - labels: '{alertname=\"" + alert + "\"}'\n            value: 1\n")
                .collect(Collectors.joining());
        Path test = Files.writeString(directory.resolve("test.yml"), """
                rule_files: ['%s']
                evaluation_interval: 30s
                tests:
                  - interval: 30s
                    input_series:
                %s    promql_expr_test:
                      - expr: group by (alertname) (max_over_time(ALERTS{alertstate="firing"}[%ds]))
                        eval_time: %ds
                        exp_samples: %s
                """.formatted(
                        RULES,
                        input,
                        scrapes * INTERVAL.toSeconds(),
                        scrapes * INTERVAL.toSeconds(),
                        expected.isEmpty() ? "[]" : "\n" + expected));
        assertThat(promtool("test", "rules", test.toString())).contains("SUCCESS");
    }

    private String promtool(String... arguments) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of("promtool"));
        command.addAll(List.of(arguments));
        Path output = directory.resolve("output.txt");
        new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start()
                .waitFor();
        return Files.readString(output);
    }

    @Test
    void aRollingUpdateTriggersNoAlert() throws Exception {
        expectedMembers = 5;
        startCluster(5);
        for (int number = 1; number <= 5; number++) {
            Instance old = running.remove(0);
            old.serf().leave();
            time.advance(Duration.ofSeconds(10));
            old.serf().shutdown();
            run(Duration.ofMinutes(1));
            start(number);
            run(Duration.ofMinutes(2));
        }
        run(Duration.ofMinutes(30));
        assertFired();
    }

    @Test
    void anExpectedMemberIsMissing() throws Exception {
        expectedMembers = 5;
        startCluster(5);
        kill(5);
        run(Duration.ofMinutes(20));
        assertFired("GossipMembersMissing");
    }

    @Test
    void halfOfTheMembersAreMissingWithoutAnExpectation() throws Exception {
        startCluster(6);
        for (int number = 4; number <= 6; number++) {
            kill(number);
            run(Duration.ofMinutes(2));
        }
        run(Duration.ofMinutes(20));
        assertFired("GossipMembersMissing");
    }

    @Test
    void twoClustersMerge() throws Exception {
        expectedMembers = 3;
        startCluster(6);
        assertFired("GossipTooManyMembers");
    }

    @Test
    void twoClustersMergeWithoutAnExpectation() throws Exception {
        startCluster(3);
        run(Duration.ofHours(2));
        IntStream.rangeClosed(4, 6).forEach(this::start);
        run(Duration.ofMinutes(30));
        assertFired("GossipTooManyMembers");
    }

    @Test
    void aNodeFindsNoneOfItsSeeds() throws Exception {
        start(2);
        run(Duration.ofMinutes(20));
        assertFired("GossipNodeIsolated");
    }

    @Test
    void aNodeLosesItsNetwork() throws Exception {
        startCluster(6);
        net.partition(
                List.of(address(6)),
                IntStream.range(1, 6).mapToObj(AlertRulesIT::address).toList());
        run(Duration.ofMinutes(20));
        assertFired(
                "GossipMembersDisputed",
                "GossipMembersMissing",
                "GossipNodeCutOff",
                "GossipNodeIsolated",
                "GossipNodeUnhealthy");
    }

    @Test
    void aNodeHasAnotherKey() throws Exception {
        framing = framing.withKeyring(keyring(16));
        startCluster(3);
        framing = framing.withKeyring(keyring(32));
        start(4);
        run(Duration.ofMinutes(20));
        assertFired("GossipKeyMismatch", "GossipMembersDisputed", "GossipMembersMissing", "GossipNodeIsolated");
    }

    @Test
    void aMemberFailsAndReturns() throws Exception {
        startCluster(5);
        for (int times = 0; times < 10; times++) {
            net.partition(
                    List.of(address(5)),
                    IntStream.range(1, 5).mapToObj(AlertRulesIT::address).toList());
            run(Duration.ofMinutes(1));
            net.heal();
            run(Duration.ofMinutes(1));
        }
        assertFired("GossipMembersFlapping", "GossipNodeUnhealthy");
    }

    @Test
    void answersTakeTooLong() throws Exception {
        startCluster(5);
        net.setLatency(Duration.ofMillis(600));
        run(Duration.ofMinutes(20));
        assertFired("GossipNodeUnhealthy");
    }

    @Test
    void somethingElseSendsToTheGossipPort() throws Exception {
        startCluster(3);
        VirtualTransport other = net.bind("10.0.0.99", 9999);
        for (int packets = 0; packets < 200; packets++) {
            other.send(address(1), ByteBuffer.wrap(new byte[] {77}), new Transport.SendListener() {
                @Override
                public void sent() {}

                @Override
                public void failed(Throwable cause) {}
            });
            run(packets % 2 == 0 ? Duration.ZERO : INTERVAL);
        }
        assertFired("GossipInputRejected");
    }

    @Test
    void twoInstancesHaveOneName() throws Exception {
        startCluster(4);
        running.remove(3).registry().clear(); // one of two series with the same name would be lost
        start(5, "web4-0");
        run(Duration.ofMinutes(20));
        assertFired("GossipNameConflict");
    }

    @Test
    void moreNewsThanFitsIntoPackets() throws Exception {
        start(1);
        for (int i = 0; i < 1000; i++) {
            running.get(0).serf().query(Query.of("load", Bytes.EMPTY)); // they wait for a second member
        }
        run(Duration.ofMinutes(20));
        assertFired("GossipQueuesFull");
    }

    @Test
    void anInstanceIsAvoidedForLong() throws Exception {
        startCluster(2);
        running.get(0).registry().gauge("gossip.loadbalancer.avoided", 1);
        run(Duration.ofMinutes(20));
        assertFired("GossipInstanceAvoided");
    }

    @Test
    void anEmergencyFileIsForgotten() throws Exception {
        startCluster(2);
        running.get(0).registry().gauge("gossip.emergency.file", 1);
        run(Duration.ofMinutes(20));
        assertFired("GossipEmergencyFile");
    }

    @Test
    void anImportIsStaleAndCallsFailOver() throws Exception {
        startCluster(2);
        PrometheusMeterRegistry registry = running.get(0).registry();
        registry.gauge("gossip.import.age.seconds", 60);
        for (int minute = 0; minute < 15; minute++) {
            registry.counter("gossip.import.errors").increment();
            registry.counter("gossip.loadbalancer.fallback").increment();
            run(Duration.ofMinutes(1));
        }
        assertFired("GossipFailover", "GossipImportErrors", "GossipImportStale");
    }

    @Test
    void rulesAndDashboardOnlyUseMetersThatExist() throws Exception {
        startCluster(2);
        TreeSet<String> known = series.keySet().stream()
                .map(name -> name.substring(0, name.indexOf('{')))
                .collect(Collectors.toCollection(TreeSet::new));
        known.add("gossip_members_expected");
        // Of the starter and the agent.
        known.addAll(List.of(
                "gossip_emergency_file",
                "gossip_loadbalancer_avoided",
                "gossip_loadbalancer_fallback_total",
                "gossip_import_age_seconds",
                "gossip_import_errors_total"));
        for (Path file : List.of(RULES, DASHBOARD)) {
            assertThat(Pattern.compile("gossip_\\w+")
                            .matcher(Files.readString(file))
                            .results()
                            .map(MatchResult::group))
                    .as(file.toString())
                    .isNotEmpty()
                    .isSubsetOf(known);
        }
    }
}
