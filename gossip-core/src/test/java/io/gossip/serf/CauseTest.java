package io.gossip.serf;

import static io.gossip.serf.VirtualCluster.status;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.serf.Cause.Reason;
import io.gossip.serf.internal.member.LifecycleRig;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What a node knows about when and why the state of a member has changed. */
class CauseTest {

    private static final Duration SOON = Duration.ofSeconds(5);
    private static final Duration LATER = Duration.ofMinutes(1);

    private final VirtualCluster cluster = new VirtualCluster(1);
    private final List<Serf> nodes = new ArrayList<>();

    private Serf form(String... names) {
        for (String name : names) {
            int number = nodes.size() + 1;
            nodes.add(number == 1 ? cluster.start(name, 1) : cluster.startWithSeed(name, number, 1));
        }
        cluster.await(SOON, () -> nodes.stream().allMatch(node -> node.members().size() == names.length));
        cluster.time.advance(SOON);
        return nodes.get(0);
    }

    private static Cause cause(Serf node, String member) {
        return node.member(member).orElseThrow().cause();
    }

    private Instant now() {
        return cluster.transport("a").eventLoop().calendarTime();
    }

    @Test
    void aSilentMemberIsReportedByNodesThatGotNoAnswer() {
        Serf a = form("a", "b", "c", "d", "e");
        Instant joined = cause(a, "b").since();
        assertThat(cause(a, "b").reason()).isEqualTo(Reason.JOINED);
        assertThat(joined).isBefore(now());

        cluster.transport("b").eventLoop().pause();
        cluster.await(LATER, () -> a.member("b").orElseThrow().suspected());
        Cause suspected = cause(a, "b");
        assertThat(suspected.reason()).isEqualTo(Reason.SILENT);
        assertThat(suspected.since()).isEqualTo(now());
        assertThat(suspected.reportedBy()).hasSize(1).isSubsetOf("a", "c", "d", "e");

        cluster.await(LATER, () -> status(a, "b") == MemberStatus.FAILED);
        Cause failed = cause(a, "b");
        assertThat(failed.reason()).isEqualTo(Reason.SILENT);
        assertThat(failed.since()).isEqualTo(now());
        assertThat(failed.after()).isEqualTo(Duration.between(suspected.since(), now()));
        assertThat(failed.reportedBy())
                .startsWith(suspected.reportedBy().get(0))
                .hasSizeGreaterThan(1)
                .isSubsetOf("a", "c", "d", "e");

        cluster.transport("b").eventLoop().resume();
        cluster.await(LATER, () -> status(a, "b") == MemberStatus.ALIVE);
        assertThat(cause(a, "b").reason()).isEqualTo(Reason.RETURNED);
        assertThat(cause(a, "b").after()).isEqualTo(Duration.between(failed.since(), now()));
        assertThat(a.history().subList(0, 2)).extracting(Member::cause).containsExactly(cause(a, "b"), failed);
    }

    @Test
    void theHostOfAnEndedProcessRefusesConnections() {
        Serf a = form("a", "b", "c");
        nodes.get(1).shutdown();
        cluster.await(LATER, () -> a.member("b").orElseThrow().suspected());
        assertThat(cause(a, "b").reason()).isEqualTo(Reason.REFUSED);
        cluster.await(
                LATER,
                () -> nodes.stream()
                        .allMatch(node -> node == nodes.get(1) || status(node, "b") == MemberStatus.FAILED));
        assertThat(List.of(cause(a, "b"), cause(nodes.get(2), "b"))).allSatisfy(cause -> {
            assertThat(cause.reason()).isEqualTo(Reason.REFUSED);
            assertThat(cause.reportedBy()).isNotEmpty().isSubsetOf("a", "c");
        });

        a.forceLeave("b", false);
        cluster.await(SOON, () -> status(nodes.get(2), "b") == MemberStatus.LEFT);
        assertThat(cause(a, "b").reason()).isEqualTo(Reason.DECLARED);
        assertThat(cause(a, "b").reportedBy()).containsExactly("a");
        assertThat(cause(nodes.get(2), "b").reason()).isEqualTo(Reason.DECLARED);
        assertThat(cause(nodes.get(2), "b").reportedBy())
                .as("the message does not contain the operator's node")
                .isEmpty();
    }

    @Test
    void aMemberThatAnswersInTimeHasRecovered() {
        Serf a = form("a", "b", "c");
        cluster.transport("b").eventLoop().pause();
        cluster.await(LATER, () -> a.member("b").orElseThrow().suspected());
        Cause suspected = cause(a, "b");
        cluster.time.advance(Duration.ofSeconds(1));
        cluster.transport("b").eventLoop().resume();
        cluster.await(SOON, () -> !a.member("b").orElseThrow().suspected());
        Cause recovered = a.history().get(0).cause();
        assertThat(recovered).isSameAs(cause(a, "b"));
        assertThat(recovered.reason()).isEqualTo(Reason.RECOVERED);
        assertThat(recovered.after()).isBetween(Duration.ofSeconds(1), SOON);
        assertThat(recovered.reportedBy()).isEqualTo(suspected.reportedBy());
        assertThat(cluster.events("a")).doesNotContain("FAILED b");
    }

    @Test
    void aMemberThatLeavesReportsItself() {
        Serf a = form("a", "b", "c");
        nodes.get(1).leave();
        cluster.await(SOON, () -> status(a, "b") == MemberStatus.LEFT);
        assertThat(cause(a, "b").reason()).isEqualTo(Reason.LEFT);
        assertThat(cause(a, "b").reportedBy()).isEmpty();
    }

    @Test
    void aMemberThatReturnsAtAnotherAddressHasMoved() {
        Serf a = form("a", "b");
        cluster.kill("b");
        cluster.await(LATER, () -> status(a, "b") == MemberStatus.FAILED);
        cluster.time.advance(SOON);
        cluster.startWithSeed("b", 9, 1);
        cluster.await(LATER, () -> status(a, "b") == MemberStatus.ALIVE);
        assertThat(cause(a, "b").reason()).isEqualTo(Reason.MOVED);
    }

    @Test
    void theHistoryIsLimitedAndKeepsRemovedMembers() {
        LifecycleRig rig = new LifecycleRig();
        for (int i = 0; i < 200; i++) {
            rig.join("n");
            rig.updated("n");
            rig.gone("n");
        }
        rig.leaveIntent("n", 5, true);
        rig.settle();
        assertThat(rig.members.get("n")).isNull();
        List<Member> history = rig.members.view().history();
        assertThat(history).hasSize(300);
        assertThat(history.subList(0, 3))
                .extracting(Member::status)
                .containsExactly(MemberStatus.LEFT, MemberStatus.FAILED, MemberStatus.ALIVE);
    }

    @Test
    void theTextAnswersTheOperator() {
        assertThat(text(Reason.JOINED, Duration.ZERO)).isEmpty();
        assertThat(text(Reason.LEFT, Duration.ZERO)).isEmpty();
        assertThat(text(Reason.SILENT, Duration.ZERO, "web1")).isEqualTo("no answer, reported by web1");
        assertThat(text(Reason.SILENT, Duration.ofMillis(5_249), "web1", "web2", "web\n4"))
                .isEqualTo("no answer for 5.2 s, reported by web1, confirmed by web2, web\\u000a4");
        assertThat(text(Reason.REFUSED, Duration.ofSeconds(4), "web1"))
                .isEqualTo("its host refuses connections, no answer for 4.0 s, reported by web1");
        assertThat(text(Reason.RETURNED, Duration.ofMinutes(3))).isEqualTo("it had been gone for 3 min");
        assertThat(text(Reason.MOVED, Duration.ofHours(30)))
                .isEqualTo("it had been gone for 30 h, and had another address before");
        assertThat(text(Reason.RECOVERED, Duration.ofSeconds(1), "web1"))
                .isEqualTo("it had been suspected for 1.0 s, reported by web1");
        assertThat(text(Reason.WITHDREW, Duration.ZERO)).isEqualTo("it withdrew by itself");
        assertThat(text(Reason.DECLARED, Duration.ofSeconds(90), "web1"))
                .isEqualTo("no answer for 1 min, but its leave was announced, reported by web1");
    }

    private static String text(Reason reason, Duration after, String... reportedBy) {
        return new Cause(Instant.EPOCH, reason, after, List.of(reportedBy)).toString();
    }
}
