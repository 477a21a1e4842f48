package io.gossip.simulator.faults;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.memberlist.MemberlistConfig;
import io.gossip.memberlist.MemberlistConfigBuilder;
import io.gossip.runtime.Subscription;
import io.gossip.simulator.Host;
import io.gossip.simulator.Life;
import io.gossip.transport.Connection;
import io.gossip.transport.ConnectionHandler;
import io.gossip.wire.Bytes;
import io.gossip.wire.FramingConfig;
import io.gossip.wire.Keyring;
import io.gossip.wire.NodeState;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Faults of processes and machines. */
class HostFaultsTest {

    private final World world = new World(5);

    @Test
    void aFrozenProcessReadsNothingUntilItResumes() {
        Subscription frozen = world.begin("freeze n2");
        assertThat(world.packetPasses("n1", "n2")).isFalse();
        long before = world.life("n2").node().rejectedInputs();
        frozen.close();
        world.advance("10ms");

        assertThat(world.life("n2").node().rejectedInputs()).isEqualTo(before + 1);
    }

    @Test
    void overlappingFreezesLastUntilTheLastOneEnds() {
        Subscription first = world.begin("freeze n2");
        Subscription second = world.begin("freeze n2");
        first.close();
        first.close();
        assertThat(world.packetPasses("n1", "n2")).isFalse();
        second.close();
        assertThat(world.packetPasses("n1", "n2")).isTrue();
    }

    @Test
    void aStalledProcessNeitherReadsNorSendsButRunsItsTimers() {
        Subscription stalled = world.begin("stall n2");
        assertThat(world.packetPasses("n1", "n2")).isFalse();
        assertThat(world.packetPasses("n2", "n1")).isFalse();
        boolean[] ticked = {false};
        world.life("n2").loop().schedule(1_000_000_000, () -> ticked[0] = true);
        world.advance("2s");
        assertThat(ticked[0]).isTrue();
        stalled.close();
        assertThat(world.heals("1m")).isTrue();
    }

    @Test
    void aProcessThatCrashedDuringAStallStaysDeadWhenItEnds() {
        Subscription stalled = world.begin("stall n2");
        world.advance("5s");
        Subscription crashed = world.begin("crash n2");
        world.advance("1s");
        stalled.close();
        crashed.close();
        assertThat(world.heals("2m")).isTrue();
    }

    @Test
    void aSlowProcessReadsOnePacketAfterAnother() {
        Subscription slow = world.begin("slow n2 100ms");
        assertThat(world.packets("n1", "n2", 50, 100)).isBetween(5L, 20L);
        world.advance("20s");
        slow.close();
        assertThat(world.packets("n1", "n2", 50, 100)).isEqualTo(50);
    }

    @Test
    void aDriftingClockDoesNotJump() {
        Life life = world.life("n2");
        long before = life.loop().nanoTime();
        Subscription drifting = world.begin("drift n2 1000ppm");
        assertThat(life.loop().nanoTime()).isEqualTo(before);
        world.advance("10s");
        assertThat(life.loop().nanoTime() - before).isBetween(10_009_999_998L, 10_010_000_000L);
        drifting.close();
        world.advance("10s");
        assertThat(life.loop().nanoTime() - before).isBetween(20_009_999_998L, 20_010_000_000L);
        assertThat(world.simulation.isConverged()).isTrue();
    }

    @Test
    void theTimeOfDayJumpsAndIsSetRightAfterwards() {
        Subscription wrong = world.begin("jump n2 back 1m");
        assertThat(world.life("n2").loop().calendarTime())
                .isEqualTo(world.life("n1").loop().calendarTime().minusSeconds(60));
        wrong.close();
        assertThat(world.life("n2").loop().calendarTime())
                .isEqualTo(world.life("n1").loop().calendarTime());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void whatIsSentToASuspendedHostIsLost(boolean unnoticed) {
        Life life = world.life("n2");
        long rejected = life.node().rejectedInputs();
        long clock = life.loop().nanoTime();
        Subscription suspended = world.begin("suspend n2" + (unnoticed ? " unnoticed" : ""));
        assertThat(world.packetPasses("n1", "n2")).isFalse();
        suspended.close();
        assertThat(life.loop().nanoTime() - clock).isEqualTo(unnoticed ? 0 : 2_000_000_000L);
        assertThat(world.heals("1m")).isTrue();
        assertThat(life.node().rejectedInputs()).isEqualTo(rejected);
    }

    @Test
    void aDeploymentReplacesOneNodeAfterAnotherButNoneThatStandsStill() {
        InetSocketAddress before = world.host("n2").address();
        world.begin("freeze n4");
        world.begin("deploy n2,n3,n4 10s replaced");
        world.advance("9s");
        assertThat(world.simulation.running()).extracting(Life::name).containsExactly("n1", "n2-2", "n3", "n4", "n5");
        assertThat(world.state("n1", "n2")).isEqualTo(NodeState.LEFT);
        assertThat(world.host("n2").address()).isNotEqualTo(before);
        world.advance("30s");
        assertThat(world.simulation.running()).extracting(Life::name).containsExactly("n1", "n2-2", "n3-2", "n4", "n5");
    }

    @ParameterizedTest
    @CsvSource({"'', DEAD", "leaving, LEFT"})
    void guestsGoAfterTheirStayOrWhenTheFaultEnds(String how, NodeState afterwards) {
        var guests = world.begin("guests 3 15s 10s " + how);
        world.advance("20s");
        assertThat(world.state("n1", "n6")).isEqualTo(afterwards);
        assertThat(world.state("n1", "n7")).isEqualTo(NodeState.ALIVE);
        guests.close();
        assertThat(world.simulation.running()).hasSize(5);
        world.advance("15s");
        assertThat(world.simulation.running()).hasSize(5);
    }

    @Test
    void swappedProcessesKeepTheirNamesAndGetEachOthersAddresses() {
        List<InetSocketAddress> before =
                world.simulation.hosts().stream().map(Host::address).toList();
        world.begin("crash 100% swapped").close();

        assertThat(world.simulation.running()).extracting(Life::name).containsExactly("n1", "n2", "n3", "n4", "n5");
        assertThat(world.simulation.hosts())
                .noneMatch(host -> host.address().equals(before.get(host.index())))
                .extracting(Host::address)
                .containsExactlyInAnyOrderElementsOf(before);
    }

    @Test
    void aStreamWithAHandshakeKeepsTheProcessBusy() {
        Subscription costly = world.begin("handshake n2 20s");
        assertThat(world.streamPasses("n1", "n2")).isFalse();
        costly.close();
        world.advance("5m");
        assertThat(world.streamPasses("n1", "n2")).isTrue();
    }

    @Test
    void aDisconnectedHostHasNoOpenStreams() {
        world.begin("trickle 1B/s");
        world.life("n1").join(List.of(world.host("n2")));
        world.advance("1s");
        assertThat(world.life("n2").transport().openConnections()).isPositive();
        world.begin("disconnect n2");
        assertThat(world.life("n2").transport().openConnections()).isZero();
    }

    @Test
    void aFullReceiveBufferLosesPackets() {
        world.begin("buffer n2 10");
        assertThat(world.packets("n1", "n2", 50, 100)).isEqualTo(50);
        Subscription frozen = world.begin("freeze n2");
        world.packets("n1", "n2", 50, 100);
        long before = world.life("n2").node().rejectedInputs();
        frozen.close();
        world.advance("10ms");
        assertThat(world.life("n2").node().rejectedInputs() - before).isBetween(1L, 10L);
    }

    @Test
    void aKilledProcessNeverStartsAgain() {
        world.begin("kill n2").close();
        world.advance("1m");

        assertThat(world.host("n2").life()).isEmpty();
        assertThat(world.simulation.isConverged()).isTrue();
    }

    @ParameterizedTest
    @CsvSource({"crash n2, true", "kill n2, true", "crash n2 silent, false", "kill n2 silent, false"})
    void onlyARunningHostRefusesStreams(String fault, boolean refuses) {
        world.begin(fault);
        Life caller = world.life("n1");
        Throwable[] failure = {null};
        ConnectionHandler handler = new ConnectionHandler() {
            @Override
            public void opened(Connection connection) {}

            @Override
            public void received(Connection connection, ByteBuffer bytes) {}

            @Override
            public void closed(@Nullable Throwable cause) {
                failure[0] = cause;
            }
        };
        caller.loop().run(() -> caller.transport().connect(world.host("n2").address(), 1_000_000_000, handler));
        world.advance("2s");

        assertThat(failure[0]).isInstanceOf(refuses ? ConnectException.class : SocketTimeoutException.class);
    }

    @ParameterizedTest
    @ValueSource(strings = {"500ms", "40s"})
    void aCrashedProcessStartsAgainBeforeOrAfterItsDeathWasNoticed(String down) {
        Subscription crashed = world.begin("crash n2");
        world.advance(down);
        assertThat(world.host("n2").life()).isEmpty();
        crashed.close();

        assertThat(world.life("n2").number()).isEqualTo(2);
        assertThat(world.life("n2").name()).isEqualTo("n2");
        assertThat(world.heals("2m")).isTrue();
    }

    @Test
    void aMovedProcessStartsAgainAtAnotherAddress() {
        String before = world.host("n2").address().toString();
        Subscription crashed = world.begin("crash n2 moved");
        world.advance("40s");
        crashed.close();

        assertThat(world.host("n2").address().toString()).isNotEqualTo(before);
        assertThat(world.heals("2m")).isTrue();
    }

    @Test
    void aRenamedProcessStartsAgainWithAnotherName() {
        Subscription crashed = world.begin("crash n2 renamed");
        world.advance("1s");
        crashed.close();

        assertThat(world.life("n2").name()).isEqualTo("n2-2");
        assertThat(world.heals("2m")).isTrue();
    }

    @Test
    void aNodeThatLeavesIsNotDead() {
        Subscription left = world.begin("leave n2");
        world.advance("3s");

        assertThat(world.host("n2").life()).isEmpty();
        assertThat(world.state("n1", "n2")).isEqualTo(NodeState.LEFT);
        left.close();
        assertThat(world.heals("2m")).isTrue();
    }

    @Test
    void allNodesFindEachOtherAfterTheyCrashedTogether() {
        Subscription crashed = world.begin("crash 100%");
        world.advance("5s");
        crashed.close();

        assertThat(world.heals("2m")).isTrue();
        assertThat(world.simulation.running()).hasSize(5);
    }

    @Test
    void newHostsJoinAndStay() {
        world.begin("join 10 1s");
        world.advance("1s");

        assertThat(world.simulation.running()).hasSize(15);
        assertThat(world.heals("2m")).isTrue();
    }

    @Test
    void processesRestartOneAfterAnother() {
        Subscription restarting = world.begin("restart 100% 2s 5s");
        for (int i = 0; i < 5; i++) {
            world.advance("1s");
            assertThat(world.simulation.running()).hasSize(4);
            world.advance("6s");
        }
        restarting.close();

        assertThat(world.simulation.running()).hasSize(5).allMatch(life -> life.number() == 2);
        assertThat(world.heals("2m")).isTrue();
    }

    @Test
    void newMetadataReachesAllNodes() {
        world.begin("meta n2 512");
        world.advance("5s");

        assertThat(world.life("n1").node().node("n2").meta().length()).isEqualTo(512);
    }

    @Test
    void anImpostorDoesNotReplaceARunningNode() {
        Subscription conflict = world.begin("conflict n2");
        world.advance("30s");

        assertThat(world.life("n1").node().node("n2").address().socketAddress())
                .isEqualTo(world.host("n2").address());
        assertThat(world.simulation.hosts()).hasSize(5);
        conflict.close();
        assertThat(world.heals("2m")).isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"label", "key", "encryption"})
    void anIntruderIsRejected(String lacks) {
        World encrypted = new World(3, HostFaultsTest::encrypted);
        Subscription intruder = encrypted.begin("intruder " + lacks);
        encrypted.advance("30s");

        assertThat(encrypted.life("n1").node().rejectedInputs()).isPositive();
        assertThat(encrypted.simulation.isConverged()).isTrue();
        intruder.close();
        assertThat(encrypted.simulation.isConverged()).isTrue();
    }

    private static MemberlistConfigBuilder encrypted(String name) {
        return MemberlistConfig.lan(name)
                .framing(FramingConfig.plain()
                        .withLabel("ours")
                        .withKeyring(Keyring.of(List.of(), Bytes.of(new byte[32]))));
    }

    @Test
    void anotherClusterAtTheAddressIsNotMistakenForTheOldMember() {
        Subscription takeover = world.begin("takeover n2,n3");
        world.advance("1m");

        assertThat(world.simulation.running()).hasSize(3);
        assertThat(world.simulation.isConverged()).isTrue();
        takeover.close();
        assertThat(world.heals("3m")).isTrue();
        assertThat(world.simulation.running()).hasSize(5);
    }

    @ParameterizedTest
    @ValueSource(strings = {"empty", "stale", "self"})
    void aNodeWithoutSeedsTriesAgain(String answer) {
        Subscription blind = world.begin("discovery " + answer);
        Host late = world.simulation.addHost();
        late.start(world.host("n1"));
        world.advance("20s");
        assertThat(late.life().orElseThrow().node().members()).hasSize(1);
        blind.close();

        assertThat(world.heals("2m")).isTrue();
    }

    @Test
    void removingAFaultDoesNotChangeTheOthers() {
        assertThat(survivors("kill 1 at 1s; loss 5%; kill 1 at 2s")).isEqualTo(survivors("kill 1 at 1s; kill 1 at 2s"));
    }

    private static List<String> survivors(String script) {
        World world = new World(20);
        FaultScript.parse(script).schedule(world.simulation);
        world.advance("3s");
        return world.simulation.running().stream().map(Life::name).toList();
    }
}
