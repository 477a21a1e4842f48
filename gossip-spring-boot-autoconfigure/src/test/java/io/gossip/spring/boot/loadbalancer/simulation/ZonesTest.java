package io.gossip.spring.boot.loadbalancer.simulation;

import static io.gossip.spring.boot.loadbalancer.simulation.Traffic.lost;
import static io.gossip.spring.boot.loadbalancer.simulation.Traffic.withSeeds;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.spring.boot.loadbalancer.simulation.Instance.Overload;
import io.gossip.spring.boot.loadbalancer.simulation.SickInstancesTest.Sickness;
import io.gossip.spring.boot.loadbalancer.simulation.Traffic.Call;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** The caller is in the zone of the first instances. */
@ExtendWith(QuietLog.class)
@Tag("slow")
class ZonesTest {

    @ParameterizedTest
    @CsvSource({
        "ERRORS, 1, 0",
        "ERRORS, 3, 0",
        "ERRORS, 2, 0.2",
        "HANGS, 3, 0",
        "HANGS, 2, 0.2",
        "SLOW, 1, 0",
        "SLOW, 3, 0"
    })
    void callsLeaveASickZoneAndReturn(Sickness sickness, int inZone, double distance) {
        withSeeds(2 * inZone, traffic -> {
            traffic.distance = distance;
            inZones(traffic, inZone).caller(0, 50).run(10);
            traffic.instances.subList(0, inZone).forEach(sickness.begin);
            assertThat(lost(traffic.run(5))).isLessThan(sickness == Sickness.ERRORS ? 8 + 7 * inZone : 60);

            assertThat(traffic.run(60))
                    .filteredOn(call -> call.instance() < inZone)
                    .hasSizeLessThan(30 * inZone);

            traffic.recover();
            traffic.run(30);
            assertThat(traffic.run(10)).allMatch(call -> call.instance() < inZone);
        });
    }

    @Test
    void oneSickInstanceLeavesItsCallsToItsZone() {
        withSeeds(6, traffic -> {
            inZones(traffic, 3).caller(0, 50).run(10);
            traffic.instance(0).failureRate = 1;

            List<Call> calls = traffic.run(60);

            assertThat(lost(calls)).isLessThan(15);
            assertThat(calls).allMatch(call -> call.instance() < 3);
        });
    }

    @ParameterizedTest
    @EnumSource(names = "QUOTA", mode = EnumSource.Mode.EXCLUDE)
    void aSlowInstanceDoesNotOverloadItsZone(Overload overload) {
        withSeeds(9, traffic -> {
            inZones(traffic, 3).limit(12, overload).caller(0, 30).run(20);
            traffic.instance(0).addedSeconds = 0.5;

            assertThat(lost(traffic.run(300))).as("of 9,000").isLessThan(15);
        });
    }

    @ParameterizedTest
    @EnumSource(names = "QUOTA", mode = EnumSource.Mode.EXCLUDE)
    void theOtherZonesShareTheCallsOfAFullOne(Overload overload) {
        withSeeds(6, traffic -> {
            inZones(traffic, 2).limit(12, overload).caller(0, 40);

            assertThat(lost(traffic.run(300)))
                    .as("its zone alone loses 4,800 or more")
                    .isLessThan(1_000);
        });
    }

    @Test
    void allZonesShareTheCallsOfAFailingOneIfTheOthersCannotTakeAll() {
        withSeeds(4, traffic -> {
            inZones(traffic, 2).limit(25, Overload.QUEUE).caller(0, 40).run(20);
            traffic.instances.subList(2, 4).forEach(any -> any.capacity = 12);
            traffic.instances.subList(0, 2).forEach(Sickness.ERRORS.begin);

            assertThat(lost(traffic.run(300)))
                    .as("even shares lose 6,000 of 12,000")
                    .isLessThan(6_600);
        });
    }

    @Test
    void callsLeaveAZoneThatStaysDownAfterAnOutageOfAll() {
        withSeeds(6, traffic -> {
            inZones(traffic, 2).caller(0, 50).run(20);
            traffic.instances.forEach(Sickness.ERRORS.begin);
            traffic.run(5);
            traffic.instances.subList(2, 6).forEach(Instance::recover);
            traffic.run(30);

            assertThat(lost(traffic.run(60))).as("of 3,000").isLessThan(60);
        });
    }

    @Test
    void callsLeaveADeadZoneAlthoughSomeFailEverywhere() {
        withSeeds(6, traffic -> {
            traffic.kinds = call -> new Traffic.Kind(0.005, traffic.random.nextDouble() < 0.1 ? 500 : 200);
            inZones(traffic, 2).caller(0, 50).run(20);
            traffic.instances.subList(0, 2).forEach(Sickness.ERRORS.begin);

            assertThat(lost(traffic.run(300)))
                    .as("even shares lose 6,000 of 15,000")
                    .isLessThan(6_300);
        });
    }

    @Test
    void distanceDoesNotMakeAnInstanceSlow() {
        withSeeds(4, traffic -> {
            traffic.distance = 0.2;
            inZones(traffic, 2).caller(0, 50).run(20);
            traffic.limit(15, Overload.STATUS_429);

            for (int second = 0; second < 60; second++) {
                traffic.run(1);
                assertThat(traffic.avoided()).isZero();
            }
        });
    }

    @Test
    void forgetsTheSicknessOfAnInstanceThatGetsNoMoreTurns() {
        withSeeds(6, traffic -> {
            inZones(traffic, 2).caller(0, 50).run(20);
            traffic.instances.subList(0, 3).forEach(Sickness.ERRORS.begin);
            traffic.run(60);
            traffic.instances.subList(0, 2).forEach(Instance::recover);
            traffic.run(30);
            assertThat(traffic.avoided()).isOne();

            traffic.run(150);

            assertThat(traffic.avoided()).isZero();
        });
    }

    private static Traffic inZones(Traffic traffic, int inZone) {
        traffic.instances.forEach(any -> any.zone = any.number / inZone);
        return traffic;
    }
}
