package io.gossip.simulator.chaos;

import io.gossip.runtime.Subscription;
import io.gossip.simulator.Chance;
import io.gossip.simulator.Host;
import io.gossip.simulator.Simulation;
import io.gossip.simulator.Trace;
import io.gossip.simulator.check.Agreement;
import io.gossip.simulator.check.CatalogRules;
import io.gossip.simulator.check.Checker;
import io.gossip.simulator.check.Liveness;
import io.gossip.simulator.check.ViolatedError;
import io.gossip.simulator.faults.FaultScript;
import io.gossip.simulator.faults.TimedFault;
import io.gossip.wire.Bytes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;

/**
 * Puts a cluster through a script of faults and then lets it recover, while a {@link Checker} checks the safety rules after every event.
 * The liveness rules are checked after the faults.
 *
 * @param seed makes the run repeatable
 * @param nodes number of nodes at the start
 * @param script the faults
 * @param settings the settings of the nodes
 */
public record ChaosRun(long seed, int nodes, FaultScript script, ChaosSettings settings) {

    /** Enough for ten faults. */
    private static final int SHRINKING_RUNS = 200;

    /** One in so many runs with catalogs has two nodes, neither of which has a helper. */
    private static final int PAIRS = 8;

    /** How long the nodes may take to find each other before the faults. */
    private static final Duration BEGINNING = Duration.ofMinutes(10);

    /**
     * Checks that the faults fit the settings.
     *
     * @param seed makes the run repeatable
     * @param nodes number of nodes at the start
     * @param script the faults
     * @param settings the settings of the nodes
     */
    public ChaosRun {
        for (TimedFault timed : script.faults()) {
            if (settings.catalogs() && !PodFaults.fits(timed.fault())) {
                throw new IllegalArgumentException("'" + timed.fault() + "' does not work with catalogs");
            }
        }
    }

    /**
     * {@return a random run, which is the same for the same arguments}
     *
     * @param seed determines the number of nodes, the faults and the settings
     * @param max maximum number of nodes, 3 or more
     * @param length until when all faults have ended
     */
    public static ChaosRun drawn(long seed, int max, Duration length) {
        RandomGenerator random = new Chance(seed).stream("chaos");
        int nodes = nodes(random, max);
        FaultScript script = new ChaosGenerator().script(random, nodes, length);
        return new ChaosRun(seed, nodes, script, ChaosSettings.drawn(seed, script));
    }

    /**
     * {@return a random run with catalogs, which has a past and outages during which more goes wrong}
     *
     * @param seed determines the number of nodes and the faults
     * @param max maximum number of nodes, 3 or more
     * @param length how long a short outage lasts at most; the past and long outages take up to ten times as long
     */
    public static ChaosRun drawnWithCatalogs(long seed, int max, Duration length) {
        RandomGenerator random = new Chance(seed).stream("catalogs");
        int nodes = random.nextInt(PAIRS) == 0 ? 2 : nodes(random, max);
        FaultScript script = new StoryGenerator(random, nodes, max, length).script();
        boolean atOnce = script.faults().get(0).at().isZero();
        return new ChaosRun(seed, nodes, script, ChaosSettings.ofPods(script, atOnce));
    }

    /** Small clusters take less time, and have more special cases. */
    private static int nodes(RandomGenerator random, int max) {
        return 3 + (int) ((max - 2) * StrictMath.pow(random.nextDouble(), 2));
    }

    /**
     * {@return the run that {@code toString} has written}
     *
     * @param text for instance {@code seed 7, nodes 5, profile lan, packet 1400, drills crash join: loss 5%; kill 1 at 3s}
     * @throws io.gossip.runtime.ConfigurationException if the text is invalid
     */
    public static ChaosRun parse(String text) {
        return RunText.read(text);
    }

    /**
     * {@return the outcome of a smaller run that violates the same rule: with fewer drills, faults and nodes, and with shorter and milder
     * faults}
     *
     * @param failed the outcome of this run, with a violation
     */
    public Outcome smallest(Outcome failed) {
        String property = failed.violations().get(0).property();
        ChaosSettings fewest = settings;
        for (Drill drill : settings.drills()) {
            ChaosSettings fewer = fewest.without(drill);
            if (new ChaosRun(seed, nodes, script, fewer).violates(property)) {
                fewest = fewer;
            }
        }
        ChaosSettings same = fewest;
        Shrinker.Smallest smallest = new Shrinker(SHRINKING_RUNS)
                .shrink(nodes, script, (fewer, less) -> new ChaosRun(seed, fewer, less, same).violates(property));
        return new ChaosRun(seed, smallest.nodes(), smallest.script(), same).run();
    }

    private boolean violates(String property) {
        return run().violations().stream()
                .anyMatch(violation -> violation.property().equals(property));
    }

    /** The whole run in one line, for {@link #parse}. */
    @Override
    public String toString() {
        return RunText.write(this);
    }

    /** {@return the outcome of this run, which is simulated on the calling thread} */
    public Outcome run() {
        long begin = System.nanoTime();
        Simulation simulation =
                new Simulation(new Chance(seed), settings::of, Bytes.EMPTY, settings.applications() > 0);
        Trace trace = new Trace();
        simulation.listen(trace);
        Checker checker = Checker.of(simulation);
        if (settings.serf()) {
            simulation.withSerf(ChaosSettings::serf);
        }
        Snapshots snapshots = settings.snapshots() ? new Snapshots(simulation, checker) : null;
        List<Duration> recoveries = new ArrayList<>();
        try {
            if (settings.catalogs()) {
                runPods(simulation, checker, recoveries::add);
            } else if (begin(simulation, checker)) {
                Subscription agent = settings.serf() ? Agent.begin(simulation) : () -> {};
                Subscription trouble = script.schedule(simulation);
                simulation.advance(script.length());
                trouble.close();
                agent.close();
                new RecoveryPhase(simulation, checker, settings.of("any").build()).run(settings.drills());
            }
        } catch (ViolatedError violated) {
            // The checker has recorded it.
        } catch (AssertionError thrown) {
            if (checker.violations().isEmpty()) {
                checker.thrown(stack(thrown));
            }
        } catch (RuntimeException thrown) {
            // Thrown by the simulator, as exceptions of processes are wrapped. Its name tells it from other exceptions.
            String property = "no " + thrown.getClass().getSimpleName();
            checker.report(property, "the simulator", "the run to end", stack(thrown));
        } finally {
            if (snapshots != null) {
                snapshots.close();
            }
        }
        return new Outcome(
                this,
                checker.violations(),
                checker.coverage(),
                trace.hash(),
                checker.steps(),
                simulation.elapsed(),
                Duration.ofNanos(System.nanoTime() - begin),
                List.copyOf(recoveries));
    }

    private void runPods(Simulation simulation, Checker checker, Consumer<Duration> recovered) {
        Duration probeInterval = settings.of("any").build().probing().interval();
        CatalogRules rules = CatalogRules.of(simulation, checker, probeInterval, PodFaults::isNormal, recovered);
        for (int i = 0; i < nodes; i++) {
            simulation.addHost().start();
        }
        if (!settings.atOnce()) {
            rules.awaitBeginning();
        }
        Subscription trouble = script.schedule(simulation);
        simulation.advance(script.length());
        trouble.close();
        rules.awaitEnd();
    }

    /** Starts the nodes, and waits until they know each other, unless the faults are to begin at once. */
    private boolean begin(Simulation simulation, Checker checker) {
        List<Host> hosts = new ArrayList<>();
        for (int i = 0; i < nodes; i++) {
            hosts.add(simulation.addHost());
        }
        if (settings.atOnce()) {
            hosts.forEach(host -> host.start(hosts.get(0), hosts.get(1)));
            return true;
        }
        hosts.forEach(host -> host.start(hosts.get(0)));
        if (simulation.advanceUntil(simulation::isConverged, BEGINNING)) {
            return true;
        }
        checker.report(
                Liveness.L4.name(),
                "the cluster",
                "all nodes to find each other within " + BEGINNING.toMinutes() + " min, before any faults",
                String.join("; ", new Agreement(Liveness.L4, budget -> BEGINNING).missing(simulation)));
        return false;
    }

    private static String stack(Throwable thrown) {
        StringBuilder text = new StringBuilder(thrown.toString());
        Throwable cause = thrown.getCause() == null ? thrown : thrown.getCause();
        for (int i = 0; i < Math.min(8, cause.getStackTrace().length); i++) {
            text.append("\n    at ").append(cause.getStackTrace()[i]);
        }
        return text.toString();
    }
}
