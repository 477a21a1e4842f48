package io.gossip.simulator.faults;

import io.gossip.runtime.Subscription;
import io.gossip.simulator.Simulation;
import io.gossip.virtual.Fate;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Packets are lost in bursts, independently for each link and direction (Gilbert-Elliott model): a link is either good and loses
 * nothing, or bad and loses everything. The length of a burst has an exponential distribution.
 *
 * @param share share of the time in which a link is bad, 0 to 1
 * @param burst average length of a burst, above zero
 * @param links the affected links
 */
@Syntax("bursts <share> <time> [links]: each link between two hosts is down for the given share of the time, in"
        + " outages whose average length is the given time")
public record BurstLoss(double share, Duration burst, Links links) implements Fault {

    /**
     * Checks the values.
     *
     * @param share 0 to 1
     * @param burst above zero
     * @param links the affected links
     */
    public BurstLoss {
        Checks.probability(share);
        Checks.between("the length of a burst in nanoseconds", burst.toNanos(), 1, Long.MAX_VALUE);
    }

    private record Link(InetSocketAddress from, InetSocketAddress to) {}

    private record State(boolean bad, long atNanos) {}

    @Override
    public Subscription begin(Simulation simulation, RandomGenerator random) {
        Map<Link, State> states = new HashMap<>();
        return links.affect(simulation, random, packet -> {
            Link link = new Link(packet.from(), packet.to());
            boolean bad = random.nextDouble() < probabilityOfBad(states.get(link), packet.atNanos());
            states.put(link, new State(bad, packet.atNanos()));
            return bad ? Fate::lose : null;
        });
    }

    /** The transition probability of a continuous-time Markov chain with two states. */
    private double probabilityOfBad(@Nullable State last, long nowNanos) {
        if (last == null || share == 1) {
            return share;
        }
        // A bad link recovers at the rate 1/burst. The rate of failures follows from the share, and the sum of both
        // rates is how fast the link forgets its last state.
        double forgetting = 1 / (burst.toNanos() * (1 - share));
        double remembered = StrictMath.exp(-(nowNanos - last.atNanos) * forgetting);
        return share + ((last.bad ? 1 : 0) - share) * remembered;
    }

    @Override
    public String toString() {
        return RecordText.of(this);
    }
}
