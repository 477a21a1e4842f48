package io.gossip.applications.builds;

import static java.util.stream.Collectors.toCollection;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Chooses the combinations of starters that are worth a process. */
final class Combinations {

    private Combinations() {}

    /** No starter, and each one alone. */
    static List<Set<Starter>> smallest() {
        return Stream.concat(
                        Stream.of(Set.<Starter>of()),
                        Stream.of(Starter.values()).map(Set::of))
                .toList();
    }

    /**
     * A covering array: any two starters occur together, each without the other, and not at all. Each starter is in
     * another four of seven combinations, so two starters share one and differ in two. The eighth is empty. This is
     * enough for 35 starters.
     */
    static List<Set<Starter>> pairwise() {
        List<Set<Starter>> combinations = new ArrayList<>();
        List<Starter> starters = List.of(Starter.values());
        int[] patterns = IntStream.range(0, 1 << 7)
                .filter(bits -> Integer.bitCount(bits) == 4)
                .toArray();
        for (int row = 0; row < 8; row++) {
            int bit = 1 << row;
            // A step of two gives combinations of a similar size.
            combinations.add(those(starter -> (patterns[2 * starters.indexOf(starter) % patterns.length] & bit) != 0));
        }
        return combinations;
    }

    /**
     * For each library that more than two starters bring, all starters that do not bring it. A covering array hardly
     * ever lacks such a library: {@code spring-web} comes with about half of the starters.
     *
     * @param classPaths the class paths of {@link #smallest()}
     */
    static List<Set<Starter>> withoutCommonLibraries(Map<Set<Starter>, List<String>> classPaths) {
        return classPaths.values().stream()
                .flatMap(List::stream)
                .map(jar -> those(starter -> !classPaths.get(Set.of(starter)).contains(jar)))
                .filter(others -> others.size() < Starter.values().length - 2)
                .distinct()
                .toList();
    }

    private static Set<Starter> those(Predicate<Starter> condition) {
        return Stream.of(Starter.values()).filter(condition).collect(toCollection(() -> EnumSet.noneOf(Starter.class)));
    }
}
