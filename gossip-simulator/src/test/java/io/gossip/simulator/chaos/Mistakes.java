package io.gossip.simulator.chaos;

import io.gossip.simulator.Chance;
import io.gossip.simulator.Life;
import io.gossip.simulator.Simulation;
import io.gossip.simulator.internal.Instance;
import io.gossip.simulator.internal.Pod;
import io.gossip.simulator.internal.Pods;
import io.gossip.simulator.internal.Reply;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Measures for how long the callers in a run with catalogs are wrong. It checks no rule, so a run goes on to its end with any engine. An
 * instance that is out of a caller's reach counts neither as dead nor as live for that caller.
 */
final class Mistakes {

    static final List<String> NAMES = List.of("dead called", "dead listed", "live passed over");

    private static final Duration BETWEEN_LOOKS = Duration.ofMillis(200);

    /** Long enough to show a catalog that stays wrong. */
    private static final Duration AFTERMATH = Duration.ofMinutes(2);

    /** Calls go to addresses, whichever process runs there. */
    private record Call(Pod caller, InetSocketAddress address, String service) {
        Call(Pod caller, Instance instance) {
            this(caller, instance.address(), instance.service());
        }
    }

    private final Spells deadCalled = new Spells(BETWEEN_LOOKS.toMillis() / 1e3);
    private final Spells deadListed = new Spells(BETWEEN_LOOKS.toMillis() / 1e3);
    private final Spells livePassedOver = new Spells(BETWEEN_LOOKS.toMillis() / 1e3);

    private Mistakes() {}

    /** The {@link Spells#seconds} for each of the {@link #NAMES}, in types of the JDK, because an {@link Engine} has its own classes. */
    static double[][] in(String text) {
        ChaosRun run = ChaosRun.parse(text);
        Simulation simulation = new Simulation(new Chance(run.seed()), run.settings()::of);
        Pods pods = simulation.withPods();
        for (int i = 0; i < run.nodes(); i++) {
            simulation.addHost().start();
        }
        run.script().schedule(simulation);
        simulation.advance(run.script().faults().get(0).at());
        Mistakes mistakes = new Mistakes();
        Duration end = run.script().length().plus(AFTERMATH);
        // Half a look late, or each look would come at the same moment as faults that are whole seconds apart.
        simulation.advance(BETWEEN_LOOKS.dividedBy(2));
        while (simulation.elapsed().compareTo(end) < 0) {
            mistakes.look(simulation, pods);
            simulation.advance(BETWEEN_LOOKS);
        }
        return mistakes.all().map(Spells::seconds).toArray(double[][]::new);
    }

    private void look(Simulation simulation, Pods pods) {
        List<Instance> serving =
                pods.instances().stream().filter(Instance::isServing).toList();
        for (Life life : simulation.running()) {
            Pod pod = life.pod().orElseThrow();
            if (!pod.isCalling()) {
                continue;
            }
            Set<Call> calls = new HashSet<>();
            pod.called().forEach(instance -> calls.add(new Call(pod, instance)));
            for (Instance instance : pod.listed()) {
                if (pod.replyOf(instance) == Reply.DEAD) {
                    Call call = new Call(pod, instance);
                    deadListed.wrong(call);
                    if (calls.contains(call)) {
                        deadCalled.wrong(call);
                    }
                }
            }
            for (Instance instance : serving) {
                Call call = new Call(pod, instance);
                if (!calls.contains(call)
                        && !instance.address().equals(life.host().address())
                        && pod.replyOf(instance) == Reply.ANSWER) {
                    livePassedOver.wrong(call);
                }
            }
        }
        all().forEach(Spells::endLook);
    }

    private Stream<Spells> all() {
        return Stream.of(deadCalled, deadListed, livePassedOver);
    }
}
