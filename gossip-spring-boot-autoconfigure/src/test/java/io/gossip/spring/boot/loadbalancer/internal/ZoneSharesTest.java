package io.gossip.spring.boot.loadbalancer.internal;

import static io.gossip.spring.boot.loadbalancer.internal.FakeHosts.instance;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.gossip.spring.boot.internal.SelfReport;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.springframework.cloud.client.ServiceInstance;

class ZoneSharesTest {

    private static final int CALLS = 2_000;

    /** What counting so many calls can be off by, as a share of all calls. */
    private static final double ERROR = 0.003;

    @Test
    void inRandomLayoutsNoZoneExceedsTheBoundAndNoFurtherCallCouldStay() {
        for (int seed = 0; seed < 5_000; seed++) {
            SplittableRandom random = new SplittableRandom(seed);
            double bound = random.nextInt(4) == 0 ? 1 : random.nextDouble(1, 3);
            List<ServiceInstance> instances = new ArrayList<>();
            Map<String, Double> weights = new HashMap<>();
            for (int i = 1 + random.nextInt(20); i > 0; i--) {
                String zone = List.of("", "a", "b", "c", "d").get(random.nextInt(5));
                int weight = i == 1 ? 1 : random.nextInt(4);
                instances.add(instance(i, Map.of("zone", zone, "weight", "" + weight)));
                weights.merge(zone, (double) weight, Double::sum);
            }
            Map<String, Integer> callers = new HashMap<>();
            for (int i = 1 + random.nextInt(12); i > 0; i--) {
                callers.merge(List.of("a", "b", "c", "e").get(random.nextInt(4)), 1, Integer::sum);
            }
            double allWeight = weights.values().stream().mapToDouble(any -> any).sum();
            double allCallers = callers.values().stream().mapToInt(any -> any).sum();

            Map<String, Double> loads = new HashMap<>();
            for (String own : callers.keySet()) {
                double part = callers.get(own) / allCallers;
                Map<String, Double> sent = divide(instances, new Callers(own, callers), bound);
                sent.forEach((zone, share) -> loads.merge(zone, part * share, Double::sum));
                assertThat(part * sent.getOrDefault(own, 0.0))
                        .as("what stays with seed %d", seed)
                        .isCloseTo(Math.min(part, bound * weights.getOrDefault(own, 0.0) / allWeight), within(ERROR));
            }
            for (String zone : loads.keySet()) {
                assertThat(loads.get(zone))
                        .as("the load with seed %d", seed)
                        .isLessThanOrEqualTo(bound * weights.get(zone) / allWeight + ERROR);
            }
        }
    }

    @Test
    void theNamesOfZonesIgnoreCase() {
        List<ServiceInstance> instances = List.of(in("EU", 1), in("eu", 2), in("us", 3), in("us", 4));

        assertThat(divide(instances, new Callers("eU", Map.of("Eu", 1, "eu", 2, "US", 1)), 1)
                        .get("EU"))
                .isCloseTo(2.0 / 3, within(ERROR));
    }

    @Test
    void aCallerThatIsNotListedCountsAsTheOnlyOne() {
        List<ServiceInstance> instances = List.of(in("a", 1), in("b", 2));

        assertThat(divide(instances, new Callers("a", Map.of()), 1.5).get("a")).isCloseTo(0.75, within(ERROR));
        assertThat(divide(instances, new Callers("a", Map.of("b", 9)), 1.5).get("a"))
                .isCloseTo(0.75, within(ERROR));
    }

    @Test
    void instancesThatAllAskForNoCallsShareThem() {
        List<ServiceInstance> instances = List.of(
                instance(1, Map.of("zone", "a", "weight", "0")), instance(2, Map.of("zone", "b", "weight", "0")));

        assertThat(divide(instances, new Callers("a", Map.of()), 1)).containsOnlyKeys("a", "b");
    }

    private static ServiceInstance in(String zone, int port) {
        return instance(port, Map.of("zone", zone));
    }

    private static Map<String, Double> divide(List<ServiceInstance> instances, Callers callers, double bound) {
        ZoneShares shares = new ZoneShares(instances, SelfReport::weightOf, callers, bound);
        int[] counts = new int[shares.zones().size()];
        LongStream.range(0, CALLS).forEach(call -> counts[shares.placeFor(call)]++);
        Map<String, Double> sent = new HashMap<>();
        for (int place = 0; place < counts.length; place++) {
            if (counts[place] > 0) {
                sent.put(shares.zones().get(place).name(), (double) counts[place] / CALLS);
            }
        }
        return sent;
    }
}
