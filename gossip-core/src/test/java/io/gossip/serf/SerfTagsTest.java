package io.gossip.serf;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Changes of a node's own tags. */
class SerfTagsTest {

    private final VirtualCluster cluster = new VirtualCluster(1);

    @Test
    void aChangeOfSomeTagsLeavesTheOthersAsTheyAre() {
        Serf a = cluster.start("a", 1, settings -> settings.tags(Map.of("zone", "x", "old", "1")));
        a.setTags(Map.of("zone", "y", "old", "1"));
        a.changeTags(Map.of("port", "80"), Set.of("old", "unknown"));
        a.changeTags(Map.of("port", "81"), Set.of("port"));
        cluster.time.runUntilIdle();
        assertThat(a.self().tags()).isEqualTo(Map.of("zone", "y", "port", "81"));
    }

    @Test
    void reportsGiveWayToOtherTags() {
        Map<String, String> reports = Map.of("gossip-unhealthy", "true", "gossip-failing.admin", "true");
        Serf a = cluster.start("a", 1, settings -> settings.tags(reports));
        a.changeTags(Map.of("gossip-hinted-only", "true"), Set.of());
        a.changeTags(Map.of("long", "x".repeat(600)), Set.of());
        cluster.time.runUntilIdle();
        assertThat(a.self().tags()).hasSize(3).containsAllEntriesOf(reports);

        a.changeTags(Map.of("long", "x".repeat(470)), Set.of());
        cluster.time.runUntilIdle();
        assertThat(a.self().tags()).containsOnlyKeys("gossip-hinted-only", "long");
    }

    @Test
    void aChangeThatDoesNotFitChangesNothing() {
        Serf a = cluster.start("a", 1, settings -> settings.tags(Map.of("zone", "x")));
        var refused = a.changeTags(Map.of("long", "x".repeat(600)), Set.of("zone"));
        a.changeTags(Map.of("port", "80"), Set.of());
        cluster.time.runUntilIdle();
        assertThat(refused).isCompletedExceptionally();
        assertThat(a.self().tags()).isEqualTo(Map.of("zone", "x", "port", "80"));
    }
}
