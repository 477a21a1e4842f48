package io.gossip.simulator.faults;

import io.gossip.runtime.Subscription;
import io.gossip.simulator.Simulation;
import java.net.InetSocketAddress;
import java.util.HashMap;
import java.util.Map;
import java.util.random.RandomGenerator;

/**
 * The running hosts form a ring, in which each reaches only its neighbours.
 *
 * @param reach number of neighbours on each side, 1 or more
 */
@Syntax("ring <reach>: the hosts form a ring, and each reaches only this many neighbours on each side")
public record Ring(int reach) implements Fault {

    /**
     * Checks the value.
     *
     * @param reach 1 to 100,000
     */
    public Ring {
        Checks.between("the reach", reach, 1, 100_000);
    }

    @Override
    public Subscription begin(Simulation simulation, RandomGenerator random) {
        Map<InetSocketAddress, Integer> places = new HashMap<>();
        simulation.running().forEach(life -> places.put(life.host().address(), places.size()));
        return Links.obstruct(simulation, Links.cut((from, to) -> {
            Integer here = places.get(from);
            Integer there = places.get(to);
            if (here == null || there == null) {
                return false;
            }
            int steps = Math.abs(here - there);
            return Math.min(steps, places.size() - steps) > reach;
        }));
    }

    @Override
    public String toString() {
        return RecordText.of(this);
    }
}
