package io.gossip.interop;

import static io.gossip.interop.SerfCluster.bytes;
import static io.gossip.interop.SerfCluster.greeting;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.gossip.Gossip;
import io.gossip.GossipNode;
import io.gossip.interop.SerfTable.Row;
import io.gossip.keyring.KeyText;
import io.gossip.serf.ClusterKeys;
import io.gossip.serf.KeyResult;
import io.gossip.serf.Member;
import io.gossip.serf.Query;
import io.gossip.serf.QueryResult;
import io.gossip.serf.Serf;
import io.gossip.wire.Bytes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.ToDoubleBiFunction;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.AfterParameterizedClassInvocation;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * What Serf adds to memberlist, between Java nodes and each release of the serf agent. Each {@link Row} of the table in
 * {@code docs/interop.md} has a test. Those of messages, keys and round-trip times share a cluster and run at the same time.
 */
@ParameterizedClass(name = "{0}")
@MethodSource("clusters")
@Execution(ExecutionMode.CONCURRENT)
@Tag("slow")
class SerfMatrixIT {

    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final Bytes KEY_BY_JAVA = bytes("0123456789abcdef0123456789abcdef");
    private static final Bytes KEY_BY_GO = bytes("fedcba9876543210fedcba9876543210");
    private static final double TOLERANCE = 0.2;
    private static final double MAX_ADDED_MILLIS = 30;

    private static final SerfTable TABLE = new SerfTable();

    @TempDir
    static Path clusterDirectory;

    @TempDir
    Path directory;

    private final SerfCluster cluster;
    private final List<AutoCloseable> open = new ArrayList<>();
    private final List<String> received = new CopyOnWriteArrayList<>();

    SerfMatrixIT(SerfCluster cluster) {
        this.cluster = cluster;
    }

    @BeforeAll
    static void needsAgents() {
        SerfRelease.assumeInstalled();
    }

    static Stream<SerfCluster> clusters() {
        return Stream.of(SerfRelease.values()).map(release -> new SerfCluster(release, clusterDirectory));
    }

    @AfterEach
    void closeAll() throws Exception {
        for (AutoCloseable node : open) {
            node.close();
        }
    }

    @AfterParameterizedClassInvocation
    static void clusterIsHealthy(SerfCluster cluster) {
        cluster.assertHealthy();
    }

    @AfterAll
    static void documentationIsCurrent() throws IOException {
        TABLE.assertIsDocumented();
    }

    private void worked(Row row) {
        TABLE.worked(row, cluster.release);
    }

    @Test
    void events() {
        assertThat(cluster.go.get(0).run("event", "-coalesce=false", "deploy", "v1"))
                .contains("dispatched");
        soon().untilAsserted(() -> assertThat(cluster.java)
                .allSatisfy(node -> assertThat(node.events).containsExactly("deploy v1")));
        // Events have no order of arrival, so the second one waits until every agent has the first.
        soon().untilAsserted(() -> assertThat(cluster.go)
                .allSatisfy(agent -> assertThat(cluster.eventsOf(agent.name())).hasContent("deploy v1")));
        cluster.java.get(0).serf.sendEvent("rollback", bytes("v0")).join();
        soon().untilAsserted(() -> assertThat(cluster.go)
                .allSatisfy(agent -> assertThat(cluster.eventsOf(agent.name())).hasContent("deploy v1\nrollback v0")));
        worked(Row.EVENTS);
    }

    @Test
    void queries() {
        Serf java = cluster.java.get(0).serf;
        Query greet = Query.of("greet", bytes("hello"));
        assertThat(ask(java, greet).answers())
                .isEqualTo(cluster.names().stream()
                        .collect(Collectors.toMap(name -> name, name -> greeting("hello", name))));
        assertThat(ask(java, greet.toNodes("go-1")).answers()).containsOnlyKeys("go-1");
        assertThat(ask(java, greet.toTag("zone", "[12]$").toNodes("go-2", "go-3", "java-2"))
                        .answers())
                .containsOnlyKeys("go-2", "java-2");
        assertThat(ask(java, Query.of("unhandled", Bytes.EMPTY)).unanswered())
                .containsExactlyInAnyOrderElementsOf(cluster.names());

        GoAgent go = cluster.go.get(0);
        assertThat(greet(go)).contains(ackAndAnswer("java-1")).contains(ackAndAnswer("java-2"));
        assertThat(greet(go, "-node=java-1")).contains(ackAndAnswer("java-1")).doesNotContain("java-2", "java-3");
        assertThat(greet(go, "-tag=zone=[12]$", "-node=java-2", "-node=java-3"))
                .contains(ackAndAnswer("java-2"))
                .doesNotContain("java-1", "java-3");
        assertThat(go.run("reachability", "-verbose")).contains("Successfully contacted all live nodes");
        worked(Row.QUERIES);
    }

    @Test
    void relays() {
        DistantNode java = cluster.java.get(2);
        GoAgent go = cluster.go.get(2);
        java.loseDatagrams(go);
        Query greet = Query.of("greet", bytes("hello")).toNodes(go.name());
        assertThat(ask(java.serf, greet).unreached()).containsExactly(go.name());
        assertThat(ask(java.serf, greet.relayedBy(4)).answers()).containsOnlyKeys(go.name());
        assertThat(greet(go, "-node=" + java.name)).doesNotContain(ackAndAnswer(java.name));
        assertThat(greet(go, "-node=" + java.name, "-relay-factor=4")).contains(ackAndAnswer(java.name));
        worked(Row.RELAYS);
    }

    private static QueryResult ask(Serf node, Query query) {
        return node.query(query).join();
    }

    private static String greet(GoAgent agent, String... options) {
        return agent.run(
                "query",
                Stream.of(Stream.of("-timeout=3s"), Stream.of(options), Stream.of("greet", "hello"))
                        .flatMap(arguments -> arguments)
                        .toArray(String[]::new));
    }

    private static String[] ackAndAnswer(String member) {
        return new String[] {
            "Ack from '" + member + "'",
            "Response from '" + member + "': " + greeting("hello", member).text()
        };
    }

    @Test
    void keys() {
        Bytes first = KeyText.parse(Setting.ENCRYPTION.keyInBase64());
        ClusterKeys java = cluster.java.get(0).serf.clusterKeys();
        assertDone(java.install(KEY_BY_JAVA));
        assertThat(keyrings()).allSatisfy(keys -> assertThat(keys).containsExactly(first, KEY_BY_JAVA));
        assertDone(java.use(KEY_BY_JAVA));
        assertThat(keyrings()).allMatch(keys -> keys.get(0).equals(KEY_BY_JAVA));
        assertDone(java.remove(first));
        assertThat(keyrings()).allSatisfy(keys -> assertThat(keys).containsExactly(KEY_BY_JAVA));

        GoAgent go = cluster.go.get(0);
        assertThat(go.run("keys", "-install", KeyText.of(KEY_BY_GO))).contains("Successfully installed key");
        assertThat(go.complaints())
                .as("warning of the Java nodes, which have no keyring file")
                .anyMatch(line -> line.contains("the change is lost at the next restart"));
        assertThat(go.run("keys", "-use", KeyText.of(KEY_BY_GO))).contains("Successfully changed primary key");
        assertThat(go.run("keys", "-remove", KeyText.of(KEY_BY_JAVA))).contains("Successfully removed key");
        assertThat(keyrings()).allSatisfy(keys -> assertThat(keys).containsExactly(KEY_BY_GO));
        assertThat(go.run("keys", "-list"))
                .contains(KeyText.of(KEY_BY_GO) + "  [6/6]")
                .doesNotContain(KeyText.of(KEY_BY_JAVA));
        assertThat(go.run("keys", "-remove", KeyText.of(KEY_BY_GO))).contains("6/6 nodes reported failure");
        worked(Row.KEYS);
    }

    private static void assertDone(CompletableFuture<KeyResult> change) {
        assertThat(change.join().failures()).isEmpty();
    }

    /** The keys of each member, the primary one first. */
    private Collection<List<Bytes>> keyrings() {
        Map<String, List<Bytes>> keys =
                cluster.java.get(0).serf.clusterKeys().list().join().keys();
        assertThat(keys).containsOnlyKeys(cluster.names());
        return keys.values();
    }

    /** Estimates begin at zero, so they must stay right for a while. */
    @Test
    void roundTrips() {
        await().during(Duration.ofSeconds(8))
                .atMost(Duration.ofMinutes(2))
                .pollInterval(Duration.ofSeconds(2))
                .untilAsserted(() -> {
                    assertThat(medianError((java, go) -> java.roundTripTo(go.name())))
                            .isLessThan(TOLERANCE);
                    assertThat(medianError((java, go) -> go.roundTripTo(java.name)))
                            .isLessThan(TOLERANCE);
                });
        worked(Row.ROUND_TRIPS);
    }

    /** A busy machine makes every round trip longer. The agents, which have no delay between them, show by how much. */
    private double medianError(ToDoubleBiFunction<DistantNode, GoAgent> estimate) {
        double added = Math.min(cluster.go.get(0).roundTripTo(cluster.go.get(1).name()), MAX_ADDED_MILLIS);
        double[] errors = cluster.java.stream()
                .flatMapToDouble(java -> cluster.go.stream().mapToDouble(go -> {
                    double excess = estimate.applyAsDouble(java, go) - java.delay.toMillis();
                    return Math.max(-excess, excess - added) / java.delay.toMillis();
                }))
                .sorted()
                .toArray();
        return errors[errors.length / 2];
    }

    @Test
    void javaNodeContinuesWithSnapshotOfAgent() {
        GoAgent other = agent("other");
        Path snapshot = directory.resolve("snapshot");
        String address = "127.0.0.1:" + Loopback.freePort();
        GoAgent go = agentAt(address, "returns", "-snapshot=" + snapshot, "-join=" + other.address());
        soon().until(() -> other.status("returns").equals("alive"));
        send(other, "old");
        soon().until(() -> go.log().stream().anyMatch(line -> line.contains("user-event: old")));
        go.run("leave"); // an agent that is killed may not have written the time of the event
        go.close();
        send(other, "missed");
        javaWithSnapshot(address, snapshot);
        soon().until(() -> received.contains("missed"));
        send(other, "new");
        soon().until(() -> received.contains("new"));
        assertThat(received).containsExactly("missed", "new");
        assertThat(other.status("returns")).isEqualTo("alive");
        worked(Row.SNAPSHOT_OF_AGENT);
    }

    @Test
    void agentContinuesWithSnapshotOfJavaNode() {
        GoAgent other = agent("other");
        Path snapshot = directory.resolve("snapshot");
        String address = "127.0.0.1:" + Loopback.freePort();
        GossipNode java = javaWithSnapshot(address, snapshot, other.address());
        soon().until(() -> other.status("returns").equals("alive"));
        send(other, "old");
        soon().until(() -> received.contains("old"));
        java.shutdown();
        send(other, "missed");
        Path heard = directory.resolve("heard");
        GoAgent go = agentAt(
                address,
                "returns",
                "-snapshot=" + snapshot,
                "-event-handler=user=echo $SERF_USER_EVENT $(cat) >> " + heard);
        soon().untilAsserted(() -> assertThat(heard).hasContent("missed"));
        send(other, "new");
        soon().untilAsserted(() -> assertThat(heard).hasContent("missed\nnew"));
        assertThat(go.status("other")).isEqualTo("alive");
        // The other agent still remembers the versions that the Java node announced.
        assertThat(go.complaints()).allMatch(line -> line.contains("Refuting an alive message for 'returns'"));
        worked(Row.SNAPSHOT_OF_JAVA);
    }

    @Test
    void agentRejoinsAfterLeaveOfJavaNodeOnlyIfToldTo() throws IOException {
        GoAgent other = agent("other");
        Path snapshot = directory.resolve("snapshot");
        String address = "127.0.0.1:" + Loopback.freePort();
        GossipNode java = javaWithSnapshot(address, snapshot, other.address());
        soon().until(() -> other.status("returns").equals("alive"));
        java.close();
        Path copy = Files.copy(snapshot, directory.resolve("copy"));
        GoAgent stays = agentAt(address, "returns", "-snapshot=" + copy);
        assertThat(stays.log()).noneMatch(line -> line.contains("Attempting re-join"));
        stays.close();
        GoAgent rejoins = agentAt(address, "returns", "-snapshot=" + snapshot, "-rejoin");
        soon().until(() -> rejoins.status("other").equals("alive"));
    }

    @Test
    void javaNodeLosesNameOfAgent() {
        GoAgent first = agent("twin");
        GoAgent voter = agent("voter", "-join=" + first.address());
        soon().until(() -> voter.status("twin").equals("alive"));
        GossipNode second = java("twin", voter.address());
        soon().until(() -> second.serf().nameConflict().isPresent());
        assertThat(second.serf().nameConflict().orElseThrow().holder()).hasToString(first.address());
        assertThat(second.serf().members()).extracting(Member::name).containsExactly("twin", "voter");
        second.close();
        await().during(Duration.ofSeconds(3))
                .atMost(TIMEOUT)
                .until(() -> voter.members().get("twin").equals(new GoAgent.Row(first.address(), "alive", "")));
        assertThat(first.status("twin")).isEqualTo("alive");
        worked(Row.NAME_OF_AGENT);
    }

    @Test
    void agentLosesNameOfJavaNode() {
        GossipNode first = java("twin");
        GossipNode voter = java("voter", first.advertisedAddress().toString());
        soon().until(() -> voter.serf().members().size() == 2);
        GoAgent second = agent("twin", "-join=" + voter.advertisedAddress());
        soon().until(() ->
                second.log().stream().anyMatch(line -> line.contains("minority in name conflict resolution")));
        assertThat(first.serf().nameConflict()).isEmpty();
        assertThat(voter.serf().member("twin")).map(Member::address).contains(first.advertisedAddress());
        worked(Row.NAME_OF_JAVA);
    }

    /** More events than an agent remembers, and sooner than it can pass them on. */
    @Test
    void agentReceivesAllEventsOfABurst() {
        GoAgent go = agent("go");
        Serf sender = java("java-1", go.address()).serf();
        Serf other = java("java-2", go.address()).serf();
        soon().until(() ->
                Stream.of(sender, other).allMatch(node -> node.members().size() == 3)
                        && go.members().size() == 3);
        List<String> events =
                IntStream.range(0, 600).mapToObj(number -> "burst-" + number).toList();
        CompletableFuture.allOf(events.stream()
                        .map(event -> sender.sendEvent(event, Bytes.EMPTY))
                        .toArray(CompletableFuture[]::new))
                .join();
        Pattern received =
                Pattern.compile("Received event: user-event: (burst-\\d+)"); // the agent may write two lines as one
        soon().untilAsserted(() -> assertThat(go.log().stream()
                        .flatMap(line -> received.matcher(line).results())
                        .map(event -> event.group(1)))
                .hasSameElementsAs(events)); // an agent repeats an event that arrives again exactly 512 events later
    }

    private GoAgent agent(String name, String... arguments) {
        return agentAt("127.0.0.1:" + Loopback.freePort(), name, arguments);
    }

    private GoAgent agentAt(String address, String name, String... arguments) {
        return keep(GoAgent.startAt(cluster.release, address, directory, name, List.of(arguments)));
    }

    private GossipNode java(String name, String... seeds) {
        return keep(
                Gossip.builder().name(name).bind("127.0.0.1", 0).seeds(seeds).start());
    }

    private GossipNode javaWithSnapshot(String address, Path snapshot, String... seeds) {
        GossipNode node = keep(Gossip.builder()
                .name("returns")
                .bind("127.0.0.1", JavaHost.socketAddress(address).getPort())
                .seeds(seeds)
                .snapshotFile(snapshot)
                .start());
        node.serf().onEvent(event -> received.add(event.name()));
        return node;
    }

    private <T extends AutoCloseable> T keep(T node) {
        open.add(node);
        return node;
    }

    private static void send(GoAgent agent, String event) {
        assertThat(agent.run("event", "-coalesce=false", event)).contains("dispatched");
    }

    private static ConditionFactory soon() {
        return await().atMost(TIMEOUT);
    }
}
