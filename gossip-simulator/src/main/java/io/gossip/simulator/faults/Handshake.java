package io.gossip.simulator.faults;

import io.gossip.runtime.Subscription;
import io.gossip.simulator.Life;
import io.gossip.simulator.Simulation;
import java.time.Duration;
import java.util.List;
import java.util.random.RandomGenerator;

/**
 * Each stream that a process opens or accepts takes time, in which it does nothing else.
 *
 * @param targets the affected hosts
 * @param cost CPU time for each stream
 */
@Syntax("handshake <hosts> <time>: each stream that is opened or accepted costs this much CPU time, as with TLS")
record Handshake(Targets targets, Duration cost) implements Fault {

    Handshake {
        Checks.notNegative(cost);
    }

    @Override
    public Subscription begin(Simulation simulation, RandomGenerator random) {
        List<Life> slow = targets.lives(simulation, random);
        slow.forEach(life -> addCost(life, cost.toNanos()));
        return () -> slow.forEach(life -> addCost(life, -cost.toNanos()));
    }

    /** Several of these faults add up. */
    private static void addCost(Life life, long nanos) {
        life.transport().streamCost(life.transport().streamCost() + nanos);
    }

    @Override
    public String toString() {
        return RecordText.of(this);
    }
}
