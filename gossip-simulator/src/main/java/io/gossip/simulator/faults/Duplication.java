package io.gossip.simulator.faults;

import io.gossip.runtime.Subscription;
import io.gossip.simulator.Simulation;
import java.time.Duration;
import java.util.random.RandomGenerator;

/**
 * Packets arrive a second time. After minutes, this is a replay: the packet describes an outdated cluster, and may reach another
 * process at the same address.
 *
 * @param probability 0 to 1
 * @param from shortest time between the first and the second copy
 * @param to longest time between them
 * @param links the affected links
 */
@Syntax("duplicate <share> <least> <most> [links]: packets arrive a second time, after a delay between the least"
        + " and the most; a delay of minutes resembles a replay attack")
public record Duplication(double probability, Duration from, Duration to, Links links) implements Fault {

    /**
     * Checks the values.
     *
     * @param probability 0 to 1
     * @param from zero or more
     * @param to not less than the other time
     * @param links the affected links
     */
    public Duplication {
        Checks.probability(probability);
        Checks.ordered(from, to);
    }

    @Override
    public Subscription begin(Simulation simulation, RandomGenerator random) {
        return links.affect(simulation, random, packet -> {
            long later = Checks.between(from, to, random);
            return random.nextDouble() < probability ? fate -> fate.duplicate(later) : null;
        });
    }

    @Override
    public String toString() {
        return RecordText.of(this);
    }
}
