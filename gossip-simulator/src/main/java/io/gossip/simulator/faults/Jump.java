package io.gossip.simulator.faults;

import io.gossip.runtime.Subscription;
import io.gossip.simulator.Life;
import io.gossip.simulator.Simulation;
import java.time.Duration;
import java.util.List;
import java.util.random.RandomGenerator;

/**
 * The time of day is set wrong, and right again when the fault ends. Nodes derive their turns to probe from it.
 *
 * @param targets the affected hosts
 * @param direction where the clock jumps first
 * @param distance how far
 */
@Syntax("jump <hosts> ahead|back <time>: the time of day jumps this far, which shifts the schedule of probes;"
        + " timers are not affected")
record Jump(Targets targets, Direction direction, Duration distance) implements Fault {

    enum Direction {
        AHEAD,
        BACK
    }

    Jump {
        Checks.notNegative(distance);
    }

    @Override
    public Subscription begin(Simulation simulation, RandomGenerator random) {
        Duration by = direction == Direction.AHEAD ? distance : distance.negated();
        List<Life> wrong = targets.lives(simulation, random);
        wrong.forEach(life -> life.loop().jumpCalendar(by));
        return () -> wrong.forEach(life -> life.loop().jumpCalendar(by.negated()));
    }

    @Override
    public String toString() {
        return RecordText.of(this);
    }
}
