package io.gossip.simulator.waves;

import io.gossip.simulator.Host;
import io.gossip.simulator.Life;
import io.gossip.simulator.Simulation;
import io.gossip.simulator.faults.FaultScript;
import io.gossip.simulator.faults.Targets;
import io.gossip.simulator.report.Distribution;
import java.time.Duration;
import java.util.DoubleSummaryStatistics;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.DoubleStream;

/**
 * One in a hundred members is faulty for two minutes, as in the evaluation of Rapid (Suresh et al., USENIX ATC 2018). Only what the healthy
 * members see counts.
 */
final class FaultyMembers implements Cluster.Watcher {

    /** What is wrong with the faulty members. */
    enum Kind {
        CRASH("crash", "kill HOSTS silent", 1),
        DEAF("deaf, on and off", "flip 20s 20s partition HOSTS in", 2),
        LOSSY("80 % loss, UDP", "loss 80% from HOSTS", 1),
        /** Virtual streams lose nothing. Real ones would be somewhere between these two. */
        LOSSY_WITHOUT_STREAMS("80 % loss, no TCP", "loss 80% from HOSTS; partition HOSTS tcp", 1);

        private final String title;
        private final String script;

        /** The fault is on in the first of every so many periods. */
        private final int cycle;

        Kind(String title, String script, int cycle) {
            this.title = title;
            this.script = script;
            this.cycle = cycle;
        }
    }

    private record Pair(Life caller, String member) {}

    private static final int PERIODS = 6;
    private static final Duration STEP = Duration.ofMillis(100);
    private static final int STEPS_OF_PERIOD = 200;

    private final Cluster cluster;
    private final Set<String> faulty = new HashSet<>();
    private final Map<Pair, Double> firstAvoided = new HashMap<>();
    private final Map<Pair, Double> wronglyAvoidedSince = new HashMap<>();
    private final Set<String> wronglyAvoided = new HashSet<>();
    private double longestWrong;
    private long avoiding;
    private long returns;

    FaultyMembers(Cluster cluster) {
        this.cluster = cluster;
    }

    Row run(Kind kind) {
        Simulation simulation = cluster.simulation;
        int members = simulation.running().size();
        List<Life> victims = new Targets.Share(0.01).lives(simulation, simulation.chance().stream("faulty"));
        victims.forEach(victim -> faulty.add(victim.name()));
        String hosts = victims.stream().map(Life::host).map(Host::name).collect(Collectors.joining(","));
        FaultScript.parse(kind.script.replace("HOSTS", hosts)).schedule(simulation);
        cluster.watch(this);
        double begin = cluster.now();
        int pairs = faulty.size() * (members - faulty.size());
        DoubleSummaryStatistics called = new DoubleSummaryStatistics();
        for (int step = 0; step < PERIODS * STEPS_OF_PERIOD; step++) {
            if (step / STEPS_OF_PERIOD % kind.cycle == 0) {
                called.accept(1 - (double) avoiding / pairs);
            }
            simulation.advance(STEP);
        }
        wronglyAvoidedSince.values().forEach(this::wrongSince);

        DoubleStream delays = DoubleStream.concat(
                firstAvoided.values().stream().mapToDouble(at -> at - begin),
                DoubleStream.generate(() -> Double.POSITIVE_INFINITY));
        Row row = new Row(members);
        row.add("fault", "%s", kind.title);
        row.add("first avoided", Distribution.of(delays.limit(pairs).toArray()));
        row.add("called again", "%.1f", (double) returns / pairs);
        row.add("called", "%.0f %%", 100 * called.getAverage());
        row.add("healthy avoided", "%,d, up to %.1f s", wronglyAvoided.size(), longestWrong);
        long dead = cluster.failures().stream()
                .filter(failure -> !faulty.contains(failure.caller()) && !faulty.contains(failure.member()))
                .map(Cluster.Failure::member)
                .distinct()
                .count();
        row.add("healthy dead", "%,d", dead);
        row.check(dead == 0, "%,d healthy members were declared dead (%s)", dead, kind.title);
        return row;
    }

    @Override
    public void changed(Life caller, String member, boolean called) {
        if (faulty.contains(caller.name())) {
            return;
        }
        Pair pair = new Pair(caller, member);
        if (faulty.contains(member)) {
            firstAvoided.putIfAbsent(pair, cluster.now());
            avoiding += called ? -1 : 1;
            returns += called ? 1 : 0;
        } else if (called) {
            Double since = wronglyAvoidedSince.remove(pair);
            if (since != null) {
                wrongSince(since);
            }
        } else {
            wronglyAvoided.add(member);
            wronglyAvoidedSince.put(pair, cluster.now());
        }
    }

    private void wrongSince(double since) {
        longestWrong = Math.max(longestWrong, cluster.now() - since);
    }
}
