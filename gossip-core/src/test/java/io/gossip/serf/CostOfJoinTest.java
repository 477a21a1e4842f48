package io.gossip.serf;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.memberlist.Identities;
import io.gossip.wire.Bytes;
import io.gossip.wire.Message.Alive;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** A new node does not gossip the members of a large cluster back to them. */
class CostOfJoinTest {

    private static final int SIZE = 40;

    private final VirtualCluster cluster = new VirtualCluster(1);
    private final List<Serf> nodes = new ArrayList<>();

    @Test
    void aNewNodeGossipsOnlyAboutItself() {
        form();
        assertThat(queuedByNewcomer()).isOne();
    }

    @Test
    void aNewNodeThatVerifiesNamesGossipsOnlyAboutItself() {
        form();
        cluster.identities = new Identities() {
            @Override
            public Bytes prove(Alive own) {
                return Bytes.EMPTY;
            }

            @Override
            public boolean isRequired() {
                return true;
            }

            @Override
            public void check(List<Alive> announcements, Consumer<List<String>> objections) {
                cluster.transport("newcomer").eventLoop().execute(() -> UNCHECKED.check(announcements, objections));
            }
        };
        assertThat(queuedByNewcomer()).isOne();
    }

    @Test
    void aNewNodeGossipsAllMembersIfOneIsAGoAgent() {
        form();
        cluster.startLikeGo("go", 98, 1);
        cluster.time.advance(Duration.ofSeconds(1));
        assertThat(queuedByNewcomer()).isEqualTo(SIZE + 2);
    }

    @Test
    void aSecondSeedInAnotherClusterSoonKnowsAllMembersOfTheFirst() {
        form();
        cluster.startLikeGo("go", 97, 97);
        Serf other = cluster.startWithSeed("other", 98, 97);
        cluster.startWithSeeds("newcomer", 99, List.of("10.0.0.1", "10.0.0.98"));
        cluster.await(Duration.ofMillis(30), () -> other.members().size() == SIZE + 3);
    }

    @Test
    void nodesThatJoinAtOnceSoonKnowEachOtherAlthoughPacketsAreLost() {
        cluster.net.setLoss(0.2);
        startAtOnce(2 * SIZE);
        cluster.await(Duration.ofSeconds(2), this::allKnowEachOther);
    }

    private void form() {
        cluster.net.setLatency(Duration.ofMillis(1));
        startAtOnce(SIZE);
        cluster.await(Duration.ofSeconds(2), this::allKnowEachOther);
    }

    private void startAtOnce(int count) {
        for (int number = 1; number <= count; number++) {
            nodes.add(cluster.startWithSeed("node-" + number, number, 1));
        }
    }

    private boolean allKnowEachOther() {
        return nodes.stream().allMatch(node -> node.members().size() == nodes.size());
    }

    private int queuedByNewcomer() {
        Serf newcomer = cluster.startWithSeed("newcomer", 99, 1);
        cluster.await(Duration.ofSeconds(1), () -> newcomer.members().size() > 1);
        var queues = newcomer.queues();
        cluster.time.runUntilIdle();
        return queues.join().members();
    }
}
