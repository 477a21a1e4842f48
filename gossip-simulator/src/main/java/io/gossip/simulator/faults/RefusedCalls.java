package io.gossip.simulator.faults;

import io.gossip.runtime.Subscription;
import io.gossip.simulator.Life;
import io.gossip.simulator.Simulation;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.random.RandomGenerator;

/**
 * Calls to these nodes are refused, so all other nodes keep probing them out of turn, whether or not their processes are running.
 *
 * @param targets the called nodes
 */
@Syntax("calls <hosts>: all other nodes are told that their calls to these hosts were refused, and probe them at"
        + " once, even if the hosts are healthy")
public record RefusedCalls(Targets targets) implements Fault {

    private static final Duration BETWEEN_CALLS = Duration.ofMillis(100);

    @Override
    public Subscription begin(Simulation simulation, RandomGenerator random) {
        List<String> called =
                targets.lives(simulation, random).stream().map(Life::name).toList();
        AtomicBoolean ended = new AtomicBoolean();
        call(simulation, called, ended);
        return () -> ended.set(true);
    }

    private static void call(Simulation simulation, List<String> called, AtomicBoolean ended) {
        if (!ended.get()) {
            for (Life caller : simulation.running()) {
                caller.loop().execute(() -> called.forEach(caller.node()::probeNow));
            }
            simulation.after(BETWEEN_CALLS, () -> call(simulation, called, ended));
        }
    }

    @Override
    public String toString() {
        return RecordText.of(this);
    }
}
