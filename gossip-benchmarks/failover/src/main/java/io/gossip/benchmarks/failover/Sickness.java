package io.gossip.benchmarks.failover;

import io.gossip.benchmarks.failover.Balancer.Service;
import io.gossip.benchmarks.failover.HostProcess.RemoteCaller;
import io.gossip.benchmarks.failover.HostProcess.RemoteInstance;
import io.gossip.benchmarks.failover.Instance.Condition;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * One instance of a service is sick for 20 s. A few scenarios run side by side, and the balancers take turns in them. Each scenario has its
 * own service and callers, and each instance of a service is in another process.
 */
public final class Sickness {

    static final int RECOVERY_SECONDS = 40;

    /** More would saturate two cores, and make every instance slow. */
    private static final int SCENARIOS_AT_ONCE = 4;

    private static final int CALLS_PER_SECOND = 50;
    private static final long WARM_UP_MILLIS = 10_000;
    private static final int READY_SECONDS = 40;
    private static final long SICK_MILLIS = 20_000;
    private static final long SHARE_MILLIS = 3_000;

    static final List<String> READINESS = List.of(
            "management.endpoint.health.probes.enabled=true",
            "management.endpoint.health.group.readiness.include=readinessState,database");

    /** The rows of the table. */
    enum Scenario {
        FAILS_2(Condition.FAILS, 2, 1),
        FAILS_3(Condition.FAILS, 3, 1),
        FAILS_10(Condition.FAILS, 10, 1),
        HANGS_2(Condition.HANGS, 2, 1),
        HANGS_3(Condition.HANGS, 3, 1),
        HANGS_10(Condition.HANGS, 10, 1),
        SLOW_2(Condition.SLOW, 2, 1),
        SLOW_3(Condition.SLOW, 3, 1),
        SLOW_10(Condition.SLOW, 10, 1),
        TEN_CALLERS(Condition.FAILS, 3, 10),
        UNREADY(Condition.UNREADY, 3, 1);

        final Condition condition;
        final int instances;
        final int callers;

        Scenario(Condition condition, int instances, int callers) {
            this.condition = condition;
            this.instances = instances;
            this.callers = callers;
        }
    }

    /**
     * What a balancer did in a scenario.
     *
     * @param reached calls that reached the instance while it was sick
     * @param lastMillis from the onset until the last of them
     * @param p99Micros of all calls meanwhile, failed ones included
     * @param recoveryMillis from its recovery until it had its share again; negative if that was not seen
     */
    record Outcome(long reached, long lastMillis, long p99Micros, long recoveryMillis) {

        static Optional<Outcome> read(Balancer balancer, Scenario scenario) {
            return Results.read(name(balancer, scenario)).stream()
                    .map(line -> Stream.of(line.split("\t"))
                            .mapToLong(Long::parseLong)
                            .toArray())
                    .map(fields -> new Outcome(fields[0], fields[1], fields[2], fields[3]))
                    .findFirst();
        }

        private String text() {
            return reached + "\t" + lastMillis + "\t" + p99Micros + "\t" + recoveryMillis;
        }
    }

    private final List<Scenario> scenarios;
    private final List<HostProcess> hosts;

    private Sickness(Lab lab, List<Scenario> scenarios) {
        this.scenarios = scenarios;
        int most = scenarios.stream()
                .mapToInt(scenario -> scenario.instances)
                .max()
                .orElseThrow();
        hosts = IntStream.range(0, most)
                .mapToObj(i -> lab.host("instances" + i, "gossip"))
                .toList();
    }

    /**
     * Measures.
     *
     * @param args balancers and scenarios; all of a kind if none is named
     */
    public static void main(String[] args) {
        List<String> words = new ArrayList<>(List.of(args));
        List<Balancer> balancers = take(words, Balancer.values());
        List<Scenario> scenarios = take(words, Scenario.values());
        if (!words.isEmpty()) {
            throw new IllegalArgumentException("neither a balancer nor a scenario: " + words);
        }
        for (int from = 0; from < scenarios.size(); from += SCENARIOS_AT_ONCE) {
            List<Scenario> batch = scenarios.subList(from, Math.min(scenarios.size(), from + SCENARIOS_AT_ONCE));
            try (Lab lab = new Lab("sick/" + Results.name(batch.get(0)))) {
                new Sickness(lab, batch).measure(balancers);
            }
        }
    }

    /**
     * All instances start before the first measurement, so that every balancer meets the same processes. Gossip's instances report their
     * own trouble, so the others call instances that do not. The first round does not count: while ten new JVMs compile their code on two
     * cores, the 99th percentile of any balancer is up to five times as high.
     */
    private void measure(List<Balancer> balancers) {
        List<Service> plain = startServices(() -> () -> Discovery.WITHOUT_GOSSIP);
        List<Service> members = startServices(Discovery::gossip);
        run(Balancer.GOSSIP, members);
        for (Balancer balancer : balancers) {
            List<Optional<Outcome>> outcomes = run(balancer, balancer == Balancer.GOSSIP ? members : plain);
            for (int i = 0; i < scenarios.size(); i++) {
                String name = name(balancer, scenarios.get(i));
                Optional<Outcome> outcome = outcomes.get(i);
                Lab.progress(name + ": "
                        + outcome.map(Outcome::toString).orElse("not measured, because the calls did not settle"));
                Results.write(name, outcome.stream().map(Outcome::text).toList());
            }
        }
    }

    private static <T extends Enum<T>> List<T> take(List<String> words, T[] all) {
        List<T> named =
                Stream.of(all).filter(one -> words.contains(Results.name(one))).toList();
        named.forEach(one -> words.remove(Results.name(one)));
        return named.isEmpty() ? List.of(all) : named;
    }

    private static String name(Balancer balancer, Scenario scenario) {
        return "sick-" + Results.name(balancer) + "-" + Results.name(scenario);
    }

    /** One for each scenario, spread evenly over the hosts. */
    private List<Service> startServices(Supplier<Discovery> discoveries) {
        Lab.progress("starting instances");
        AtomicInteger taken = new AtomicInteger();
        return Lab.sideBySide(scenarios, scenario -> {
            String name = Results.name(scenario).replace('_', '-');
            Discovery discovery = discoveries.get();
            int first = taken.getAndAdd(scenario.instances);
            List<RemoteInstance> instances = new ArrayList<>();
            for (int i = 0; i < scenario.instances; i++) {
                HostProcess host = hosts.get((first + i) % hosts.size());
                RemoteInstance instance = host.instance(
                        name, Lab.port(), discovery.with(READINESS).next());
                instance.become(Condition.WELL);
                instances.add(instance);
            }
            return new Service(name, discovery, instances);
        });
    }

    private List<Optional<Outcome>> run(Balancer balancer, List<Service> services) {
        Lab.progress("starting the callers of " + balancer.label);
        try (Lab own = new Lab("sick/" + Results.name(scenarios.get(0)) + "/" + Results.name(balancer))) {
            HostProcess host = own.host("callers", balancer.classPath);
            List<Run> runs = new ArrayList<>();
            for (int i = 0; i < scenarios.size(); i++) {
                Scenario scenario = scenarios.get(i);
                List<RemoteCaller> callers = Stream.generate(
                                balancer.callers(own, host, services.get(i), Caller.TIMEOUT))
                        .limit(scenario.callers)
                        .toList();
                runs.add(new Run(scenario, services.get(i).instances().get(1), callers));
            }
            host.collectGarbage();
            hosts.forEach(HostProcess::collectGarbage);
            Lab.progress("calling");
            runs.forEach(Run::startCalls);
            return Lab.sideBySide(runs, Run::measure);
        }
    }

    private record Run(Scenario scenario, RemoteInstance patient, List<RemoteCaller> callers) {

        void startCalls() {
            callers.forEach(caller -> caller.start(CALLS_PER_SECOND / callers.size()));
        }

        Optional<Outcome> measure() {
            Lab.sleepUntil(System.currentTimeMillis() + WARM_UP_MILLIS);
            Optional<Outcome> outcome =
                    Lab.await(READY_SECONDS, this::isWarm) ? Optional.of(sicken()) : Optional.empty();
            callers.forEach(RemoteCaller::stop);
            return outcome;
        }

        /** A balancer gets no credit for an instance that it was avoiding anyway. */
        private boolean isWarm() {
            long since = System.currentTimeMillis() - SHARE_MILLIS;
            return callsEndedSince(since).noneMatch(Call::failed)
                    && patient.arrivalsSince(since).size() >= share();
        }

        private Outcome sicken() {
            patient.become(scenario.condition);
            long onset = System.currentTimeMillis();
            long end = onset + SICK_MILLIS;
            Lab.sleepUntil(end);
            patient.become(Condition.WELL);
            Lab.sleepUntil(end + SHARE_MILLIS);
            Lab.await(RECOVERY_SECONDS, () -> recoveryMillis(end) >= 0);

            List<Long> reached =
                    patient.arrivalsSince(onset).stream().filter(at -> at < end).toList();
            long[] micros = callsEndedSince(onset)
                    .filter(call -> call.began() >= onset && call.began() < end)
                    .mapToLong(Call::micros)
                    .sorted()
                    .toArray();
            return new Outcome(
                    reached.size(),
                    reached.stream().mapToLong(at -> at - onset).max().orElse(0),
                    micros[(int) Math.ceil(0.99 * micros.length) - 1],
                    recoveryMillis(end));
        }

        /** Until the first call from which on the instance has its share for some seconds. */
        private long recoveryMillis(long recovered) {
            List<Long> arrivals = patient.arrivalsSince(recovered);
            for (int first = 0; first + share() <= arrivals.size(); first++) {
                if (arrivals.get(first + share() - 1) - arrivals.get(first) <= SHARE_MILLIS) {
                    return arrivals.get(first) - recovered;
                }
            }
            return -1;
        }

        /** Four fifths of an even share, because some balancers choose at random. */
        private int share() {
            return (int) (0.8 * CALLS_PER_SECOND * SHARE_MILLIS / 1_000 / scenario.instances);
        }

        private Stream<Call> callsEndedSince(long millis) {
            return callers.stream().flatMap(caller -> caller.callsEndedSince(millis).stream());
        }
    }
}
