package io.gossip.simulator.faults;

import io.gossip.runtime.Subscription;
import io.gossip.simulator.Life;
import io.gossip.simulator.Simulation;
import java.util.List;
import java.util.random.RandomGenerator;

/**
 * Input and output are held back while timers run: the anomaly in the experiments of the Lifeguard paper (section V-D).
 *
 * @param targets the affected hosts
 */
@Syntax("stall <hosts>: the processes neither send nor read anything, but their timers keep running")
public record Stall(Targets targets) implements Fault {

    @Override
    public Subscription begin(Simulation simulation, RandomGenerator random) {
        List<Life> stalled = targets.lives(simulation, random);
        stalled.forEach(life -> life.transport().blockIo());
        return () -> stalled.forEach(life -> life.transport().unblockIo());
    }

    @Override
    public String toString() {
        return RecordText.of(this);
    }
}
