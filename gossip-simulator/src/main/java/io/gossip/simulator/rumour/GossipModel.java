package io.gossip.simulator.rumour;

import java.util.BitSet;
import java.util.HashSet;
import java.util.OptionalInt;
import java.util.Set;
import java.util.random.RandomGenerator;

/**
 * A model of memberlist's gossip, for comparison with the engine: in each round, every node that knows a rumour tells it to some
 * others, until it has told it as often as allowed.
 *
 * @param nodes the number of nodes, 2 or more
 * @param delivered the share of messages that arrive, above 0, at most 1
 */
record GossipModel(int nodes, double delivered) {

    /** The nodes that a node tells in each round: memberlist's {@code GossipNodes}. */
    static final int FANOUT = 3;

    /** memberlist's {@code RetransmitMult}. */
    private static final int RETRANSMIT_MULT = 4;

    /** Spreads one rumour. Returns the number of rounds until all nodes know it, or nothing if it misses one. */
    OptionalInt untilAllKnow(RandomGenerator random) {
        int limit = RETRANSMIT_MULT * (int) Math.ceil(Math.log10(nodes + 1));
        BitSet knows = new BitSet(nodes);
        int[] inOrder = new int[nodes];
        int[] told = new int[nodes];
        knows.set(0);
        int known = 1;
        int firstTalking = 0;
        for (int round = 1; firstTalking < known; round++) {
            int knewBefore = known;
            for (int i = firstTalking; i < knewBefore; i++) {
                Set<Integer> targets = new HashSet<>(Set.of(inOrder[i]));
                while (targets.size() <= Math.min(FANOUT, nodes - 1) && told[i] < limit) {
                    int target = random.nextInt(nodes);
                    if (!targets.add(target)) {
                        continue;
                    }
                    told[i]++;
                    if (random.nextDouble() < delivered && !knows.get(target)) {
                        knows.set(target);
                        inOrder[known++] = target;
                    }
                }
            }
            if (known == nodes) {
                return OptionalInt.of(round);
            }
            // Nodes stop in the order in which they learned it.
            while (firstTalking < known && told[firstTalking] == limit) {
                firstTalking++;
            }
        }
        return OptionalInt.empty();
    }
}
