package io.gossip.simulator.faults;

import io.gossip.runtime.Subscription;
import io.gossip.simulator.Simulation;
import io.gossip.virtual.LinkRule;
import java.net.InetSocketAddress;
import java.util.random.RandomGenerator;

/**
 * New streams are refused at once, as if the port were closed, while packets pass.
 *
 * @param links the affected links
 */
@Syntax("refuse [links]: new streams are refused; packets still arrive, so no probe fails")
public record Refusal(Links links) implements Fault {

    @Override
    public Subscription begin(Simulation simulation, RandomGenerator random) {
        Links.Picked picked = links.pick(simulation, random);
        return Links.obstruct(simulation, new LinkRule() {
            @Override
            public boolean refusesStream(InetSocketAddress from, InetSocketAddress to) {
                return picked.include(from, to);
            }
        });
    }

    @Override
    public String toString() {
        return RecordText.of(this);
    }
}
