package io.gossip.simulator.report;

import io.gossip.internal.Internal;
import io.gossip.memberlist.Node;
import io.gossip.simulator.Life;
import io.gossip.simulator.Simulation;
import io.gossip.simulator.SimulationListener;
import io.gossip.simulator.faults.Fault;
import io.gossip.virtual.VirtualNetwork.Packet;
import io.gossip.wire.NodeState;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Collects {@link Statistics} while a simulation runs. The code that runs the simulation calls {@link #formed} when the script begins,
 * and {@link #sample} regularly.
 */
@Internal
public final class StatisticsCollector implements SimulationListener {

    /** Packets, and the time that all nodes together had to send them. */
    private static final class Traffic {
        private long packets;
        private long bytes;
        private double nodeSeconds;

        private void add(Packet packet) {
            packets++;
            bytes += packet.bytes().length;
        }

        private double perNodeSecond(long count) {
            return nodeSeconds == 0 ? 0 : count / nodeSeconds;
        }
    }

    private final Simulation simulation;
    private final Beliefs beliefs = new Beliefs();
    private final List<Sample> timeline = new ArrayList<>();
    private final List<FaultPeriod> faults = new ArrayList<>();
    /** The positions of active faults in {@link #faults}. */
    private final IdentityHashMap<Fault, Integer> active = new IdentityHashMap<>();

    private final Set<String> victims = new HashSet<>();
    private Traffic sinceFormed = new Traffic();
    private Traffic sinceSample = new Traffic();
    private double trafficUntil;
    private long suspicions;
    private long deaths;
    private long deathsDuringFaults;
    private boolean scripted;
    /** Whether all nodes have agreed since the last fault ended. Wrong verdicts before that may be its consequence. */
    private boolean recovered = true;

    private double zeroSeconds;
    private double agreedSince = Double.NaN;
    private double disturbedAt = Double.NaN;
    private double formedAfter = Double.NaN;

    /**
     * Creates a collector, to be added to the listeners of the simulation before the first host starts.
     *
     * @param simulation the simulation
     */
    public StatisticsCollector(Simulation simulation) {
        this.simulation = simulation;
    }

    /** {@return the same as {@link Simulation#isConverged()}, but at no cost} */
    public boolean agreed() {
        return beliefs.agreed();
    }

    /** {@return the share of correct beliefs, from 0 to 1} */
    public double agreement() {
        return beliefs.agreement();
    }

    /** Begins the script: from now on, changes are recorded and traffic counts. */
    public void formed() {
        formedAfter = agreedSince;
        scripted = true;
        zeroSeconds = elapsed();
        timeline.replaceAll(this::onAxis);
        countTime();
        sinceFormed = new Traffic();
        sinceSample = new Traffic();
    }

    /** Adds a sample of this moment to the timeline. */
    public void sample() {
        countTime();
        timeline.add(new Sample(
                axis(),
                beliefs.observers(),
                beliefs.average(NodeState.ALIVE),
                beliefs.average(NodeState.SUSPECT),
                beliefs.average(NodeState.DEAD),
                beliefs.average(NodeState.LEFT),
                beliefs.agreement(),
                sinceSample.perNodeSecond(sinceSample.packets),
                sinceSample.perNodeSecond(sinceSample.bytes)));
        sinceSample = new Traffic();
    }

    /** {@return the statistics until now} */
    public Statistics toStatistics() {
        countTime();
        return new Statistics(
                elapsed(),
                optional(formedAfter),
                optional(Math.max(0, agreedSince - disturbedAt)),
                beliefs.changes(),
                new WrongVerdicts(suspicions, deaths, deathsDuringFaults, victims.size()),
                sinceFormed.perNodeSecond(sinceFormed.packets),
                sinceFormed.perNodeSecond(sinceFormed.bytes),
                beliefs.observers(),
                Arrays.stream(NodeState.values())
                        .collect(Collectors.toUnmodifiableMap(state -> state, beliefs::average)),
                List.copyOf(timeline),
                List.copyOf(faults));
    }

    @Override
    public void begun(Life life) {
        beliefs.begun(life);
        if (scripted) {
            happened(Change.Kind.STARTED, life.name());
        }
        agreementMayHaveChanged();
    }

    @Override
    public void ended(Life life) {
        beliefs.ended(life);
        if (scripted && !beliefs.hasLeft(life.name())) {
            happened(Change.Kind.CRASHED, life.name());
        }
        agreementMayHaveChanged();
    }

    @Override
    public void event(Life observer, Kind kind, Node node) {
        if (node.state() == NodeState.LEFT && scripted && !beliefs.hasLeft(node.name())) {
            happened(Change.Kind.LEFT, node.name());
        }
        if (beliefs.isRunning(node.name()) && !beliefs.hasLeft(node.name())) {
            judge(kind, node);
        }
        beliefs.heard(observer, node, axis());
        agreementMayHaveChanged();
    }

    @Override
    public void packetSent(Packet packet) {
        sinceFormed.add(packet);
        sinceSample.add(packet);
    }

    @Override
    public void faultBegun(Fault fault) {
        disturbedAt = elapsed();
        recovered = false;
        active.put(fault, faults.size());
        faults.add(new FaultPeriod(fault.toString(), axis(), Double.NaN));
    }

    @Override
    public void faultEnded(Fault fault) {
        disturbedAt = elapsed();
        Integer position = active.remove(fault);
        if (position != null) {
            FaultPeriod begun = faults.get(position);
            faults.set(position, new FaultPeriod(begun.fault(), begun.fromSeconds(), axis()));
        }
        agreementMayHaveChanged();
    }

    /** Counts what a node reports about a running one. */
    private void judge(Kind kind, Node node) {
        if (kind == Kind.SUSPECTED) {
            suspicions++;
        } else if (kind == Kind.LEFT && node.state() == NodeState.DEAD) {
            deaths++;
            deathsDuringFaults += recovered ? 0 : 1;
            victims.add(node.name());
        }
    }

    private void happened(Change.Kind kind, String node) {
        disturbedAt = elapsed();
        beliefs.happened(kind, node, axis());
    }

    private void agreementMayHaveChanged() {
        recovered |= active.isEmpty() && beliefs.agreed();
        if (!beliefs.agreed()) {
            agreedSince = Double.NaN;
        } else if (Double.isNaN(agreedSince)) {
            agreedSince = elapsed();
        }
    }

    /** Counts the time since the last call, with the current number of nodes. */
    private void countTime() {
        double passed = (elapsed() - trafficUntil) * beliefs.observers();
        sinceFormed.nodeSeconds += passed;
        sinceSample.nodeSeconds += passed;
        trafficUntil = elapsed();
    }

    /** Moves a sample that was taken before the script began. */
    private Sample onAxis(Sample sample) {
        return new Sample(
                sample.atSeconds() - zeroSeconds,
                sample.running(),
                sample.alive(),
                sample.suspect(),
                sample.dead(),
                sample.left(),
                sample.agreement(),
                sample.packetsPerNodeSecond(),
                sample.bytesPerNodeSecond());
    }

    private double axis() {
        return elapsed() - zeroSeconds;
    }

    private double elapsed() {
        return Figures.seconds(simulation.elapsed());
    }

    private static OptionalDouble optional(double seconds) {
        return Double.isNaN(seconds) ? OptionalDouble.empty() : OptionalDouble.of(seconds);
    }
}
