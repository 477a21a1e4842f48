package io.gossip.memberlist.internal.link;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.transport.Connection;
import io.gossip.transport.ConnectionHandler;
import io.gossip.virtual.VirtualEventLoop;
import io.gossip.virtual.VirtualTime;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class StreamRaceTest implements ConnectionHandler {

    private final VirtualTime time = new VirtualTime();
    private final VirtualEventLoop loop = time.eventLoop();
    private final Map<String, ConnectionHandler> attempts = new HashMap<>();
    private final List<String> events = new ArrayList<>();

    @Test
    void secondProtocolIsNotTriedIfTheFirstOpensInTime() {
        start(true);
        open("QUIC");
        time.advance(Duration.ofMinutes(1));
        end("QUIC", new IOException("reset"));
        assertThat(events).containsExactly("QUIC for 9 s", "opened", "closed: reset");
    }

    @Test
    void slowerStreamIsClosedAndNotReported() {
        start(false);
        time.advance(Duration.ofSeconds(2));
        open("QUIC");
        open("TCP");
        end("TCP", null);
        assertThat(events).containsExactly("TCP for 9 s", "QUIC for 8 s", "opened", "close TCP");
    }

    @Test
    void seedThatIsDownFailsSoonWithBothReasons() {
        start(false);
        end("TCP", new ConnectException("refused"));
        end("QUIC", new IOException("no answer"));
        time.advance(Duration.ofMinutes(1));
        assertThat(events)
                .containsExactly("TCP for 9 s", "QUIC for 2 s", "closed: over TCP: refused; over QUIC: no answer");
    }

    @Test
    void firstProtocolCanWinAfterTheSecondHasFailed() {
        start(true);
        time.advance(Duration.ofSeconds(2));
        end("TCP", new ConnectException("refused"));
        open("QUIC");
        assertThat(events).containsExactly("QUIC for 9 s", "TCP for 8 s", "opened");
    }

    @Test
    void rejectedCertificateEndsTheRace() {
        start(false);
        end("TCP", new SSLException("expired"));
        time.advance(Duration.ofMinutes(1));
        assertThat(events).containsExactly("TCP for 9 s", "closed: expired");
    }

    @Test
    void certificateThatQuicRejectsIsTriedOverTcp() {
        start(true);
        end("QUIC", new SSLException("unsupported key"));
        open("TCP");
        assertThat(events).containsExactly("QUIC for 9 s", "TCP for 9 s", "opened");
    }

    private void start(boolean quicFirst) {
        loop.run(() -> new StreamRace(
                        loop,
                        protocol("TCP"),
                        protocol("QUIC"),
                        Duration.ofSeconds(10).toNanos(),
                        this)
                .start(quicFirst));
    }

    private StreamRace.Protocol protocol(String name) {
        return (nanos, handler) -> {
            events.add(name + " for " + Duration.ofNanos(nanos).toSeconds() + " s");
            attempts.put(name, handler);
        };
    }

    private void open(String protocol) {
        loop.run(() -> attempts.get(protocol).opened(new Connection() {
            @Override
            public InetSocketAddress remoteAddress() {
                return new InetSocketAddress(0);
            }

            @Override
            public void send(ByteBuffer bytes) {}

            @Override
            public void close() {
                events.add("close " + protocol);
            }

            @Override
            public void abort() {}
        }));
    }

    private void end(String protocol, @Nullable Throwable cause) {
        loop.run(() -> attempts.get(protocol).closed(cause));
    }

    @Override
    public void opened(Connection connection) {
        events.add("opened");
    }

    @Override
    public void received(Connection connection, ByteBuffer bytes) {}

    @Override
    public void closed(@Nullable Throwable cause) {
        events.add("closed: " + (cause == null ? "normally" : cause.getMessage()));
    }
}
