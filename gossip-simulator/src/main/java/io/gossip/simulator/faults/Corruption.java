package io.gossip.simulator.faults;

import io.gossip.runtime.Subscription;
import io.gossip.simulator.Simulation;
import io.gossip.virtual.Fate;
import java.util.Arrays;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;

/**
 * Packets arrive with other bytes than they were sent with.
 *
 * @param probability 0 to 1
 * @param damage how packets are changed
 * @param links the affected links
 */
@Syntax("corrupt <share> flip|truncate|garbage [links]: packets arrive with flipped bits, truncated or as random bytes")
public record Corruption(double probability, Damage damage, Links links) implements Fault {

    private static final int MAX_FLIPPED_BITS = 8;

    /** How a packet is changed. */
    public enum Damage {
        /** One to eight bits are flipped. */
        FLIP,
        /** The end is missing. */
        TRUNCATE,
        /** All bytes are random. */
        GARBAGE
    }

    /**
     * Checks the values.
     *
     * @param probability 0 to 1
     * @param damage how packets are changed
     * @param links the affected links
     */
    public Corruption {
        Checks.probability(probability);
    }

    @Override
    public Subscription begin(Simulation simulation, RandomGenerator random) {
        return links.affect(simulation, random, packet -> {
            // Each packet takes two random numbers from the shared stream, however many the damage needs.
            boolean hit = random.nextDouble() < probability;
            RandomGenerator how = new SplittableRandom(random.nextLong());
            return hit ? fate -> corrupt(fate, how) : null;
        });
    }

    private void corrupt(Fate fate, RandomGenerator how) {
        byte[] bytes = fate.bytes().clone();
        if (bytes.length == 0) {
            return;
        }
        switch (damage) {
            case FLIP -> {
                for (int i = how.nextInt(MAX_FLIPPED_BITS); i >= 0; i--) {
                    bytes[how.nextInt(bytes.length)] ^= (byte) (1 << how.nextInt(8));
                }
            }
            case TRUNCATE -> bytes = Arrays.copyOf(bytes, how.nextInt(bytes.length));
            case GARBAGE -> how.nextBytes(bytes);
        }
        fate.replace(bytes);
    }

    /** Without encryption only some messages have a checksum; nodes would accept pings and acks with flipped bits. */
    @Override
    public boolean needsEncryption() {
        return damage == Damage.FLIP;
    }

    @Override
    public String toString() {
        return RecordText.of(this);
    }
}
