package io.gossip.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.discovery.ServiceInstance;
import io.gossip.discovery.internal.Rendezvous;
import io.gossip.discovery.internal.Rendezvous.Candidate;
import io.gossip.memberlist.MemberlistConfig;
import io.gossip.simulator.internal.Pod;
import java.time.Duration;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** For how long 100 callers name different owners for a key while the 25 instances of a service are replaced. */
@Tag("slow")
class KeyAgreementTest {

    private static final int MILLIS_PER_CHANGE = 3_000;

    private final Simulation simulation =
            new Simulation(new Chance(Long.getLong("keys.seed", 1)), MemberlistConfig::lan);
    private final IdentityHashMap<List<ServiceInstance>, List<String>> ownersByList = new IdentityHashMap<>();

    @Test
    void callersDisagreeForAtMostATenthOfASecondAfterEachChange() {
        simulation.withPods();
        for (int i = 0; i < 100; i++) {
            simulation.addHost().start();
        }
        simulation.advance(Duration.ofSeconds(60));
        simulation.network().setJitter(Duration.ofMillis(1));
        simulation.network().setLoss(Double.parseDouble(System.getProperty("keys.loss", "0")));
        List<Integer> millis = new ArrayList<>();

        // Every fourth host offers the service. A process that starts gets a new id.
        for (int i = 96; i >= 0; i -= 4) {
            Host host = simulation.host(i);
            millis.add(millisOfDisagreement(() -> host.leave(Duration.ofSeconds(2))));
            millis.add(millisOfDisagreement(host::start));
        }

        List<Integer> sorted = millis.stream().sorted().toList();
        System.out.printf(
                "In %d changes, callers disagreed for %d ms in the median, and for at most %d ms%n",
                sorted.size(), sorted.get(sorted.size() / 2), sorted.get(sorted.size() - 1));
        assertThat(millis).allMatch(time -> time <= 100).anyMatch(time -> time > 0);
    }

    private int millisOfDisagreement(Runnable change) {
        Set<List<String>> before = opinions();
        change.run();
        int millis = 0;
        for (int passed = 0; passed < MILLIS_PER_CHANGE; ) {
            int step = 1 + passed / 20; // exact where it matters
            simulation.advance(Duration.ofMillis(step));
            passed += step;
            millis += opinions().size() > 1 ? step : 0;
        }
        assertThat(opinions()).as("keys have moved").doesNotContainAnyElementsOf(before);
        return millis;
    }

    /** A node names no owner before it has joined, and an application that has left makes no calls. */
    private Set<List<String>> opinions() {
        return simulation.running().stream()
                .flatMap(life -> life.pod().stream())
                .filter(pod -> pod.isServing() && pod.members().size() > 1)
                .map(Pod::catalog)
                .map(catalog -> ownersByList.computeIfAbsent(catalog.instances("service0"), KeyAgreementTest::owners))
                .collect(Collectors.toSet());
    }

    /** The instances that own any of 500 keys. Other instances own other keys, so this tells whether callers agree. */
    private static List<String> owners(List<ServiceInstance> instances) {
        Rendezvous<ServiceInstance> choice =
                new Rendezvous<>(instances, any -> new Candidate(any.instanceId(), any.metadata(), any.suspected()));
        return IntStream.range(0, 500)
                .mapToObj(key -> Objects.requireNonNull(choice.owner("" + key)).instanceId())
                .distinct()
                .toList();
    }
}
