package io.gossip.simulator.faults;

import io.gossip.runtime.Subscription;
import io.gossip.simulator.Host;
import io.gossip.simulator.Simulation;
import java.util.random.RandomGenerator;

/**
 * Processes end and never start again, not even when the fault ends.
 *
 * @param targets the hosts of the processes
 * @param silent whether the hosts fail, too; otherwise they refuse connections, as after {@code kill -9}
 */
@Syntax("kill <hosts> [silent]: the processes are killed, and never start again; silent makes their hosts go down too")
public record Kill(Targets targets, boolean silent) implements Fault {

    /**
     * Kills processes, but not their hosts.
     *
     * @param targets the hosts of the processes
     */
    public Kill(Targets targets) {
        this(targets, false);
    }

    @Override
    public Subscription begin(Simulation simulation, RandomGenerator random) {
        targets.pick(simulation, random).forEach(silent ? Host::powerOff : Host::crash);
        return () -> {};
    }

    @Override
    public String toString() {
        return RecordText.of(this);
    }
}
