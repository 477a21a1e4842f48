package io.gossip.serf.internal.query;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.gossip.memberlist.MemberlistMetrics;
import io.gossip.serf.MemberStatus;
import io.gossip.serf.MemberView;
import io.gossip.serf.Serf;
import io.gossip.serf.VirtualCluster;
import io.gossip.wire.Bytes;
import io.gossip.wire.WireException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class ViewComparisonTest {

    private static final Duration TIMEOUT = Duration.ofSeconds(2);

    private final List<Long> news = new ArrayList<>();
    private final VirtualCluster cluster = new VirtualCluster(1);
    private Serf a;

    private void startThree() {
        a = cluster.start("a", 1);
        Serf b = cluster.startWithSeed("b", 2, 1);
        Serf c = cluster.startWithSeed("c", 3, 1);
        cluster.await(
                TIMEOUT,
                () -> List.of(a, b, c).stream().allMatch(serf -> serf.members().size() == 3));
    }

    private List<MemberView> views() {
        CompletableFuture<List<MemberView>> views = a.views();
        cluster.await(TIMEOUT, views::isDone);
        return views.join();
    }

    @Test
    void membersThatSeeTheSameClusterAgree() {
        startThree();
        assertThat(views()).extracting(MemberView::member).containsExactly("a", "b", "c");
        assertThat(views()).allMatch(view -> view.answered() && view.agrees() && view.members() == 3);
    }

    @Test
    void aMemberThatHasNotHeardOfAnotherOneDisagrees() {
        startThree();
        cluster.start("d", "10.0.0.4", List.of(), settings -> settings).join(List.of("10.0.0.1"));
        cluster.await(TIMEOUT, () -> a.members().size() == 4);

        assertThat(views()).filteredOn(view -> !view.agrees()).hasSize(2).allMatch(view -> view.members() == 3);

        cluster.time.advance(TIMEOUT);
        assertThat(views()).hasSize(4).allMatch(MemberView::agrees);
    }

    @Test
    void tellsHowLongTheLastChangeTookToReachEachMember() {
        startThree();
        cluster.kill("c");
        cluster.await(Duration.ofMinutes(1), () -> VirtualCluster.status(a, "c") == MemberStatus.FAILED);
        cluster.time.advance(Duration.ofMinutes(1));

        List<Duration> delays =
                views().stream().map(view -> view.lastChange().orElseThrow()).toList();
        assertThat(delays).hasSize(2).contains(Duration.ZERO).allMatch(delay -> delay.compareTo(TIMEOUT) < 0);
    }

    @Test
    void aMemberThatDoesNotAnswerIsListed() {
        startThree();
        cluster.kill("c");
        assertThat(views()).contains(new MemberView("c", false, false, 0, 0, Optional.empty()));
    }

    @Test
    void measuresHowLongOtherMembersWaitForNewsOfThisNode() {
        cluster.metrics = new MemberlistMetrics() {
            @Override
            public void newsArrived(long nanos) {
                news.add(nanos);
            }
        };
        startThree();
        CompletableFuture<Void> first = a.setTags(Map.of("version", "1"));
        CompletableFuture<Void> second = a.setTags(Map.of("version", "2"));
        cluster.time.advance(Duration.ofSeconds(10));
        assertThat(first).isCompleted();
        assertThat(second).isCompleted();
        assertThat(news).hasSize(2).allMatch(nanos -> nanos < TIMEOUT.toNanos());
    }

    @Test
    void anAnswerSurvivesItsEncoding() throws WireException {
        ViewComparison.View view = new ViewComparison.View(-3, 5, 2, 0xFFFF_FFFFL, true, 70_000);
        assertThat(ViewComparison.decode(ViewComparison.encode(view))).isEqualTo(view);
        assertThatExceptionOfType(WireException.class).isThrownBy(() -> ViewComparison.decode(Bytes.EMPTY));
    }
}
