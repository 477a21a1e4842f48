package io.gossip.spring.boot.loadbalancer.simulation;

import static io.gossip.spring.boot.loadbalancer.simulation.Traffic.lost;
import static io.gossip.spring.boot.loadbalancer.simulation.Traffic.reaching;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.gossip.spring.boot.internal.SelfReport;
import io.gossip.spring.boot.loadbalancer.simulation.Traffic.Call;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** With {@code zone-overload=1.25}. Each digit of a layout is the zone of one caller or instance. */
@ExtendWith(QuietLog.class)
class BoundedZonesTest {

    @ParameterizedTest
    @CsvSource({
        "000111222, 000111222, 1.0, 100",
        "001122, 00001111222, 1.22, 100",
        "001122, 0111222, 1.25, 85",
        "01, 000111222, 1.25, 83",
        "0, 011112222, 1.25, 14",
        "03, 0011, 1.0, 50"
    })
    void callsStayInTheirZoneAsFarAsTheBoundAllows(
            String callers, String instances, double busiest, int percentStaying) {
        Traffic traffic = layout(callers, instances);

        List<Call> calls = traffic.run(60);

        assertThat(busiest(calls, instances.length())).isCloseTo(busiest, within(0.02));
        long crossing = traffic.callers.stream()
                .mapToLong(caller -> ((HttpCaller) caller).service.zones().crossZoneCalls())
                .sum();
        assertThat(100 - 100.0 * crossing / calls.size()).isCloseTo(percentStaying, within(1.0));
    }

    @Test
    void theSurvivorOfAZoneIsNotOverloaded() {
        Traffic traffic = layout("012", "000111222");
        traffic.run(10);

        traffic.listed().subList(1, 3).forEach(traffic::stop);
        traffic.run(0.1);

        assertThat(busiest(traffic.run(5), 7)).isLessThan(1.3);
    }

    @Test
    void theCallsOfASickInstanceDoNotOverloadItsZone() {
        Traffic traffic = layout("012", "001112222");
        traffic.run(10);

        traffic.instance(0).failureRate = 1;
        List<Call> calls = traffic.run(60);

        assertThat(lost(calls)).isLessThan(20);
        assertThat(busiest(calls, 8)).isLessThan(1.27);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void theOnlyInstanceOfAnyZoneIsAvoidedIfItFails(int zone) {
        Traffic traffic = layout("0", "012");
        traffic.run(10);

        traffic.instance(zone).failureRate = 1;

        assertThat(lost(traffic.run(60))).as("of 3,000").isLessThan(25);
    }

    @Test
    void callsLeaveAZoneThatFailsAsAWholeAndReturn() {
        Traffic traffic = layout("01", "0011");
        traffic.run(10);

        traffic.instances.subList(0, 2).forEach(any -> any.failureRate = 1);
        assertThat(lost(traffic.run(60))).as("of the zone's 3,000").isLessThan(80);

        traffic.recover();
        traffic.run(30);
        assertThat(busiest(traffic.run(10), 4)).isLessThan(1.02);
    }

    @Test
    void distanceDoesNotMakeAnInstanceSlow() {
        Traffic traffic = layout("0", "00000011");
        traffic.distance = 0.3;

        for (int second = 0; second < 60; second++) {
            traffic.run(1);
            assertThat(traffic.avoided()).isZero();
        }
    }

    @Test
    void anInstanceThatWarmsUpCountsByItsShare() {
        Traffic traffic = layout("01", "0011");
        traffic.instance(0).report(SelfReport.WARMTH, 10);
        traffic.run(1);

        List<Call> calls = traffic.run(60);

        assertThat(3.1 * (double) reaching(1, calls) / calls.size()).isCloseTo(1.25, within(0.02));
    }

    private static Traffic layout(String callers, String instances) {
        Traffic traffic = new Traffic(1, instances.length());
        traffic.zoneOverload = 1.25;
        traffic.instances.forEach(any -> any.zone = instances.charAt(any.number) - '0');
        callers.chars().forEach(zone -> traffic.caller(zone - '0', 50));
        return traffic;
    }

    /** As a multiple of the average of so many instances. */
    private static double busiest(List<Call> calls, int instances) {
        long most = calls.stream()
                .mapToInt(Call::instance)
                .distinct()
                .mapToLong(instance -> reaching(instance, calls))
                .max()
                .orElseThrow();
        return (double) most * instances / calls.size();
    }
}
