package io.gossip.simulator.faults;

import io.gossip.discovery.internal.ProxiedInstances;
import io.gossip.runtime.Subscription;
import io.gossip.simulator.Host;
import io.gossip.simulator.Life;
import io.gossip.simulator.Simulation;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.random.RandomGenerator;

/**
 * The processes on some hosts are agents, whose registered instances are being deployed. A process that starts there meanwhile becomes an
 * agent too. The last instances stay when the fault ends. It has an effect on pods only.
 *
 * @param targets the hosts of the agents
 * @param count number of instances of each agent
 * @param pause time between two replacements
 */
@Syntax("instances <hosts> <count> <pause>: each of the nodes offers this many instances of other programs, as an"
        + " agent does, and replaces one of them after each pause; for `chaos --catalogs`")
record Instances(Targets targets, int count, Duration pause) implements Fault {

    Instances {
        Checks.between("the number of instances", count, 1, ProxiedInstances.MAX_INSTANCES);
        Checks.between("the pause in nanoseconds", pause.toNanos(), 1, Long.MAX_VALUE);
    }

    @Override
    public Subscription begin(Simulation simulation, RandomGenerator random) {
        AtomicBoolean ended = new AtomicBoolean();
        replace(simulation, targets.pick(simulation, random), ended);
        return () -> ended.set(true);
    }

    private void replace(Simulation simulation, List<Host> agents, AtomicBoolean ended) {
        if (!ended.get()) {
            for (Host agent : agents) {
                agent.life()
                        .filter(life -> !life.loop().isPaused())
                        .flatMap(Life::pod)
                        .ifPresent(pod -> pod.register(count));
            }
            simulation.after(pause, () -> replace(simulation, agents, ended));
        }
    }

    @Override
    public String toString() {
        return RecordText.of(this);
    }
}
