package io.gossip.applications.eureka;

import static java.util.function.Predicate.not;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.gossip.applications.eureka.Endpoint.Answer;
import io.gossip.applications.eureka.Endpoint.Request;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Sends the same requests to a real Eureka server and to two agents. {@code -Dseed} and {@code -Drounds} choose other requests. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class SameAsEurekaIT {

    private static final long SEED = Long.getLong("seed", 1);
    private static final int ROUNDS = Integer.getInteger("rounds", 20);

    @AutoClose
    private final Programs programs = new Programs();

    private final List<Endpoint> agents = new ArrayList<>();
    private final List<RandomClient> clients = IntStream.range(0, 60)
            .mapToObj(number -> new RandomClient(SEED, number))
            .toList();
    private final Map<String, List<Request>> history = new HashMap<>();

    @AutoClose
    private Applications applications;

    private Endpoint eureka;

    @BeforeAll
    void start() throws IOException {
        List<Integer> gossipPorts = List.of(programs.freePort(), programs.freePort());
        for (int gossipPort : gossipPorts) {
            int port = programs.freePort();
            programs.jar(
                    "compared-" + port,
                    "target/gossip-agent.jar",
                    List.of(
                            "server.port=-1",
                            "gossip.registration.enabled=false",
                            "gossip.bind-port=" + gossipPort,
                            "gossip.seeds=127.0.0.1:" + gossipPorts.get(0),
                            "gossip.agent.eureka.enabled=true",
                            "gossip.agent.eureka.address=127.0.0.1",
                            "gossip.agent.eureka.password-required=false",
                            "gossip.agent.eureka.port=" + port,
                            "gossip.agent.eureka.warm-up=0s"));
            agents.add(new Endpoint("http://127.0.0.1:" + port + "/eureka/"));
        }
        applications = new Applications(17_100);
        eureka = new Endpoint(applications.eurekaUrl());
        await().atMost(Duration.ofMinutes(2))
                .until(() -> eureka.answers() && agents.stream().allMatch(Endpoint::answers));
    }

    /** In each round, every client fetches and changes something at a random agent. Then the agents get the time to agree. */
    @Test
    @Order(1)
    void randomRequestsHaveTheSameResults() {
        Random random = new Random(SEED);
        Set<String> seen = new TreeSet<>();
        Map<String, Map<String, String>> copy = new TreeMap<>();
        for (int round = 0; round < ROUNDS; round++) {
            Map<String, Map<String, String>> before = eureka.all(false).instances();
            for (RandomClient client : clients) {
                Request fetch = client.fetch(before.getOrDefault(client.key(), Map.of()));
                assertSame(fetch, agents.get(random.nextInt(2)).send(fetch), eureka.send(fetch));
            }
            for (RandomClient client : clients) {
                Request change = client.change(before.getOrDefault(client.key(), Map.of()));
                history.computeIfAbsent(client.key(), key -> new ArrayList<>()).add(change);
                int status = eureka.send(change).status();
                assertThat(agents.get(random.nextInt(2)).send(change).status())
                        .as(() -> describe(client.key()))
                        .isEqualTo(status);
                seen.add(change.method() + " " + status);
            }
            Request all = new Request("GET", "apps/", round % 2 == 0, "");
            Answer expected = eureka.send(all);
            await().atMost(Duration.ofSeconds(30)).untilAsserted(() -> {
                agents.forEach(agent -> assertSame(all, agent.send(all), expected));
                assertThat(agents.get(0).all(false)).isEqualTo(agents.get(1).all(false));
            });
            assertSame("deltas", applyDelta(agents.get(random.nextInt(2)), copy), eureka.all(false));
        }
        assertThat(seen).contains("POST 204", "POST 400", "PUT 200", "PUT 404", "DELETE 200", "DELETE 404");
    }

    /** Updates a copy of the registry as Eureka's clients do. */
    private static Answer applyDelta(Endpoint agent, Map<String, Map<String, String>> copy) {
        Answer delta = agent.send(new Request("GET", "apps/delta"));
        copy.putAll(delta.instances());
        copy.values().removeIf(fields -> fields.get("actionType").equals("DELETED"));
        return new Answer(delta.status(), delta.counts(), copy);
    }

    private void assertSame(Object what, Answer actual, Answer expected) {
        assertThat(actual.status()).as("%s", what).isEqualTo(expected.status());
        List<String> differences = new ArrayList<>();
        for (RandomClient client : clients) {
            Map<String, String> ours = comparable(client, actual);
            Map<String, String> theirs = comparable(client, expected);
            if (!ours.equals(theirs)) {
                differences.add("the agent has " + only(ours, theirs) + " and Eureka " + only(theirs, ours) + "; "
                        + describe(client.key()) + "\n");
            }
        }
        assertThat(differences).as("%s", what).isEmpty();
        assertThat(actual.instances().keySet())
                .as("%s", what)
                .isEqualTo(expected.instances().keySet());
        assertThat(actual.counts()).as("%s", what).isEqualTo(expected.counts());
    }

    /** See {@link Difference#FIELDS}. */
    private static Map<String, String> comparable(RandomClient client, Answer answer) {
        Map<String, String> fields = new TreeMap<>(answer.instances().getOrDefault(client.key(), Map.of()));
        fields.keySet().removeAll(Difference.FIELDS_NOT_KEPT);
        if (!client.sendsTimes()) {
            fields.remove("lastDirtyTimestamp");
        }
        return fields;
    }

    private static List<Map.Entry<String, String>> only(Map<String, String> these, Map<String, String> others) {
        return these.entrySet().stream()
                .filter(not(others.entrySet()::contains))
                .toList();
    }

    private String describe(String key) {
        List<Request> requests = history.getOrDefault(key, List.of());
        return "seed " + SEED + ", the last requests: "
                + requests.subList(Math.max(0, requests.size() - 3), requests.size());
    }

    @ParameterizedTest
    @EnumSource
    @Order(2)
    void eachListedDifferenceExists(Difference difference) {
        assertThat(Stream.of(eureka, agents.get(0))
                        .map(at -> difference.example(at).toString()))
                .isEqualTo(difference.results());
    }

    @Test
    void theManualListsTheSameDifferences() throws IOException {
        List<String> situations = Files.readAllLines(Path.of("../../docs/reference/registries.md")).stream()
                .dropWhile(line -> !line.equals("### Differences from Eureka"))
                .dropWhile(line -> !line.startsWith("| ---"))
                .skip(1)
                .takeWhile(line -> line.startsWith("|"))
                .map(row -> row.substring(2, row.indexOf(" | ")))
                .toList();
        assertThat(situations)
                .isEqualTo(Stream.of(Difference.values())
                        .map(difference -> difference.situation)
                        .toList());
    }

    @Test
    void anAgentWithoutAPasswordWarnsOfWhatThatAllows() {
        assertThat(Path.of("target/logs/compared-" + agents.get(0).url().replaceAll(".*:|/eureka/", "") + ".log"))
                .content()
                .contains("WARN", "Anyone who can reach port");
    }
}
