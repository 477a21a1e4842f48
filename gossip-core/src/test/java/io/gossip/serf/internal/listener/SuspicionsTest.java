package io.gossip.serf.internal.listener;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.serf.internal.member.LifecycleRig;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class SuspicionsTest {

    private final LifecycleRig rig = new LifecycleRig();
    private final List<String> told = new ArrayList<>();

    SuspicionsTest() {
        rig.outbox.onPublished(new Suspicions(
                () -> rig.members.view().members().all(),
                member -> told.add(member.name() + (member.suspected() ? " suspected" : " recovered"))));
        rig.join("n");
        rig.settle();
    }

    private void suspect() {
        rig.loop.run(() -> rig.lifecycle.suspected(LifecycleRig.node("n", 1, Map.of())));
        rig.settle();
    }

    @Test
    void reportsSuspectedAndRecoveredMembers() {
        suspect();
        suspect();
        assertThat(told).containsExactly("n suspected");
        assertThat(rig.events).containsExactly("JOIN n");
        rig.loop.run(() -> rig.lifecycle.reannounced(LifecycleRig.node("n", 1, Map.of())));
        rig.settle();
        assertThat(told).containsExactly("n suspected", "n recovered");
    }

    @Test
    void failedMemberHasNotRecovered() {
        suspect();
        rig.gone("n");
        rig.settle();
        assertThat(told).containsExactly("n suspected");
    }
}
