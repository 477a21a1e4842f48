package io.gossip.simulator.faults;

import io.gossip.runtime.Subscription;
import io.gossip.simulator.Simulation;
import java.util.random.RandomGenerator;

/**
 * All streams from and to some hosts break at the same moment, idle ones included. New ones can be opened at once.
 *
 * @param targets these hosts
 */
@Syntax("disconnect <hosts>: all open streams of the hosts break at once, as when a proxy restarts")
record Disconnect(Targets targets) implements Fault {

    @Override
    public Subscription begin(Simulation simulation, RandomGenerator random) {
        targets.lives(simulation, random).forEach(life -> life.transport().breakStreams());
        return () -> {};
    }

    @Override
    public String toString() {
        return RecordText.of(this);
    }
}
