package io.gossip.memberlist.internal.link;

import io.gossip.memberlist.MemberlistConfig;
import io.gossip.memberlist.MemberlistMetrics;
import io.gossip.memberlist.internal.report.BadInputReporter;
import io.gossip.memberlist.internal.report.Warnings;
import io.gossip.runtime.EventLoop;
import io.gossip.runtime.LogLimiter;
import io.gossip.runtime.Printable;
import io.gossip.runtime.Timer;
import io.gossip.transport.Connection;
import io.gossip.transport.ConnectionHandler;
import io.gossip.transport.PeerWithoutTlsException;
import io.gossip.transport.Transport;
import io.gossip.wire.Message;
import io.gossip.wire.Message.Ack;
import io.gossip.wire.Message.ErrorResponse;
import io.gossip.wire.Message.Ping;
import io.gossip.wire.Message.PushPull;
import io.gossip.wire.StreamFraming;
import io.gossip.wire.StreamReader;
import io.gossip.wire.WireException;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/**
 * Sends one request over a stream of its own: connect, request, response, close (protocol reference, section 6.1). The
 * whole exchange has a single deadline, so that a peer cannot extend it by sending its answer slowly.
 */
public final class StreamClient {

    /** Receives the result of an exchange, exactly once. */
    public interface Listener {

        void responded(Message response);

        void failed(String why);

        /** Precedes {@link #failed} if the peer runs, but its key or certificate does not match. */
        default void mismatched() {}

        /** The host refused the connection. */
        default void refused(String why) {
            failed(why);
        }

        /** The peer accepted the request and closed the stream without an answer. */
        default void ignored() {
            failed("closed without an answer, as by a node that has another label or is overloaded");
        }
    }

    /** The result of a ping. */
    public enum Pinged {
        /** The node answered. */
        ANSWERED,
        /** The stream was accepted and closed without an answer, as by a node with another name. */
        IGNORED,
        /** The host refused the connection: no process listens there, or a firewall rejects it. */
        REFUSED,
        /** There was no ack in time, or no stream could be opened. */
        FAILED
    }

    private final EventLoop loop;
    private final SecureStreams streams;
    private final BadInputReporter badInput;
    private final MemberlistMetrics metrics;

    public StreamClient(EventLoop loop, SecureStreams streams, BadInputReporter badInput, MemberlistMetrics metrics) {
        this.loop = loop;
        this.streams = streams;
        this.badInput = badInput;
        this.metrics = metrics;
    }

    /** Opens streams for a program that has no node. */
    public static StreamClient withoutNode(
            MemberlistConfig config, EventLoop loop, Transport transport, RandomGenerator nonces) {
        BadInputReporter badInput =
                new BadInputReporter(new Warnings(loop), new LogLimiter(loop), MemberlistMetrics.NONE);
        SecureStreams secured = new SecureStreams(
                loop,
                transport,
                config.framing(),
                config.framing().codec().create(config.framing().limits()),
                nonces,
                address -> null,
                null,
                badInput);
        return new StreamClient(loop, secured, badInput, MemberlistMetrics.NONE);
    }

    /**
     * Sends a request and waits for the response.
     *
     * @param request creates the request once the stream is open, so that its content is up to date; may complete later
     */
    public void exchange(
            InetSocketAddress to, Consumer<Consumer<Message>> request, long timeoutNanos, Listener listener) {
        boolean tls = streams.usesTls(to);
        Exchange exchange = tls || !streams.mayNeedTls(to)
                ? new Exchange(request, timeoutNanos, listener)
                : new Exchange(request, timeoutNanos, listener) {
                    @Override
                    void failed(String why) {
                        streams.connect(to, true, timeoutNanos, new Exchange(request, timeoutNanos, new Listener() {
                            private boolean isRunning = hasMismatched();

                            @Override
                            public void mismatched() {
                                isRunning = true;
                            }

                            @Override
                            public void responded(Message response) {
                                listener.responded(response);
                            }

                            @Override
                            public void failed(String whyWithTls) {
                                // If neither attempt was answered, TLS is not the problem.
                                listener.failed(isRunning ? why + "; with TLS: " + whyWithTls : why);
                            }
                        }));
                    }
                };
        streams.connect(to, tls, timeoutNanos, exchange);
    }

    /** Pings over a stream (section 6.5). */
    public void ping(InetSocketAddress to, Ping ping, long timeoutNanos, Consumer<Pinged> done) {
        exchange(to, request -> request.accept(ping), timeoutNanos, awaitAck(ping, done));
    }

    /** Pings a member over TCP even if it reads QUIC: a probe needs another path than UDP, and one that is refused. */
    public void pingOverTcp(InetSocketAddress to, Ping ping, long timeoutNanos, Consumer<Pinged> done) {
        Exchange exchange = new Exchange(request -> request.accept(ping), timeoutNanos, awaitAck(ping, done));
        streams.connectOverTcp(to, streams.usesTls(to), timeoutNanos, exchange);
    }

    private static Listener awaitAck(Ping ping, Consumer<Pinged> done) {
        return new Listener() {
            @Override
            public void responded(Message response) {
                boolean answered = response instanceof Ack ack && ack.sequence() == ping.sequence();
                done.accept(answered ? Pinged.ANSWERED : Pinged.FAILED);
            }

            @Override
            public void failed(String why) {
                done.accept(Pinged.FAILED);
            }

            @Override
            public void refused(String why) {
                done.accept(Pinged.REFUSED);
            }

            @Override
            public void ignored() {
                done.accept(Pinged.IGNORED);
            }
        };
    }

    /** Sends a message that has no response. */
    public void send(InetSocketAddress to, Message message, long timeoutNanos, Consumer<@Nullable String> done) {
        streams.connect(to, streams.usesTls(to), timeoutNanos, new ConnectionHandler() {
            private @Nullable String tooLong;

            @Override
            public void opened(Connection connection) {
                StreamFraming framing = streams.framing(connection);
                ByteBuffer bytes = framing.sealRequest(message);
                if (bytes.remaining() > framing.maxBytes()) {
                    tooLong = "a message that takes " + bytes.remaining() + " bytes on a stream, but only "
                            + framing.maxBytes() + " are allowed";
                } else {
                    write(connection, bytes);
                }
                connection.close();
            }

            @Override
            public void received(Connection connection, ByteBuffer bytes) {}

            @Override
            public void closed(@Nullable Throwable cause) {
                done.accept(cause == null ? tooLong : describe(cause));
            }
        });
    }

    private void write(Connection connection, ByteBuffer bytes) {
        metrics.streamSent(bytes.remaining());
        connection.send(bytes);
    }

    /** The operating system's reason, without the address that the transport adds: callers log the node anyway. */
    static String describe(Throwable cause) {
        Throwable reason = cause.getCause() instanceof IOException original ? original : cause;
        String message = reason.getMessage();
        return message == null ? reason.getClass().getSimpleName() : message;
    }

    /** Counts the bytes of a complete message. */
    public static void reportArrival(StreamReader reader, MemberlistMetrics metrics) {
        metrics.streamReceived(reader.receivedBytes());
        if (reader.encryptedBytes() > 0) {
            metrics.encryptedFrameReceived(reader.encryptedBytes());
        }
    }

    static boolean isAboutCertificates(Throwable cause) {
        return cause instanceof SSLException || cause instanceof PeerWithoutTlsException;
    }

    private class Exchange implements ConnectionHandler {

        private final Consumer<Consumer<Message>> request;
        private final Listener listener;
        private final Timer deadline;
        private @Nullable Connection connection;
        private @Nullable StreamReader reader;
        private boolean decided;
        private boolean mismatched;

        Exchange(Consumer<Consumer<Message>> request, long timeoutNanos, Listener listener) {
            this.request = request;
            this.listener = listener;
            this.deadline = loop.schedule(timeoutNanos, () -> fail("no answer in time"));
        }

        @Override
        public void opened(Connection opened) {
            if (decided) {
                opened.abort();
                return;
            }
            connection = opened;
            StreamFraming framing = streams.framing(opened);
            reader = framing.responseReader();
            request.accept(message -> {
                if (!decided) {
                    write(opened, framing.sealRequest(message));
                    if (message instanceof PushPull state && state.wanted().isEmpty()) {
                        metrics.localStateSent(framing.messageLength());
                    }
                }
            });
        }

        @Override
        public void received(Connection from, ByteBuffer bytes) {
            StreamReader reader = this.reader;
            if (decided || reader == null) {
                return;
            }
            try {
                Message response = reader.read(bytes);
                if (response != null) {
                    reportArrival(reader, metrics);
                }
                if (response instanceof ErrorResponse error) {
                    mismatch("the other side reports: " + Printable.of(error.error()));
                } else if (response != null) {
                    decide();
                    from.close();
                    listener.responded(response);
                }
            } catch (WireException e) {
                badInput.rejected(from.remoteAddress(), e);
                if (e.reason() == WireException.Reason.ENCRYPTION) {
                    reportMismatch();
                }
                fail("unreadable answer: " + e.getMessage());
            }
        }

        @Override
        public void closed(@Nullable Throwable cause) {
            if (cause instanceof ConnectException && !decided) {
                decide();
                listener.refused(describe(cause));
            } else if (cause != null && isAboutCertificates(cause)) {
                mismatch(describe(cause));
            } else if (cause != null) {
                fail(describe(cause));
            } else if (!decided) {
                decide();
                listener.ignored();
            }
        }

        void failed(String why) {
            listener.failed(why);
        }

        private void mismatch(String why) {
            if (!decided) {
                reportMismatch();
            }
            fail(why);
        }

        private void reportMismatch() {
            mismatched = true;
            listener.mismatched();
        }

        boolean hasMismatched() {
            return mismatched;
        }

        private void fail(String why) {
            if (!decided) {
                decide();
                if (connection != null) {
                    connection.abort();
                }
                failed(why);
            }
        }

        private void decide() {
            decided = true;
            deadline.cancel();
        }
    }
}
