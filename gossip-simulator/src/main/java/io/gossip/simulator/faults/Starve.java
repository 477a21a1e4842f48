package io.gossip.simulator.faults;

import io.gossip.runtime.Subscription;
import io.gossip.simulator.Simulation;
import io.gossip.virtual.Fate;
import io.gossip.virtual.LinkRule;
import io.gossip.virtual.VirtualNetwork.Packet;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.random.RandomGenerator;

/**
 * Sockets are read only at intervals, as if the reading thread hardly got any CPU time, while timers are on time. Each time, everything
 * that has arrived is read at once.
 *
 * @param targets the affected hosts
 * @param least shortest interval
 * @param most longest interval
 */
@Syntax("starve <hosts> <least> <most>: the processes read their sockets at intervals between the least and the"
        + " most, while their timers are on time")
public record Starve(Targets targets, Duration least, Duration most) implements Fault {

    /**
     * Checks the values.
     *
     * @param targets the affected hosts
     * @param least zero or more
     * @param most not less than the other interval
     */
    public Starve {
        Checks.ordered(least, most);
    }

    @Override
    public Subscription begin(Simulation simulation, RandomGenerator random) {
        Set<InetSocketAddress> starved = Links.addresses(targets, simulation, random);
        Map<InetSocketAddress, Long> readings = new HashMap<>();
        return simulation.network().add(new LinkRule() {
            @Override
            public void packet(Packet packet, Fate fate) {
                fate.delay(untilRead(packet.to()));
            }

            @Override
            public long streamDelayNanos(InetSocketAddress from, InetSocketAddress to) {
                return untilRead(to);
            }

            private long untilRead(InetSocketAddress to) {
                long interval = Checks.between(least, most, random);
                if (!starved.contains(to)) {
                    return 0;
                }
                long now = simulation.time().nanoTime();
                Long reading = readings.get(to);
                if (reading == null || reading - now <= 0) {
                    reading = now + interval;
                    readings.put(to, reading);
                }
                return reading - now;
            }
        });
    }

    @Override
    public String toString() {
        return RecordText.of(this);
    }
}
