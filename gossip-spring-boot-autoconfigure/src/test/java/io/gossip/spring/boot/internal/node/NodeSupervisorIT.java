package io.gossip.spring.boot.internal.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.gossip.Gossip;
import io.gossip.GossipBuilder;
import io.gossip.GossipNode;
import io.gossip.serf.SerfState;
import io.gossip.spring.boot.BreakableNode;
import io.gossip.spring.boot.internal.export.RemoteLists;
import io.gossip.spring.boot.internal.source.EmergencyFile;
import io.gossip.spring.boot.internal.source.KeptLists;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Real nodes, and a supervisor in virtual time. Its node is the seed, so it has no member to ask by itself. */
class NodeSupervisorIT {

    private final BreakableNode faults = new BreakableNode();
    private final KeptLists kept = new KeptLists(true);
    private Path file;
    private EmergencyFile emergency;
    private NodeSupervisor supervisor;
    private long nanos;

    @AutoClose("shutdown")
    private final GossipNode node = breakable(offering("shop")).start();

    @AutoClose("shutdown")
    private final GossipNode billing =
            offering("billing").seeds(node.advertisedAddress().toString()).start();

    @BeforeEach
    void meet(@TempDir Path folder) {
        file = folder.resolve("emergency.json");
        emergency = new EmergencyFile(file.toString(), kept);
        supervisor = new NodeSupervisor(
                new RunMode(ConnectionState.RUNNING, false),
                () -> node,
                GossipNode::connect,
                Duration.ofSeconds(5),
                emergency,
                kept,
                () -> new RemoteLists(null),
                () -> nanos);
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

        supervisor.check();

        assertThat(node.failure()).isEmpty();
        assertThat(kept.lists()).containsKey("billing");
        soon().until(() -> node.catalog().services().contains("billing"));
        supervisor.check();
        assertThat(kept.lists()).isEmpty();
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

        checkFor(NodeSupervisor.KEEPS_LISTS_FOR.multipliedBy(2));
        assertThat(supervisor.trouble()).contains("on purpose", "no room for sockets");
        assertThat(supervisor.state()).isEqualTo(ConnectionState.RESTARTING);
        assertThat(kept.lists()).containsKey("billing");

        faults.refuseSockets(false);
        checkFor(Duration.ofMinutes(1));
        assertThat(supervisor.trouble()).isNull();
        soon().until(() -> node.catalog().services().contains("billing"));
    }

    @Test
    void aStoppedNodeOwnsNoKeyAndKeepsItsListsUntilAWhileAfterItHasJoinedAgain() throws IOException {
        orderStop(true);
        checkFor(Duration.ofHours(1));
        assertThat(node.isConnected()).isFalse();
        assertThat(supervisor.state()).isEqualTo(ConnectionState.STOPPED);
        assertThat(node.keyOwners("shop").ownerOf("7")).isEmpty();
        billing.shutdown();

        orderStop(false);
        checkFor(Duration.ofHours(1));
        assertThat(node.isConnected()).isTrue();
        assertThat(node.keyOwners("shop").isMine("7")).isTrue();
        assertThat(kept.lists()).containsOnlyKeys("billing");

        try (GossipNode other =
                offering("other").seeds(node.advertisedAddress().toString()).start()) {
            soon().until(() -> node.serf().member(other.serf().self().name()).isPresent());
            checkFor(NodeSupervisor.KEEPS_LISTS_FOR.minusSeconds(1));
            assertThat(kept.lists()).containsOnlyKeys("billing");
            supervisor.check();
            assertThat(kept.lists()).isEmpty();
        }
    }

    @Test
    void stopsTheNodeAgainIfTheApplicationConnectsItDuringAnEmergency() throws IOException {
        orderStop(true);
        supervisor.check();
        node.connect();

        supervisor.check();

        assertThat(node.isConnected()).isFalse();
        assertThat(supervisor.state()).isEqualTo(ConnectionState.STOPPED);
    }

    @Test
    void neverBringsBackANodeThatHasLeft() throws IOException {
        node.leave().join();
        faults.runOutOfMemory();

        checkFor(Duration.ofMinutes(1));
        orderStop(true);
        checkFor(Duration.ofMinutes(1));
        orderStop(false);
        checkFor(Duration.ofMinutes(1));

        assertThat(node.serf().state()).isEqualTo(SerfState.LEFT);
    }

    @Test
    void neverConnectsANodeThatTheApplicationHasDisconnected() throws IOException {
        node.disconnect();

        orderStop(true);
        checkFor(Duration.ofMinutes(1));
        orderStop(false);
        checkFor(Duration.ofMinutes(1));

        assertThat(node.isConnected()).isFalse();
        assertThat(supervisor.state()).isEqualTo(ConnectionState.OFFLINE);
    }

    @Test
    void aStopEndsTheAttemptsToReplaceABrokenNode() throws IOException {
        faults.refuseSockets(true);
        faults.runOutOfMemory();
        supervisor.check();
        int attempts = faults.attempts();

        orderStop(true);
        checkFor(Duration.ofMinutes(5));

        assertThat(supervisor.isStopped()).isTrue();
        assertThat(supervisor.trouble()).as("so the health is UP").isNull();
        assertThat(faults.attempts()).isEqualTo(attempts);
    }

    @Test
    void aStoppedNodeConnectsOnceIfItsContextRestartsAfterTheEmergency() throws IOException {
        orderStop(true);
        supervisor.check();
        supervisor.stop();
        assertThat(supervisor.state()).isEqualTo(ConnectionState.WAITING);

        Files.delete(file);
        supervisor.start();
        assertThat(supervisor.state()).isEqualTo(ConnectionState.RUNNING);
        supervisor.stop();

        assertThat(faults.attempts()).isEqualTo(2);
    }

    private void orderStop(boolean stop) throws IOException {
        Files.writeString(file, stop ? "{ \"node\": \"stopped\" }" : "{}");
        emergency.read();
    }

    private void checkFor(Duration time) {
        for (long second = 0; second < time.toSeconds(); second++) {
            supervisor.check();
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
