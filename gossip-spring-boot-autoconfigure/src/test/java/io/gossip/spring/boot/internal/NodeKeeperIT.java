package io.gossip.spring.boot.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.gossip.Gossip;
import io.gossip.GossipBuilder;
import io.gossip.GossipNode;
import io.gossip.serf.SerfState;
import io.gossip.spring.boot.BreakableNode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Real nodes, and a keeper in virtual time. The kept node is the seed, so it has no member to ask by itself. */
class NodeKeeperIT {

    private final BreakableNode faults = new BreakableNode();
    private final SpareLists lists = new SpareLists();
    private boolean stopOrdered;
    private long nanos;

    @AutoClose("shutdown")
    private final GossipNode node = breakable(offering("shop")).start();

    @AutoClose("shutdown")
    private final GossipNode billing =
            offering("billing").seeds(node.advertisedAddress().toString()).start();

    private final NodeKeeper keeper = new NodeKeeper(node, () -> stopOrdered, lists, () -> nanos);

    @BeforeEach
    void meet() {
        soon().until(() -> node.catalog().services().contains("billing"));
    }

    @Test
    void leavesAWorkingNodeAlone() {
        checkFor(Duration.ofHours(1));

        assertThat(faults.attempts()).isOne();
    }

    @Test
    void replacesABrokenNodeWhichFindsItsMembersAgain() {
        faults.runOutOfMemory();

        keeper.check();

        assertThat(node.failure()).isEmpty();
        assertThat(lists.current().kept()).containsKey("billing");
        soon().until(() -> node.catalog().services().contains("billing"));
        keeper.check();
        assertThat(lists.current().kept()).isEmpty();
    }

    @Test
    void pausesLongerAndLongerWhileTheNodeKeepsBreaking() {
        List<Integer> replaced = new ArrayList<>();
        for (int second = 0; second < 200; second++) {
            if (node.failure().isEmpty()) {
                faults.runOutOfMemory();
            }
            checkFor(Duration.ofSeconds(1));
            if (node.failure().isEmpty()) {
                replaced.add(second);
            }
        }

        assertThat(replaced).containsExactly(0, 2, 6, 14, 30, 62, 122, 182);
    }

    @Test
    void neverLosesItsListsWhileItCannotConnectAndSaysWhy() {
        faults.refuseSockets(true);
        faults.runOutOfMemory();

        checkFor(NodeKeeper.KEEPS_LISTS_FOR.multipliedBy(2));
        assertThat(keeper.trouble()).contains("on purpose", "no room for sockets");
        assertThat(keeper.isReconnecting())
                .as("so the gate for readiness stays closed")
                .isTrue();
        assertThat(lists.current().kept()).containsKey("billing");

        faults.refuseSockets(false);
        checkFor(Duration.ofMinutes(1));
        assertThat(keeper.trouble()).isNull();
        soon().until(() -> node.catalog().services().contains("billing"));
    }

    @Test
    void aStoppedNodeOwnsNoKeyAndKeepsItsListsUntilAWhileAfterItHasJoinedAgain() {
        stopOrdered = true;
        checkFor(Duration.ofHours(1));
        assertThat(node.isConnected()).isFalse();
        assertThat(keeper.isReconnecting()).isFalse();
        assertThat(node.keyOwners("shop").ownerOf("7")).isEmpty();
        billing.shutdown();

        stopOrdered = false;
        checkFor(Duration.ofHours(1));
        assertThat(node.isConnected()).isTrue();
        assertThat(node.keyOwners("shop").isMine("7")).isTrue();
        assertThat(lists.current().kept()).containsOnlyKeys("billing");

        try (GossipNode other =
                offering("other").seeds(node.advertisedAddress().toString()).start()) {
            soon().until(() -> node.serf().member(other.serf().self().name()).isPresent());
            checkFor(NodeKeeper.KEEPS_LISTS_FOR.minusSeconds(1));
            assertThat(lists.current().kept()).containsOnlyKeys("billing");
            keeper.check();
            assertThat(lists.current().kept()).isEmpty();
        }
    }

    @Test
    void neverBringsBackANodeThatHasLeft() {
        node.leave().join();
        faults.runOutOfMemory();

        checkFor(Duration.ofMinutes(1));
        stopOrdered = true;
        checkFor(Duration.ofMinutes(1));
        stopOrdered = false;
        checkFor(Duration.ofMinutes(1));

        assertThat(node.serf().state()).isEqualTo(SerfState.LEFT);
    }

    @Test
    void neverConnectsANodeThatTheApplicationHasDisconnected() {
        node.disconnect();

        stopOrdered = true;
        checkFor(Duration.ofMinutes(1));
        stopOrdered = false;
        checkFor(Duration.ofMinutes(1));

        assertThat(node.isConnected()).isFalse();
    }

    private void checkFor(Duration time) {
        for (long second = 0; second < time.toSeconds(); second++) {
            keeper.check();
            nanos += Duration.ofSeconds(1).toNanos();
        }
    }

    private GossipBuilder breakable(GossipBuilder builder) {
        faults.customize(builder);
        return builder;
    }

    private static GossipBuilder offering(String service) {
        return Gossip.builder()
                .bind("127.0.0.1", 0)
                .joinLocalNodes(false)
                .tags(Map.of("service", service, "port", "80"));
    }

    private static ConditionFactory soon() {
        return await().atMost(Duration.ofSeconds(30)).pollInterval(Duration.ofMillis(10));
    }
}
