package io.gossip.simulator.faults;

import io.gossip.runtime.Subscription;
import io.gossip.simulator.Life;
import io.gossip.simulator.Simulation;
import java.util.List;
import java.util.random.RandomGenerator;

/**
 * The monotonic clock, which drives the timers of a node, runs fast or slow. It does not jump; the time of day does with {@code jump}.
 *
 * @param targets the affected hosts
 * @param partsPerMillion how much faster the clock runs, or slower if negative; -100,000 to 100,000
 */
@Syntax("drift <hosts> <change>ppm: the clock runs fast (200ppm) or slow (-200ppm)")
public record Drift(Targets targets, int partsPerMillion) implements Fault {

    /**
     * Checks the values.
     *
     * @param targets the affected hosts
     * @param partsPerMillion -100,000 to 100,000
     */
    public Drift {
        Checks.between("the drift in ppm", partsPerMillion, -100_000, 100_000);
    }

    @Override
    public Subscription begin(Simulation simulation, RandomGenerator random) {
        List<Life> drifting = targets.lives(simulation, random);
        drifting.forEach(life -> addDrift(life, partsPerMillion));
        return () -> drifting.forEach(life -> addDrift(life, -partsPerMillion));
    }

    /** Several of these faults add up. */
    private static void addDrift(Life life, int partsPerMillion) {
        life.loop().clockDrift(life.loop().clockDrift() + partsPerMillion);
    }

    @Override
    public String toString() {
        return RecordText.of(this);
    }
}
