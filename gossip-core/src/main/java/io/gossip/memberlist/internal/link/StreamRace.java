package io.gossip.memberlist.internal.link;

import io.gossip.runtime.EventLoop;
import io.gossip.runtime.Timer;
import io.gossip.transport.Connection;
import io.gossip.transport.ConnectionHandler;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/**
 * Opens a secure stream over QUIC or TCP, whichever the network lets through (protocol reference, section 6.10). The
 * second protocol is tried when the first has failed or is slow, and the stream that opens first is used. A certificate
 * that is rejected over TCP ends the attempt. One that is rejected over QUIC does not, because TCP takes more kinds of keys.
 */
final class StreamRace {

    private static final long HEAD_START_NANOS = Duration.ofSeconds(1).toNanos();

    /** QUIC is never refused, so this is how long it takes to find that a seed is down. */
    private static final long QUIC_AFTER_FAILURE_NANOS = Duration.ofSeconds(2).toNanos();

    /** Opens a stream to the peer. */
    interface Protocol {
        void connect(long timeoutNanos, ConnectionHandler handler);
    }

    private final EventLoop loop;
    private final ConnectionHandler handler;
    private final long deadlineNanos;
    private final Attempt tcp;
    private final Attempt quic;
    private Timer headStart = () -> {};
    private @Nullable Attempt winner;

    /**
     * Prepares a race.
     *
     * @param timeoutNanos the time for the whole exchange. The race ends a little earlier, so that the caller learns
     *     the reasons before its own deadline
     */
    StreamRace(EventLoop loop, Protocol tcp, Protocol quic, long timeoutNanos, ConnectionHandler handler) {
        this.loop = loop;
        this.tcp = new Attempt(tcp);
        this.quic = new Attempt(quic);
        this.handler = handler;
        this.deadlineNanos = loop.nanoTime() + timeoutNanos - timeoutNanos / 10;
    }

    void start(boolean quicFirst) {
        Attempt first = quicFirst ? quic : tcp;
        headStart = loop.schedule(Math.min(HEAD_START_NANOS, leftNanos() / 3), first.other()::start);
        first.start();
    }

    private long leftNanos() {
        return Math.max(1, deadlineNanos - loop.nanoTime());
    }

    private final class Attempt implements ConnectionHandler {

        private final Protocol protocol;
        private boolean started;
        private @Nullable Throwable failure;

        Attempt(Protocol protocol) {
            this.protocol = protocol;
        }

        void start() {
            if (started) {
                return;
            }
            started = true;
            long limit = tcp.failure == null ? Long.MAX_VALUE : QUIC_AFTER_FAILURE_NANOS;
            protocol.connect(Math.min(limit, leftNanos()), this);
        }

        Attempt other() {
            return this == tcp ? quic : tcp;
        }

        @Override
        public void opened(Connection connection) {
            if (decides()) {
                handler.opened(connection);
            } else {
                connection.close();
            }
        }

        @Override
        public void received(Connection connection, ByteBuffer bytes) {
            if (winner == this) {
                handler.received(connection, bytes);
            }
        }

        @Override
        public void closed(@Nullable Throwable cause) {
            if (winner != null || cause == null || (this == tcp && StreamClient.isAboutCertificates(cause))) {
                if (decides()) {
                    handler.closed(cause);
                }
                return;
            }
            failure = cause;
            headStart.cancel();
            if (tcp.failure == null || quic.failure == null) {
                other().start();
                return;
            }
            String both = "over TCP: " + StreamClient.describe(tcp.failure) + "; over QUIC: "
                    + StreamClient.describe(quic.failure);
            handler.closed(
                    StreamClient.isAboutCertificates(quic.failure) ? new SSLException(both) : new IOException(both));
        }

        /** Makes this attempt the one whose result counts, unless the other one already is. */
        private boolean decides() {
            if (winner == null) {
                winner = this;
                headStart.cancel();
            }
            return winner == this;
        }
    }
}
