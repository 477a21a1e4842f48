package io.gossip.applications.clients;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;

/**
 * Chooses few cells that together contain every pair of factors. What a client does after a fault depends on the method
 * and the body, so each of these also meets every pair of a client and a fault.
 */
final class CoveringSet {

    private CoveringSet() {}

    /** Goes through the shuffled cells again and again, each time content with fewer new combinations in a cell. */
    static List<Cell> of(List<Cell> all, long seed) {
        List<Cell> shuffled = new ArrayList<>(all);
        Collections.shuffle(shuffled, new Random(seed));
        List<Cell> chosen = new ArrayList<>();
        Set<List<Object>> covered = new HashSet<>();
        for (int wanted = combinations(all.get(0)).size(); wanted > 0; wanted--) {
            for (Cell cell : shuffled) {
                List<List<Object>> fresh = combinations(cell);
                fresh.removeIf(covered::contains);
                if (fresh.size() >= wanted) {
                    chosen.add(cell);
                    covered.addAll(fresh);
                }
            }
        }
        return chosen;
    }

    private static List<List<Object>> combinations(Cell cell) {
        List<Object> factors = cell.factors();
        List<List<Object>> combinations = new ArrayList<>();
        for (int first = 0; first < factors.size(); first++) {
            for (int second = first + 1; second < factors.size(); second++) {
                combinations.add(List.of(factors.get(first), factors.get(second)));
            }
        }
        combinations.add(List.of(cell.client(), cell.fault(), cell.method()));
        combinations.add(List.of(cell.client(), cell.fault(), cell.body()));
        return combinations;
    }
}
