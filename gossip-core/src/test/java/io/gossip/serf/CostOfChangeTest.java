package io.gossip.serf;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.testing.Allocation;
import java.time.Duration;
import java.util.function.BiConsumer;
import org.junit.jupiter.api.Test;

/** A change takes about as much work in a large cluster as in a small one. Allocated memory shows that without a clock. */
class CostOfChangeTest {

    @Test
    void newTagsCostTheSameInAnyCluster() {
        assertSameCost(LifecycleRig::updated);
    }

    @Test
    void aFailureCostsTheSameHoweverManyHaveFailedBefore() {
        assertSameCost((rig, name) -> {
            rig.suspected(name);
            rig.gone(name);
        });
    }

    private static void assertSameCost(BiConsumer<LifecycleRig, String> change) {
        assertThat(cost(3_000, change)).isLessThan(cost(300, change) * 3 / 2);
    }

    /** The cost of one more change, after a third of the members have changed. */
    private static long cost(int size, BiConsumer<LifecycleRig, String> change) {
        LifecycleRig rig = new LifecycleRig();
        rig.subscribers.clear();
        rig.outbox.onPublished(new Suspicions(() -> rig.members.view().members().all(), member -> {}));
        for (int i = 0; i < size; i++) {
            rig.join("n" + i);
        }
        rig.time.advance(Duration.ofSeconds(10));
        for (int i = 0; i < size / 3; i++) {
            change.accept(rig, "n" + i);
        }
        rig.settle();
        int[] next = {size / 3};
        return Allocation.of(() -> {
            change.accept(rig, "n" + next[0]++);
            rig.settle();
        });
    }
}
