package io.gossip.memberlist.internal.link;

import io.gossip.internal.Access;
import io.gossip.internal.ConnectListener;
import io.gossip.memberlist.internal.report.BadInputReporter;
import io.gossip.memberlist.internal.table.MemberEntry;
import io.gossip.runtime.EventLoop;
import io.gossip.transport.Connection;
import io.gossip.transport.ConnectionHandler;
import io.gossip.transport.Transport;
import io.gossip.wire.FramingConfig;
import io.gossip.wire.Keyring;
import io.gossip.wire.Message;
import io.gossip.wire.MessageCodec;
import io.gossip.wire.StreamFraming;
import io.gossip.wire.WireException;
import io.gossip.wire.WireOutput;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/**
 * Decides which streams use TLS, and how their messages are protected otherwise (protocol reference, section 6.9).
 *
 * <p>A node without a certificate has no streams with TLS. A node with a certificate, but without a shared key, has no
 * others. While a cluster is being moved to certificates, nodes have both, or are told not to verify: then streams use
 * TLS if the member announces that it reads it.
 */
public final class SecureStreams {

    private final EventLoop loop;
    private final Transport transport;
    private final FramingConfig config;
    private final StreamFraming framing;
    private final StreamFraming framingInsideTls;
    private final Function<InetSocketAddress, @Nullable MemberEntry> members;
    private final @Nullable PacketKeys keys;
    private final BadInputReporter badInput;

    /**
     * Creates the streams of a node.
     *
     * @param members finds a member by its address
     * @param keys what to tell other nodes, and to learn from them; null for a node that sends no packets
     */
    public SecureStreams(
            EventLoop loop,
            Transport transport,
            FramingConfig config,
            MessageCodec codec,
            RandomGenerator nonces,
            Function<InetSocketAddress, @Nullable MemberEntry> members,
            @Nullable PacketKeys keys,
            BadInputReporter badInput) {
        this.loop = loop;
        this.transport = transport;
        this.config = config;
        this.framing = new StreamFraming(config, codec, nonces);
        this.framingInsideTls = new StreamFraming(config.withKeyring(new Keyring()), codec, nonces);
        this.members = members;
        this.keys = keys;
        this.badInput = badInput;
    }

    /** The layers around the messages of a stream. */
    public StreamFraming framing(Connection connection) {
        return connection.isSecure() ? framingInsideTls : framing;
    }

    /** Whether nothing else than the reason for it may be sent over an accepted stream, because it lacks TLS. */
    public boolean refuses(Connection accepted) {
        return config.verifyIncoming() && isCertificateRequired() && !accepted.isSecure();
    }

    /** Encodes an answer that nodes without a certificate and without a key can read. */
    public ByteBuffer sealRefusal(Message refusal) {
        return framingInsideTls.sealResponse(refusal);
    }

    /** Whether a stream to this address has to use TLS. */
    public boolean usesTls(InetSocketAddress to) {
        if (!transport.hasCertificate() || (config.verifyOutgoing() && isCertificateRequired())) {
            return transport.hasCertificate();
        }
        MemberEntry member = members.apply(to);
        return member != null && member.versions().readsTls();
    }

    /**
     * Whether only trying can show if a node uses TLS, after {@link #usesTls} has returned false: unknown nodes are first
     * addressed in the format that Go reads.
     */
    boolean mayNeedTls(InetSocketAddress to) {
        return transport.hasCertificate() && members.apply(to) == null;
    }

    /**
     * Opens a stream. QUIC is the first choice for members that announce it. It is the second choice for unknown
     * addresses in clusters that can have no Go nodes, so that seeds are found where only UDP is open.
     */
    void connect(InetSocketAddress to, boolean tls, long timeoutNanos, ConnectionHandler handler) {
        if (tls && transport.hasQuic()) {
            MemberEntry member = members.apply(to);
            if (member == null
                    ? config.verifyIncoming() && isCertificateRequired()
                    : member.versions().readsQuic()) {
                new StreamRace(
                                loop,
                                (nanos, attempt) -> transport.connectSecurely(to, nanos, attempt),
                                (nanos, attempt) -> transport.connectOverQuic(to, nanos, attempt),
                                timeoutNanos,
                                new Greeting(handler, to))
                        .start(member != null);
                return;
            }
        }
        connectOverTcp(to, tls, timeoutNanos, handler);
    }

    public void connectOverTcp(InetSocketAddress to, boolean tls, long timeoutNanos, ConnectionHandler handler) {
        if (tls) {
            transport.connectSecurely(to, timeoutNanos, new Greeting(handler, to));
        } else {
            transport.connect(to, timeoutNanos, handler);
        }
    }

    /** Returns the handler of an accepted stream: with TLS, it starts with the keys of both nodes. */
    public ConnectionHandler accepted(Connection connection, ConnectionHandler handler) {
        return connection.isSecure() ? new Greeting(handler, null) : handler;
    }

    /** The truststore behind a transport. Custom transports check certificates only in their handshakes. */
    public static Access.Trust trustOf(Transport transport) {
        return transport instanceof Access.Trust trust ? trust : authority -> true;
    }

    /** Without a shared key, only certificates show who belongs to the cluster. */
    private boolean isCertificateRequired() {
        return transport.hasCertificate() && config.keyring().keys().isEmpty();
    }

    /**
     * Exchanges packet keys before the first message, and ends the stream when the peer has no access. The handshake is not
     * sufficient for that: it checks no certificate if it resumes a session, and a stream may be held for days.
     */
    private final class Greeting implements ConnectionHandler, ConnectListener {

        private final ConnectionHandler next;
        private final @Nullable InetSocketAddress openedTo;
        private final WireOutput arrived = new WireOutput(0);
        private boolean complete;
        private @Nullable SSLException refusal;

        Greeting(ConnectionHandler next, @Nullable InetSocketAddress openedTo) {
            this.next = next;
            this.openedTo = openedTo;
        }

        @Override
        public void connected() {
            if (next instanceof ConnectListener listener) {
                listener.connected();
            }
        }

        @Override
        public void opened(Connection connection) {
            if (!admits(connection)) {
                return;
            }
            MemberEntry member = openedTo == null ? null : members.apply(openedTo);
            boolean detailed = member != null && KeyHolders.readsDetails(member);
            connection.send(
                    (keys == null ? KeyGreeting.EMPTY : keys.greeting(accessOf(connection), detailed)).encode());
            next.opened(connection);
        }

        @Override
        public void received(Connection connection, ByteBuffer bytes) {
            if (!admits(connection)) {
                return;
            }
            if (complete) {
                next.received(connection, bytes);
                return;
            }
            arrived.put(bytes);
            ByteBuffer start = arrived.view();
            try {
                KeyGreeting theirs = KeyGreeting.decode(start);
                if (theirs == null) {
                    return;
                }
                complete = true;
                if (keys != null) {
                    keys.learn(accessOf(connection), theirs);
                    if (openedTo == null) {
                        connection.send(
                                keys.answer(accessOf(connection), theirs).encode());
                    }
                }
            } catch (WireException e) {
                badInput.rejected(connection.remoteAddress(), e);
                connection.abort();
                return;
            }
            if (start.hasRemaining()) {
                next.received(connection, start);
            }
        }

        @Override
        public void closed(@Nullable Throwable cause) {
            next.closed(refusal == null ? cause : refusal);
        }

        private boolean admits(Connection connection) {
            if (!(connection instanceof Access.Source source) || !(transport instanceof Access.Trust trust)) {
                return true;
            }
            Access access = source.peerAccess();
            if (access != null && access.holds(loop.calendarTime(), trust)) {
                return true;
            }
            if (!complete) {
                String why = access == null || !trust.trusts(access.authority())
                        ? "the certificate of the other node comes from an authority that this node does not trust"
                        : "the certificate of the other node is not valid today: its chain expired at "
                                + access.until();
                refusal = new SSLException(why);
                if (openedTo == null) {
                    badInput.insecure(connection.remoteAddress(), why);
                }
            }
            connection.abort();
            return false;
        }

        private static @Nullable Access accessOf(Connection connection) {
            return connection instanceof Access.Source source ? source.peerAccess() : null;
        }
    }
}
