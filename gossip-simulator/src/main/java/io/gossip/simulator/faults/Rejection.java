package io.gossip.simulator.faults;

import io.gossip.runtime.Subscription;
import io.gossip.simulator.Simulation;
import io.gossip.virtual.Fate;
import io.gossip.virtual.LinkRule;
import io.gossip.virtual.VirtualNetwork.Packet;
import java.net.InetSocketAddress;
import java.util.random.RandomGenerator;

/**
 * A firewall rejects what is sent on some links. Unlike with a {@link Partition}, a host can be kept from some others only.
 *
 * @param links the affected links
 */
@Syntax("reject [links]: a firewall drops packets and refuses new streams, as if the receivers had been killed")
record Rejection(Links links) implements Fault {

    @Override
    public Subscription begin(Simulation simulation, RandomGenerator random) {
        Links.Picked picked = links.pick(simulation, random);
        return Links.obstruct(simulation, new LinkRule() {
            @Override
            public void packet(Packet packet, Fate fate) {
                if (picked.include(packet.from(), packet.to())) {
                    fate.lose();
                }
            }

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
