package io.gossip.serf;

import static io.gossip.serf.Vectors.ascii;
import static io.gossip.serf.VirtualCluster.status;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongUnaryOperator;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Whatever applications send, members notice which of them have failed. */
class FullLoadTest {

    private static final int SIZE = 5;
    private static final String KILLED = "node-" + (SIZE - 1);
    private static final Duration STEP = Duration.ofMillis(50);
    private static final Duration PROBE_INTERVAL = Duration.ofSeconds(1);

    @ParameterizedTest(name = "gossiped: {0}")
    @ValueSource(booleans = {false, true})
    @Tag("slow")
    void killedMembersAndNoOthersAreDetectedAsFastAsWhenIdle(boolean gossiped) {
        Duration idle = longest(seed -> stepsUntilDetected(seed, gossiped, 0));
        Duration loaded = longest(seed -> stepsUntilDetected(seed, gossiped, 10)); // 1,000 events a second in total
        assertThat(loaded).isLessThanOrEqualTo(idle.plus(PROBE_INTERVAL));
    }

    private static Duration longest(LongUnaryOperator steps) {
        return STEP.multipliedBy(LongStream.rangeClosed(1, 3).map(steps).max().orElseThrow());
    }

    private static long stepsUntilDetected(long seed, boolean gossiped, int eventsOfEachInAStep) {
        VirtualCluster cluster = new VirtualCluster(seed);
        List<Serf> nodes = new ArrayList<>();
        nodes.add(cluster.start("node-0", 1));
        for (int i = 1; i < SIZE; i++) {
            nodes.add(cluster.startWithSeed("node-" + i, i + 1, 1));
        }
        if (gossiped) {
            cluster.startLikeGo("go", SIZE + 1, 1);
        }
        int size = SIZE + (gossiped ? 1 : 0);
        cluster.await(
                Duration.ofSeconds(10),
                () -> nodes.stream().allMatch(node -> node.members().size() == size));

        AtomicInteger received = new AtomicInteger();
        nodes.get(0).onEvent(event -> received.incrementAndGet());
        Runnable step = () -> {
            for (int i = 0; i < eventsOfEachInAStep; i++) {
                nodes.forEach(node -> node.sendEvent("load", ascii("x".repeat(100))));
            }
            cluster.time.advance(STEP);
        };
        for (int i = 0; i < 100; i++) {
            step.run();
        }
        assertThat(received.get()).isGreaterThanOrEqualTo(10 * eventsOfEachInAStep);
        cluster.kill(KILLED);
        nodes.remove(SIZE - 1);
        long steps = 0;
        while (!nodes.stream().allMatch(node -> status(node, KILLED) == MemberStatus.FAILED)) {
            step.run();
            assertThat(++steps).isLessThan(1_000);
        }
        for (int i = 0; i < nodes.size(); i++) {
            assertThat(cluster.events("node-" + i))
                    .filteredOn(event -> event.startsWith("FAILED"))
                    .containsExactly("FAILED " + KILLED);
        }
        return steps;
    }
}
