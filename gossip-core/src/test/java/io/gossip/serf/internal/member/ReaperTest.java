package io.gossip.serf.internal.member;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.memberlist.MemberlistConfig;
import io.gossip.serf.SerfConfig;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ReaperTest {

    private final LifecycleRig rig =
            new LifecycleRig(SerfConfig.builder(MemberlistConfig.lan("me").build())
                    .reconnectTimeout(Duration.ofHours(1))
                    .tombstoneTimeout(Duration.ofHours(2))
                    .build());

    @Test
    void forgetsFailedAndLeftMembersEachAfterItsTime() {
        rig.join("alive");
        rig.join("failed");
        rig.gone("failed");
        rig.join("left");
        rig.leaveIntent("left", 3);
        rig.gone("left");
        rig.settle();
        rig.events.clear();
        reap(Duration.ofHours(1));
        assertThat(rig.events).isEmpty();
        reap(Duration.ofSeconds(1));
        assertThat(rig.events).containsExactly("REAP failed");
        reap(Duration.ofHours(1));
        assertThat(rig.events).containsExactly("REAP failed", "REAP left");
        assertThat(rig.members.rows()).extracting(row -> row.name).containsExactly("alive", "me");
    }

    @Test
    void aMemberThatFailedBeforeItLeftIsGoneSinceItFailed() {
        rig.join("n");
        rig.gone("n");
        reap(Duration.ofMinutes(50));
        rig.leaveIntent("n", 5);
        reap(Duration.ofMinutes(71));
        assertThat(rig.status("n")).isNull();
    }

    @ParameterizedTest
    @CsvSource({"3, 50", "400, 100"})
    void keepsOnlyTheLastMembersThatLeftAndThoseThatAreRecent(int present, int kept) {
        assertThat(reapedAsSurplus(new LifecycleRig(), present, kept + 3))
                .containsExactly("REAP left-0", "REAP left-2");
    }

    @Test
    void keepsAllMembersThatLeftIfTheUserHasSetTheirTimeout() {
        assertThat(reapedAsSurplus(rig, 3, 53)).isEmpty();
    }

    private static List<String> reapedAsSurplus(LifecycleRig rig, int present, int left) {
        IntStream.range(0, present).forEach(i -> rig.join("present-" + i));
        rig.join("failed");
        rig.gone("failed");
        for (int i = 0; i < left; i++) {
            rig.join("left-" + i);
            rig.leaveIntent("left-" + i, 3);
            rig.gone("left-" + i);
        }
        rig.settle();
        rig.events.clear();

        rig.loop.run(() -> rig.lifecycle.reapSurplus("left-1"::equals));
        rig.settle();
        return rig.events;
    }

    @Test
    void forgetsOldIntents() {
        rig.joinIntent("unknown", 4);
        reap(Duration.ofMinutes(6));
        assertThat(rig.intents.size()).isZero();
    }

    private void reap(Duration later) {
        rig.time.advance(later);
        rig.loop.run(() -> rig.lifecycle.reap(rig.time.nanoTime()));
        rig.settle();
    }
}
