package io.gossip.simulator.chaos;

import java.util.HashMap;
import java.util.Map;

/** Adds up the times in which callers are wrong about instances, from looks at regular intervals. */
final class Spells {

    private final double secondsBetweenLooks;
    private Map<Object, Integer> before = Map.of();
    private Map<Object, Integer> now = new HashMap<>();
    private long total;
    private int longest;

    Spells(double secondsBetweenLooks) {
        this.secondsBetweenLooks = secondsBetweenLooks;
    }

    /** Notes a pair of caller and instance in the current look. */
    void wrong(Object pair) {
        int looks = before.getOrDefault(pair, 0) + 1;
        now.put(pair, looks);
        longest = Math.max(longest, looks);
        total++;
    }

    void endLook() {
        before = now;
        now = new HashMap<>();
    }

    /** The seconds of all spells together, and those of the longest one. */
    double[] seconds() {
        return new double[] {total * secondsBetweenLooks, longest * secondsBetweenLooks};
    }
}
