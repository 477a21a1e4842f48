package io.gossip.serf.internal.member;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.serf.MemberStatus;
import io.gossip.serf.Serf;
import io.gossip.serf.VirtualCluster;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Both sides of a partition, with whole nodes. For the majority, the others have died silently. */
class CutOffClusterTest {

    private static final Duration STEP = Duration.ofMillis(250);

    private final VirtualCluster cluster = new VirtualCluster(1);

    @ParameterizedTest(name = "{0} of {1}")
    @CsvSource({"3, 10", "4, 9", "7, 21", "13, 30"})
    void onlyTheMinorityKeepsTheMembersThatItHasLost(int few, int size) {
        List<Serf> all = form(size);
        List<Serf> minority = all.subList(size - few, size);
        List<Serf> majority = all.subList(0, size - few);
        cluster.net.partition(addresses(minority), addresses(majority));

        keepAllFor(Duration.ofSeconds(60), minority, size);
        for (Serf serf : majority) {
            assertThat(kept(serf)).as("kept by %s", serf.self().name()).isEqualTo(majority.size());
        }
        keepAllFor(Duration.ofSeconds(30), minority, size);
    }

    @Tag("slow")
    @ParameterizedTest(name = "{0} of 100")
    @CsvSource({"3", "30"})
    void onlyTheMinorityOfALargeClusterKeepsTheMembersThatItHasLost(int few) {
        onlyTheMinorityKeepsTheMembersThatItHasLost(few, 100);
    }

    private List<Serf> form(int size) {
        List<Serf> all = new ArrayList<>(List.of(cluster.start("n1", 1)));
        for (int number = 2; number <= size; number++) {
            all.add(cluster.startWithSeed("n" + number, number, 1));
        }
        for (int i = 0; i < 120 && all.stream().anyMatch(serf -> kept(serf) < size); i++) {
            cluster.time.advance(Duration.ofSeconds(1));
        }
        cluster.time.advance(Duration.ofSeconds(15));
        return all;
    }

    private List<InetSocketAddress> addresses(List<Serf> side) {
        return side.stream().map(serf -> serf.self().address().socketAddress()).toList();
    }

    private void keepAllFor(Duration duration, List<Serf> side, int size) {
        for (long step = 0; step < duration.dividedBy(STEP); step++) {
            cluster.time.advance(STEP);
            for (Serf serf : side) {
                assertThat(kept(serf))
                        .as("kept by %s in step %d", serf.self().name(), step)
                        .isEqualTo(size);
            }
        }
    }

    /** How many members the node's callers may use. */
    private static long kept(Serf serf) {
        return serf.members().stream()
                .filter(member -> member.status() == MemberStatus.ALIVE || member.suspected())
                .count();
    }
}
