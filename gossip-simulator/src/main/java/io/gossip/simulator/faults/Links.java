package io.gossip.simulator.faults;

import io.gossip.runtime.Subscription;
import io.gossip.simulator.Host;
import io.gossip.simulator.Life;
import io.gossip.simulator.Simulation;
import io.gossip.virtual.Fate;
import io.gossip.virtual.LinkRule;
import io.gossip.virtual.VirtualNetwork.Packet;
import java.net.InetSocketAddress;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The links that a fault affects: those from some hosts, those to some hosts, or those from some hosts to others.
 *
 * @param from the senders; null for all
 * @param to the receivers; null for all
 */
public record Links(@Nullable Targets from, @Nullable Targets to) {

    /** All links. */
    public static final Links ALL = new Links(null, null);

    /** The affected links, once their hosts are chosen. */
    interface Picked {

        boolean include(InetSocketAddress from, InetSocketAddress to);
    }

    /** Decides what happens to a packet. */
    interface PacketFault {

        /** Called for all packets, so that a fault draws the same random numbers whichever links it affects; null to do nothing. */
        @Nullable
        Consumer<Fate> on(Packet packet);
    }

    Picked pick(Simulation simulation, RandomGenerator random) {
        Set<InetSocketAddress> senders = addresses(from, simulation, random);
        Set<InetSocketAddress> receivers = addresses(to, simulation, random);
        return (sender, receiver) ->
                (from == null || senders.contains(sender)) && (to == null || receivers.contains(receiver));
    }

    /** Blocks packets and streams on some links. */
    static LinkRule cut(Picked links) {
        return new LinkRule() {
            @Override
            public void packet(Packet packet, Fate fate) {
                if (links.include(packet.from(), packet.to())) {
                    fate.lose();
                }
            }

            @Override
            public boolean streamsPass(InetSocketAddress from, InetSocketAddress to) {
                return !links.include(from, to);
            }
        };
    }

    /** Adds a rule that keeps streams from some hosts, and so the calls of pods too, which the network does not carry. */
    static Subscription obstruct(Simulation simulation, LinkRule rule) {
        Subscription streams = simulation.network().add(rule);
        Optional<Subscription> calls = simulation.running().stream()
                .findAny()
                .flatMap(Life::pod)
                .map(pod -> pod.all().obstruct(rule));
        return () -> {
            streams.close();
            calls.ifPresent(Subscription::close);
        };
    }

    /** Lets a fault happen to the packets on these links. */
    Subscription affect(Simulation simulation, RandomGenerator random, PacketFault fault) {
        Picked picked = pick(simulation, random);
        return simulation.network().add(new LinkRule() {
            @Override
            public void packet(Packet packet, Fate fate) {
                Consumer<Fate> effect = fault.on(packet);
                if (effect != null && picked.include(packet.from(), packet.to())) {
                    effect.accept(fate);
                }
            }
        });
    }

    static Set<InetSocketAddress> addresses(@Nullable Targets targets, Simulation simulation, RandomGenerator random) {
        return targets == null
                ? Set.of()
                : targets.pick(simulation, random).stream().map(Host::address).collect(Collectors.toSet());
    }

    /** {@return the end of a fault's text, with a space in front; empty for all links} */
    @Override
    public String toString() {
        return (from == null ? "" : " from " + from) + (to == null ? "" : " to " + to);
    }
}
