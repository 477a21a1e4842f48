package io.gossip.simulator.faults;

import io.gossip.runtime.Subscription;
import io.gossip.simulator.Host;
import io.gossip.simulator.Life;
import io.gossip.simulator.Simulation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.random.RandomGenerator;

/**
 * A rolling deployment. It passes over processes that stand still, which it could not stop. Those whose turn has not come when the fault
 * ends keep running, and those that are still leaving then are killed.
 *
 * @param targets the hosts of the processes
 * @param pause time from the beginning of one leave to that of the next
 * @param silent whether nothing answers at the address of a process that has left, as with a deleted pod; otherwise its host refuses
 * @param comeback how the successors start
 */
@Syntax("deploy <hosts> <pause> [silent] [moved|renamed|replaced|swapped]: the nodes leave one after another, and"
        + " each starts again when it has left; a node's old address refuses streams, or with silent does not answer")
record Deploy(Targets targets, Duration pause, boolean silent, Comeback comeback) implements Fault {

    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    Deploy {
        Checks.notNegative(pause);
    }

    @Override
    public Subscription begin(Simulation simulation, RandomGenerator random) {
        List<Life> leaving = new ArrayList<>();
        Rounds rounds = new Rounds(simulation, targets.lives(simulation, random), 1, pause, (running, life) -> {
            if (life.isRunning() && !life.loop().isPaused()) {
                leaving.add(life);
                // A step of its own, because a process cannot be killed in the middle of one of its steps.
                life.leave(
                        TIMEOUT,
                        () -> simulation.after(Duration.ZERO, () -> replace(simulation, List.of(life), random)));
            }
        });
        rounds.next();
        return () -> {
            rounds.stop();
            replace(simulation, leaving, random);
        };
    }

    private void replace(Simulation simulation, List<Life> leaving, RandomGenerator random) {
        List<Host> hosts =
                leaving.stream().filter(Life::isRunning).map(Life::host).toList();
        hosts.forEach(silent ? Host::powerOff : Host::crash);
        comeback.start(simulation, hosts, random);
    }

    @Override
    public String toString() {
        return RecordText.of(this);
    }
}
