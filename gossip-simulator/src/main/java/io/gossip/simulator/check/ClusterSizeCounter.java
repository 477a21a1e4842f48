package io.gossip.simulator.check;

import io.gossip.simulator.Life;
import io.gossip.simulator.Simulation;
import io.gossip.simulator.SimulationListener;
import io.gossip.simulator.faults.Fault;
import io.gossip.simulator.internal.Pods;
import java.time.Duration;

/** Counts how a cluster of pods grows and shrinks, so that a sweep can demand the situations in which few members are left to help. */
final class ClusterSizeCounter implements SimulationListener {

    private static final int FEW = 3;
    private static final int MANY = 100;
    private static final int CRASH_LOOP = 10;

    private final Simulation simulation;
    private final Checker checker;
    private int running;
    private int max;
    private int endedAtOnce;
    private Duration lastEnd = Duration.ZERO;

    ClusterSizeCounter(Simulation simulation, Checker checker) {
        this.simulation = simulation;
        this.checker = checker;
    }

    @Override
    public void faultBegun(Fault fault) {
        if (simulation.hosts().size() <= FEW) {
            checker.count("fault in a cluster of " + simulation.hosts().size());
        }
    }

    @Override
    public void begun(Life life) {
        max = Math.max(max, ++running);
        if (life.number() == CRASH_LOOP) {
            checker.count("pod started for the tenth time");
        }
    }

    @Override
    public void ended(Life life) {
        running--;
        endedAtOnce = simulation.elapsed().equals(lastEnd) ? endedAtOnce + 1 : 1;
        lastEnd = simulation.elapsed();
        if (life.name().startsWith(Pods.JOB)) {
            checker.count("job ended");
        }
        if (running == FEW && max >= MANY) {
            checker.count("shrunk from 100 pods to 3");
        }
        if (running == FEW && endedAtOnce > 9 * FEW) {
            checker.count("nine in ten pods lost at once");
        }
    }
}
