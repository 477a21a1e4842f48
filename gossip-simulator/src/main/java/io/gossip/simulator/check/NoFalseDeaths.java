package io.gossip.simulator.check;

import io.gossip.memberlist.Node;
import io.gossip.simulator.Life;
import io.gossip.simulator.Simulation;
import io.gossip.simulator.SimulationListener;
import io.gossip.wire.NodeState;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Checks L2 from a certain time on: no running node is declared dead, except those that are excused because they do not answer on
 * purpose. A drill may count such deaths as violations of its own rule.
 */
public final class NoFalseDeaths implements SimulationListener {

    private final Simulation simulation;
    private final Checker checker;
    private final Set<String> excused = new HashSet<>();
    private Duration from;
    private Predicate<Life> accused = observer -> false;
    private Liveness accusation = Liveness.L2;

    /**
     * Creates the check.
     *
     * @param simulation the simulation
     * @param checker receives the violations
     * @param from until when earlier faults may have consequences
     */
    public NoFalseDeaths(Simulation simulation, Checker checker, Duration from) {
        this.simulation = simulation;
        this.checker = checker;
        this.from = from;
    }

    /** From now on, earlier faults have no consequences. */
    public void sinceNow() {
        if (simulation.elapsed().compareTo(from) < 0) {
            from = simulation.elapsed();
        }
    }

    /**
     * Counts false deaths as violations of another rule.
     *
     * @param property the rule
     * @param observers the processes whose reports count so
     */
    public void charge(Liveness property, Predicate<Life> observers) {
        accusation = property;
        accused = observers;
    }

    /** Counts all false deaths as violations of L2 again, and excuses no node. */
    public void chargeNobody() {
        accused = observer -> false;
        excuseNobody();
    }

    /**
     * Allows that a node is declared dead.
     *
     * @param name its name
     */
    public void excuse(String name) {
        excused.add(name);
    }

    /** Excuses no node any more. */
    public void excuseNobody() {
        excused.clear();
    }

    @Override
    public void event(Life observer, Kind kind, Node node) {
        if (kind != Kind.LEFT
                || node.state() != NodeState.DEAD
                || excused.contains(node.name())
                || simulation.elapsed().compareTo(from) < 0
                || !observer.isRunning()) {
            return;
        }
        simulation.running().stream()
                .filter(life -> life.name().equals(node.name())
                        && life.transport().localAddress().equals(node.address().socketAddress()))
                .forEach(life -> checker.report(
                        (accused.test(observer) ? accusation : Liveness.L2).name(),
                        observer.toString(),
                        life + " not to be declared dead, as there have been no faults for long",
                        "it sees " + Belief.show(node)));
    }
}
