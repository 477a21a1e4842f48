package io.gossip.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.memberlist.MemberlistConfig;
import io.gossip.memberlist.MemberlistConfigBuilder;
import io.gossip.memberlist.Node;
import io.gossip.memberlist.Refinement;
import io.gossip.simulator.report.Distribution;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Measures how long it takes until all members know that a process was killed or has fallen silent. Prints the figures of
 * docs/benchmarks.md.
 */
class KilledProcessTest {

    private static final int FAILURES = 60;

    /** A cluster of this size is formed once, and loses one member after another. */
    private static final int LARGE = 300;

    static IntStream sizes() {
        return Stream.of(System.getProperty("nodes", "3,10,30").split(",", -1)).mapToInt(Integer::parseInt);
    }

    @ParameterizedTest
    @MethodSource("sizes")
    void allMembersNoticeTheDeathSoon(int nodes) {
        Distribution killed = seconds(nodes, MemberlistConfig::lan, Host::crash);
        Distribution silent = seconds(nodes, MemberlistConfig::lan, KilledProcessTest::silence);
        Distribution independent = seconds(nodes, KilledProcessTest::independent, KilledProcessTest::silence);
        System.out.printf("| %d | %s | %s | %s |%n", nodes, cell(killed), cell(silent), cell(independent));

        assertThat(killed.percentile(1)).isLessThan(2.5);
        assertThat(silent.percentile(1)).isLessThan(3.5);
    }

    /** Such members stand for Go nodes, older nodes and nodes with a wrong clock. */
    @Test
    void membersThatIgnoreTheScheduleOnlyCostItsGain() {
        Distribution all = seconds(10, KilledProcessTest::independent, KilledProcessTest::silence);
        Distribution half = seconds(
                10,
                name -> name.hashCode() % 2 == 0 ? independent(name) : MemberlistConfig.lan(name),
                KilledProcessTest::silence);

        assertThat(half.percentile(0.5)).isLessThan(all.percentile(0.5) + 0.2);
        assertThat(half.percentile(0.9)).isLessThan(all.percentile(0.9) + 0.5);
    }

    private static MemberlistConfigBuilder independent(String name) {
        return MemberlistConfig.lan(name).without(Refinement.SHARED_SCHEDULE);
    }

    private static void silence(Host host) {
        host.life().orElseThrow().loop().pause();
    }

    private static String cell(Distribution seconds) {
        return String.format(Locale.ROOT, "%.1f / %.1f", seconds.percentile(0.5), seconds.percentile(1));
    }

    private static Distribution seconds(
            int nodes, Function<String, MemberlistConfigBuilder> profile, Consumer<Host> failure) {
        int perCluster = nodes < LARGE ? 1 : FAILURES;
        DoubleStream.Builder seconds = DoubleStream.builder();
        for (int seed = 1; seed <= FAILURES / perCluster; seed++) {
            Chance chance = new Chance(seed);
            Simulation simulation = Simulation.fast(chance, profile);
            List<Host> running = new ArrayList<>(simulation.formed(nodes));
            RandomGenerator random = chance.stream("killed");
            for (int i = 0; i < perCluster; i++) {
                simulation.advance(Duration.ofMillis(2_000 + random.nextInt(2_000)));
                Host failing = running.remove(random.nextInt(running.size()));
                seconds.add(secondsUntilAllKnow(simulation, failing, failure, running.size()));
            }
        }
        return Distribution.of(seconds.build().toArray());
    }

    private static double secondsUntilAllKnow(Simulation simulation, Host failing, Consumer<Host> failure, int others) {
        String name = failing.life().orElseThrow().name();
        Set<Life> informed = new HashSet<>();
        simulation.listen(new SimulationListener() {
            @Override
            public void event(Life observer, Kind kind, Node node) {
                if (node.name().equals(name) && (kind == Kind.REFUSED || kind == Kind.SUSPECTED)) {
                    informed.add(observer);
                }
            }
        });
        Duration before = simulation.elapsed();
        failure.accept(failing);
        assertThat(simulation.time().advanceUntil(() -> informed.size() == others, Duration.ofMinutes(1)))
                .as("all know of %s", name)
                .isTrue();
        return simulation.elapsed().minus(before).toNanos() / 1e9;
    }
}
