package io.gossip.simulator.check;

import io.gossip.discovery.ServiceInstance;
import io.gossip.simulator.Simulation;
import io.gossip.simulator.SimulationListener;
import io.gossip.simulator.faults.Fault;
import io.gossip.simulator.internal.Instance;
import io.gossip.simulator.internal.Pods;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The rules about what callers see, for a simulation of pods. {@link DepartureRules} checks {@link Safety#S35}, and
 * {@link DeadCalls} checks {@link Liveness#L20}.
 *
 * <p>{@link Liveness#L19} is checked in each pause between faults, and after the last one. From {@link #RECOVERY} after the beginning of the
 * pause to its end, every pod offers each instance that serves, avoids none of them, and offers no other. What is part of normal operation
 * does not end a pause; instances that have come or gone within {@link #FRESHNESS} are left out instead. A pod that has lost most
 * members at once keeps the last instances of their services, as {@link io.gossip.discovery.Catalog} says.
 *
 * <p>Public for the chaos runs. May change in any release.
 *
 * <p>These rules have simulations of their own, which use {@code Serf} as applications do. The other simulations
 * shorten Serf's timeouts and read the nodes' internal state, so they would not show what a caller sees after a long
 * outage.
 */
public final class CatalogRules implements SimulationListener {

    /** With the profile lan. Hardly any fault needs more than 30 s; after a crash loop, the nodes of a small cluster probe slowly. */
    private static final Duration RECOVERY = Duration.ofSeconds(45);

    /** With the profile lan. */
    private static final Duration FRESHNESS = Duration.ofSeconds(3);

    private static final Duration LAN_PROBE_INTERVAL = Duration.ofSeconds(1);
    private static final Duration BETWEEN_CHECKS = Duration.ofMillis(250);

    private static final int EXAMPLES = 5;

    private final Simulation simulation;
    private final Checker checker;
    private final Pods pods;
    private final DepartureRules departures;
    private final Predicate<Fault> isNormal;
    private final Duration recovery;
    private final Duration freshness;
    private final Consumer<Duration> recovered;

    private int faults;

    /** Null during faults. */
    private @Nullable Pause pause;

    /** A time without faults. */
    private static final class Pause {

        final Duration since;

        /** For how long it had lasted when all catalogs became right; null while one is wrong. */
        @Nullable
        Duration rightAfter;

        Pause(Duration since) {
            this.since = since;
        }
    }

    private CatalogRules(
            Simulation simulation,
            Checker checker,
            long stretch,
            Predicate<Fault> isNormal,
            Consumer<Duration> recovered) {
        this.simulation = simulation;
        this.checker = checker;
        this.pods = simulation.withPods();
        this.departures = new DepartureRules(checker, pods);
        this.isNormal = isNormal;
        this.recovered = recovered;
        this.recovery = RECOVERY.multipliedBy(stretch);
        this.freshness = FRESHNESS.multipliedBy(stretch);
    }

    /**
     * {@return rules that watch a simulation from now on, whose processes become pods; to be called before the first one starts}
     *
     * @param simulation the simulation
     * @param checker receives the violations
     * @param probeInterval that of the nodes; one above a second stretches the deadlines
     * @param isNormal whether a fault is part of normal operation
     * @param recovered told at the deadline of each pause after a fault how long it took until all catalogs were right and stayed so
     */
    public static CatalogRules of(
            Simulation simulation,
            Checker checker,
            Duration probeInterval,
            Predicate<Fault> isNormal,
            Consumer<Duration> recovered) {
        long stretch = Math.max(1, probeInterval.dividedBy(LAN_PROBE_INTERVAL));
        CatalogRules rules = new CatalogRules(simulation, checker, stretch, isNormal, recovered);
        simulation.listen(rules.departures);
        simulation.listen(new DeadCalls(simulation, checker, rules.departures));
        simulation.listen(new ClusterSizeCounter(simulation, checker));
        simulation.listen(rules);
        rules.beginPause();
        return rules;
    }

    /** Lets time pass until all catalogs are right for the first time. */
    public void awaitBeginning() {
        simulation.advanceUntil(() -> pause != null && pause.rightAfter != null, recovery);
    }

    /** Lets time pass after the last fault, until the deadline and as long again, in which each node makes two push/pulls. */
    public void awaitEnd() {
        simulation.advance(recovery.multipliedBy(2));
    }

    @Override
    public void faultBegun(Fault fault) {
        if (!isNormal.test(fault)) {
            faults++;
            pause = null;
        }
    }

    @Override
    public void faultEnded(Fault fault) {
        if (!isNormal.test(fault) && --faults == 0) {
            beginPause();
        }
    }

    private void beginPause() {
        Pause begun = new Pause(simulation.elapsed());
        pause = begun;
        simulation.after(BETWEEN_CHECKS, () -> check(begun));
    }

    private void check(Pause checked) {
        if (checked != pause) {
            return;
        }
        simulation.after(BETWEEN_CHECKS, () -> check(checked));
        Duration calm = simulation.elapsed().minus(checked.since);
        List<String> wrong = wrong(calm);
        if (wrong.isEmpty()) {
            Duration after = Objects.requireNonNullElse(checked.rightAfter, calm);
            checked.rightAfter = after;
            if (calm.equals(recovery) && !checked.since.isZero()) {
                recovered.accept(after);
                checker.count("met " + Liveness.L19 + " all catalogs are right");
            }
        } else if (calm.compareTo(recovery) < 0) {
            checked.rightAfter = null;
        } else {
            throw checker.violated(
                    Liveness.L19.name(),
                    "the cluster",
                    "that " + Liveness.L19.meaning() + ", from " + Violation.seconds(recovery)
                            + " after the last fault on",
                    "after " + Violation.seconds(calm) + " " + String.join("; ", wrong));
        }
    }

    /** A few examples, as clauses. */
    private List<String> wrong(Duration calm) {
        List<Instance> serving = pods.instances().stream()
                .filter(instance -> instance.isServing() && isDue(instance, calm))
                .toList();
        List<String> wrong = new ArrayList<>();
        for (Caller caller : departures.callers()) {
            for (Instance instance : serving) {
                ServiceInstance listed = caller.offered().get(instance);
                if (listed == null || caller.pod.avoids(listed)) {
                    wrong.add(caller + (listed == null ? " lacks " : " avoids ") + caller.show(instance));
                }
            }
            for (Instance instance : caller.offered().keySet()) {
                if (instance.isServing() || !isDue(instance, calm)) {
                    continue;
                }
                if (!caller.keeps(instance) || !caller.hasLostMost()) {
                    wrong.add(caller + " offers " + caller.show(instance) + ", which ended "
                            + Violation.seconds(instance.unchangedFor()) + " ago");
                } else if (calm.equals(recovery)) {
                    checker.count("offered after it ended: most members have failed together");
                }
            }
            if (wrong.size() >= EXAMPLES) {
                return wrong.subList(0, EXAMPLES);
            }
        }
        return wrong;
    }

    /** What a fault has changed counts at once, so that the measured times are not too short. */
    private boolean isDue(Instance instance, Duration calm) {
        return instance.unchangedFor().compareTo(freshness) >= 0
                || instance.unchangedFor().compareTo(calm) >= 0;
    }
}
