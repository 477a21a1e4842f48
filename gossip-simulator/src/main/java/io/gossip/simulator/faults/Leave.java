package io.gossip.simulator.faults;

import io.gossip.runtime.Subscription;
import io.gossip.simulator.Life;
import io.gossip.simulator.Simulation;
import java.time.Duration;
import java.util.List;
import java.util.random.RandomGenerator;

/**
 * Nodes leave the cluster gracefully, and start again when the fault ends.
 *
 * @param targets the hosts of the nodes
 * @param comeback how they start again
 */
@Syntax("leave <hosts> [moved|renamed|replaced|swapped]: the nodes leave gracefully, and start again afterwards")
public record Leave(Targets targets, Comeback comeback) implements Fault {

    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    @Override
    public Subscription begin(Simulation simulation, RandomGenerator random) {
        List<Life> leaving = targets.lives(simulation, random);
        leaving.forEach(life -> life.host().leave(TIMEOUT));
        return () -> {
            // A node that has not finished yet, because it is frozen for example, is not waited for.
            leaving.stream().filter(Life::isRunning).forEach(life -> life.host().crash());
            comeback.start(simulation, leaving.stream().map(Life::host).toList(), random);
        };
    }

    @Override
    public String toString() {
        return RecordText.of(this);
    }
}
