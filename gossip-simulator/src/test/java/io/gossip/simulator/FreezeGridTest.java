package io.gossip.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.memberlist.Inspection;
import io.gossip.memberlist.MemberlistConfig;
import io.gossip.memberlist.Node;
import io.gossip.runtime.Subscription;
import io.gossip.simulator.faults.Freeze;
import io.gossip.simulator.faults.Loss;
import io.gossip.simulator.faults.Stall;
import io.gossip.simulator.faults.Targets;
import io.gossip.wire.NodeState;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Pauses never cause a death, however long they are and whatever they interrupt. */
@Tag("slow")
class FreezeGridTest {

    private static final int NODES = 12;
    private static final Set<String> FROZEN = Set.of("n2", "n3", "n4", "n5");
    private static final String SUSPECT = "n12";

    /** This many for each length and loss take about ten seconds of CPU time in total. */
    private static final int SEEDS = 70;

    private static final int SEEDS_OF_LONG_PAUSES = 15;

    private final List<String> wrong = new ArrayList<>();
    private int openProbes;
    private int runningSuspicions;

    @ParameterizedTest(name = "{0}, {1} of packets lost")
    @MethodSource("grid")
    void aResumedNodeDeclaresNoOtherDeadAndIsAliveForAllAgain(Duration length, double loss) {
        int seeds = length.compareTo(Duration.ofMinutes(1)) > 0 ? SEEDS_OF_LONG_PAUSES : SEEDS;
        for (int seed = 1; seed <= seeds; seed++) {
            freeze(seed, length, loss);
        }

        assertThat(wrong).isEmpty();
        assertThat(openProbes).as("pauses that hit an open probe").isPositive();
        assertThat(runningSuspicions)
                .as("pauses that hit a running suspicion of a healthy node")
                .isPositive();
    }

    static Stream<Arguments> grid() {
        return Stream.of(10, 100, 300, 1000, 2000, 5000, 10_000, 20_000, 60_000, 600_000)
                .flatMap(millis -> Stream.of(0.0, 0.05).map(loss -> Arguments.of(Duration.ofMillis(millis), loss)));
    }

    private void freeze(long seed, Duration length, double loss) {
        Simulation simulation = new Simulation(new Chance(seed), MemberlistConfig::lan);
        // An answer takes a third of a second, so many pauses begin during a probe.
        simulation.network().setLatency(Duration.ofMillis(150));
        simulation.form(NODES);
        simulation.listen(new WrongDeaths(simulation, seed));
        simulation.begin(new Loss(loss));
        RandomGenerator random = simulation.chance().stream("pause");
        simulation.advance(Duration.ofMillis(random.nextInt(3000)));
        // Suspected by then, but not for long enough to be declared dead, and healthy again when the others freeze.
        Subscription silence = simulation.begin(new Stall(new Targets.Named(Set.of(SUSPECT))));
        simulation.advance(Duration.ofMillis(random.nextInt(3500)));
        silence.close();
        simulation.inject(new Freeze(new Targets.Named(FROZEN)), length);
        simulation.running().stream()
                .filter(life -> FROZEN.contains(life.name()))
                .forEach(life -> count(life.node().inspect()));
        simulation.advance(length);

        assertThat(simulation.advanceUntil(simulation::isConverged, Duration.ofSeconds(60)))
                .as("seed %d: all are back", seed)
                .isTrue();
    }

    private void count(Inspection frozen) {
        if (frozen.probe() != null && !FROZEN.contains(frozen.probe().node())) {
            openProbes++;
        }
        if (frozen.suspicions().stream().anyMatch(suspicion -> !FROZEN.contains(suspicion.node()))) {
            runningSuspicions++;
        }
    }

    /** What frozen nodes report, except for what others have told them: those had reason to declare frozen nodes dead. */
    private final class WrongDeaths implements SimulationListener {

        private final Simulation simulation;
        private final long seed;
        private final Set<String> rightlyDeclared = new HashSet<>();

        WrongDeaths(Simulation simulation, long seed) {
            this.simulation = simulation;
            this.seed = seed;
        }

        @Override
        public void event(Life observer, Kind kind, Node node) {
            if (kind != Kind.LEFT || node.state() != NodeState.DEAD) {
                return;
            }
            if (!FROZEN.contains(observer.name())) {
                if (FROZEN.contains(node.name())) {
                    rightlyDeclared.add(node.name());
                }
            } else if (!rightlyDeclared.contains(node.name())) {
                wrong.add(
                        "seed " + seed + ", " + simulation.elapsed() + ": " + observer + " declares " + node + " dead");
            }
        }
    }
}
