package io.gossip.serf;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.memberlist.JoinResult;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;

class MergeFilterTest {

    private static final Duration LONG = Duration.ofMinutes(2);

    private final VirtualCluster cluster = new VirtualCluster(1);

    @Test
    void oneRefusedMemberKeepsItsWholeClusterFromJoining() {
        Serf a = start("a", 1, "prod", MergeFilterTest::allInProd);
        start("b", 2, "prod", members -> true);
        start("c", 3, "test", members -> true).join(List.of("10.0.0.2"));
        cluster.time.advance(LONG);

        CompletableFuture<JoinResult> join = a.join(List.of("10.0.0.2"));
        cluster.time.advance(LONG);

        assertThat(join.join().contacted()).isZero();
        assertThat(join.join().failures()).singleElement().asString().contains("rejected");
        assertThat(cluster.events("a")).as("not by gossip either").doesNotContain("JOIN c");
    }

    @Test
    void aMemberThatJoinsThroughAnotherNodeIsJudgedByItself() {
        Serf a = start("a", 1, "prod", MergeFilterTest::allInProd);
        Serf b = start("b", 2, "prod", members -> true);
        b.join(List.of("10.0.0.1"));
        cluster.time.advance(LONG);
        Serf c = start("c", 3, "test", members -> true);
        c.join(List.of("10.0.0.2"));
        cluster.time.advance(LONG);

        assertThat(names(a)).containsExactly("a", "b");
        assertThat(names(b)).containsExactly("a", "b", "c");

        c.setTags(Map.of("stage", "prod"));
        cluster.time.advance(LONG);
        assertThat(names(a)).containsExactly("a", "b", "c");
    }

    @Test
    void theFilterSeesWhichMembersOfTheOtherSideAreGone() {
        List<String> seen = new ArrayList<>();
        Serf a = start("a", 1, "prod", members -> {
            members.forEach(member -> seen.add(member.name() + " " + member.status()));
            return true;
        });
        Serf b = start("b", 2, "prod", members -> true);
        start("c", 3, "prod", members -> true).join(List.of("10.0.0.2"));
        cluster.time.advance(LONG);
        cluster.kill("c");
        cluster.await(LONG, () -> VirtualCluster.status(b, "c") == MemberStatus.FAILED);

        a.join(List.of("10.0.0.2"));
        cluster.time.advance(Duration.ofSeconds(1));

        assertThat(seen).contains("b ALIVE", "c FAILED");
    }

    @Test
    void aFilterThatThrowsRefuses() {
        Serf a = start("a", 1, "prod", members -> {
            throw new IllegalStateException("thrown on purpose");
        });
        start("b", 2, "prod", members -> true).join(List.of("10.0.0.1"));
        cluster.time.advance(LONG);

        assertThat(names(a)).containsExactly("a");
    }

    @Test
    void anApplicationThatHangsKeepsItsMembersAndAdmitsNewOnesAfterwards() {
        Serf a = start("a", 1, "prod", MergeFilterTest::allInProd);
        Serf b = start("b", 2, "prod", MergeFilterTest::allInProd);
        b.join(List.of("10.0.0.1"));
        cluster.time.advance(LONG);
        cluster.dispatcher("a").block();
        start("c", 3, "prod", MergeFilterTest::allInProd).join(List.of("10.0.0.2"));
        cluster.time.advance(LONG);

        assertThat(names(a)).containsExactly("a", "b");
        assertThat(cluster.events("b")).containsExactly("JOIN b", "JOIN a", "JOIN c");

        cluster.dispatcher("a").unblock();
        cluster.await(LONG, () -> names(a).contains("c"));
    }

    private Serf start(String name, int number, String stage, Predicate<List<Member>> filter) {
        return cluster.start(
                name, number, settings -> settings.tags(Map.of("stage", stage)).mergeFilter(filter));
    }

    private static boolean allInProd(List<Member> members) {
        return members.stream().allMatch(member -> "prod".equals(member.tags().get("stage")));
    }

    private static List<String> names(Serf serf) {
        return serf.members().stream().map(Member::name).toList();
    }
}
