package io.gossip.memberlist.internal.watch;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.internal.Capability;
import io.gossip.internal.ProcessWatch;
import io.gossip.memberlist.MemberlistConfig;
import io.gossip.memberlist.Say;
import io.gossip.memberlist.TestCluster;
import io.gossip.memberlist.TestNode;
import io.gossip.runtime.Subscription;
import io.gossip.testing.Allocation;
import io.gossip.testing.RecordedLog;
import io.gossip.transport.Connection;
import io.gossip.transport.ConnectionHandler;
import io.gossip.transport.Transport;
import io.gossip.virtual.Fate;
import io.gossip.virtual.LinkRule;
import io.gossip.virtual.VirtualNetwork;
import io.gossip.virtual.VirtualTransport;
import io.gossip.wire.Address;
import io.gossip.wire.Bytes;
import io.gossip.wire.FramingConfig;
import io.gossip.wire.Message;
import io.gossip.wire.Message.Ack;
import io.gossip.wire.Message.Alive;
import io.gossip.wire.Message.Ping;
import io.gossip.wire.MsgpackCodec;
import io.gossip.wire.NodeState;
import io.gossip.wire.StreamFraming;
import io.gossip.wire.Versions;
import io.gossip.wire.WireException;
import io.gossip.wire.WireLimits;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;

/** Node {@code n1} calls {@code n2}; {@code n3} is a bystander. */
class WatchTest {

    private static final StreamFraming FRAMING =
            new StreamFraming(FramingConfig.plain(), new MsgpackCodec(WireLimits.DEFAULTS), new SplittableRandom(1));

    private final TestCluster cluster = watchedCluster();
    private final List<TestNode> nodes = cluster.form(3);
    private final TestNode caller = nodes.get(0);
    private final TestNode member = nodes.get(1);
    private final InetSocketAddress here = caller.transport.localAddress();
    private final InetSocketAddress there = member.transport.localAddress();
    private final ProcessWatch watch = caller.node.layer().watchProcesses();

    @Nested
    class DeadProcess {

        @Test
        void isGoneAfterOneRoundTripIfItsHostRefuses() {
            open();
            endProcess();
            within(ofMillis(10), () -> watch.isGone("n2"));
            assertThat(watch.isOpen("n2")).isFalse();
            assertThat(watch.isGone("n3")).isFalse();
        }

        @Test
        void isGoneInTimeIfTheRefusalIsLateAsOnWindows() {
            open();
            endProcess();
            cluster.net.blockStreams(here, there);
            within(ofMillis(50), () -> watch.isGone("n2"));
        }

        @Test
        void isGoneInTimeBehindAProxyThatAcceptsAndCloses() {
            open();
            endProcess();
            listen(member.host, (connection, bytes) -> connection.close());
            within(ofMillis(50), () -> watch.isGone("n2"));
        }

        @Test
        void isGoneWithoutWaitingIfItsPortClosesAMomentAfterItsConnections() {
            open();
            endProcess();
            AtomicReference<Transport> port = new AtomicReference<>();
            port.set(listen(member.host, (connection, bytes) -> port.get().close(() -> {})));
            within(ofMillis(20), () -> watch.isGone("n2"));
        }

        @Test
        void isGoneAlthoughAnotherNodeHasItsAddress() {
            open();
            endProcess();
            cluster.start("stranger", member.host);
            within(ofMillis(50), () -> watch.isGone("n2"));
            never(ofSeconds(2), () -> watch.isOpen("n2") || !watch.isGone("n2"));
        }

        @Test
        void staysGoneUntilItIsDeclaredDeadWhichTakesTheUsualTime() {
            open();
            endProcess();
            within(ofMillis(10), () -> watch.isGone("n2"));
            never(ofSeconds(4), () -> !watch.isGone("n2") || caller.stateOf(member) == NodeState.DEAD);
            within(ofSeconds(30), () -> caller.stateOf(member) == NodeState.DEAD);
            assertThat(watch.isGone("n2")).isFalse();
        }

        @Test
        void isProbedOutOfTurn() {
            cluster.advance(ofSeconds(2));
            open();
            endProcess();
            within(ofMillis(250), () -> !caller.node.inspect().probesOutOfTurn().isEmpty());
        }

        @Test
        void isNoLongerGoneWhenItRestarts() {
            open();
            endProcess();
            within(ofMillis(10), () -> watch.isGone("n2"));
            within(ofSeconds(5), () -> caller.stateOf(member) == NodeState.SUSPECT);
            cluster.start("n2", member.host).join(caller);
            within(ofSeconds(1), () -> caller.stateOf(member) == NodeState.ALIVE);
            within(ofMillis(20), () -> !watch.isGone("n2") && watch.isOpen("n2"));
        }

        @Test
        void isFoundByThePingsIfItRestartsUnannounced() {
            open();
            endProcess();
            cluster.advance(ofSeconds(1));
            cluster.start("n2", member.host);
            within(ofMillis(1_020), () -> !watch.isGone("n2") && watch.isOpen("n2"));
        }

        @Test
        void isNeverGoneIfItHasNotConfirmedAStream() {
            endProcess();
            watch.keep("n2");
            never(ofSeconds(30), () -> watch.isGone("n2") || watch.isOpen("n2"));
        }
    }

    @Nested
    class LiveMember {

        @Test
        void isNeverGoneIfAProxyCutsTheConnection() {
            open();
            for (int i = 0; i < 3; i++) {
                cut();
                never(ofSeconds(1), () -> watch.isGone("n2"));
                assertThat(watch.isOpen("n2")).isTrue();
            }
        }

        @Test
        void isNeverGoneIfItIsPausedMeanwhile() {
            open();
            cut();
            member.pause();
            never(ofSeconds(2), () -> watch.isGone("n2"));
            member.resume();
            within(ofMillis(10), () -> watch.isOpen("n2"));
        }

        @Test
        void isNeverGoneOnASlowLink() {
            cluster.net.setLatency(ofMillis(100));
            watch.keep("n2");
            within(ofSeconds(1), () -> watch.isOpen("n2"));
            cut();
            never(ofSeconds(1), () -> watch.isGone("n2"));
        }

        @Test
        void isNeverGoneIfItTurnsTheNewConnectionAway() {
            open();
            cut();
            member.transport.inboundStreams(0, 0);
            cluster.net.add(new LinkRule() {
                @Override
                public void packet(VirtualNetwork.Packet packet, Fate fate) {
                    fate.delay(ofMillis(10).toNanos());
                }
            });
            never(ofSeconds(5), () -> watch.isGone("n2"));
            assertThat(watch.isOpen("n2")).isFalse();
        }

        @Test
        void losesMillisecondsIfAFirewallBeginsToRejectConnections() {
            open();
            cut();
            rejectStreams();
            cluster.advance(ofMillis(10));
            never(ofMinutes(1), () -> watch.isGone("n2"));
            assertThat(caller.lastHeardOf("refused", member)).isNull();
            assertThat(caller.stateOf(member)).isEqualTo(NodeState.ALIVE);
        }

        @Test
        void isClearedByAnAckThroughAHelper() {
            open();
            cut();
            cluster.net.block(here, there);
            within(ofMillis(50), () -> watch.isGone("n2"));
            within(ofSeconds(2), () -> !watch.isGone("n2"));
        }

        @Test
        void isClearedByALateConfirmation() {
            open();
            cut();
            cluster.net.blockPackets(here, there);
            cluster.net.add(new LinkRule() {
                @Override
                public long streamDelayNanos(InetSocketAddress from, InetSocketAddress to) {
                    return ofMillis(30).toNanos();
                }
            });
            within(ofMillis(50), () -> watch.isGone("n2"));
            within(ofMillis(150), () -> watch.isOpen("n2"));
            assertThat(watch.isGone("n2")).isFalse();
        }

        @Test
        void givesNoEvidenceAndNoWarningWhereTcpIsDropped() {
            Quiet quiet = new Quiet((connection, bytes) -> {});
            cluster.net.blockStreams(quiet.node.transport.localAddress(), VirtualNetwork.address("10.8.0.2", 7946));
            try (RecordedLog log = new RecordedLog()) {
                never(ofMinutes(4), () -> quiet.watch.isGone("peer") || quiet.watch.isOpen("peer"));
                assertThat(log.lines()).noneMatch(line -> line.contains("peer") || line.contains("10.8.0.2"));
            }
            assertThat(quiet.requests).isZero();
            assertThat(quiet.node.metrics.rejected).isEmpty();
        }
    }

    @Nested
    class Connections {

        @Test
        void areOnlyOpenedToMembersThatAreCalled() {
            open();
            cluster.advance(ofMinutes(1));
            assertThat(watch.isOpen("n3")).isFalse();
            assertThat(member.node.layer().watchProcesses().isOpen("n1")).isFalse();
            assertThat(member.node.inspect().streams()).isZero();
        }

        @Test
        void areNotOpenedToThisNodeToUnknownNamesOrToNodesThatDoNotAnnounceThem() {
            Quiet quiet = new Quiet(Say.VERSIONS, (connection, bytes) -> {});
            quiet.watch.keep("quiet");
            quiet.watch.keep("unknown");
            never(ofMinutes(1), () -> quiet.node.transport.openConnections() > 0);
            assertThat(List.of("quiet", "unknown", "peer")).noneMatch(quiet.watch::isOpen);
        }

        @Test
        void areOpenedWhenACalledNameBecomesAMember() {
            watch.keep("n4");
            cluster.advance(ofSeconds(1));
            cluster.start().join(caller);
            within(ofSeconds(1), () -> watch.isOpen("n4"));
        }

        @Test
        void stayOpenWhileTheMemberIsCalledAndCloseFiveMinutesLater() {
            open();
            for (int minute = 0; minute < 10; minute++) {
                never(ofMinutes(1), () -> !watch.isOpen("n2"));
                watch.keep("n2");
            }
            never(ofSeconds(299), () -> !watch.isOpen("n2"));
            within(ofSeconds(32), () -> !watch.isOpen("n2"));
            never(ofSeconds(1), () -> watch.isGone("n2"));
            within(ofSeconds(1), () -> member.transport.openConnections() == 0);
            assertThat(member.metrics.rejected).isEmpty();
            open();
        }

        @Test
        void closeWhenTheMemberLeaves() {
            open();
            member.leave();
            within(ofSeconds(1), () -> caller.stateOf(member) == NodeState.LEFT);
            never(ofSeconds(10), () -> watch.isOpen("n2") || watch.isGone("n2"));
        }

        @Test
        void closeWhenThisNodeShutsDown() {
            open();
            caller.run(() -> caller.node.shutdown(() -> {}));
            watch.keep("n2");
            never(ofSeconds(1), () -> watch.isOpen("n2") || watch.isGone("n2"));
            assertThat(caller.node.inspect().pendingAnswers()).isZero();
        }

        @Test
        void areLimitedInNumber() {
            for (int i = 0; i < Watches.MAX_CALLED; i++) {
                watch.keep("other-" + i);
            }
            watch.keep("n2");
            never(ofMinutes(6), () -> watch.isOpen("n2"));
            open();
        }

        @Test
        void areReopenedOnceASecondAtMostAfterABurst() {
            Quiet quiet = new Quiet((connection, bytes) -> {
                connection.send(FRAMING.sealResponse(new Ack(sequenceOf(bytes), HeldStreams.HELD)));
                connection.close();
            });
            cluster.advance(ofSeconds(60));
            assertThat(quiet.requests).isBetween(60, 65);
        }

        @Test
        void areTriedLessAndLessOftenIfTheyAreDeclined() {
            Quiet quiet = new Quiet((connection, bytes) -> {
                connection.send(FRAMING.sealResponse(new Ack(sequenceOf(bytes), Bytes.EMPTY)));
                connection.close();
            });
            never(ofMinutes(4), () -> quiet.watch.isOpen("peer") || quiet.watch.isGone("peer"));
            assertThat(quiet.requests).isEqualTo(9);
        }

        @Test
        void areNotConfirmedByAProxyThatAcceptsEverything() {
            Quiet quiet = new Quiet((connection, bytes) -> {});
            never(ofMinutes(1), () -> quiet.watch.isOpen("peer") || quiet.watch.isGone("peer"));
            assertThat(quiet.node.transport.openConnections()).isLessThanOrEqualTo(1);
        }

        @Test
        void areNotConfirmedByTheAckOfAnotherPing() {
            Quiet quiet = new Quiet((connection, bytes) ->
                    connection.send(FRAMING.sealResponse(new Ack(sequenceOf(bytes) ^ 1, HeldStreams.HELD))));
            never(ofSeconds(5), () -> quiet.watch.isOpen("peer"));
        }

        @Test
        void endIfTheAnswerIsUnreadable() {
            Quiet quiet = new Quiet((connection, bytes) -> connection.send(ByteBuffer.wrap(new byte[] {99})));
            never(ofMillis(500), () -> quiet.watch.isOpen("peer") || quiet.watch.isGone("peer"));
            assertThat(quiet.node.metrics.rejected).containsExactly(WireException.Reason.UNKNOWN_TYPE);
            assertThat(quiet.node.transport.openConnections()).isZero();
        }

        @Test
        void endIfTheMemberSendsMoreThanItsAck() {
            Quiet quiet = new Quiet((connection, bytes) -> {
                connection.send(FRAMING.sealResponse(new Ack(sequenceOf(bytes), HeldStreams.HELD)));
                connection.send(ByteBuffer.allocate(1));
            });
            within(ofMillis(50), () -> quiet.node.metrics.rejected.contains(WireException.Reason.REFUSED));
            assertThat(quiet.watch.isOpen("peer")).isFalse();
        }

        @Test
        void costFurtherCallsNoMemory() {
            open();
            watch.keep("unknown");
            assertThat(Allocation.of(() -> {
                        for (int i = 0; i < 10_000; i++) {
                            watch.keep("n2");
                            watch.keep("unknown");
                            watch.isGone("n2");
                            watch.isOpen("n2");
                        }
                    }))
                    .isLessThan(1_000);
        }
    }

    @Nested
    class Holding {

        @Test
        void takesNoRoomFromOtherStreamsAndHasALimitOfItsOwn() {
            member.transport.inboundStreams(2, 1);
            VirtualTransport nat = cluster.net.bind("10.9.0.1", 1);
            List<Client> clients = new ArrayList<>();
            for (int i = 0; i <= HeldStreams.MAX_STREAMS; i++) {
                clients.add(new Client(nat, holdPing("n2")));
                cluster.advance(ofMillis(10));
            }
            Client last = clients.remove(HeldStreams.MAX_STREAMS);
            assertThat(clients).allMatch(Client::isHeld);
            assertThat(last.answer).isEqualTo(new Ack(1, Bytes.EMPTY));
            assertThat(last.closed).isTrue();
            assertThat(member.metrics.rejected).isEmpty();

            clients.get(0).connection.close();
            cluster.advance(ofMillis(10));
            open();
        }

        @Test
        void endsIfTheCallerFallsSilent() {
            Client client = new Client(holdPing("n2"));
            cluster.advance(ofMinutes(1));
            assertThat(client.isHeld()).isTrue();
            client.connection.send(ByteBuffer.allocate(1));
            never(ofMinutes(2), () -> client.closed);
            within(ofMinutes(2), () -> client.closed);
            assertThat(member.metrics.rejected).isEmpty();
        }

        @Test
        void endsIfTheCallerSendsTooMuch() {
            Client client = new Client(holdPing("n2"));
            within(ofMillis(10), client::isHeld);
            client.connection.send(ByteBuffer.allocate(HeldStreams.MAX_BYTES_PER_PERIOD + 1));
            within(ofMillis(10), () -> client.closed);
            assertThat(member.metrics.rejected).containsExactly(WireException.Reason.REFUSED);
        }

        @Test
        void needsTheNameOfTheMember() {
            Client wrong = new Client(cluster.net.bind("10.9.0.1", 1), holdPing("n3"));
            Client missing = new Client(cluster.net.bind("10.9.0.2", 1), holdPing(""));
            within(ofMillis(10), () -> wrong.closed && missing.closed);
            assertThat(wrong.answer).isNull();
            assertThat(missing.answer).isEqualTo(new Ack(1, Bytes.EMPTY));
        }
    }

    private static TestCluster watchedCluster() {
        TestCluster cluster = new TestCluster(7);
        cluster.watched = true;
        return cluster;
    }

    private void open() {
        watch.keep("n2");
        within(ofMillis(20), () -> watch.isOpen("n2"));
    }

    /** The operating system resets the connections and frees the port. */
    private void endProcess() {
        member.run(() -> member.node.shutdown(() -> {}));
        cluster.running.remove(member);
    }

    /** Resets the connection at the next heartbeat, and returns just before the caller hears of it. */
    private void cut() {
        boolean[] heartbeat = {false};
        cluster.net.onStream(sent -> heartbeat[0] |= sent.from().equals(here) && sent.bytes().length == 1);
        Subscription proxy = cluster.net.add(new LinkRule() {
            @Override
            public boolean resetsStream(InetSocketAddress from, InetSocketAddress to) {
                return heartbeat[0];
            }
        });
        within(ofSeconds(31), () -> heartbeat[0]);
        proxy.close();
    }

    private void rejectStreams() {
        cluster.net.add(new LinkRule() {
            @Override
            public boolean refusesStream(InetSocketAddress from, InetSocketAddress to) {
                return to.equals(there);
            }
        });
    }

    private void within(Duration limit, BooleanSupplier condition) {
        assertThat(cluster.time.advanceUntil(condition, limit))
                .as("within " + limit)
                .isTrue();
    }

    private void never(Duration duration, BooleanSupplier condition) {
        assertThat(cluster.time.advanceUntil(condition, duration))
                .as("during " + duration)
                .isFalse();
    }

    /** Accepts every stream at an address, and ignores packets. */
    private Transport listen(String host, BiConsumer<Connection, ByteBuffer> onBytes) {
        Transport transport = cluster.net.bind(host, 7946);
        transport.start(new Transport.Handler() {
            @Override
            public void packetReceived(InetSocketAddress source, ByteBuffer packet) {}

            @Override
            public ConnectionHandler connectionAccepted(Connection accepted) {
                return new ConnectionHandler() {
                    @Override
                    public void opened(Connection connection) {}

                    @Override
                    public void received(Connection connection, ByteBuffer bytes) {
                        onBytes.accept(connection, bytes);
                    }

                    @Override
                    public void closed(@Nullable Throwable cause) {}
                };
            }
        });
        return transport;
    }

    private static Ping holdPing(String name) {
        return new Ping(1, name, null, "client", true);
    }

    private static long sequenceOf(ByteBuffer request) {
        try {
            return ((Ping) FRAMING.requestReader().read(request)).sequence();
        } catch (WireException e) {
            throw new AssertionError(e);
        }
    }

    /** A node that neither probes nor exchanges state, and calls a scripted member named {@code peer}. */
    private final class Quiet {

        final TestNode node = cluster.prepare(
                        MemberlistConfig.lan("quiet")
                                .probeInterval(Duration.ZERO)
                                .pushPullInterval(Duration.ZERO),
                        "10.8.0.1")
                .start();
        final ProcessWatch watch = node.node.layer().watchProcesses();
        int requests;

        Quiet(BiConsumer<Connection, ByteBuffer> onRequest) {
            this(Say.VERSIONS.with(Capability.HELD_STREAMS), onRequest);
        }

        Quiet(Versions announced, BiConsumer<Connection, ByteBuffer> onRequest) {
            listen("10.8.0.2", (connection, bytes) -> {
                requests++;
                onRequest.accept(connection, bytes);
            });
            Address address = Address.of(VirtualNetwork.address("10.8.0.2", 7946));
            node.run(() -> node.node.introduce(List.of(new Alive(1, "peer", address, Bytes.EMPTY, announced))));
            watch.keep("peer");
        }
    }

    /** Sends one request to the member. */
    private final class Client implements ConnectionHandler {

        private final Ping request;
        Connection connection;
        Message answer;
        boolean closed;

        Client(Ping request) {
            this(cluster.net.bind("10.9.0.1", 1), request);
        }

        Client(VirtualTransport from, Ping request) {
            this.request = request;
            from.connect(there, ofSeconds(1).toNanos(), this);
        }

        boolean isHeld() {
            return !closed && new Ack(1, HeldStreams.HELD).equals(answer);
        }

        @Override
        public void opened(Connection opened) {
            connection = opened;
            opened.send(FRAMING.sealRequest(request));
        }

        @Override
        public void received(Connection from, ByteBuffer bytes) {
            try {
                answer = FRAMING.responseReader().read(bytes);
            } catch (WireException e) {
                throw new AssertionError(e);
            }
        }

        @Override
        public void closed(@Nullable Throwable cause) {
            closed = true;
        }
    }
}
