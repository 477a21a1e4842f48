package io.gossip.simulator.check;

import io.gossip.simulator.Life;
import io.gossip.simulator.Simulation;
import io.gossip.simulator.SimulationListener;
import io.gossip.simulator.internal.Instance;
import io.gossip.simulator.internal.Pod;
import io.gossip.simulator.internal.Reply;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;

/**
 * Checks {@link Liveness#L20} at all times, whatever else goes wrong: a pod calls a dead instance no longer than it takes one call to time
 * out, and {@link #PROBES} probe intervals. Calls that the network blocks are left out, because they fail whether or not the instance lives.
 *
 * <p>The one exception is a pod whose own process is held up: paused, stalled or slow to read. It is right to distrust its probes, so it is
 * judged again when a probe that it began at its worst health has ended.
 */
final class DeadCalls implements SimulationListener {

    /**
     * One until the member may be probed out of turn, one for a probe that ends without a verdict because its helpers are dead too, and two
     * for the next probe, which that may have stretched.
     */
    private static final int PROBES = 4;

    private static final Duration BETWEEN_CHECKS = Duration.ofMillis(250);

    /** What is known of one running pod. */
    private static final class Watched {
        Map<Instance, Duration> failingSince = Map.of();
        Duration excusedUntil = Duration.ZERO;
        long blockedNanos;
    }

    private final Simulation simulation;
    private final Checker checker;
    private final DepartureRules departures;
    private final Map<Life, Watched> watched = new HashMap<>();

    DeadCalls(Simulation simulation, Checker checker, DepartureRules departures) {
        this.simulation = simulation;
        this.checker = checker;
        this.departures = departures;
        simulation.after(BETWEEN_CHECKS, this::checkAll);
    }

    @Override
    public void ended(Life life) {
        watched.remove(life);
    }

    private void checkAll() {
        simulation.after(BETWEEN_CHECKS, this::checkAll);
        for (Caller caller : departures.callers()) {
            check(caller, watched.computeIfAbsent(caller.life, life -> new Watched()));
        }
    }

    private void check(Caller caller, Watched known) {
        Life life = caller.life;
        Duration now = simulation.elapsed();
        Duration interval = life.config().probing().interval();
        long blockedNanos = life.transport().blockedNanos();
        if (life.loop().isPaused() || life.loop().inputCost() > 0 || blockedNanos > known.blockedNanos) {
            known.excusedUntil =
                    now.plus(interval.multipliedBy(life.config().probing().awarenessMaxMultiplier()));
        }
        known.blockedNanos = blockedNanos;
        Map<Instance, Duration> before = known.failingSince;
        known.failingSince = new HashMap<>();
        if (!caller.pod.isCalling() || now.compareTo(known.excusedUntil) < 0) {
            return;
        }
        Duration limit = Pod.CALL_TIMEOUT.plus(interval.multipliedBy(PROBES));
        for (Instance instance : caller.pod.called()) {
            if (caller.pod.replyOf(instance) == Reply.DEAD) {
                Duration since = before.getOrDefault(instance, now);
                known.failingSince.put(instance, since);
                if (now.minus(since).compareTo(limit) > 0) {
                    throw checker.violated(
                            Liveness.L20.name(),
                            caller.toString(),
                            "that " + Liveness.L20.meaning() + " within " + Violation.seconds(limit),
                            "it has called " + caller.show(instance) + " in vain since " + Violation.seconds(since));
                }
            }
        }
        if (!known.failingSince.keySet().containsAll(before.keySet())) {
            checker.count("met " + Liveness.L20 + " a dead instance is no longer called");
        }
    }
}
