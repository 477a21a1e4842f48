package io.gossip.simulator.check;

import io.gossip.memberlist.Node;
import io.gossip.simulator.Life;
import io.gossip.simulator.Simulation;
import io.gossip.simulator.SimulationListener;
import io.gossip.simulator.faults.Fault;
import io.gossip.virtual.VirtualNetwork.Packet;
import io.gossip.wire.Address;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Checks the {@link Safety} rules after every event of a {@link Simulation}, and ends the run with a {@link ViolatedError} if one is
 * violated.
 *
 * <pre>{@code
 * Checker checker = Checker.of(simulation); // before the first process starts
 * }</pre>
 *
 * <p>It watches the nodes from outside, because assertions in the engine would see one node and share its mistakes. A
 * check may excuse a violation if the same run shows its cause, such as an injected fault.
 */
public final class Checker implements SimulationListener {

    private final Simulation simulation;
    private final History history = new History();
    private final Coverage coverage = new Coverage();
    private final Map<ObservedNode, List<Rules>> processRules = new HashMap<>();
    private final List<Violation> violations = new ArrayList<>();
    private long steps;
    private boolean unreadableInput;

    private Checker(Simulation simulation) {
        this.simulation = simulation;
    }

    /**
     * {@return a checker that watches a simulation from now on; to be called before the first process starts}
     *
     * @param simulation the simulation
     */
    public static Checker of(Simulation simulation) {
        Checker checker = new Checker(simulation);
        simulation.listen(checker);
        return checker;
    }

    /** {@return a copy of the violations so far; more than one only if a single event violates several rules} */
    public List<Violation> violations() {
        return List.copyOf(violations);
    }

    /** {@return counts of what has happened so far, which continue to grow} */
    public Coverage coverage() {
        return coverage;
    }

    /** {@return number of events that processes have handled} */
    public long steps() {
        return steps;
    }

    /**
     * Records a violation that was found elsewhere.
     *
     * @param property the violated rule
     * @param who the process or node that violates it
     * @param expected what the rule demands
     * @param seen what happened instead, as a clause that follows "but"
     */
    public void report(String property, String who, String expected, String seen) {
        violations.add(new Violation(property, simulation.elapsed(), who, expected, seen));
    }

    /**
     * Records an exception that protocol code has thrown in the last step.
     *
     * @param thrown the exception with its stack trace
     */
    public void thrown(String thrown) {
        Safety rule = unreadableInput ? Safety.S18 : Safety.S33;
        report(rule.name(), "a process", "that " + rule.meaning(), thrown);
    }

    /**
     * {@return the types of the messages in a packet, as far as they can be read}
     *
     * @param packet a packet that a process has sent
     */
    public String describe(Packet packet) {
        ObservedNode sender = history.at(packet.from());
        return sender == null
                ? "from an unknown process"
                : sender.open(packet).messages().stream()
                        .map(message -> message.getClass().getSimpleName())
                        .distinct()
                        .collect(Collectors.joining("+"));
    }

    /** Records a violation, and returns the error that ends the run. */
    ViolatedError violated(String property, String who, String expected, String seen) {
        report(property, who, expected, seen);
        return new ViolatedError(violations.get(0));
    }

    void count(String what) {
        coverage.count(what);
    }

    History history() {
        return history;
    }

    @Override
    public void begun(Life life) {
        if (life.pod().isPresent()) {
            return; // there is no looking into its node; see CatalogRules
        }
        ObservedNode process = history.begun(life);
        processRules.put(
                process,
                List.of(
                        new CoverageCounter(process, this),
                        new StateRules(process, this),
                        new MemberRules(process, this),
                        new SuspicionRules(process, this),
                        new ProbeRules(process, this),
                        new GossipRules(process, this),
                        new ResourceRules(process, this),
                        new SerfRules(process, this),
                        new DeliveryRules(process, this),
                        new NonceRules(process, this)));
        count(life.number() == 1 ? "process started" : "process started again");
    }

    @Override
    public void strangerBegun(Life stranger) {
        NameHistory nameHistory = history.nameHistory(stranger.name());
        if (nameHistory != null) {
            nameHistory.impostor(Address.of(stranger.transport().localAddress()));
            count("impostor");
        }
    }

    @Override
    public void ended(Life life) {
        ObservedNode process = history.process(life);
        if (process != null) {
            history.ended(process);
            processRules.remove(process);
            count("process ended");
        }
    }

    @Override
    public void event(Life observer, Kind kind, Node node) {
        ObservedNode process = history.process(observer);
        if (process == null) {
            return;
        }
        ReportedChange change =
                new ReportedChange(process, kind, process.beliefs().get(node.name()), node);
        NameHistory nameHistory = history.nameHistory(node.name());
        if (nameHistory != null) {
            nameHistory.learn(change);
        }
        rulesOf(process).forEach(rules -> rules.changed(change));
        process.believe(change);
    }

    @Override
    public void packetSent(Packet packet) {
        ObservedNode sender = history.at(packet.from());
        if (sender != null) {
            ObservedPacket observed = sender.open(packet);
            rulesOf(sender).forEach(rules -> rules.sent(observed));
        }
    }

    @Override
    public void streamSent(Packet piece) {
        ObservedNode sender = history.at(piece.from());
        if (sender != null) {
            rulesOf(sender).forEach(rules -> rules.streamSent(piece));
        }
    }

    @Override
    public void packetReceived(Packet packet) {
        ObservedNode receiver = history.at(packet.to());
        if (receiver != null) {
            receiver.read(packet);
        }
    }

    @Override
    public void stepped(Life life) {
        ObservedNode process = history.process(life);
        steps++;
        if (process == null) {
            return;
        }
        Step step = process.step();
        if (step.after().knownNodes() < process.beliefs().size()) {
            forget(process);
        }
        rulesOf(process).forEach(rules -> rules.stepped(step));
        unreadableInput = step.onlyUnreadableInput();
        process.clear();
        if (!violations.isEmpty()) {
            throw new ViolatedError(violations.get(0));
        }
    }

    /** No event reports that a node was removed from the table. */
    private void forget(ObservedNode process) {
        for (Iterator<Belief> each = process.beliefs().values().iterator(); each.hasNext(); ) {
            Belief belief = each.next();
            if (process.life().node().node(belief.node().name()) == null) {
                each.remove();
                rulesOf(process).forEach(rules -> rules.forgotten(belief));
            }
        }
    }

    @Override
    public void faultBegun(Fault fault) {
        count("fault " + fault.getClass().getSimpleName());
    }

    private List<Rules> rulesOf(ObservedNode process) {
        return processRules.getOrDefault(process, List.of());
    }
}
