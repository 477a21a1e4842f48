package io.gossip.simulator.faults;

import io.gossip.runtime.Subscription;
import io.gossip.simulator.Simulation;
import io.gossip.virtual.LinkRule;
import java.net.InetSocketAddress;
import java.util.random.RandomGenerator;

/**
 * Streams break while data is sent, and both ends are notified.
 *
 * @param probability probability for each segment of a stream, 0 to 1
 * @param links the affected links
 */
@Syntax("reset <share> [links]: each time that data is sent over a stream, the stream breaks with this probability")
public record Reset(double probability, Links links) implements Fault {

    /**
     * Checks the values.
     *
     * @param probability 0 to 1
     * @param links the affected links
     */
    public Reset {
        Checks.probability(probability);
    }

    @Override
    public Subscription begin(Simulation simulation, RandomGenerator random) {
        Links.Picked picked = links.pick(simulation, random);
        return simulation.network().add(new LinkRule() {
            @Override
            public boolean resetsStream(InetSocketAddress from, InetSocketAddress to) {
                return random.nextDouble() < probability && picked.include(from, to);
            }
        });
    }

    @Override
    public String toString() {
        return RecordText.of(this);
    }
}
