package io.gossip.simulator.faults;

import io.gossip.runtime.Subscription;
import io.gossip.simulator.Life;
import io.gossip.simulator.Simulation;
import io.gossip.simulator.VirtualApplication;
import io.gossip.virtual.VirtualDispatcher;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;

/**
 * All calls of the application by its node fail or are slow, while the node itself works.
 *
 * @param kind what is wrong with the calls
 * @param targets the affected hosts
 * @param cost duration of each call if they are slow, otherwise zero
 */
@Syntax("delegate throws|blocks|slow <hosts> [time]: each callback from the node to its application throws, never"
        + " returns or takes this long")
public record DelegateTrouble(Kind kind, Targets targets, Duration cost) implements Fault {

    /** What is wrong with the calls. */
    public enum Kind {
        /** Each call throws an exception or an error. */
        THROWS,
        /** No call returns. */
        BLOCKS,
        /** Each call takes some time. */
        SLOW
    }

    /**
     * Checks the values.
     *
     * @param kind what is wrong with the calls
     * @param targets the affected hosts
     * @param cost zero or more if they are slow, otherwise zero
     */
    public DelegateTrouble {
        Checks.notNegative(cost);
        if (kind != Kind.SLOW && !cost.isZero()) {
            throw new IllegalArgumentException("only slow delegates take a time");
        }
    }

    @Override
    public Subscription begin(Simulation simulation, RandomGenerator random) {
        List<VirtualApplication> troubled = targets.lives(simulation, random).stream()
                .map(Life::application)
                .flatMap(Optional::stream)
                .toList();
        troubled.forEach(application -> {
            switch (kind) {
                case THROWS -> application.startThrowing();
                case BLOCKS -> application.dispatcher().block();
                case SLOW -> addCost(application.dispatcher(), cost);
            }
        });
        return () -> troubled.forEach(application -> {
            switch (kind) {
                case THROWS -> application.stopThrowing();
                case BLOCKS -> application.dispatcher().unblock();
                case SLOW -> addCost(application.dispatcher(), cost.negated());
            }
        });
    }

    /** Several of these faults add up. */
    private static void addCost(VirtualDispatcher dispatcher, Duration cost) {
        dispatcher.taskCost(dispatcher.taskCost().plus(cost));
    }

    @Override
    public boolean needsApplications() {
        return true;
    }

    @Override
    public String toString() {
        return RecordText.of(this);
    }
}
