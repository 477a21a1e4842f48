package io.gossip.transport.netty;

import static io.gossip.transport.netty.TestNode.random;
import static io.gossip.transport.netty.TestNode.text;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.gossip.interop.Loopback;
import io.gossip.runtime.netty.NettyEventLoops;
import io.gossip.testing.Authority;
import io.gossip.testing.UdpRelay;
import io.gossip.transport.Connection;
import io.gossip.transport.netty.QuicConfig.Certificates;
import io.gossip.transport.netty.TestNode.Stream;
import io.netty.buffer.Unpooled;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import javax.management.JMException;
import javax.management.ObjectName;
import javax.net.ssl.SSLException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** QUIC between two transports, with a relay between them that watches, drops and damages packets. */
@Tag("slow")
class QuicTransportIT {

    private static final Authority AUTHORITY = new Authority("cluster");
    private static final Authority OTHER = new Authority("other");
    private static final Certificates MEMBER = AUTHORITY.issue("member").certificates();

    /** With the default limits, a busy machine may not finish a large stream. */
    private static final NettyTransportConfig PATIENT =
            NettyTransportConfig.defaults().withDeadlines(Duration.ofMinutes(2), Duration.ofMinutes(2));

    /** Starts like a user message. */
    private static final String MESSAGE = "\ba packet that is easy to recognise";

    private final NettyEventLoops loops = new NettyEventLoops("quic", 1);
    private final List<TestNode> nodes = new ArrayList<>();
    private final AtomicReference<Certificates> ofClient = new AtomicReference<>(MEMBER);
    private final AtomicReference<Certificates> ofServer = new AtomicReference<>(MEMBER);
    private final TestNode client = start(0, ofClient::get, PATIENT);
    private TestNode server = start(Loopback.freePort(), ofServer::get, PATIENT);
    private final UdpRelay relay;

    QuicTransportIT() throws IOException {
        relay = new UdpRelay(0, server.address());
    }

    @AfterEach
    void closeAll() throws InterruptedException {
        for (TestNode node : nodes) {
            assertThat(node.close().await(TestNode.TIMEOUT_SECONDS, TimeUnit.SECONDS))
                    .isTrue();
            assertThat(node.loop.failure()).isEmpty();
        }
        relay.close();
        loops.close();
    }

    @Test
    void firstPacketDoesNotWaitAndLaterOnesUseOneConnectionInBothDirections() throws Exception {
        client.send(relay.address(), text(MESSAGE));
        assertThat(server.nextPacket().bytes()).isEqualTo(text(MESSAGE));
        assertThat(relay.seen().peek()).isEqualTo(text(MESSAGE));
        await().until(() -> client.connections == 1 && server.connections == 1);

        relay.filter(packet -> (packet[0] & 0xC0) == 0x40 ? List.of(packet) : List.of()); // only open connections
        client.send(relay.address(), text(MESSAGE));
        server.send(relay.address(), text(MESSAGE));
        assertThat(server.nextPacket().bytes()).isEqualTo(text(MESSAGE));
        assertThat(client.nextPacket().source()).isEqualTo(relay.address());
    }

    @Test
    void peerThatDoesNotAnnounceQuicGetsNone() throws Exception {
        client.peersReadQuic = false;
        for (int i = 0; i < 3; i++) {
            client.send(relay.address(), text(MESSAGE));
            server.nextPacket();
        }
        assertThat(relay.seen()).hasSize(3).allMatch(packet -> Arrays.equals(packet, text(MESSAGE)));
    }

    @Test
    void pathThatCarriesTheHandshakeCarriesPacketsAndStreams() throws Exception {
        relay.filter(packet -> packet.length <= 1_200 ? List.of(packet) : List.of());
        transfer(1);
        int room = CompletableFuture.supplyAsync(
                        () -> client.transport.maxPacketBytes(relay.address()), client.loop::execute)
                .join();
        assertThat(room).isBetween(1_150, 1_180);
        for (int size : new int[] {room, room + 1}) {
            client.send(relay.address(), new byte[size]);
            await().until(() -> server.packets.stream().anyMatch(packet -> packet.bytes().length == size));
        }
        transfer(100_000);
        assertThat(relay.seen()).allMatch(packet -> packet.length <= 1_200);
    }

    @Test
    void peerThatShutsDownClosesItsConnections() throws Exception {
        transfer(1);
        assertThat(client.connections).isOne();
        server.close();
        await().until(() -> client.connections == 0);
    }

    @Test
    void largestMessageArrivesComplete() throws Exception {
        transfer(server.address(), 20 * 1024 * 1024);
    }

    /** The nodes' thread keeps pausing, so the receiver finds many packets whenever it reads, however the relay is scheduled. */
    @Test
    void packetsThatArriveTogetherShareAnAcknowledgement() throws Exception {
        server.loop.execute(this::keepPausing);
        transfer(2_000_000);
        assertThat(relay.seen().stream().filter(packet -> packet.length < 100).count())
                .isLessThan(relay.seen().size() / 4);
    }

    @Test
    void packetsThatArriveTogetherWithTheEndOfTheConnectionAreDelivered() throws Exception {
        transfer(server.address(), 1);
        client.loop.execute(() -> {
            for (int i = 0; i < 40; i++) {
                client.send(server.address(), new byte[] {8, (byte) i});
            }
            client.close();
        });
        await().until(() -> server.packets.stream()
                        .map(packet -> packet.bytes()[1])
                        .distinct()
                        .count()
                == 40);
    }

    @Test
    void streamsSurvivePacketLoss() throws Exception {
        transfer(1);
        SplittableRandom random = new SplittableRandom(1);
        relay.filter(packet -> packet[0] > 0 && random.nextInt(20) == 0 ? List.of() : List.of(packet));
        for (int i = 0; i < 10; i++) {
            transfer(50_000);
        }
    }

    /** The sender pauses, as for a garbage collection, around the acknowledgement that shows the loss. */
    @Test
    void lostPacketIsSentAgainIfItsTimerExpiresDuringAPause() throws Exception {
        transfer(1);
        client.onPacket = () -> LockSupport.parkNanos(Duration.ofMillis(15).toNanos());
        byte[] pause = text(MESSAGE);
        for (int i = 0; i < 5; i++) {
            AtomicInteger full = new AtomicInteger();
            AtomicBoolean paused = new AtomicBoolean();
            relay.filter(packet -> {
                if (packet.length > 1_000 && packet[0] > 0 && full.incrementAndGet() == 2) {
                    return List.of(); // not the first, whose acknowledgement the server would ask for again
                }
                boolean pauses = full.get() >= 2 && isForClient(packet) && !paused.getAndSet(true);
                return pauses ? List.of(pause, packet, pause, pause, pause) : List.of(packet);
            });
            transfer(2_700);
        }
    }

    /** The client's packets are held back until it acknowledges the server's bytes, and the next answers are lost. */
    @Test
    void lostEndOfAStreamIsSentAgainAlthoughAllItsBytesAreAcknowledged() throws Exception {
        CompletableFuture<Connection> accepted = accept(new Stream());
        Stream stream = connect().awaitOpened();
        List<byte[]> held = new ArrayList<>();
        AtomicBoolean answered = new AtomicBoolean();
        AtomicBoolean released = new AtomicBoolean();
        AtomicInteger toLose = new AtomicInteger(2);
        relay.filter(packet -> {
            if (released.get()) {
                return isForClient(packet) && toLose.getAndDecrement() > 0 ? List.of() : List.of(packet);
            } else if (isForClient(packet)) {
                answered.compareAndSet(false, packet.length > 1_000);
                return List.of(packet);
            }
            held.add(packet);
            released.set(answered.get());
            return released.get() ? held : List.of();
        });
        client.loop.execute(() -> {
            stream.connection.close();
            accepted.join().send(ByteBuffer.allocate(1_000));
        });
        assertThat(stream.awaitClosed().cause).isNull();
    }

    @Test
    void endOfAStreamTravelsWithItsLastBytes() throws Exception {
        CompletableFuture<Connection> accepted = accept(new Stream());
        Stream stream = connect().awaitOpened();
        AtomicBoolean answered = new AtomicBoolean();
        relay.filter(packet -> isForClient(packet) && (packet.length < 1_000 || answered.getAndSet(true))
                ? List.of()
                : List.of(packet));
        server.loop.execute(() -> {
            accepted.join().send(ByteBuffer.allocate(1_000));
            accepted.join().close();
        });
        assertThat(stream.awaitClosed().cause).isNull();
        assertThat(stream.bytes).isEqualTo(1_000);
    }

    /** The client closes when it has the answer, and reads the server's end in the same batch of packets. */
    @Test
    void streamEndsIfBothEndsCloseItAtOnce() throws Exception {
        Stream atServer = new Stream();
        CompletableFuture<Connection> accepted = accept(atServer);
        Stream atClient = client.connectOverQuic(server.address(), new Stream() {
            @Override
            public void received(Connection stream, ByteBuffer content) {
                stream.close();
            }
        });
        atClient.awaitOpened();
        server.loop.execute(() -> {
            accepted.join().send(ByteBuffer.allocate(10));
            server.loop.execute(accepted.join()::close); // in a packet of its own, as older nodes send it
        });
        assertThat(atClient.awaitClosed().cause).isNull();
        assertThat(atServer.awaitClosed().cause).isNull();
        assertThat(atServer.bytes).isZero();
    }

    @Test
    void finishedStreamsDoNotCountAgainstTheLimit() throws Exception {
        for (int i = 0; i < 600; i++) {
            transfer(10);
        }
        assertThat(server.refused).isEmpty();
        assertThat(instances("QuicStream")).isLessThan(10);
    }

    @Test
    void streamsAboveTheLimitAreRefused() throws Exception {
        TestNode small = start(0, () -> MEMBER, PATIENT.withInboundConnections(1, 5));
        client.connectOverQuic(small.address(), new Stream()).awaitOpened();
        Stream second = client.connectOverQuic(small.address(), new Stream());
        await().until(() -> !small.refused.isEmpty());
        assertThat(second.connection).isNull();
    }

    @Test
    void abortedStreamDoesNotLookComplete() throws Exception {
        Stream accepted = new Stream();
        server.acceptor = connection -> accepted;
        Stream stream = connect().awaitOpened();
        client.loop.execute(stream.connection::abort);
        assertThat(accepted.awaitClosed().cause).isNotNull();
        transfer(1);
    }

    @Test
    void packetAndStreamReachAPeerThatWasKilledAndRestarted() throws Exception {
        transfer(1);
        killAndRestartServer();
        client.send(relay.address(), text(MESSAGE));
        assertThat(server.nextPacket().bytes()).isEqualTo(text(MESSAGE));

        transfer(1);
        killAndRestartServer();
        transfer(1);
    }

    @Test
    void bothEndsExplainAnExpiredCertificate() throws Exception {
        ofClient.set(AUTHORITY.issueExpired("old").certificates());
        assertRejected("rejects this node's certificate", "is not valid today");
        ofServer.set(ofClient.getAndSet(MEMBER));
        assertRejected("is not valid today", "rejects this node's certificate");
    }

    @Test
    void bothEndsExplainAnUnknownAuthority() throws Exception {
        ofClient.set(new Certificates(OTHER.issue("stranger").certificates().own(), MEMBER.trusted()));
        assertRejected("does not trust its authority", "an authority that this node");
        ofServer.set(ofClient.getAndSet(MEMBER));
        assertRejected("an authority that this node", "does not trust its authority");
    }

    @Test
    void openConnectionDoesNotOutlastTheTrustInAnAuthority() throws Exception {
        transfer(1);
        ofServer.set(
                new Certificates(MEMBER.own(), OTHER.issue("any").certificates().trusted()));
        assertRejected("does not trust its authority", "an authority that this node");
    }

    @Test
    @Tag("slow")
    void openConnectionDoesNotOutlastACertificateAndARenewedOneIsUsed() throws Exception {
        Instant end = Instant.now().plusSeconds(8);
        ofClient.set(AUTHORITY.issue("brief", Instant.EPOCH, end).certificates());
        transfer(1);
        await().atMost(Duration.ofSeconds(20)).until(() -> Instant.now().isAfter(end));
        assertRejected("rejects this node's certificate", "is not valid today");
        ofClient.set(MEMBER);
        transfer(1);
    }

    @Test
    void nodeWithoutQuicExplainsAHandshake() throws Exception {
        TestNode plain = new TestNode(loops.next()).start();
        nodes.add(plain);
        client.connectOverQuic(plain.address(), new Stream());
        assertThat(plain.insecure.poll(TestNode.TIMEOUT_SECONDS, TimeUnit.SECONDS))
                .contains("QUIC is off on this node");
        assertThat(plain.packets).isEmpty();
    }

    @Test
    @Tag("slow")
    void thousandFailedHandshakesLeaveNothingBehind() throws Exception {
        transfer(server.address(), 1);
        long connections = instances("QuicheQuicConnection");
        int threads = Thread.activeCount();
        assertThat(connections).isPositive();
        ofClient.set(AUTHORITY.issueExpired("old").certificates());
        for (int i = 0; i < 1_000; i++) {
            assertThat(connect().awaitClosed().cause).isInstanceOf(SSLException.class);
        }
        await().untilAsserted(
                        () -> assertThat(instances("QuicheQuicConnection")).isLessThanOrEqualTo(connections + 2));
        assertThat(Thread.activeCount()).isLessThanOrEqualTo(threads + 2); // Awaitility and Netty have one each
        ofClient.set(MEMBER);
        transfer(1);
    }

    @Test
    void survivesMutatedPackets() throws Exception {
        transfer(10_000);
        List<byte[]> samples = List.copyOf(relay.seen());
        SplittableRandom random = new SplittableRandom(9221);
        relay.filter(packet -> {
            List<byte[]> packets = new ArrayList<>(List.of(packet));
            // Only behind packets of open connections: mutants behind answers to mutants would never end.
            for (int i = 0; i < 10 && packet.length > 1_000 && packet[0] > 0; i++) {
                byte[] sample = samples.get(random.nextInt(samples.size()));
                byte[] mutant = Arrays.copyOf(sample, random.nextBoolean() ? sample.length : 1 + random.nextInt(1_500));
                mutant[random.nextInt(Math.min(mutant.length, random.nextBoolean() ? 30 : 1_500))] ^=
                        (byte) (1 + random.nextInt(255));
                packets.add(mutant);
            }
            return packets;
        });
        for (int i = 0; i < 50; i++) {
            transfer(client, server, relay.address(), 5_000);
            transfer(server, client, relay.address(), 5_000);
        }
    }

    private void keepPausing() {
        LockSupport.parkNanos(Duration.ofMillis(2).toNanos());
        server.loop.schedule(1, this::keepPausing);
    }

    private void assertRejected(String atClient, String atServer) throws InterruptedException {
        Stream stream = connect().awaitClosed();
        assertThat(stream.connection).isNull();
        assertThat(stream.cause).isInstanceOf(SSLException.class).hasMessageContaining(atClient);
        assertThat(server.insecure.poll(TestNode.TIMEOUT_SECONDS, TimeUnit.SECONDS))
                .contains(atServer);
    }

    /** The client learns nothing of it. */
    private void killAndRestartServer() throws InterruptedException {
        relay.filter(packet -> List.of());
        assertThat(server.close().await(TestNode.TIMEOUT_SECONDS, TimeUnit.SECONDS))
                .isTrue();
        server = start(server.address().getPort(), ofServer::get, PATIENT);
        server.peersReadQuic = false;
        relay.seen().clear();
        server.send(relay.address(), text(MESSAGE)); // arrives behind the last packets of the old process
        await().until(() -> relay.seen().stream().anyMatch(packet -> Arrays.equals(packet, text(MESSAGE))));
        relay.filter(List::of);
        client.packets.clear();
        server.send(client.address(), text(MESSAGE)); // and the client has read them
        client.nextPacket();
    }

    private CompletableFuture<Connection> accept(Stream handler) {
        CompletableFuture<Connection> accepted = new CompletableFuture<>();
        server.acceptor = connection -> {
            accepted.complete(connection);
            return handler;
        };
        return accepted;
    }

    private static boolean isForClient(byte[] packet) {
        return QuicPackets.isForClient(Unpooled.wrappedBuffer(packet));
    }

    private Stream connect() {
        return client.connectOverQuic(relay.address(), new Stream());
    }

    private void transfer(int size) throws InterruptedException {
        transfer(relay.address(), size);
    }

    private void transfer(InetSocketAddress to, int size) throws InterruptedException {
        transfer(client, server, to, size);
    }

    /** Sends bytes, closes the stream at once, and checks that both ends see a complete stream. */
    private static void transfer(TestNode sender, TestNode receiver, InetSocketAddress to, int size)
            throws InterruptedException {
        byte[] message = random(size);
        AtomicReference<Stream> received = new AtomicReference<>();
        receiver.acceptor = connection -> new Stream() {
            @Override
            public void received(Connection stream, ByteBuffer content) {
                received.set(this);
                super.received(stream, content);
            }
        };
        Stream sent = sender.connectOverQuic(to, new Stream() {
            @Override
            public void opened(Connection stream) {
                stream.send(ByteBuffer.wrap(message));
                stream.close();
            }
        });
        assertThat(sent.awaitClosed().cause).isNull();
        assertThat(sent.bytes).isZero();
        assertThat(received.get().awaitClosed().cause).isNull();
        assertThat(received.get().bytes).isEqualTo(size);
        assertThat(received.get().hash).isEqualTo(Arrays.hashCode(message));
    }

    private TestNode start(int port, Supplier<Certificates> certificates, NettyTransportConfig limits) {
        TestNode node = new TestNode(loops.next(), limits, port, new QuicConfig(certificates)).start();
        nodes.add(node);
        return node;
    }

    /** Counts the objects of a class that survive a garbage collection. */
    private static long instances(String simpleName) throws JMException {
        String histogram = (String) ManagementFactory.getPlatformMBeanServer()
                .invoke(
                        new ObjectName("com.sun.management:type=DiagnosticCommand"),
                        "gcClassHistogram",
                        new Object[] {new String[0]},
                        new String[] {String[].class.getName()});
        return histogram
                .lines()
                .filter(line -> line.endsWith("." + simpleName))
                .mapToLong(line -> Long.parseLong(line.strip().split(" +", -1)[1]))
                .sum();
    }
}
