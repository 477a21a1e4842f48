package io.gossip.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.memberlist.Environment;
import io.gossip.memberlist.MemberlistConfig;
import io.gossip.memberlist.MemberlistMetrics;
import io.gossip.serf.Member;
import io.gossip.serf.MemberEvent;
import io.gossip.serf.MemberStatus;
import io.gossip.serf.Serf;
import io.gossip.serf.SerfConfig;
import io.gossip.serf.SerfEvent;
import io.gossip.virtual.VirtualTransport;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Deployments that replace a fifth of the members at a time, under new names and at new addresses. The seed stays. */
class DeploymentTest {

    /** What the seed keeps, what it sends in a state exchange, and what all nodes send while nothing changes. */
    private record Footprint(int members, int stateBytes, long idleBytes) {}

    private final Simulation simulation = new Simulation(new Chance(1), MemberlistConfig::lan);
    private final RandomGenerator names = simulation.chance().stream("names", 0);
    private final Deque<Serf> pods = new ArrayDeque<>();
    private final List<String> failures = new ArrayList<>();
    private final List<String> seeds = new ArrayList<>();
    private int started;
    private int stateBytes;
    private long sentBytes;
    private Serf seed;

    @Test
    void callersKnowOfADeploymentInTimeAlthoughPacketsAreLost() {
        form(150);
        simulation.network().setLoss(0.01);
        List<Serf> fresh = new ArrayList<>();
        for (int i = 0; i < 30; i++) {
            fresh.add(start(Map.of()));
        }
        simulation.advance(Duration.ofSeconds(3));

        List<Serf> old = new ArrayList<>();
        List<CompletableFuture<Void>> changes = new ArrayList<>();
        for (Serf next : fresh) {
            changes.add(next.setTags(tags()));
            old.add(pods.peek());
            changes.add(stop(pods.remove()));
        }
        pods.addAll(fresh);
        simulation.advance(Duration.ofSeconds(1));
        assertThat(calls(old)).as("pairs of caller and stopped instance").isZero();
        simulation.advance(Duration.ofSeconds(1));
        assertThat(calls(fresh)).as("pairs of caller and new instance").isEqualTo((long) pods.size() * fresh.size());

        simulation.advance(Duration.ofSeconds(30));
        assertThat(changes).allMatch(CompletableFuture::isDone);
        assertThat(failures).isEmpty();
    }

    @Test
    @Tag("slow")
    void deploymentsLeaveNothingBehind() {
        int size = 100;
        form(size);
        Footprint first = footprint();
        for (int wave = 0; wave < 6; wave++) {
            List<CompletableFuture<Void>> stops = new ArrayList<>();
            for (int i = 0; i < size / 5; i++) {
                pods.add(start(tags()));
                stops.add(stop(pods.remove()));
                simulation.advance(Duration.ofMillis(50));
            }
            simulation.advance(Duration.ofSeconds(8));
            assertThat(stops).allMatch(CompletableFuture::isDone);
        }
        simulation.advance(Duration.ofMinutes(7));

        Footprint last = footprint();
        assertThat(failures).isEmpty();
        assertThat(last.members).isLessThanOrEqualTo(first.members * 3 / 2);
        assertThat(last.stateBytes).isLessThanOrEqualTo(first.stateBytes * 3 / 2);
        assertThat(last.idleBytes).isLessThanOrEqualTo(first.idleBytes * 3 / 2);
        assertThat(pods).allMatch(pod -> pod.members().size() <= first.members * 3 / 2);
    }

    private void form(int size) {
        simulation.network().setLatency(Duration.ofMillis(1));
        seed = start(Map.of());
        for (int i = 0; i < size; i++) {
            pods.add(start(tags()));
            simulation.advance(Duration.ofMillis(50));
        }
        simulation.advance(Duration.ofSeconds(30));
        assertThat(pods).allMatch(pod -> pod.members().size() == size + 1);
    }

    private Footprint footprint() {
        long before = sentBytes;
        simulation.advance(Duration.ofSeconds(90));
        return new Footprint(seed.members().size(), stateBytes, sentBytes - before);
    }

    private Map<String, String> tags() {
        return Map.of("service", "service" + started % 20, "port", "8080", "zone", "eu-central-" + started % 3);
    }

    private Serf start(Map<String, String> tags) {
        int number = started++;
        String ip = simulation.addHost().address().getAddress().getHostAddress();
        VirtualTransport transport = simulation.network().bind(ip, Host.PORT);
        Environment environment = new Environment(
                transport.eventLoop(),
                transport,
                simulation.network().resolver(),
                simulation.chance().stream("node", number),
                simulation.chance().stream("nonces", number),
                simulation.time().dispatcher());
        String name = "pod-" + Long.toHexString(names.nextLong()) + "-" + ip;
        SerfConfig config = SerfConfig.builder(
                        MemberlistConfig.lan(name).seeds(List.copyOf(seeds)).build())
                .tags(tags)
                .build();
        if (seeds.isEmpty()) {
            seeds.add(ip);
        }
        Consumer<SerfEvent> listener = event -> {
            if (event instanceof MemberEvent change && change.type() == MemberEvent.Type.FAILED) {
                failures.add(name + " sees " + change.member());
            }
        };
        CompletableFuture<Serf> serf = Serf.start(config, environment, meter(number == 0), List.of(listener));
        simulation.time().runUntilIdle();
        return serf.join();
    }

    private MemberlistMetrics meter(boolean isSeed) {
        return new MemberlistMetrics() {
            @Override
            public void packetSent(int bytes) {
                sentBytes += bytes;
            }

            @Override
            public void streamSent(int bytes) {
                sentBytes += bytes;
            }

            @Override
            public void localStateSent(int bytes) {
                stateBytes = isSeed ? bytes : stateBytes;
            }
        };
    }

    /** Leaves as an application does, with the default of {@code gossip.leave-timeout}. */
    private CompletableFuture<Void> stop(Serf pod) {
        CompletableFuture<Void> left = pod.leave();
        simulation.after(Duration.ofSeconds(5), () -> left.complete(null));
        return left.thenCompose(any -> pod.shutdown());
    }

    private long calls(List<Serf> instances) {
        return pods.stream()
                .flatMap(caller -> instances.stream()
                        .flatMap(instance -> caller.member(instance.self().name()).stream()))
                .filter(DeploymentTest::isCalled)
                .count();
    }

    private static boolean isCalled(Member member) {
        return member.status() == MemberStatus.ALIVE && member.tags().containsKey("service");
    }
}
