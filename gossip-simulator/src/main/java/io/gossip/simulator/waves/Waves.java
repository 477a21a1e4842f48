package io.gossip.simulator.waves;

import io.gossip.runtime.Subscription;
import io.gossip.serf.Member;
import io.gossip.serf.MemberStatus;
import io.gossip.simulator.Life;
import io.gossip.simulator.Simulation;
import io.gossip.simulator.faults.Kill;
import io.gossip.simulator.faults.Targets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.IntConsumer;

/** A deployment and a lost zone, with the deadlines for callers. */
final class Waves {

    private static final int LEFT_SECONDS = 1;
    private static final int OFFERED_SECONDS = 2;
    private static final int AVOIDED_SECONDS = 4;

    /** How long an application needs from the start of its node until it offers its service. */
    private static final Duration START_UP = Duration.ofSeconds(3);

    /** How long traffic is counted. */
    private static final Duration WAVE = Duration.ofSeconds(10);

    /** How long to wait after that for callers that do not know yet. */
    private static final Duration TIMEOUT = Duration.ofSeconds(50);

    private Waves() {}

    /** Replaces the oldest fifth of the members, except the seed, under new names within a second. */
    static void deploy(Cluster cluster, Row row) {
        deploy(cluster, cluster.simulation.running().size() / 5, row);
    }

    /** The same for any number of members. */
    static void deploy(Cluster cluster, int count, Row row) {
        Simulation simulation = cluster.simulation;
        List<Life> old = simulation.running().subList(1, 1 + count);
        Duration begin = simulation.elapsed();
        Traffic traffic = cluster.count(WAVE);
        List<Life> fresh = new ArrayList<>();
        withinASecond(simulation, count, i -> fresh.add(cluster.start()));
        simulation.advance(START_UP);

        List<Life> callers = new ArrayList<>(simulation.running());
        callers.removeAll(old);
        Delays left = new Delays(cluster, callers, false);
        Delays offered = new Delays(cluster, callers, true);
        List<Subscription> watching = List.of(cluster.watch(left), cluster.watch(offered));
        withinASecond(simulation, count, i -> {
            offered.begin(fresh.get(i));
            cluster.offer(fresh.get(i));
            left.begin(old.get(i));
            cluster.stop(old.get(i));
        });
        finish(simulation, begin, () -> left.open() + offered.open() == 0 && areGone(old, callers));
        watching.forEach(Subscription::close);

        row.add("old has left", left.seconds(), LEFT_SECONDS);
        row.add("new is offered", offered.seconds(), OFFERED_SECONDS);
        row.add("sent in deployment", traffic);
        checkNoFailures(cluster, row);
    }

    /** A third of the members falls silent. */
    static void loseZone(Cluster cluster, Row row) {
        Simulation simulation = cluster.simulation;
        List<Life> zone = new ArrayList<>(simulation.running());
        Duration begin = simulation.elapsed();
        Traffic traffic = cluster.count(WAVE);
        simulation.begin(new Kill(new Targets.Count(zone.size() / 3), true));
        zone.removeIf(Life::isRunning);
        Delays avoided = new Delays(cluster, simulation.running(), false);
        cluster.watch(avoided);
        zone.forEach(avoided::begin);
        finish(simulation, begin, () -> avoided.open() == 0);

        row.add("silent is avoided", avoided.seconds(), AVOIDED_SECONDS);
        row.add("sent after loss", traffic);
    }

    static void checkNoFailures(Cluster cluster, Row row) {
        int wrong = cluster.failures().size();
        row.check(wrong == 0, "%,d times, a caller took a member for failed that was running or had left", wrong);
    }

    static void withinASecond(Simulation simulation, int count, IntConsumer step) {
        for (int i = 0; i < count; i++) {
            step.accept(i);
            simulation.advance(Duration.ofSeconds(1).dividedBy(count));
        }
    }

    private static void finish(Simulation simulation, Duration begin, BooleanSupplier known) {
        simulation.advance(begin.plus(WAVE).minus(simulation.elapsed()));
        simulation.advanceUntil(known, TIMEOUT);
    }

    /** Until then, a caller may still take a leave for a failure. */
    private static boolean areGone(List<Life> old, List<Life> callers) {
        return callers.stream()
                .map(Cluster::members)
                .allMatch(members -> old.stream().allMatch(life -> {
                    Member member = members.find(life.name());
                    return member == null || member.status() != MemberStatus.ALIVE;
                }));
    }
}
