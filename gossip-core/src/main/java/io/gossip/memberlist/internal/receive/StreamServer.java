package io.gossip.memberlist.internal.receive;

import io.gossip.memberlist.MemberlistMetrics;
import io.gossip.memberlist.StreamConfig;
import io.gossip.memberlist.internal.content.ContentServer;
import io.gossip.memberlist.internal.delegate.DelegateInvoker;
import io.gossip.memberlist.internal.join.AntiEntropy;
import io.gossip.memberlist.internal.link.SecureStreams;
import io.gossip.memberlist.internal.link.StreamClient;
import io.gossip.memberlist.internal.report.BadInputReporter;
import io.gossip.memberlist.internal.watch.HeldStreams;
import io.gossip.runtime.EventLoop;
import io.gossip.runtime.Printable;
import io.gossip.runtime.Timer;
import io.gossip.transport.Connection;
import io.gossip.transport.ConnectionHandler;
import io.gossip.wire.Bytes;
import io.gossip.wire.Message;
import io.gossip.wire.Message.Ack;
import io.gossip.wire.Message.ErrorResponse;
import io.gossip.wire.Message.Ping;
import io.gossip.wire.Message.PushPull;
import io.gossip.wire.Message.User;
import io.gossip.wire.StreamFraming;
import io.gossip.wire.StreamReader;
import io.gossip.wire.WireException;
import io.gossip.wire.WireException.Reason;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Answers requests over streams: one request, at most one response, close (protocol reference, section 6).
 *
 * <p>The request must be complete within the stream timeout, and the response must be sent within the same time after
 * that, even if the peer keeps sending or receiving slowly (section 6.8). The number of simultaneous push/pulls is
 * limited; further ones are closed without an answer (section 6.4). The only streams that stay open are
 * the {@link HeldStreams}.
 */
public final class StreamServer {

    private static final ConnectionHandler TURNED_AWAY = new ConnectionHandler() {
        @Override
        public void opened(Connection connection) {}

        @Override
        public void received(Connection connection, ByteBuffer bytes) {}

        @Override
        public void closed(@Nullable Throwable cause) {}
    };

    /** The first two bytes of a stream with TLS. */
    private static final short TLS_HANDSHAKE = 0x1603;

    private final Predicate<String> answersTo;
    private final StreamConfig config;
    private final EventLoop loop;
    private final SourceLimit sources;
    private final SecureStreams streams;
    private final AntiEntropy antiEntropy;
    private final ContentServer content;
    private final DelegateInvoker invoker;
    private final BadInputReporter badInput;
    private final MemberlistMetrics metrics;
    private final HeldStreams heldStreams;
    private int sessions;
    private int pushPulls;
    private long keptBytes;

    /**
     * Creates the server of one node.
     *
     * @param answersTo whether this node answers pings for a name
     */
    public StreamServer(
            StreamConfig config,
            Predicate<String> answersTo,
            EventLoop loop,
            SourceLimit sources,
            SecureStreams streams,
            AntiEntropy antiEntropy,
            ContentServer content,
            DelegateInvoker invoker,
            BadInputReporter badInput,
            MemberlistMetrics metrics) {
        this.answersTo = answersTo;
        this.config = config;
        this.loop = loop;
        this.sources = sources;
        this.streams = streams;
        this.antiEntropy = antiEntropy;
        this.content = content;
        this.invoker = invoker;
        this.badInput = badInput;
        this.metrics = metrics;
        this.heldStreams = new HeldStreams(loop, badInput);
    }

    public ConnectionHandler accept(Connection connection) {
        InetSocketAddress remote = connection.remoteAddress();
        if (!sources.allowsStream(remote.getAddress())) {
            badInput.overloaded(remote, "streams");
            connection.abort();
            return TURNED_AWAY;
        }
        metrics.streamAccepted();
        return streams.accepted(connection, new Session(connection));
    }

    /** Number of open streams, including those that have been answered, but not those that are held. */
    public int sessions() {
        return sessions;
    }

    /** How many of these are push/pulls. */
    public int pushPulls() {
        return pushPulls;
    }

    /** Number of buffered bytes of incomplete requests. */
    public long keptBytes() {
        return keptBytes;
    }

    private boolean hasRoomForPushPull() {
        return pushPulls < config.maxPushPulls();
    }

    private final class Session implements ConnectionHandler {

        private final Connection stream;
        private final StreamFraming framing;
        private final StreamReader reader;
        private Timer deadline;
        private @Nullable ConnectionHandler held;
        private boolean heard;
        private boolean answered;
        private boolean isPushPull;
        private boolean gone;

        Session(Connection stream) {
            this.stream = stream;
            this.framing = streams.framing(stream);
            this.reader = framing.requestReader();
            sessions++;
            this.deadline = loop.schedule(config.timeout().toNanos(), this::giveUp);
        }

        @Override
        public void opened(Connection connection) {}

        @Override
        public void received(Connection connection, ByteBuffer bytes) {
            if (held != null) {
                held.received(connection, bytes);
            }
            if (answered) {
                return;
            }
            boolean startsTls = !heard
                    && !connection.isSecure()
                    && bytes.remaining() >= Short.BYTES
                    && bytes.getShort(bytes.position()) == TLS_HANDSHAKE;
            heard = true;
            if (startsTls) {
                refuse(connection, "a TLS handshake, but this node has no certificate", "this node does not use TLS");
                return;
            }
            if (streams.refuses(connection)) {
                refuse(
                        connection,
                        "a stream without TLS: the sender needs a certificate",
                        "this node only accepts TLS: a certificate is required");
                return;
            }
            int before = reader.keptBytes();
            try {
                Message request = reader.read(bytes);
                keptBytes += reader.keptBytes() - before;
                if (!isPushPull && reader.isPushPull() && !startPushPull()) {
                    conclude();
                    connection.close();
                } else if (request != null) {
                    conclude();
                    StreamClient.reportArrival(reader, metrics);
                    answer(connection, request);
                }
            } catch (WireException e) {
                keptBytes += reader.keptBytes() - before;
                conclude();
                badInput.rejected(connection.remoteAddress(), e);
                if (reader.errorResponseDue()) {
                    respond(connection, new ErrorResponse(e.getMessage() == null ? "" : e.getMessage()));
                }
                connection.close();
            }
        }

        @Override
        public void closed(@Nullable Throwable cause) {
            if (held != null) {
                held.closed(cause);
                return;
            }
            deadline.cancel();
            gone = true;
            sessions--;
            keptBytes -= reader.keptBytes();
            if (isPushPull) {
                pushPulls--;
            }
            if (!answered && heard) {
                truncated("the stream ended before the request did");
            }
            answered = true;
        }

        /** The answer is readable without a key and without TLS, so that the other side can log the reason. */
        private void refuse(Connection connection, String why, String answer) {
            conclude();
            badInput.insecure(connection.remoteAddress(), why);
            connection.send(streams.sealRefusal(new ErrorResponse(answer)));
            connection.close();
        }

        private boolean startPushPull() {
            if (!hasRoomForPushPull()) {
                badInput.overloaded(stream.remoteAddress(), "push/pulls");
                return false;
            }
            isPushPull = true;
            pushPulls++;
            return true;
        }

        /** Stops reading; from now on, the timeout applies to the response. */
        private void conclude() {
            answered = true;
            deadline.cancel();
            deadline = loop.schedule(config.timeout().toNanos(), stream::abort);
        }

        private void giveUp() {
            answered = true;
            truncated("no complete request within " + config.timeout());
            stream.abort();
        }

        private void truncated(String why) {
            badInput.rejected(stream.remoteAddress(), new WireException(Reason.TRUNCATED, why));
        }

        private void answer(Connection connection, Message request) {
            if (request instanceof PushPull theirs) {
                if (theirs.wanted().isEmpty()) {
                    exchange(connection, theirs);
                } else {
                    respond(connection, content.answer(theirs), theirs.readable());
                    connection.close();
                }
                return;
            }
            if (request instanceof Ping ping) {
                if (ping.hold() && !ping.node().isEmpty() && answersTo.test(ping.node()) && hold()) {
                    respond(connection, new Ack(ping.sequence(), HeldStreams.HELD));
                    return;
                }
                if (answersTo.test(ping.node())) {
                    respond(connection, new Ack(ping.sequence(), Bytes.EMPTY));
                } else {
                    badInput.refused(
                            connection.remoteAddress(),
                            "ping",
                            "it is for '" + Printable.of(ping.node()) + "', which the sender expects at this address");
                }
            } else if (request instanceof User user) {
                if (!user.payload().isEmpty()) {
                    invoker.deliver(connection.remoteAddress(), user.payload());
                }
            } else {
                badInput.refused(connection.remoteAddress(), "stream", "it contains no request");
            }
            connection.close();
        }

        private boolean hold() {
            held = heldStreams.hold(stream);
            if (held == null) {
                return false;
            }
            deadline.cancel();
            sessions--;
            return true;
        }

        /** Answers with the state before the exchange, so that neither side gets back what it has just sent. */
        private void exchange(Connection connection, PushPull theirs) {
            antiEntropy.answerTo(theirs, ours -> {
                if (gone) {
                    return; // a peer that did not wait for the answer has merged nothing; neither does this node
                }
                respond(connection, ours, theirs.readable());
                metrics.localStateSent(framing.messageLength());
                connection.close();
                antiEntropy.merge(connection.remoteAddress(), theirs, theirs.join(), refusal -> {
                    if (refusal != null) {
                        badInput.refused(connection.remoteAddress(), "push/pull", refusal);
                    }
                });
            });
        }

        private void respond(Connection connection, Message response) {
            respond(connection, response, List.of());
        }

        private void respond(Connection connection, Message response, List<String> readable) {
            ByteBuffer bytes = framing.sealResponse(response, readable);
            metrics.streamSent(bytes.remaining());
            connection.send(bytes);
        }
    }
}
