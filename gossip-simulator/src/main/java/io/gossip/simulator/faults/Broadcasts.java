package io.gossip.simulator.faults;

import io.gossip.runtime.Subscription;
import io.gossip.simulator.Life;
import io.gossip.simulator.Simulation;
import java.util.random.RandomGenerator;

/**
 * Applications gossip messages of their own, all at once: many short ones, more than the 255 of a packet or than the queue holds, or a few
 * that fill a packet.
 *
 * @param targets the hosts of the applications
 * @param count number of messages of each application
 * @param bytes length of each message; those that fit into no packet are shortened
 */
@Syntax("broadcast <hosts> <count> <bytes>: each of the nodes gossips this many messages of its application"
        + " through the memberlist layer; a message must fit into a packet")
public record Broadcasts(Targets targets, int count, int bytes) implements Fault {

    /**
     * Checks the values.
     *
     * @param targets the hosts of the applications
     * @param count 1 to 20,000
     * @param bytes 0 to 65,535
     */
    public Broadcasts {
        Checks.between("the number of messages", count, 1, 20_000);
        Checks.between("the length of a message", bytes, 0, 65_535);
    }

    @Override
    public Subscription begin(Simulation simulation, RandomGenerator random) {
        for (Life life : targets.lives(simulation, random)) {
            life.broadcast(count, bytes, random);
        }
        return () -> {};
    }

    @Override
    public String toString() {
        return RecordText.of(this);
    }
}
