package io.gossip.simulator.scenario;

import io.gossip.serf.SerfConfig;
import io.gossip.serf.Tags;
import io.gossip.simulator.Chance;
import io.gossip.simulator.Simulation;
import io.gossip.simulator.Trace;
import io.gossip.simulator.report.StatisticsCollector;
import java.time.Duration;
import java.util.Map;

/** One run of a {@link Scenario}: the cluster forms, and then the script starts. */
final class ScenarioRun {

    /** The script starts after this time even if the cluster has not formed. */
    private static final Duration FORMING_TIMEOUT = Duration.ofMinutes(5);

    private static final Duration MIN_STEP = Duration.ofMillis(100);

    /** Enough for a smooth curve. */
    private static final int STEPS = 400;

    private final Scenario scenario;
    private final Simulation simulation;
    private final StatisticsCollector statistics;
    private final Trace trace = new Trace();

    /** @throws io.gossip.runtime.ConfigurationException if a fault affects hosts that do not exist, or begins too late */
    ScenarioRun(Scenario scenario) {
        new ScriptCheck(scenario.script(), scenario.nodes(), scenario.length()).check();
        NodeSettings plain = scenario.script().needsSerf() ? scenario.settings().withSerf() : scenario.settings();
        NodeSettings settings = scenario.script().needsEncryption() ? plain.encrypted() : plain;
        this.scenario = scenario.with(settings);
        Chance chance = new Chance(scenario.seed());
        boolean applications = scenario.script().needsApplications();
        this.simulation = scenario.byReference()
                ? Simulation.fast(chance, settings.memberlist(), settings.meta(), applications)
                : new Simulation(chance, settings.memberlist(), settings.meta(), applications);
        if (settings.serf() && !applications) {
            Map<String, String> tags = Tags.decode(settings.meta());
            simulation.withSerf(
                    memberlist -> SerfConfig.builder(memberlist).tags(tags).build());
        }
        this.statistics = new StatisticsCollector(simulation);
        scenario.network().apply(simulation.network());
        simulation.listen(statistics);
        simulation.listen(trace);
    }

    Result run(Progress progress) {
        long begin = System.nanoTime();
        form(progress);
        statistics.formed();
        statistics.sample();
        scenario.script().schedule(simulation);
        pass(progress);
        Duration realTime = Duration.ofNanos(System.nanoTime() - begin);
        return new Result(scenario, statistics.toStatistics(), realTime, trace.hash());
    }

    /** All nodes start at the same time, with the first one as their seed. */
    private void form(Progress progress) {
        for (int i = 0; i < scenario.nodes(); i++) {
            simulation.addHost().start(simulation.host(0));
        }
        while (!statistics.agreed() && simulation.elapsed().compareTo(FORMING_TIMEOUT) < 0) {
            simulation.advance(MIN_STEP);
            statistics.sample();
            progress.forming(simulation.elapsed(), statistics.agreement());
        }
    }

    private void pass(Progress progress) {
        long length = scenario.length().toNanos();
        long step = Math.max(length / STEPS, MIN_STEP.toNanos());
        for (long passed = 0; passed < length; ) {
            long next = Math.min(step, length - passed);
            simulation.advance(Duration.ofNanos(next));
            passed += next;
            statistics.sample();
            progress.running(Duration.ofNanos(passed));
        }
    }
}
