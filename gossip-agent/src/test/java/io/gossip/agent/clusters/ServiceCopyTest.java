package io.gossip.agent.clusters;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.discovery.internal.ProxiedInstance;
import io.gossip.spring.boot.internal.ImportedService;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Two or three agents that import one service, and what callers get from all of them together. */
class ServiceCopyTest {

    private long millis = 1_800_000_000_000L;
    private final List<ServiceCopy> agents = new ArrayList<>(List.of(started(), started()));

    /** What the agents with these numbers get in partial exports. */
    private final Map<Integer, List<String>> partial = new HashMap<>();

    @Test
    void aListIsMarkedAsStaleAfterTenSecondsAndWithdrawnAfterAnHour() {
        step(List.of("x"), Set.of(0, 1));

        millis += ImportState.STALE_AFTER.toMillis() - 1_000;
        step(List.of(), Set.of());
        assertThat(seen()).isEqualTo(Map.of("x", false));

        millis += Duration.ofMinutes(59).toMillis();
        step(List.of(), Set.of());
        assertThat(seen()).isEqualTo(Map.of("x", true));

        millis += Duration.ofMinutes(1).toMillis();
        step(List.of(), Set.of());
        assertThat(seen()).isEmpty();
    }

    @Test
    void nothingIsSentToTheMembersWhileNothingChanges() {
        for (Set<Integer> linked : List.of(Set.of(0, 1), Set.of(0), Set.<Integer>of())) {
            millis += 2 * ImportState.STALE_AFTER.toMillis();
            step(List.of("x"), linked);
            List<List<ProxiedInstance>> before =
                    agents.stream().map(ServiceCopy::entries).toList();

            millis += ImportState.STALE_AFTER.toMillis();
            step(List.of("x"), linked);

            assertThat(agents).extracting(ServiceCopy::entries).isEqualTo(before);
        }
    }

    /** The first agent's link freezes, which it notices late. The second hears of one more change, and is then refused. */
    @ParameterizedTest
    @ValueSource(ints = {100, 1_500, 9_000})
    void aNewerListOutlastsThatOfAnAgentWhichHasNotYetNoticedItsCut(int millisUntilChange) {
        agents.add(started());
        step(List.of("old"), Set.of(0, 1));
        long frozenAt = millis;
        long othersKnowAt = frozenAt + ImportState.STALE_AFTER.toMillis() + 1_000;
        millis += millisUntilChange;
        agents.get(1).confirm(List.of(instance("new")), millis);

        for (; millis < othersKnowAt; millis += 200) {
            follow(agents.get(1));
            follow(agents.get(2));
            assertThat(seen()).containsEntry("new", false);
        }
        agents.get(0).confirm(List.of(instance("old")), frozenAt);
        millis += ImportState.STALE_AFTER.toMillis();
        step(List.of(), Set.of());

        assertThat(seen()).isEqualTo(Map.of("new", true));
    }

    /** The plain alternative is one agent that never restarts, and hears whatever any of the others hears. */
    @Test
    void callersSeeTheLastListThatAnyAgentHasHeardWhateverFailsAndRestarts() {
        for (int seed = 0; seed < 300; seed++) {
            SplittableRandom random = new SplittableRandom(seed);
            agents.clear();
            agents.addAll(List.of(started(), started(), started()).subList(0, random.nextInt(2, 4)));
            List<String> lastHeard = List.of();
            for (int round = 0; round < 30; round++) {
                millis += random.nextInt(13_000, 60_000);
                List<String> truth = Stream.of("w", "x", "y", "z")
                        .filter(any -> random.nextBoolean())
                        .toList();
                Set<Integer> linked = IntStream.range(0, agents.size())
                        .filter(any -> random.nextInt(3) == 0)
                        .boxed()
                        .collect(Collectors.toSet());
                lastHeard = linked.isEmpty() ? lastHeard : truth;
                step(truth, linked);
                Map<String, Boolean> expected =
                        lastHeard.stream().collect(Collectors.toMap(id -> id, id -> linked.isEmpty()));
                assertThat(seen()).as("seed %d, round %d", seed, round).isEqualTo(expected);

                agents.set(random.nextInt(agents.size()), started());
                assertThat(seen().keySet())
                        .as("seed %d, restart %d", seed, round)
                        .isEqualTo(expected.keySet());
                step(truth, linked);
            }
        }
    }

    @Test
    void aPartialExportAddsToTheListAndRemovesNothing() {
        step(List.of("old", "both"), Set.of(0, 1));
        partial.put(1, List.of("both", "new"));

        after(Duration.ofSeconds(1));
        assertThat(seen()).isEqualTo(Map.of("old", false, "both", false, "new", false));
        after(ImportState.STALE_AFTER);
        assertThat(seen()).isEqualTo(Map.of("old", true, "both", false, "new", false));
        assertThat(agents).allMatch(ServiceCopy::hasStale);
        List<List<ProxiedInstance>> before =
                agents.stream().map(ServiceCopy::entries).toList();
        after(Duration.ofMinutes(1));
        assertThat(agents).extracting(ServiceCopy::entries).isEqualTo(before);

        after(ServiceCopy.KEPT_FOR);
        assertThat(seen()).isEqualTo(Map.of("both", false, "new", false));
        assertThat(agents).noneMatch(ServiceCopy::hasStale);
    }

    @Test
    void agentsDoNotKeepASightingFreshForEachOther() {
        partial.put(0, List.of("x"));
        after(Duration.ZERO);
        partial.put(0, List.of());

        after(Duration.ofSeconds(1));
        assertThat(seen()).isEqualTo(Map.of("x", false));
        after(ImportState.STALE_AFTER);
        assertThat(seen()).isEqualTo(Map.of("x", true));
        after(ServiceCopy.KEPT_FOR);
        assertThat(seen()).isEmpty();
    }

    @Test
    void aSightingOutlastsTheRestartOfTheAgentThatHasHeardIt() {
        step(List.of("old"), Set.of(0, 1));
        after(Duration.ofMinutes(1));
        partial.put(0, List.of("new"));
        after(Duration.ofMinutes(1));
        partial.clear();

        for (int i = 0; i < 2; i++) {
            agents.set(i, started());
            after(Duration.ofMinutes(1));
        }

        assertThat(seen()).isEqualTo(Map.of("old", true, "new", true));
    }

    @Test
    void aWholeListOfAnyAgentEndsTheSightingsButHidesNoLiveInstance() {
        partial.put(1, List.of("gone", "beyond"));
        after(Duration.ZERO);
        partial.put(1, List.of("beyond"));

        millis += Duration.ofSeconds(13).toMillis();
        step(List.of("x"), Set.of(0));
        assertThat(seen()).isEqualTo(Map.of("x", false, "beyond", false));

        step(List.of("x"), Set.of(0, 1));
        assertThat(seen()).isEqualTo(Map.of("x", false));
    }

    @Test
    void sightingsPushTheLongestUnconfirmedInstancesOutOfAFullImport() {
        for (ImportQuota quota : List.of(
                new ImportQuota(3, 1_000_000),
                new ImportQuota(1_000, 3 * instance("a").bytes()))) {
            ServiceCopy billing = started();
            agents.clear();
            agents.add(billing);
            ServiceCopy stock = new ServiceCopy("stock-west", "west");
            stock.confirm(
                    List.of(new ProxiedInstance("stock-west", "d", "d", "", 80, false, "UP", 1, Map.of(), Map.of())),
                    millis);

            for (String id : List.of("a", "b", "c", "d")) {
                partial.put(0, List.of(id));
                after(Duration.ofSeconds(1));
                stock.follow(List.of(), List.of(), millis);
                ServiceCopy.fit(List.of(stock, billing), quota);
            }
            assertThat(seen()).containsOnlyKeys("b", "c", "d");
            after(Duration.ofSeconds(1));
            stock.follow(List.of(), List.of(), millis);

            assertThat(seen()).containsOnlyKeys("b", "c", "d");
            assertThat(asPeer(stock).instances()).isEmpty();
        }
    }

    /** No agent gets a whole list. */
    private void after(Duration time) {
        millis += time.toMillis();
        step(List.of(), Set.of());
    }

    /** Gives each agent a few turns. */
    private void step(List<String> truth, Set<Integer> linked) {
        for (int turn = 0; turn < 3 * agents.size(); turn++) {
            millis++;
            ServiceCopy agent = agents.get(turn % agents.size());
            if (linked.contains(turn % agents.size())) {
                agent.confirm(truth.stream().map(ServiceCopyTest::instance).toList(), millis);
            } else {
                follow(agent);
            }
        }
    }

    private void follow(ServiceCopy agent) {
        agent.follow(
                agents.stream()
                        .filter(other -> !other.equals(agent))
                        .map(ServiceCopyTest::asPeer)
                        .toList(),
                Stream.ofNullable(partial.get(agents.indexOf(agent)))
                        .map(ids -> new ImportState.Listing(
                                ids.stream().map(ServiceCopyTest::instance).toList(), Duration.ZERO))
                        .toList(),
                millis);
    }

    private static ServiceCopy.Peer asPeer(ServiceCopy agent) {
        List<ProxiedInstance> entries = agent.entries();
        return new ServiceCopy.Peer(
                ImportedService.of(entries.get(0)).orElseThrow().confirmedMillis(), entries.subList(1, entries.size()));
    }

    /** Whether each instance is stale, by its id. */
    private Map<String, Boolean> seen() {
        return agents.stream()
                .flatMap(agent -> asPeer(agent).instances().stream())
                .collect(Collectors.toMap(ProxiedInstance::id, any -> any, ProxiedInstance::orLater))
                .values()
                .stream()
                .collect(Collectors.toMap(ProxiedInstance::id, any -> ImportedService.isStale(any.metadata())));
    }

    private static ServiceCopy started() {
        return new ServiceCopy("billing-west", "west");
    }

    private static ProxiedInstance instance(String id) {
        return new ProxiedInstance(
                "billing-west", id, id, "", 80, false, "UP", ServiceCopy.LINKED_VERSION, Map.of(), Map.of());
    }
}
