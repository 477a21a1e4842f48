package io.gossip.serf;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.serf.internal.listener.Suspicions;
import io.gossip.serf.internal.member.LifecycleRig;
import io.gossip.serf.internal.member.SnapshotWriter;
import io.gossip.snapshot.SnapshotFile;
import io.gossip.testing.Allocation;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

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

    @Test
    void recordingAChangeInTheSnapshotFileCostsTheSameInAnyCluster(@TempDir Path folder) {
        assertThat(costOfRecording(3_000, folder)).isLessThan(costOfRecording(300, folder) * 3 / 2);
    }

    private static long costOfRecording(int size, Path folder) {
        try (SnapshotFile file = SnapshotFile.open(folder.resolve("snapshot" + size), () -> 0)) {
            LifecycleRig rig = new LifecycleRig();
            SnapshotWriter snapshotWriter = new SnapshotWriter(file, rig.outbox);
            for (int i = 0; i < size; i++) {
                rig.join("n" + i);
            }
            int[] next = {size};
            long cost = Allocation.of(() -> {
                rig.join("n" + next[0]++);
                snapshotWriter.published(rig.members, List::of, Map::of, 0, 0);
                rig.settle();
            });
            assertThat(file.snapshot().members()).hasSize(next[0]);
            return cost;
        }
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
