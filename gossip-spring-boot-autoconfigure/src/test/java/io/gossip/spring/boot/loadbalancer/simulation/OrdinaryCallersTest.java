package io.gossip.spring.boot.loadbalancer.simulation;

import static io.gossip.spring.boot.loadbalancer.simulation.Traffic.lost;
import static io.gossip.spring.boot.loadbalancer.simulation.Traffic.reaching;
import static io.gossip.spring.boot.loadbalancer.simulation.Traffic.withSeeds;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.spring.boot.internal.SelfReport;
import io.gossip.spring.boot.loadbalancer.simulation.Instance.Overload;
import io.gossip.spring.boot.loadbalancer.simulation.Traffic.Call;
import io.gossip.spring.boot.loadbalancer.simulation.Traffic.Kind;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The safeguards must not switch avoiding off for callers that call rarely, have seen an outage, or meet an autoscaler. */
@ExtendWith(QuietLog.class)
class OrdinaryCallersTest {

    private static final int SEEDS = 10;

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void twoCallsASecondLoseAtMostTenOfTheNextHundred(boolean reporting) {
        withSeeds(SEEDS, 2, traffic -> {
            traffic.reporting = reporting;
            traffic.kinds = call -> new Kind(0.06, 200);
            traffic.callers(1, 2).run(25);
            traffic.instance(0).failureRate = 1;
            assertThat(lost(traffic.run(50))).isLessThanOrEqualTo(10);
        });
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 5, 10})
    void rareCallsLoseAtMostFourPercentInAnHourAndReturnWithinThirtyTurns(int secondsApart) {
        withSeeds(SEEDS, 3, traffic -> {
            traffic.callers(1, 1.0 / secondsApart).run(600);
            traffic.instance(0).failureRate = 1;
            List<Call> calls = traffic.run(3_600);
            assertThat(100.0 * lost(calls) / calls.size()).isLessThanOrEqualTo(4);

            traffic.recover();
            traffic.run(30 * 3 * secondsApart);
            assertThat(reaching(0, traffic.run(30 * secondsApart))).isBetween(9L, 11L);
        });
    }

    /** The instance is already sick in the outage in half of the cases, so that avoiding it gets the blame. */
    @ParameterizedTest
    @CsvSource({
        "2, true, true",
        "2, true, false",
        "2, false, true",
        "2, false, false",
        "20, true, true",
        "20, false, true"
    })
    void anUnhealthyOrSlowInstanceIsAvoidedFiveMinutesAfterAnOutage(int rate, boolean unhealthy, boolean sickBefore) {
        withSeeds(SEEDS, 3, traffic -> {
            Runnable sickness = () -> {
                traffic.instance(0).report(SelfReport.UNHEALTHY, unhealthy);
                traffic.instance(0).addedSeconds = unhealthy ? 0 : 0.5;
            };
            traffic.callers(1, rate).run(60);
            if (sickBefore) {
                sickness.run();
            }
            traffic.run(30);
            outage(traffic, true);
            traffic.run(60);
            outage(traffic, false);
            traffic.after(3, sickness);

            traffic.run(300);
            assertThat(reaching(0, traffic.run(120))).isLessThan(rate * 120 / 3 / 3);
        });
    }

    private static void outage(Traffic traffic, boolean on) {
        for (Instance instance : traffic.instances) {
            instance.failureRate = on ? 1 : 0;
            traffic.after(traffic.random.nextDouble(3), () -> instance.report(SelfReport.UNHEALTHY, on));
        }
    }

    @ParameterizedTest
    @ValueSource(doubles = {0, 1})
    void instancesThatHaveNeverBeenHealthyGetNoCallsHoweverManyTheyAre(double failureRate) {
        withSeeds(2, traffic -> {
            traffic.callers(1, 20).run(20);
            addFourUnready(traffic, failureRate);
            assertThat(traffic.run(300)).allMatch(call -> call.instance() < 2);

            traffic.recover();
            traffic.instances.forEach(any -> any.report(SelfReport.UNHEALTHY, false));
            traffic.run(1);
            assertThat(reaching(5, traffic.run(30))).isBetween(99L, 101L);
        });
    }

    @Test
    void theyGetCallsIfTheOthersCannotTakeThem() {
        withSeeds(2, traffic -> {
            traffic.callers(1, 30).run(20);
            addFourUnready(traffic, 0);
            assertThat(lost(traffic.limit(10, Overload.STATUS_503).run(300)))
                    .as("of 9,000")
                    .isLessThan(45);
        });
    }

    @Test
    void theyDoNotLetMoreOfTheOthersBeAvoided() {
        withSeeds(3, traffic -> {
            traffic.callers(1, 30).run(20);
            addFourUnready(traffic, 0);
            traffic.instances.subList(0, 2).forEach(any -> any.report(SelfReport.UNHEALTHY, true));
            traffic.run(1);
            List<Call> calls = traffic.run(30);
            assertThat(calls).allMatch(call -> call.instance() < 3);
            assertThat(reaching(2, calls)).isBetween(295L, 305L);
        });
    }

    /** Their first health check ends a second after they are listed. */
    private static void addFourUnready(Traffic traffic, double failureRate) {
        for (int i = 0; i < 4; i++) {
            Instance instance = traffic.startInstance();
            traffic.after(1, () -> {
                instance.failureRate = failureRate;
                instance.report(SelfReport.UNHEALTHY, true);
            });
        }
        traffic.run(1.1);
    }
}
