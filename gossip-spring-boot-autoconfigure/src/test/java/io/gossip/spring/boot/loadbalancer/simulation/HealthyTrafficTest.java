package io.gossip.spring.boot.loadbalancer.simulation;

import static io.gossip.spring.boot.loadbalancer.simulation.Traffic.reaching;
import static io.gossip.spring.boot.loadbalancer.simulation.Traffic.withSeeds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;
import static org.junit.jupiter.api.Named.named;

import io.gossip.spring.boot.loadbalancer.simulation.Traffic.Call;
import io.gossip.spring.boot.loadbalancer.simulation.Traffic.Kind;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Calls that fail or are slow wherever they go say nothing about an instance or a zone. */
@Tag("slow")
@ExtendWith(QuietLog.class)
class HealthyTrafficTest {

    /** These cannot be told from short outages of a zone. */
    @SuppressWarnings("UnnecessaryLambda") // a test recognizes it
    private static final Consumer<Traffic> BURSTS_OF_FAILURES =
            traffic -> traffic.kinds = call -> new Kind(0.005, call % 500 < 40 ? 500 : 200);

    static Stream<Arguments> traffic() {
        Stream<Named<Consumer<Traffic>>> all = Stream.of(
                named("every second call fails", traffic -> failsIf(traffic, 2)),
                named("every third call fails", traffic -> failsIf(traffic, 3)),
                named("every tenth call fails", traffic -> failsIf(traffic, 10)),
                named("all calls fail", traffic -> failsIf(traffic, 1)),
                named(
                        "a third of the calls fail at random",
                        traffic -> traffic.kinds = call -> new Kind(0.005, traffic.random.nextInt(3) == 0 ? 500 : 200)),
                named(
                        "half of the calls exceed a user's quota",
                        traffic -> traffic.kinds = call -> new Kind(0.005, traffic.random.nextBoolean() ? 429 : 200)),
                named("failures come in bursts", BURSTS_OF_FAILURES),
                named("every second call is a report", traffic -> slowIf(traffic, 2, 2)),
                named("every third call is a report", traffic -> slowIf(traffic, 3, 2)),
                named("every tenth call is a long poll", traffic -> slowIf(traffic, 10, 30)),
                named("all calls are long polls", traffic -> slowIf(traffic, 1, 30)),
                named(
                        "reports come in bursts",
                        traffic -> traffic.kinds = call -> new Kind(call % 500 < 40 ? 2 : 0.005, 200)),
                named(
                        "latency has a long tail",
                        traffic -> traffic.kinds =
                                call -> new Kind(0.03 * Math.exp(1.5 * traffic.random.nextGaussian()), 200)),
                named("a third of the calls are not reported", traffic -> traffic.unreported = 0.33),
                named("no call is reported", traffic -> traffic.unreported = 1));
        return all.flatMap(kind -> Stream.of(2, 3, 10).map(instances -> Arguments.of(kind, instances)));
    }

    @ParameterizedTest(name = "{0}, {1} instances")
    @MethodSource("traffic")
    void keepsTheShares(Consumer<Traffic> kind, int instances) {
        withSeeds(instances, traffic -> {
            traffic.timeout = 60;
            kind.accept(traffic);

            // Until the order of turns first changes, a strict pattern may give one instance all the bad calls.
            traffic.callers(1, 50).run(15);
            List<Call> calls = traffic.run(200);

            // Calls that overlap do not take strict turns.
            for (int instance = 0; instance < instances; instance++) {
                assertThat(reaching(instance, calls)).isCloseTo(10_000L / instances, withinPercentage(12));
            }
        });
    }

    @ParameterizedTest(name = "{0}, {1} instances in the zone")
    @MethodSource("traffic")
    void keepsTheCallsInTheirZone(Consumer<Traffic> kind, int instances) {
        int inZone = instances == 2 ? 1 : instances;
        withSeeds(2 * inZone, traffic -> {
            traffic.timeout = 60;
            traffic.instances.forEach(any -> any.zone = any.number / inZone);
            kind.accept(traffic);

            List<Call> calls = traffic.caller(0, 50).run(200);

            assertThat(calls.stream().filter(call -> call.instance() >= inZone).count())
                    .as("of 10,000")
                    .isLessThan(kind.equals(BURSTS_OF_FAILURES) ? 1500 : 300);
        });
    }

    private static void failsIf(Traffic traffic, int period) {
        traffic.kinds = call -> new Kind(0.005, call % period == 0 ? 500 : 200);
    }

    private static void slowIf(Traffic traffic, int period, double seconds) {
        traffic.kinds = call -> new Kind(call % period == 0 ? seconds : 0.005, 200);
    }
}
