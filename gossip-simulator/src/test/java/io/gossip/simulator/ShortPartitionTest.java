package io.gossip.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.memberlist.MemberlistConfig;
import io.gossip.memberlist.Node;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Both sides of a partition soon suspect each other, which must not cost a member its place if the partition ends in time. */
class ShortPartitionTest {

    @Test
    @Tag("slow")
    void noMemberIsDeclaredDeadIfAThirdOfThirtyIsCutOffForSixSeconds() {
        assertThat(LongStream.rangeClosed(1, 20))
                .allSatisfy(seed -> assertThat(deaths(seed)).isEmpty());
    }

    private static List<String> deaths(long seed) {
        Simulation simulation = Simulation.fast(new Chance(seed), MemberlistConfig::lan);
        List<InetSocketAddress> all =
                simulation.formed(30).stream().map(Host::address).toList();
        List<String> deaths = new ArrayList<>();
        simulation.listen(new SimulationListener() {
            @Override
            public void event(Life observer, Kind kind, Node node) {
                if (kind == Kind.LEFT) {
                    deaths.add(node.name() + " for " + observer.name());
                }
            }
        });
        simulation.advance(Duration.ofSeconds(3));
        simulation.network().partition(all.subList(0, 10), all.subList(10, 30));
        simulation.advance(Duration.ofSeconds(6));
        simulation.network().heal();
        simulation.advance(Duration.ofSeconds(15));
        return deaths;
    }
}
