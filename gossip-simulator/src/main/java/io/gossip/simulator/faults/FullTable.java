package io.gossip.simulator.faults;

import io.gossip.runtime.Subscription;
import io.gossip.simulator.Host;
import io.gossip.simulator.Life;
import io.gossip.simulator.Simulation;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;

/**
 * The cluster is larger than the member tables of some nodes: they crash and start again with room for only a few members. When the fault
 * ends, they start once more with their usual limit.
 *
 * @param targets the hosts of the nodes
 * @param nodes number of members they can store, themselves included
 */
@Syntax("full <hosts> <nodes>: the nodes restart with a member list that has room for only this many members")
public record FullTable(Targets targets, int nodes) implements Fault {

    /**
     * Checks the values.
     *
     * @param targets the hosts of the nodes
     * @param nodes 1 to 100,000
     */
    public FullTable {
        Checks.between("the number of nodes", nodes, 1, 100_000);
    }

    @Override
    public Subscription begin(Simulation simulation, RandomGenerator random) {
        List<Host> hosts = targets.pick(simulation, random);
        Subscription limit = simulation.onStart(settings -> settings.maxMembers(nodes));
        restart(simulation, hosts, random);
        limit.close();
        List<Life> full =
                hosts.stream().map(Host::life).flatMap(Optional::stream).toList();
        return () -> restart(
                simulation,
                simulation.running().stream()
                        .filter(full::contains)
                        .map(Life::host)
                        .toList(),
                random);
    }

    private static void restart(Simulation simulation, List<Host> running, RandomGenerator random) {
        running.forEach(Host::crash);
        Comeback.SAME.start(simulation, running, random);
    }

    @Override
    public String toString() {
        return RecordText.of(this);
    }
}
