package io.gossip.simulator.faults;

import io.gossip.runtime.Subscription;
import io.gossip.simulator.Host;
import io.gossip.simulator.Simulation;
import java.net.InetSocketAddress;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.random.RandomGenerator;

/**
 * The cluster is split into two halves that cannot reach each other, while some hosts reach both.
 *
 * @param targets the hosts that reach both halves
 */
@Syntax("bridge <hosts>: two halves of the cluster cannot reach each other, but these hosts reach both")
public record Bridge(Targets targets) implements Fault {

    @Override
    public Subscription begin(Simulation simulation, RandomGenerator random) {
        List<Host> between = targets.pick(simulation, random);
        Set<InetSocketAddress> left = new HashSet<>();
        Set<InetSocketAddress> right = new HashSet<>();
        for (Host host : new Targets.Share(1).pick(simulation, random)) {
            if (!between.contains(host)) {
                (left.size() > right.size() ? right : left).add(host.address());
            }
        }
        return Links.obstruct(
                simulation,
                Links.cut((from, to) ->
                        (left.contains(from) && right.contains(to)) || (right.contains(from) && left.contains(to))));
    }

    /** None: with fewer hosts between the halves, the fault is worse. */
    @Override
    public List<Fault> milder() {
        return List.of();
    }

    @Override
    public String toString() {
        return RecordText.of(this);
    }
}
