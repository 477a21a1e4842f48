package io.gossip;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.gossip.internal.ProcessWatch;
import io.gossip.interop.ChildNode;
import io.gossip.interop.Loopback;
import io.gossip.memberlist.MemberlistMetrics;
import io.gossip.serf.MemberStatus;
import io.gossip.testing.Authority;
import io.gossip.testing.TcpProxy;
import io.gossip.testing.UdpRelay;
import io.gossip.wire.Bytes;
import io.gossip.wire.FramingConfig;
import io.gossip.wire.Message;
import io.gossip.wire.MsgpackCodec;
import io.gossip.wire.StreamFraming;
import io.gossip.wire.StreamReader;
import io.gossip.wire.WireException;
import io.gossip.wire.WireLimits;
import java.io.IOException;
import java.net.Socket;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Callers and their members on real sockets. Callers do not probe, so that only the watch can notice anything. */
@Tag("slow")
class ProcessWatchIT {

    private static final Duration SOON = Duration.ofSeconds(60);
    private static final String KEY = "MDEyMzQ1Njc4OWFiY2RlZg==";
    private static final Authority AUTHORITY = new Authority("cluster");
    private static final Message HELD = new Message.Ack(1, Bytes.of(new byte[] {1}));

    enum Security {
        PLAIN,
        KEY,
        TLS,
        QUIC
    }

    private final List<AutoCloseable> open = new ArrayList<>();

    @TempDir
    private Path directory;

    @AfterEach
    void closeAll() throws Exception {
        for (AutoCloseable closeable : open) {
            closeable.close();
        }
    }

    @Test
    void killedProcessIsGoneButStaysAMember() {
        GossipNode caller = start(node("caller", Security.PLAIN));
        ChildNode child =
                ChildNode.start(directory, "member", caller.advertisedAddress().toString());
        open.add(child);
        ProcessWatch watch = watch(caller);

        child.close();

        await().atMost(SOON).until(() -> watch.isGone("member"));
        assertThat(watch.isOpen("member")).isFalse();
        assertThat(caller.serf().member("member").orElseThrow().status()).isEqualTo(MemberStatus.ALIVE);
    }

    @ParameterizedTest
    @EnumSource
    void memberIsGoneFromItsEndUntilItsRestart(Security security) {
        int port = Loopback.freePort();
        GossipNode caller = start(node("caller", security));
        GossipBuilder settings = node("member", security)
                .bind("127.0.0.1", port)
                .seeds(caller.advertisedAddress().toString());
        GossipNode member = start(settings);
        ProcessWatch watch = watch(caller);
        assertThat(member.serf().rejectedInputs()).isZero();

        member.shutdown();
        await().atMost(SOON).until(() -> watch.isGone("member"));

        start(settings);
        await().atMost(SOON).until(() -> watch.isOpen("member"));
        assertThat(watch.isGone("member")).isFalse();
    }

    @ParameterizedTest
    @EnumSource(names = {"PLAIN", "TLS"})
    void proxyThatCutsConnectionsMakesOnlyADeadMemberGone(Security security) throws IOException {
        int port = Loopback.freePort();
        GossipNode member = start(node("member", security).advertise("127.0.0.1", port));
        TcpProxy proxy = new TcpProxy(port, member.localAddress());
        open.add(proxy);
        UdpRelay relay = new UdpRelay(port, member.localAddress());
        open.add(relay);
        relay.filter(packet -> List.of()); // no ack hides a wrong verdict
        AtomicInteger answers = new AtomicInteger();
        GossipNode caller =
                start(node("caller", security).seeds("127.0.0.1:" + port).metrics(new MemberlistMetrics() {
                    @Override
                    public void streamReceived(int bytes) {
                        answers.incrementAndGet();
                    }
                }));
        ProcessWatch watch = watch(caller);

        for (int i = 0; i < 3; i++) {
            int before = answers.get();
            proxy.cut();
            await().atMost(SOON)
                    .pollInterval(Duration.ofMillis(1))
                    .failFast(() -> watch.isGone("member"))
                    .until(() -> answers.get() > before && watch.isOpen("member"));
        }

        member.shutdown();
        await().atMost(SOON).until(() -> watch.isGone("member"));
    }

    @Test
    void watchOutlastsADisconnection() {
        GossipNode member = start(node("member", Security.PLAIN));
        GossipNode caller = start(
                node("caller", Security.PLAIN).seeds(member.advertisedAddress().toString()));
        ProcessWatch watch = watch(caller);

        caller.disconnect();
        watch.keep("member");
        assertThat(watch.isOpen("member") || watch.isGone("member")).isFalse();

        caller.connect();
        assertThat(watch(caller)).isSameAs(watch);
    }

    @Test
    void heldStreamsAreFreeOfTheLimitsAndTheDeadlineOfOtherStreams() throws Exception {
        GossipNode member = start(Gossip.builder()
                .name("member")
                .bind("127.0.0.1", 0)
                .memberlist(settings -> settings.maxInboundStreams(1)
                        .maxInboundStreamsPerSource(1)
                        .streamTimeout(Duration.ofSeconds(2))));
        List<Socket> held = new ArrayList<>();
        for (int i = 0; i < 3; i++) {
            Socket socket = connect(member);
            assertThat(askToHold(socket, "")).isEqualTo(HELD);
            held.add(socket);
        }
        held.get(0).setSoTimeout(4_500);
        assertThatThrownBy(() -> held.get(0).getInputStream().read()).isInstanceOf(SocketTimeoutException.class);
        assertThat(member.serf().rejectedInputs()).isZero();
    }

    @Test
    void streamWithoutTheRightLabelKeyOrCertificateIsNotHeld() throws Exception {
        GossipNode labelled = start(node("member", Security.PLAIN).label("ours"));
        assertThat(askToHold(connect(labelled), "ours")).isEqualTo(HELD);
        assertThat(askToHold(connect(labelled), "theirs")).isNull();
        assertThat(askToHold(connect(start(node("member", Security.KEY))), "")).isNull();
        assertThat(askToHold(connect(start(node("member", Security.TLS))), ""))
                .isInstanceOf(Message.ErrorResponse.class);
    }

    @Test
    void heldStreamThatIsFloodedIsCountedAndClosed() throws Exception {
        GossipNode member = start(node("member", Security.PLAIN));
        Socket socket = connect(member);
        assertThat(askToHold(socket, "")).isEqualTo(HELD);
        socket.getOutputStream().write(new byte[1_000]);
        assertThat(nextByte(socket)).isNegative();
        assertThat(member.serf().rejectedInputs()).isEqualTo(1);
    }

    private static ProcessWatch watch(GossipNode caller) {
        ProcessWatch watch = caller.serf().processWatch();
        await().atMost(SOON).until(() -> {
            watch.keep("member");
            return watch.isOpen("member");
        });
        return watch;
    }

    private Socket connect(GossipNode node) throws IOException {
        Socket socket = new Socket();
        open.add(socket);
        socket.connect(node.localAddress());
        socket.setSoTimeout((int) SOON.toMillis());
        return socket;
    }

    /** Returns the answer; null if there is none that can be read without a key. */
    private static @Nullable Message askToHold(Socket socket, String label) throws IOException {
        StreamFraming framing = new StreamFraming(
                FramingConfig.plain().withLabel(label), new MsgpackCodec(WireLimits.DEFAULTS), new SplittableRandom(1));
        ByteBuffer request = framing.sealRequest(new Message.Ping(1, "member", null, "caller", true));
        byte[] bytes = new byte[request.remaining()];
        request.get(bytes);
        socket.getOutputStream().write(bytes);
        StreamReader reader = framing.responseReader();
        try {
            for (int next = nextByte(socket); next >= 0; next = nextByte(socket)) {
                Message answer = reader.read(ByteBuffer.wrap(new byte[] {(byte) next}));
                if (answer != null) {
                    return answer;
                }
            }
            return null;
        } catch (WireException encrypted) {
            return null;
        }
    }

    private static int nextByte(Socket socket) throws IOException {
        try {
            return socket.getInputStream().read();
        } catch (SocketException reset) {
            return -1;
        }
    }

    private GossipNode start(GossipBuilder builder) {
        GossipNode node = builder.start();
        open.add(node::shutdown);
        return node;
    }

    private static GossipBuilder node(String name, Security security) {
        GossipBuilder builder = Gossip.builder()
                .name(name)
                .bind("127.0.0.1", 0)
                .joinLocalNodes(false)
                .memberlist(settings -> settings.probeInterval(Duration.ZERO).pushPullInterval(Duration.ZERO));
        return switch (security) {
            case PLAIN -> builder;
            case KEY -> builder.encryptionKey(KEY).label("ours");
            case TLS, QUIC ->
                builder.credentials(AUTHORITY.issue(name).credentials()).quic(security == Security.QUIC);
        };
    }
}
