package io.gossip.simulator.faults;

import io.gossip.runtime.Subscription;
import io.gossip.simulator.Simulation;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.random.RandomGenerator;

/**
 * Nodes get a wrong answer when they look up their seeds, at the start or to join again.
 *
 * @param answer the answer
 */
@Syntax("discovery empty|stale|self|partial|changing: a lookup of the seed nodes returns no address (empty), an"
        + " unused one (stale), the node's own (self), half of the addresses (partial), or another answer each time"
        + " (changing)")
public record Discovery(Answer answer) implements Fault {

    /** The answer to a lookup. */
    public enum Answer {
        /** No address. */
        EMPTY,
        /** An address that is not used any more. */
        STALE,
        /** The node's own address. */
        SELF,
        /** Half of the addresses, always the same. */
        PARTIAL,
        /** A different answer each time: all addresses, none or that of a running host, with or without an unused one. */
        CHANGING
    }

    @Override
    public Subscription begin(Simulation simulation, RandomGenerator random) {
        InetAddress unused = simulation.addStranger().address().getAddress();
        Map<InetAddress, Boolean> known = new HashMap<>();
        return simulation.onLookup((asking, found) -> switch (answer) {
            case EMPTY -> List.of();
            case STALE -> List.of(unused);
            case SELF -> List.of(asking.host().address().getAddress());
            case PARTIAL ->
                found.stream()
                        .filter(address -> known.computeIfAbsent(address, any -> random.nextBoolean()))
                        .toList();
            case CHANGING -> anything(simulation, found, unused, random);
        });
    }

    private static List<InetAddress> anything(
            Simulation simulation, List<InetAddress> found, InetAddress unused, RandomGenerator random) {
        List<InetAddress> answer = new ArrayList<>();
        switch (random.nextInt(4)) {
            case 0 -> answer.addAll(found);
            case 1 -> answer.add(unused);
            case 2 ->
                new Targets.Count(1)
                        .pick(simulation, random)
                        .forEach(host -> answer.add(host.address().getAddress()));
            default -> {}
        }
        if (random.nextBoolean()) {
            answer.add(unused);
        }
        return answer;
    }

    @Override
    public String toString() {
        return RecordText.of(this);
    }
}
