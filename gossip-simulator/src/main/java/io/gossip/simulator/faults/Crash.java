package io.gossip.simulator.faults;

import io.gossip.runtime.Subscription;
import io.gossip.simulator.Host;
import io.gossip.simulator.Simulation;
import java.util.List;
import java.util.random.RandomGenerator;

/**
 * Processes end. When the fault ends, they start again and look for the other nodes, which may not have noticed anything if that is soon.
 *
 * @param targets the hosts of the processes
 * @param silent whether the hosts fail, too; otherwise they refuse connections, as after {@code kill -9}
 * @param comeback how the processes start again
 */
@Syntax("crash <hosts> [silent] [moved|renamed|replaced|swapped]: the processes are killed, and start again when"
        + " the fault ends; silent makes their hosts go down too; they return at a new address (moved), with a new"
        + " name (renamed), with both (replaced), or at each other's addresses (swapped)")
public record Crash(Targets targets, boolean silent, Comeback comeback) implements Fault {

    /**
     * Kills processes, which start again unchanged.
     *
     * @param targets the hosts of the processes
     */
    public Crash(Targets targets) {
        this(targets, Comeback.SAME);
    }

    /**
     * Kills processes, but not their hosts.
     *
     * @param targets the hosts of the processes
     * @param comeback how the processes start again
     */
    public Crash(Targets targets, Comeback comeback) {
        this(targets, false, comeback);
    }

    @Override
    public Subscription begin(Simulation simulation, RandomGenerator random) {
        List<Host> crashed = targets.pick(simulation, random);
        crashed.forEach(silent ? Host::powerOff : Host::crash);
        return () -> comeback.start(simulation, crashed, random);
    }

    @Override
    public String toString() {
        return RecordText.of(this);
    }
}
