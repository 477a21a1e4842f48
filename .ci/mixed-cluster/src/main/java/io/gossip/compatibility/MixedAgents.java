package io.gossip.compatibility;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.gossip.compatibility.Agent.Running;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Released and new agents form a cluster. The new ones must offer everything of {@code docs/agent.md} that the old ones do. All see the same
 * cluster, so most answers must have the same values, too.
 *
 * <p>{@code java MixedAgents DIRECTORY OLD.jar NEW.jar}
 */
public final class MixedAgents {

    static final String LABEL = "agents";

    private static final String TARGETS = "/actuator/gossiptargets";

    private static final Pattern OPTION_OR_STATUS = Pattern.compile("(?m)--[\\w.-]*\\w|GOSSIP_\\w+|^ +\\d (?= )");

    /** Other defaults are prose, which may be reworded. */
    private static final Pattern DEFAULT = Pattern.compile("(--[\\w.-]+)=.*default: (\\d\\w*|loopback|all)");

    private static final Pattern METRIC = Pattern.compile("(?m)^(gossip_\\w+)(\\S*) ");
    private static final Pattern METRIC_LABEL = Pattern.compile("(\\w+)=\"");

    private final Agent old;
    private final Agent upgraded;

    private MixedAgents(Agent old, Agent upgraded) {
        this.old = old;
        this.upgraded = upgraded;
    }

    public static void main(String[] args) throws Exception {
        Path directory = Path.of(args[0]).toAbsolutePath();
        System.out.println("Starting old and new agents; their logs are in " + directory);
        Awaitility.setDefaultTimeout(Duration.ofMinutes(1));
        Awaitility.setDefaultPollDelay(Duration.ZERO);
        MixedAgents agents = new MixedAgents(
                new Agent("old", Path.of(args[1]), directory), new Agent("new", Path.of(args[2]), directory));
        // One for each sidecar: an instance replaces an unready target that has the same address.
        try (Backend ofOld = new Backend();
                Backend ofNew = new Backend()) {
            agents.compareOptions();
            agents.compareInOneCluster(ofOld, ofNew);
        }
        System.out.println("The old and the new agents work together, and the new ones offer all that the old ones do");
    }

    private void compareOptions() throws Exception {
        compare(
                "--help",
                0,
                old.command("", LABEL, "--help"),
                upgraded.command("", LABEL, "--help"),
                MixedAgents::help);
        compare(
                "the defaults",
                0,
                old.defaults(),
                upgraded.defaults(),
                text -> text.lines().toList());
    }

    private void compareInOneCluster(Backend ofOld, Backend ofNew) throws Exception {
        Running oldSeed = old.seed("");
        Running newSeed = upgraded.seed(oldSeed.address());
        MixedEureka.assertWarmingUp(oldSeed);
        MixedEureka.assertWarmingUp(newSeed);

        // Each joins through the other version. These have warmed up at once, and so end the warm-up of the seeds.
        Running oldSidecar = old.sidecar(newSeed.address(), ofOld);
        Running newSidecar = upgraded.sidecar(oldSeed.address(), ofNew);
        MixedEureka.assertReplacesServer(oldSidecar);
        MixedEureka.assertReplacesServer(newSidecar);
        List<Running> sidecars = List.of(oldSidecar, newSidecar);
        awaitService(sidecars, "files", "old-sidecar:" + ofOld.port(), "new-sidecar:" + ofNew.port());
        awaitService(sidecars, "gossip-agent", "old-seed:" + oldSeed.webPort(), "new-seed:" + newSeed.webPort());

        Running oldTcp = old.tcpSidecar(newSeed.address(), ofOld);
        Running newTcp = upgraded.tcpSidecar(oldSeed.address(), ofNew);
        awaitService(sidecars, "database", "old-tcp:5432", "new-tcp:5432");

        MixedEureka.compareRegistries(oldSeed, newSeed);
        awaitService(sidecars, "AT-OLD", "AT-OLD-1:8080");
        awaitService(sidecars, "AT-NEW", "AT-NEW-1:8080");
        assertOffersAll("the file", () -> Fields.ofJson(oldSidecar.file()), () -> Fields.ofJson(newSidecar.file()));
        compareEndpoints(oldSeed.web(), newSeed.web());

        stop(oldTcp, newTcp);
        awaitService(sidecars, "database");
        compareCommands(oldSeed.address(), newSeed.address());

        MixedEureka.changeAndCancel(oldSeed, "AT-OLD", newSeed);
        MixedEureka.changeAndCancel(newSeed, "AT-NEW", oldSeed);
        MixedEureka.assertRefusals(oldSeed);
        MixedEureka.assertRefusals(newSeed);
        ofOld.failChecks();
        ofNew.failChecks();
        awaitService(sidecars, "files");
        compareUnreadyTargets(oldSeed.web(), newSeed.web());

        stop(oldSidecar, newSidecar);
        stop(oldSeed, newSeed);
        for (Running sidecar : sidecars) {
            assertThat(sidecar.folder().resolve("cluster.json")).isNotEmptyFile();
            assertThat(sidecar.jvm().log()).as("a sidecar has no web server").doesNotContain("on HTTP port");
        }
    }

    private static void compareEndpoints(Http old, Http upgraded) {
        for (String request : List.of("GET /", "GET /actuator/gossippage", "POST /actuator/gossip")) {
            String[] words = request.split(" ");
            assertOffersAll(
                    request,
                    () -> List.of(head(old.send(words[0], words[1], ""))),
                    () -> List.of(head(upgraded.send(words[0], words[1], ""))));
        }
        for (String endpoint : List.of("", "/gossip", "/gossip/old-sidecar", "/health", "/gossippage/state")) {
            String path = "/actuator" + endpoint;
            assertOffersAll(path, () -> types(old, path), () -> types(upgraded, path));
        }
        assertOffersAll("metrics and their labels", () -> metrics(old), () -> metrics(upgraded));
        assertOffersAll(TARGETS, () -> targets(old, TARGETS), () -> targets(upgraded, TARGETS));
    }

    private static void compareUnreadyTargets(Http old, Http upgraded) {
        String path = TARGETS + "?service=files";
        await().untilAsserted(
                        () -> assertThat(old.get(path)).contains("\"unready\"").doesNotContain("\"up\""));
        assertOffersAll(path, () -> targets(old, path), () -> targets(upgraded, path));
    }

    /** Each version asks a seed of the other one. */
    private void compareCommands(String oldSeed, String newSeed) throws IOException {
        for (String line : List.of("members", "services", "services files")) {
            compareCommand(line, 0, newSeed, oldSeed, LABEL, MixedAgents::cells);
        }
        for (String line : List.of("members --json", "services --json")) {
            compareCommand(line, 0, newSeed, oldSeed, LABEL, Fields::ofJson);
        }
        Function<String, List<String>> whole = text -> List.of(text.replaceAll("\\s", ""));
        compareCommand("services missing --json", 1, newSeed, oldSeed, LABEL, whole);
        compareCommand("members --seeds=none", 2, newSeed, oldSeed, LABEL, whole);
        compareCommand("members --gossip.profile=none", 2, newSeed, oldSeed, LABEL, whole);
        compareCommand("members", 3, newSeed, oldSeed, "another", whole);
        try (Socket notListening = new Socket()) {
            notListening.bind(new InetSocketAddress("127.0.0.1", 0));
            String down = "127.0.0.1:" + notListening.getLocalPort();
            compareCommand("services", 3, down, down, LABEL, whole);
        }
    }

    /** Tries again, because the two seeds may differ for a moment. */
    private void compareCommand(
            String line,
            int status,
            String seedOfOld,
            String seedOfNew,
            String label,
            Function<String, List<String>> read) {
        await().untilAsserted(() -> compare(
                line, status, old.command(seedOfOld, label, line), upgraded.command(seedOfNew, label, line), read));
    }

    private static void compare(String what, int status, Jvm old, Jvm upgraded, Function<String, List<String>> read)
            throws Exception {
        assertThat(List.of(old.awaitExitStatus(), upgraded.awaitExitStatus()))
                .as("the old and the new exit status of %s", what)
                .containsExactly(status, status);
        assertNothingMissing("the output of " + what, read.apply(old.log()), read.apply(upgraded.log()));
    }

    /** Waits until the new agent has every line that the old one has. */
    static void assertOffersAll(String what, Callable<List<String>> old, Callable<List<String>> upgraded) {
        await().untilAsserted(() -> assertNothingMissing(what, old.call(), upgraded.call()));
    }

    private static void assertNothingMissing(String what, List<String> old, List<String> upgraded) {
        assertThat(old).as("%s, of the old agent", what).isNotEmpty();
        assertThat(old.stream().filter(line -> !upgraded.contains(line)).distinct())
                .as("%s: what the new agent lacks", what)
                .isEmpty();
    }

    /** Waits until the files of these agents have exactly these instances, each given as {@code id:port}. */
    static void awaitService(List<Running> writers, String service, String... expected) {
        for (Running writer : writers) {
            await().untilAsserted(() -> {
                JsonNode instances = JsonMapper.shared()
                        .readTree(writer.file())
                        .path("services")
                        .path(service);
                assertThat(instances
                                .valueStream()
                                .map(instance -> instance.path("id").asString("") + ":" + instance.path("port")))
                        .as("the instances of %s in the file of %s: %s", service, writer.name(), instances)
                        .containsExactlyInAnyOrder(expected);
            });
        }
    }

    static void stop(Running old, Running upgraded) throws Exception {
        old.jvm().process().destroy();
        upgraded.jvm().process().destroy();
        assertThat(upgraded.jvm().awaitExitStatus())
                .as("the exit status of %s", upgraded.name())
                .isEqualTo(old.jvm().awaitExitStatus());
    }

    /** The status, the media type, and where a redirection leads. */
    static String head(HttpResponse<String> response) {
        return response.statusCode() + " "
                + response.headers().firstValue("Content-Type").orElse("").split(";")[0]
                + response.headers().firstValue("Location").orElse("");
    }

    /** Without what only one agent may have to report on a busy machine. */
    private static List<String> types(Http agent, String path) throws Exception {
        return Fields.types(agent.json(path)).stream()
                .filter(field -> !field.contains(".warnings[]") && !field.contains(".reportedBy[]"))
                .toList();
    }

    private static List<String> targets(Http agent, String path) throws Exception {
        HttpResponse<String> response = agent.send("GET", path, "");
        List<String> lines = new ArrayList<>(Fields.ofJson(response.body()));
        lines.add(head(response));
        lines.add(JsonMapper.shared().readTree(response.body()).size() + " targets");
        return lines;
    }

    static List<String> metrics(Http agent) throws Exception {
        return METRIC.matcher(agent.get("/actuator/prometheus"))
                .results()
                .flatMap(metric -> Stream.concat(
                        Stream.of(metric.group(1)),
                        METRIC_LABEL
                                .matcher(metric.group(2))
                                .results()
                                .map(label -> metric.group(1) + " by " + label.group(1))))
                .toList();
    }

    private static List<String> help(String text) {
        return Stream.concat(
                        OPTION_OR_STATUS
                                .matcher(text)
                                .results()
                                .map(name -> name.group().strip()),
                        DEFAULT.matcher(text).results().map(option -> option.group(1) + "=" + option.group(2)))
                .toList();
    }

    /** Each cell of a table with its place. Columns may be added at the end. */
    private static List<String> cells(String table) {
        List<String> rows = table.lines().toList();
        List<String> cells = new ArrayList<>(List.of(rows.size() + " rows"));
        for (int row = 0; row < rows.size(); row++) {
            String[] texts = rows.get(row).split(" {2,}");
            for (int column = 0; column < texts.length; column++) {
                cells.add("row " + row + ", column " + column + ": " + texts[column]);
            }
        }
        return cells;
    }
}
