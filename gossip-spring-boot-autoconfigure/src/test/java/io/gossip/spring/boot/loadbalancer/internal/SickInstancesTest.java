package io.gossip.spring.boot.loadbalancer.internal;

import static io.gossip.spring.boot.loadbalancer.internal.Traffic.goodShare;
import static io.gossip.spring.boot.loadbalancer.internal.Traffic.reaching;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;
import static org.junit.jupiter.api.Named.named;

import io.gossip.spring.boot.loadbalancer.internal.Traffic.Call;
import io.gossip.spring.boot.loadbalancer.internal.Traffic.Instance;
import io.gossip.spring.boot.loadbalancer.internal.Traffic.Kind;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Each test runs a {@link Traffic} with several seeds. The first instance is the one that becomes sick. */
class SickInstancesTest {

    private static final int SEEDS = Integer.getInteger("traffic.seeds", 2);
    private static final Kind FAST = new Kind(0.005, false);

    @SuppressWarnings("UnnecessaryLambda") // a test recognizes it
    private static final Consumer<Traffic> BURSTS_OF_FAILURES =
            traffic -> traffic.kinds = call -> new Kind(0.005, call % 500 < 40);

    enum Sickness {
        ERRORS(instance -> instance.failureRate = 1),
        HANGS(instance -> instance.addedSeconds = 3),
        SLOW(instance -> instance.addedSeconds = 0.3);

        @SuppressWarnings("ImmutableEnumChecker")
        final Consumer<Instance> begin;

        Sickness(Consumer<Instance> begin) {
            this.begin = begin;
        }
    }

    static Stream<Arguments> sicknesses() {
        return Stream.of(Sickness.values())
                .flatMap(sickness -> Stream.of(2, 3, 10, 200).map(instances -> Arguments.of(sickness, instances)));
    }

    @ParameterizedTest
    @MethodSource("sicknesses")
    void aSickInstanceGetsAtMost15Of1000CallsAndItsShareWithin30SecondsOfItsRecovery(Sickness sickness, int instances) {
        withSeeds(instances, traffic -> {
            traffic.callers(1, 50).run(20);
            sickness.begin.accept(traffic.instances.get(0));

            assertThat(reaching(0, traffic.run(20))).isLessThanOrEqualTo(15);
            assertThat(reaching(0, traffic.run(300))).as("trials").isBetween(10L, 35L);

            recover(traffic);
            traffic.run(30);
            assertThat(reaching(0, traffic.run(20))).isCloseTo(1000L / instances, withinPercentage(2));
        });
    }

    @ParameterizedTest
    @CsvSource({"ERRORS, true", "ERRORS, false", "HANGS, true", "SLOW, true", "SLOW, false"})
    void worksAtOneCallASecond(Sickness sickness, boolean idempotent) {
        withSeeds(3, traffic -> {
            traffic.idempotent = idempotent;
            traffic.callers(1, 1).run(60);
            sickness.begin.accept(traffic.instances.get(0));
            traffic.run(60);

            assertThat(reaching(0, traffic.run(300))).isLessThan(35);

            recover(traffic);
            traffic.run(30);
            assertThat(reaching(0, traffic.run(30))).isEqualTo(10);
        });
    }

    @ParameterizedTest
    @MethodSource("sicknesses")
    void findsAnInstanceThatIsSickFromTheFirstCall(Sickness sickness, int instances) {
        withSeeds(instances, traffic -> {
            sickness.begin.accept(traffic.instances.get(0));

            assertThat(reaching(0, traffic.callers(1, 50).run(20))).isLessThanOrEqualTo(20);
        });
    }

    @Test
    void findsAHangingInstanceWhoseCallsNeverEnd() {
        withSeeds(3, traffic -> {
            traffic.timeout = 1000;
            traffic.callers(1, 50).run(10);
            traffic.instances.get(0).addedSeconds = 1000;

            assertThat(reaching(0, traffic.run(20))).isLessThanOrEqualTo(15);
        });
    }

    @Test
    void tenCallersLoseAtMost30CallsTogether() {
        withSeeds(3, traffic -> {
            traffic.callers(10, 50).run(10);
            traffic.instances.get(0).failureRate = 1;

            assertThat(reaching(0, traffic.run(20))).isLessThanOrEqualTo(30);
        });
    }

    @ParameterizedTest
    @ValueSource(doubles = {0.2, 0.9, 5})
    void aStallOfTheCallerIsNotTakenForOverload(double seconds) {
        withSeeds(3, traffic -> {
            traffic.kinds = call -> new Kind(0.03, false);
            traffic.callers(1, 500).run(2);
            traffic.instances.get(0).failureRate = 1;
            traffic.run(2);

            traffic.stall(seconds);

            assertThat(reaching(0, traffic.run(5))).as("trials").isLessThan(5);
        });
    }

    @Test
    void aReportOfErrorsAloneNeverMovesACall() {
        withSeeds(3, traffic -> {
            traffic.callers(1, 50);
            for (int call = 0; call < 1000; call++) {
                traffic.instances.get(0).reportsErrors = true; // as if another caller kept provoking errors
                traffic.run(0.01);
            }

            assertThat(traffic.changes()).isZero();
        });
    }

    @Test
    void avoidsAnInstanceThatFailsHalfOfItsCalls() {
        withSeeds(3, traffic -> {
            traffic.callers(1, 50).run(10);
            traffic.instances.get(0).failureRate = 0.5;

            assertThat(goodShare(traffic.run(120))).isGreaterThan(0.98);
        });
    }

    @Test
    void findsASickInstanceAmongCallsThatFailOrAreSlowEverywhere() {
        withSeeds(3, traffic -> {
            traffic.timeout = 10;
            traffic.kinds = call -> new Kind(call % 10 == 0 ? 2 : 0.005, call % 7 == 0);
            traffic.callers(1, 50).run(10);
            traffic.instances.get(0).failureRate = 1;

            assertThat(reaching(0, traffic.run(20))).isLessThan(50);

            recover(traffic);
            traffic.run(30);
            assertThat(reaching(0, traffic.run(20))).isCloseTo(333L, withinPercentage(2));
        });
    }

    @ParameterizedTest
    @CsvSource({"2, 2", "3, 2", "10, 8"})
    void neverAvoidsMoreThanHalf(int instances, int sick) {
        withSeeds(instances, traffic -> {
            traffic.callers(1, 50).run(10);
            for (int i = 0; i < sick; i++) {
                traffic.instances.get(i).failureRate = 1;
                for (int step = 0; step < 50; step++) {
                    traffic.run(0.1);
                    assertThat(traffic.callers.get(0).all()).hasSizeLessThanOrEqualTo(instances / 2);
                }
            }
        });
    }

    @ParameterizedTest
    @CsvSource({"ERRORS, 1", "ERRORS, 3", "HANGS, 3", "SLOW, 1", "SLOW, 3"})
    void aSickZoneSpillsOverAndGetsItsCallsBack(Sickness sickness, int inZone) {
        withSeeds(2 * inZone, traffic -> {
            traffic.preferred = instance -> instance.number < inZone;
            traffic.callers(1, 50).run(10);
            traffic.instances.subList(0, inZone).forEach(sickness.begin);
            traffic.run(3);

            assertThat(traffic.run(60))
                    .filteredOn(call -> call.instance() < inZone)
                    .hasSizeLessThan(12 * inZone);

            recover(traffic);
            traffic.run(30);
            assertThat(traffic.run(10)).allMatch(call -> call.instance() < inZone);
        });
    }

    static Stream<Arguments> healthyTraffic() {
        Stream<Named<Consumer<Traffic>>> all = Stream.of(
                named("every second call fails", traffic -> failsIf(traffic, 2)),
                named("every third call fails", traffic -> failsIf(traffic, 3)),
                named("every tenth call fails", traffic -> failsIf(traffic, 10)),
                named("all calls fail", traffic -> failsIf(traffic, 1)),
                named(
                        "a third of the calls fail at random",
                        traffic -> traffic.kinds = call -> new Kind(0.005, traffic.random.nextInt(3) == 0)),
                named("failures come in bursts", BURSTS_OF_FAILURES),
                named("every second call is a report", traffic -> slowIf(traffic, 2, 2)),
                named("every third call is a report", traffic -> slowIf(traffic, 3, 2)),
                named("every tenth call is a long poll", traffic -> slowIf(traffic, 10, 30)),
                named("all calls are long polls", traffic -> slowIf(traffic, 1, 30)),
                named(
                        "reports come in bursts",
                        traffic -> traffic.kinds = call -> call % 500 < 40 ? new Kind(2, false) : FAST),
                named(
                        "latency has a long tail",
                        traffic -> traffic.kinds =
                                call -> new Kind(0.03 * Math.exp(1.5 * traffic.random.nextGaussian()), false)),
                named("a third of the calls are cancelled", traffic -> traffic.cancelled = 0.33),
                named("all calls are cancelled", traffic -> traffic.cancelled = 1));
        return all.flatMap(kind -> Stream.of(2, 3, 10).map(instances -> Arguments.of(kind, instances)));
    }

    @ParameterizedTest(name = "{0}, {1} instances")
    @MethodSource("healthyTraffic")
    void keepsTheSharesIfNoInstanceIsSick(Consumer<Traffic> kind, int instances) {
        withSeeds(instances, traffic -> {
            traffic.timeout = 60;
            traffic.workers = 10_000;
            kind.accept(traffic);

            // Until the order of turns first changes, a strict pattern may give one instance all the bad calls.
            traffic.callers(1, 50).run(15);
            List<Call> calls = traffic.run(200);

            for (int instance = 0; instance < instances; instance++) {
                assertThat(reaching(instance, calls)).isCloseTo(10_000L / instances, withinPercentage(1));
            }
        });
    }

    @ParameterizedTest(name = "{0}, {1} instances in the zone")
    @MethodSource("healthyTraffic")
    void keepsTheCallsInTheirZoneIfNoInstanceIsSick(Consumer<Traffic> kind, int instances) {
        int inZone = instances == 2 ? 1 : instances;
        withSeeds(2 * inZone, traffic -> {
            traffic.timeout = 60;
            traffic.workers = 10_000;
            traffic.preferred = instance -> instance.number < inZone;
            kind.accept(traffic);
            // Forty failures in a row cannot be told from a short outage of the zone.
            boolean bursts = kind.equals(BURSTS_OF_FAILURES);

            List<Call> calls = traffic.callers(1, 50).run(200);

            assertThat(calls.stream().filter(call -> call.instance() >= inZone).count())
                    .isLessThan(bursts ? 1500 : 300);
        });
    }

    @Test
    void healthyInstancesAreCalledInTurn() {
        withSeeds(3, traffic -> {
            List<Call> calls = traffic.callers(1, 50).run(20);

            for (int i = 1; i < calls.size(); i++) {
                assertThat(calls.get(i).instance()).isEqualTo((calls.get(i - 1).instance() + 1) % 3);
            }
        });
    }

    @Test
    void aRecoveredInstanceNeverGetsMoreThanItsShare() {
        withSeeds(5, traffic -> {
            traffic.callers(50, 1000).run(5);
            traffic.instances.get(0).failureRate = 1;
            traffic.run(30);
            recover(traffic);

            for (int step = 0; step < 60; step++) {
                assertThat(reaching(0, traffic.run(0.5))).isLessThanOrEqualTo(115);
            }
        });
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 10, 100})
    @Tag("slow")
    void nothingOscillatesAt90PercentLoad(int callers) {
        withSeeds(3, traffic -> {
            List<Call> calls = at90Percent(traffic, callers).run(200);

            assertThat(goodShare(calls)).isEqualTo(1);
            assertThat(reaching(0, calls)).isCloseTo(calls.size() / 3L, withinPercentage(1));
            assertThat(traffic.changes()).isLessThan(15);
        });
    }

    /** Two instances cannot carry the load of three, so avoiding the third for good would make all calls time out. */
    @ParameterizedTest
    @CsvSource({"3, 1", "3, 10", "3, 100", "5, 10", "20, 10"})
    @Tag("slow")
    void doesNotCollapseAt90PercentLoadWithAFailingInstance(int instances, int callers) {
        withSeeds(instances, traffic -> {
            at90Percent(traffic, callers).run(20);
            traffic.instances.get(0).failureRate = 1;
            double withoutAvoidance = 1 - 1.0 / instances;

            assertThat(goodShare(traffic.run(60))).isGreaterThan(withoutAvoidance - 0.01);
            double before = traffic.changes();
            assertThat(goodShare(traffic.run(240))).isGreaterThan(withoutAvoidance - 0.01);
            assertThat(traffic.changes() - before).as("changes in four minutes").isLessThan(20);
        });
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 10, 100})
    @Tag("slow")
    void recoversFromAQueueAt90PercentLoadNoWorseThanRoundRobin(int callers) {
        withSeeds(3, traffic -> {
            Traffic plain = new Traffic(1, 3);
            plain.avoiding = false;

            assertThat(goodShare(afterSlowMoment(traffic, callers)))
                    .isGreaterThan(goodShare(afterSlowMoment(plain, callers)));

            traffic.run(30);
            assertThat(goodShare(traffic.run(60))).isEqualTo(1);
        });
    }

    private static List<Call> afterSlowMoment(Traffic traffic, int callers) {
        at90Percent(traffic, callers).run(20);
        traffic.instances.get(0).slowdown = 5;
        traffic.run(0.7);
        recover(traffic);
        return traffic.run(30);
    }

    /** Each instance can answer 200 calls a second. */
    private static Traffic at90Percent(Traffic traffic, int callers) {
        traffic.workers = 4;
        traffic.regular = false;
        traffic.kinds = call -> new Kind(0.02 * traffic.random.nextExponential(), false);
        return traffic.callers(callers, 180.0 * traffic.instances.size());
    }

    /** The source of random numbers stands for another thread, because it is called while an instance is judged. */
    @Test
    void anInstanceThatIsForgottenWhileItIsJudgedDoesNotCountAsSick() {
        Address healthy = new Address("healthy", 80);
        Address gone = new Address("gone", 80);
        Address failing = new Address("failing", 80);
        AtomicReference<Runnable> otherThread = new AtomicReference<>(() -> {});
        SickInstances sick = new SickInstances(
                () -> {
                    otherThread.getAndSet(() -> {}).run();
                    return 0.5;
                },
                0);
        sick.listed(2, 0);
        call(sick, healthy, Outcome.ANSWERED, 20);
        call(sick, gone, Outcome.FAILED, 1);
        otherThread.set(() -> sick.forget(gone, 0));
        sick.admits(gone, 0, true, true, 0);

        sick.startJudging();
        call(sick, failing, Outcome.FAILED, 10);

        assertThat(sick.all()).containsOnlyKeys(failing);
    }

    private static void call(SickInstances sick, Address address, Outcome outcome, int times) {
        for (int call = 1; call <= times; call++) {
            sick.started(address, call, 0);
            sick.ended(address, call, outcome, 0);
        }
    }

    private static void failsIf(Traffic traffic, int period) {
        traffic.kinds = call -> new Kind(0.005, call % period == 0);
    }

    private static void slowIf(Traffic traffic, int period, double seconds) {
        traffic.kinds = call -> call % period == 0 ? new Kind(seconds, false) : FAST;
    }

    private static void recover(Traffic traffic) {
        for (Instance instance : traffic.instances) {
            instance.failureRate = 0;
            instance.addedSeconds = 0;
            instance.slowdown = 1;
        }
    }

    private static void withSeeds(int instances, Consumer<Traffic> test) {
        for (int seed = 1; seed <= SEEDS; seed++) {
            try {
                test.accept(new Traffic(seed, instances));
            } catch (AssertionError failure) {
                String message = failure.getMessage();
                throw new AssertionError(
                        "Seed " + seed + ": " + message.substring(0, Math.min(message.length(), 300)), failure);
            }
        }
    }
}
