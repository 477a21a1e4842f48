package io.gossip.serf.internal.member;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.memberlist.MemberlistConfig;
import io.gossip.serf.Member;
import io.gossip.serf.MemberStatus;
import io.gossip.serf.Serf;
import io.gossip.serf.SerfConfig;
import io.gossip.serf.VirtualCluster;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;
import org.junit.jupiter.api.Test;

class ReconnectTimeoutsTest {

    private static final Duration GENERAL = Duration.ofMinutes(10);

    private final VirtualCluster cluster = new VirtualCluster(1);

    @Test
    void eachFailedMemberStaysForItsOwnTime() {
        Serf a = startAndLose(
                (member, general) -> switch (member.name()) {
                    case "job" -> Duration.ofMinutes(2);
                    case "database" -> ChronoUnit.FOREVER.getDuration();
                    case "broken" -> throw new IllegalStateException("thrown on purpose");
                    default -> general;
                },
                "job",
                "database",
                "broken",
                "web");

        assertThat(names(a)).containsExactly("a", "broken", "database", "job", "web");
        cluster.time.advance(Duration.ofMinutes(3));
        assertThat(names(a)).containsExactly("a", "broken", "database", "web");
        cluster.time.advance(GENERAL);
        assertThat(names(a)).containsExactly("a", "database");
        assertThat(cluster.events("a")).containsOnlyOnce("REAP job");
    }

    @Test
    void anApplicationThatHangsIsAskedOnceAndItsLateAnswerRemovesNoMemberThatHasReturned() {
        List<String> asked = new ArrayList<>();
        Serf a = startAndLose(
                (member, general) -> {
                    asked.add(member.name());
                    return cluster.time.nanoTime() > GENERAL.toNanos() ? Duration.ZERO : general;
                },
                "job");
        asked.clear();
        cluster.dispatcher("a").block();
        cluster.time.advance(GENERAL);
        cluster.startWithSeed("job", 2, 1);
        cluster.await(GENERAL, () -> VirtualCluster.status(a, "job") == MemberStatus.ALIVE);
        assertThat(asked).isEmpty();

        cluster.dispatcher("a").unblock();
        cluster.time.advance(Duration.ofMinutes(1));

        assertThat(asked).containsExactly("job");
        assertThat(names(a)).containsExactly("a", "job");
    }

    @Test
    void membersThatLeftAreNotAffected() {
        LifecycleRig rig =
                new LifecycleRig(SerfConfig.builder(MemberlistConfig.lan("me").build())
                        .reconnectTimeoutFor((member, general) -> Duration.ZERO)
                        .build());
        rig.join("left");
        rig.leaveIntent("left", 3);
        rig.gone("left");
        rig.time.advance(GENERAL);
        rig.loop.run(() -> rig.lifecycle.reap(rig.time.nanoTime()));
        rig.settle();

        assertThat(rig.status("left")).isEqualTo(MemberStatus.LEFT);
    }

    private Serf startAndLose(BiFunction<Member, Duration, Duration> timeout, String... others) {
        Serf a = cluster.start(
                "a", 1, settings -> settings.reconnectTimeout(GENERAL).reconnectTimeoutFor(timeout));
        for (int i = 0; i < others.length; i++) {
            cluster.startWithSeed(others[i], i + 2, 1);
        }
        cluster.time.advance(Duration.ofSeconds(10));
        List.of(others).forEach(cluster::kill);
        cluster.await(
                GENERAL,
                () -> a.members().stream()
                                .filter(member -> member.status() == MemberStatus.FAILED)
                                .count()
                        == others.length);
        return a;
    }

    private static List<String> names(Serf serf) {
        return serf.members().stream().map(Member::name).toList();
    }
}
