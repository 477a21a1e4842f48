package io.gossip.discovery.internal;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.function.Predicate.not;
import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import com.sun.management.ThreadMXBean;
import io.gossip.discovery.internal.Rendezvous.Candidate;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class RendezvousTest {

    private static final Map<String, String> UNHEALTHY = Map.of("gossip-unhealthy", "true");

    /** Calculated in Python from the definition in the manual. They must never change: all releases must agree. */
    @ParameterizedTest
    @CsvSource({
        "'', 1, f52a15e9a9b5e89b, 4, 4",
        "a, 1, 02c0bdbf481420f8, 4, 10",
        "espresso-cups, 1, 282fa3f8d12c58b1, 4, 4",
        "42, 1, a428ce5471163b02, 2, 10",
        "Müller, 1, 06d89a056d5aa68c, 5, 5",
        "商品, 1, 87b963595075d60b, 8, 8",
        "😀, 1, bdbddaf83dff6570, 10, 10",
        "x, 10000, da56b0570f55b932, 2, 8"
    })
    void agreesWithTheTestVectors(String text, int times, String hash, int owner, int weightedOwner) {
        String key = text.repeat(times);

        assertThat(KeyHash.of(key)).isEqualTo(Long.parseUnsignedLong(hash, 16));
        assertThat(owner(among(instances(10, RendezvousTest::plain)), key)).isEqualTo("inventory-" + owner);
        assertThat(owner(among(instances(10, i -> weighted(i, i))), key)).isEqualTo("inventory-" + weightedOwner);
    }

    @Test
    void halfASurrogatePairCountsAsInUtf8() {
        for (String broken : List.of("a\ud83d", "\ude00b", "\ud83d\ud83d\ude00")) {
            assertThat(KeyHash.of(broken)).isEqualTo(KeyHash.of(new String(broken.getBytes(UTF_8), UTF_8)));
        }
    }

    @Test
    void theBusiestOfTenInstancesGetsAtMostFivePercentMoreThanTheAverage() {
        Random random = new Random(1);
        for (String prefix : List.of("", "customer-", "商品", "x".repeat(40))) {
            int host = random.nextInt(240);
            Map<String, Long> keys = countOwners(
                    instances(10, i -> new Candidate("web-10.0.0." + (host + i) + "-7946", Map.of(), false)),
                    prefix,
                    100_000);

            assertThat(Collections.max(keys.values())).isLessThanOrEqualTo(10_500);
        }
    }

    @Test
    void aChangeMovesOnlyTheKeysOfTheInstanceThatHasChanged() {
        for (int seed = 0; seed < 100; seed++) {
            Random random = new Random(seed);
            List<Candidate> all = randomInstances(random);
            Candidate changed = all.get(0);
            List<Candidate> others = new ArrayList<>(all.subList(1, all.size()));
            if (random.nextBoolean()) {
                others.add(new Candidate(changed.id(), Map.of("weight", "" + random.nextInt(9)), random.nextBoolean()));
            }
            Collections.shuffle(others, random);
            Rendezvous<Candidate> before = among(all);
            Rendezvous<Candidate> after = among(others);

            assertThat(IntStream.range(0, 300)
                            .mapToObj(key -> List.of(owner(before, "" + key), owner(after, "" + key))))
                    .as("seed %d", seed)
                    .allMatch(owners -> owners.get(0).equals(owners.get(1)) || owners.contains(changed.id()));
        }
    }

    @Test
    void theShortcutsNameTheSameOwnerAndSubstituteAsTheFormula() {
        for (int seed = 0; seed < 100; seed++) {
            List<Candidate> all = randomInstances(new Random(seed));
            Rendezvous<Candidate> choice = among(all);
            for (int i = 0; i < 100; i++) {
                String key = seed + "/" + i;
                List<Candidate> order = all.stream()
                        .sorted(Comparator.comparingDouble(
                                any -> -Math.log(KeyHash.draw(KeyHash.of(key), KeyHash.of(any.id()))) / any.weight()))
                        .toList();

                assertThat(choice.owner(key)).isSameAs(order.get(0));
                assertThat(choice.owner(key, not(order.get(0)::equals))).isSameAs(order.get(1));
            }
        }
    }

    @Test
    void instancesGetKeysByTheirWeightsAndWarmth() {
        Candidate cold = new Candidate("cold", Map.of("weight", " 4 ", "gossip-warmth", "50"), false);

        Map<String, Long> keys = countOwners(List.of(weighted(1, 1), weighted(2, 7), weighted(3, 0), cold), "", 50_000);

        assertThat(keys).doesNotContainKey("inventory-3");
        assertThat(keys.get("inventory-1")).isCloseTo(5_000, withinPercentage(5));
        assertThat(keys.get("cold")).isCloseTo(10_000, withinPercentage(5));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "heavy", "-1", "2.5", "99999999999"})
    void aWeightThatCannotBeReadCountsAsOne(String weight) {
        assertThat(new Candidate("any", Map.of("weight", weight), false).weight())
                .isEqualTo(plain(1).weight());
    }

    @Test
    void suspectedAndUnhealthyInstancesGiveUpTheirKeysUnlessTheyAreTheMajority() {
        assertThat(owners(4, i -> new Candidate("" + i, Map.of(), i <= 2))).containsOnly("3", "4");
        assertThat(owners(4, i -> new Candidate("" + i, Map.of(), i <= 3))).hasSize(4);
        assertThat(owners(4, i -> new Candidate("" + i, i <= 2 ? UNHEALTHY : Map.of(), false)))
                .containsOnly("3", "4");
        assertThat(owners(4, i -> new Candidate("" + i, i <= 2 ? UNHEALTHY : Map.of(), i == 4)))
                .containsOnly("1", "2", "3");
    }

    @Test
    void anInstanceThatReportsErrorsKeepsItsKeys() {
        assertThat(owners(3, i -> new Candidate("" + i, Map.of("gossip-failing", "" + (i == 1)), false)))
                .hasSize(3);
    }

    @Test
    void instancesWithoutWeightShareTheKeysIfNoOtherIsLeft() {
        assertThat(owners(3, i -> weighted(i, 0))).hasSize(3);
        assertThat(among(List.of()).owner("a")).isNull();
        assertThat(among(List.of(plain(1))).owner("a", any -> false)).isNull();
    }

    @Test
    void anInstanceWithoutWeightComesBeforeAnUnhealthyOneAndThatBeforeASuspectedOne() {
        Candidate unhealthy =
                new Candidate("unhealthy", Map.of("gossip-unhealthy", "true", "weight", "2000000000"), false);
        Candidate suspected = new Candidate("suspected", Map.of("weight", "2000000000"), true);
        Rendezvous<Candidate> choice = among(List.of(suspected, unhealthy, weighted(1, 0)));

        assertThat(IntStream.range(0, 1_000).mapToObj(String::valueOf)).allSatisfy(key -> {
            assertThat(choice.owner(key)).isEqualTo(weighted(1, 0));
            assertThat(choice.owner(key, any -> !any.equals(weighted(1, 0)))).isEqualTo(unhealthy);
        });
    }

    @Test
    void leavingOutAnInstanceDoesNotMakeTheUnhealthyOnesAMajority() {
        List<Candidate> all = instances(4, i -> new Candidate("" + i, i <= 2 ? UNHEALTHY : Map.of(), false));
        Rendezvous<Candidate> choice = new Rendezvous<>(all.subList(0, 3), all, any -> any);

        assertThat(IntStream.range(0, 100).mapToObj(key -> owner(choice, "" + key)))
                .containsOnly("3");
    }

    @Test
    void aChoiceAllocatesNothing() {
        ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        Rendezvous<Candidate> choice = among(instances(10, i -> weighted(i, i)));
        Candidate owner = choice.owner("Müller 😀");
        int same = 0;

        long before = threads.getCurrentThreadAllocatedBytes();
        for (int i = 0; i < 10_000; i++) {
            same += Objects.equals(choice.owner("Müller 😀"), owner) ? 1 : 0;
        }
        long allocated = threads.getCurrentThreadAllocatedBytes() - before;

        assertThat(same).isEqualTo(10_000);
        assertThat(allocated).isLessThan(10_000);
    }

    private static Set<String> owners(int count, IntFunction<Candidate> instance) {
        return countOwners(instances(count, instance), "", 200).keySet();
    }

    private static Map<String, Long> countOwners(List<Candidate> instances, String prefix, int keys) {
        Rendezvous<Candidate> choice = among(instances);
        return IntStream.range(0, keys).boxed().collect(groupingBy(key -> owner(choice, prefix + key), counting()));
    }

    private static List<Candidate> randomInstances(Random random) {
        int heaviest = List.of(1, 3, 1000).get(random.nextInt(3));
        return instances(2 + random.nextInt(20), i -> weighted(i, 1 + random.nextInt(heaviest)));
    }

    private static String owner(Rendezvous<Candidate> choice, String key) {
        return Objects.requireNonNull(choice.owner(key)).id();
    }

    private static Rendezvous<Candidate> among(List<Candidate> instances) {
        return new Rendezvous<>(instances, any -> any);
    }

    private static List<Candidate> instances(int count, IntFunction<Candidate> instance) {
        return IntStream.rangeClosed(1, count).mapToObj(instance).toList();
    }

    private static Candidate plain(int number) {
        return new Candidate("inventory-" + number, Map.of(), false);
    }

    private static Candidate weighted(int number, int weight) {
        return new Candidate("inventory-" + number, Map.of("weight", "" + weight), false);
    }
}
