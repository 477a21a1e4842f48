package io.gossip.simulator.lifeguard;

import io.gossip.runtime.Subscription;
import io.gossip.simulator.Chance;
import io.gossip.simulator.Host;
import io.gossip.simulator.Simulation;
import io.gossip.simulator.faults.Fault;
import io.gossip.simulator.faults.Freeze;
import io.gossip.simulator.faults.Stall;
import io.gossip.simulator.faults.Targets;
import io.gossip.simulator.lifeguard.Grid.Cell;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import java.util.random.RandomGenerator;

/**
 * The paper's two experiments (section V-D), and the second one with pauses.
 *
 * <p>In the test bed (section V-A), 128 agents run on one machine. They start within a second and have 15 s to settle. Then some of
 * them are disturbed, all at the same time.
 */
enum Experiment {

    /** A single anomaly, to measure latency. Ends when all agents consider each other alive again, or after 120 s. */
    THRESHOLD,

    /** One anomaly after another, to count false positives. Ends with the first anomaly that ends after 120 s or later. */
    INTERVAL,

    /** Like {@link #INTERVAL}, but the processes are paused, as in garbage collection, instead of cut off from the network. */
    PAUSE;

    private static final int AGENTS = 128;
    private static final Duration START = Duration.ofSeconds(1);
    private static final Duration SETTLING = Duration.ofSeconds(15);
    private static final Duration END = Duration.ofMinutes(2);

    /** Loopback takes 40 to 120 µs in each direction. */
    private static final Duration LATENCY = Duration.ofNanos(40_000);

    private static final Duration JITTER = Duration.ofNanos(80_000);

    /**
     * The time to read a packet. memberlist reads packets in one goroutine and handles them in another. The anomaly stops only the
     * first one, so this time decides how many packets are read between two anomalies. The paper does not state it; with 50 µs, the
     * false positives of SWIM are closest to Figure 2.
     */
    private static final long READING_NANOS = 50_000;

    boolean hasRepeatedAnomalies() {
        return this != THRESHOLD;
    }

    /** Runs the experiment once; the seed determines everything that is random. */
    TrialResult run(Configuration configuration, Cell cell, long seed) {
        long startedAt = System.nanoTime();
        Chance chance = new Chance(seed);
        Simulation simulation = Simulation.fast(chance, configuration.profile());
        simulation.network().setLatency(LATENCY);
        simulation.network().setJitter(JITTER);
        Set<String> anomalous = draw(cell.members(), chance.stream("anomalous members"));
        FailureEvents events = new FailureEvents(simulation, anomalous, AGENTS - anomalous.size());
        simulation.listen(events);
        start(simulation, chance.stream("starts"));

        Duration begin = simulation.elapsed();
        Targets targets = new Targets.Named(anomalous);
        Fault fault = this == PAUSE ? new Freeze(targets) : new Stall(targets);
        disturb(simulation, fault, cell.length());
        if (hasRepeatedAnomalies()) {
            while (simulation.elapsed().compareTo(END) < 0) {
                simulation.advance(cell.interval());
                disturb(simulation, fault, cell.length());
            }
        } else {
            simulation.advanceUntil(simulation::isConverged, END.minus(simulation.elapsed()));
        }
        return events.outcome(begin, System.nanoTime() - startedAt);
    }

    private static Set<String> draw(int members, RandomGenerator random) {
        Set<String> names = new HashSet<>();
        while (names.size() < members) {
            names.add("n" + (1 + random.nextInt(AGENTS)));
        }
        return names;
    }

    private static void start(Simulation simulation, RandomGenerator delays) {
        for (int i = 0; i < AGENTS; i++) {
            Host host = simulation.addHost();
            long delay = i == 0 ? 0 : delays.nextLong(START.toNanos());
            simulation.after(
                    Duration.ofNanos(delay),
                    () -> host.start(simulation.host(0)).loop().inputCost(READING_NANOS));
        }
        simulation.advance(SETTLING);
    }

    private static void disturb(Simulation simulation, Fault fault, Duration length) {
        Subscription end = simulation.begin(fault);
        simulation.advance(length);
        end.close();
    }
}
