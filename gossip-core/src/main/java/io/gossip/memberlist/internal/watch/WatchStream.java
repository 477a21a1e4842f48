package io.gossip.memberlist.internal.watch;

import io.gossip.internal.ConnectListener;
import io.gossip.memberlist.MemberlistMetrics;
import io.gossip.memberlist.internal.link.StreamClient;
import io.gossip.memberlist.internal.probe.Probe;
import io.gossip.runtime.EventLoop;
import io.gossip.runtime.Timer;
import io.gossip.transport.Connection;
import io.gossip.transport.ConnectionHandler;
import io.gossip.wire.Message;
import io.gossip.wire.Message.Ack;
import io.gossip.wire.Message.Ping;
import io.gossip.wire.StreamFraming;
import io.gossip.wire.StreamReader;
import io.gossip.wire.WireException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * One connection of a {@link Watch}: asks a member by its name to hold the stream (protocol reference, section 6.11).
 * It always uses TCP, because no operating system ends a QUIC connection for a dead process.
 */
final class WatchStream implements ConnectionHandler, ConnectListener {

    /** Hears nothing more after {@link #declined}, {@link #ended} or {@link WatchStream#close}. */
    interface Listener {

        /**
         * The member has confirmed that it holds the stream.
         *
         * @param connectNanos how long TCP took to connect
         */
        void held(long connectNanos);

        /** The member has answered, but does not hold the stream. */
        void declined();

        /**
         * The stream has ended, or could not be opened.
         *
         * @param refused whether the host refused the connection
         */
        void ended(boolean refused);
    }

    private final Watch.Tools tools;
    private final EventLoop loop;
    private final MemberlistMetrics metrics;
    private final Ping request;
    private final Listener listener;
    private final long timeoutNanos;
    private final Timer deadline;
    private @Nullable Connection connection;
    private @Nullable StreamReader reader;
    private long begunAt;
    private long connectNanos = -1;
    private boolean knock;
    private boolean held;
    private boolean closed;

    WatchStream(Watch.Tools tools, String member, Listener listener) {
        Probe.Tools node = tools.probing();
        this.tools = tools;
        this.loop = node.loop();
        this.metrics = node.metrics();
        this.request = new Ping(
                node.pendingAcks().newNumber(), member, null, node.config().name(), true);
        this.listener = listener;
        this.timeoutNanos = node.config().streams().timeout().toNanos();
        this.deadline = loop.schedule(timeoutNanos, this::fail);
    }

    void open(InetSocketAddress to) {
        begunAt = loop.nanoTime();
        tools.streams().connectOverTcp(to, tools.streams().usesTls(to), timeoutNanos, this);
        begunAt = loop.nanoTime(); // creating the socket is no part of the round trip
    }

    /** Only connects, without TLS and without a request, which costs the member next to nothing. */
    void knock(InetSocketAddress to) {
        knock = true;
        tools.streams().connectOverTcp(to, false, timeoutNanos, this);
    }

    boolean isKnock() {
        return knock;
    }

    boolean isConnected() {
        return connectNanos >= 0;
    }

    void heartbeat() {
        if (connection != null) {
            connection.send(ByteBuffer.allocate(1));
        }
    }

    void close() {
        closed = true;
        deadline.cancel();
        if (connection != null) {
            connection.close();
        }
    }

    @Override
    public void connected() {
        if (!isConnected()) {
            connectNanos = loop.nanoTime() - begunAt;
        }
    }

    @Override
    public void opened(Connection opened) {
        if (closed) {
            opened.close();
            return;
        }
        connected();
        connection = opened;
        if (knock) {
            return;
        }
        StreamFraming framing = tools.streams().framing(opened);
        reader = framing.responseReader();
        ByteBuffer bytes = framing.sealRequest(request);
        metrics.streamSent(bytes.remaining());
        opened.send(bytes);
    }

    @Override
    public void received(Connection from, ByteBuffer bytes) {
        if (closed || reader == null) {
            return;
        }
        if (held) {
            tools.badInput().refused(from.remoteAddress(), "held stream", "it continues after the ack");
            fail();
            return;
        }
        try {
            Message response = reader.read(bytes);
            if (response != null) {
                StreamClient.reportArrival(reader, metrics);
                responded(response);
            }
        } catch (WireException e) {
            tools.badInput().rejected(from.remoteAddress(), e);
            fail();
        }
    }

    @Override
    public void closed(@Nullable Throwable cause) {
        if (!closed) {
            close();
            listener.ended(cause instanceof ConnectException);
        }
    }

    private void responded(Message response) {
        if (!(response instanceof Ack ack) || ack.sequence() != request.sequence()) {
            fail();
        } else if (ack.payload().equals(HeldStreams.HELD)) {
            held = true;
            deadline.cancel();
            listener.held(connectNanos);
        } else {
            close();
            listener.declined();
        }
    }

    private void fail() {
        closed(null);
    }
}
