package io.gossip.spring.boot.loadbalancer.internal;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.spring.boot.GossipProperties.Loadbalancer;
import io.gossip.spring.boot.LoggedWarnings;
import io.gossip.spring.boot.internal.OverloadedZones.Overload;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.springframework.cloud.client.ServiceInstance;

class StrictZoneWarningTest {

    private Map<String, Integer> callers = Map.of("a", 2, "b", 2, "c", 2);
    private long nanos = Long.MAX_VALUE - 1;
    private final Zones zones =
            new Zones("inventory", new Loadbalancer(true, true, true), () -> "a", () -> callers, () -> nanos);

    @Test
    void warnsOnceWhenAnOverloadHasLastedAMinute() {
        List<ServiceInstance> uneven = inZones("abbbccc");

        assertThat(callAfter(0, uneven)).isEmpty();
        assertThat(callAfter(59, uneven)).isEmpty();
        assertThat(callAfter(1, uneven))
                .contains("inventory in the zone a get 2.3 times the average", "gossip.loadbalancer.zone-overload");
        assertThat(callAfter(60, uneven)).isEmpty();
    }

    @Test
    void changesOfTheInstancesDoNotPutOffTheWarningWhileTheZoneStaysOverloaded() {
        assertThat(callAfter(0, inZones("abbbccc"))).isEmpty();
        assertThat(callAfter(30, inZones("abbbbccc"))).isEmpty();

        assertThat(callAfter(30, inZones("abbbccc"))).contains("in the zone a");
    }

    @Test
    void theOverloadFollowsTheInstancesAndTheCallers() {
        List<ServiceInstance> uneven = inZones("abbbccc");
        zones.preferredStrictly(uneven);
        assertThat(zones.overload()).isEqualTo(new Overload("inventory", "a", 2.3));

        zones.preferredStrictly(inZones("abbbcc"));
        assertThat(zones.overload()).as("twice the average").isNull();

        callers = Map.of("a", 1, "b", 3, "c", 3);
        zones.preferredStrictly(uneven);
        assertThat(zones.overload()).isNull();
    }

    @Test
    void callersInAZoneWithoutInstancesAddToTheOthers() {
        zones.preferredStrictly(inZones("abbbbb"));

        assertThat(zones.overload()).isEqualTo(new Overload("inventory", "a", 2.3));
    }

    @Test
    void anApplicationThatOffersNoServiceCannotTell() {
        callers = Map.of();

        zones.preferredStrictly(inZones("abbbccc"));

        assertThat(zones.overload()).isNull();
    }

    private String callAfter(int seconds, List<ServiceInstance> instances) {
        nanos += Duration.ofSeconds(seconds).toNanos();
        return LoggedWarnings.of(Zones.class, () -> zones.preferredStrictly(instances));
    }

    private static List<ServiceInstance> inZones(String letters) {
        return IntStream.range(0, letters.length())
                .mapToObj(i -> FakeHosts.instance(i + 1, Map.of("zone", letters.substring(i, i + 1))))
                .toList();
    }
}
