package io.gossip.memberlist;

import io.gossip.virtual.DirectDispatcher;
import io.gossip.virtual.VirtualEventLoop;
import io.gossip.virtual.VirtualNetwork;
import io.gossip.virtual.VirtualTime;
import io.gossip.virtual.VirtualTransport;
import io.gossip.wire.Bytes;
import io.gossip.wire.Message;
import io.gossip.wire.MessageCodec;
import io.gossip.wire.MsgpackCodec;
import io.gossip.wire.NodeState;
import io.gossip.wire.PacketFraming;
import io.gossip.wire.StreamFraming;
import io.gossip.wire.WireException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.UnaryOperator;
import java.util.random.RandomGenerator;

/**
 * The parts of one node, wired as in {@link MemberlistNode}, but accessible to the test and not started.
 *
 * <p>The node is {@code "a"} at 10.0.0.1:7946 with incarnation 1, and its announcement has already been gossiped. The network has
 * no latency, and the other nodes on it are scripted {@link Peer}s.
 */
final class Rig {

    final VirtualTime time = new VirtualTime();
    final VirtualNetwork net = new VirtualNetwork(time, new SplittableRandom(42));
    final VirtualTransport socket = net.bind("10.0.0.1", 7946);
    final VirtualEventLoop virtualLoop = socket.eventLoop();
    final ObservedLoop loop = new ObservedLoop(virtualLoop);
    final ObservedTransport transport = new ObservedTransport(socket, loop);
    final RandomGenerator random = new SplittableRandom(7);
    final RecordedApplication application = new RecordedApplication(loop);
    final RecordedMetrics metrics = new RecordedMetrics();

    final MemberlistConfig config;
    final MessageCodec codec;
    final PacketFraming packets;
    final StreamFraming streams;
    final PortMask ports;
    final NodeParts parts;
    final MemberTable table;
    final LocalHealth health;
    final List<BroadcastQueue> queues;
    final PacketSender sender;
    final Gossiper gossiper;
    final BroadcastQueue news;
    final BadInput badInput;
    final Membership membership;
    final OwnState own;
    final Intake intake;
    final StreamClient streamClient;
    final Warnings warnings;
    final PendingAcks pendingAcks;
    final Probe.Tools probeTools;
    final FailureDetector failureDetector;
    final AntiEntropy antiEntropy;
    final Joiner joiner;
    final IndirectPings indirectPings;
    final PacketReceiver receiver;
    final StreamServer streamServer;

    Rig() {
        this(settings -> settings);
    }

    Rig(UnaryOperator<MemberlistConfigBuilder> settings) {
        this(settings, delegate -> delegate, null);
    }

    /** Changes the application's delegates, and the way in which they are called unless that is null. */
    Rig(
            UnaryOperator<MemberlistConfigBuilder> settings,
            UnaryOperator<CompositeDelegate> delegates,
            DelegateCalls calls) {
        net.setLatency(Duration.ZERO);
        config = settings.apply(MemberlistConfig.lan("a")).build();
        codec = new MsgpackCodec(config.framing().limits());
        packets = new PacketFraming(config.framing(), codec, random);
        streams = new StreamFraming(config.framing(), codec, random);
        ports = new PortMask(config.protocolVersion(), 7946);
        parts = new NodeParts(
                config,
                new Environment(
                        loop, transport, net.resolver(), random, new SplittableRandom(8), new DirectDispatcher()),
                delegates.apply(application.delegate()),
                MemberlistNode.NOBODY,
                calls != null
                        ? calls
                        : new DelegateCalls.Inline(application.delegate().events()),
                metrics);
        table = parts.table;
        health = parts.health;
        queues = parts.queues;
        sender = parts.sender;
        gossiper = parts.gossiper;
        badInput = parts.badInput;
        membership = parts.membership;
        own = parts.own;
        intake = parts.intake;
        streamClient = parts.streamClient;
        warnings = parts.warnings;
        pendingAcks = parts.pendingAcks;
        probeTools = parts.probeTools;
        failureDetector = parts.failureDetector;
        antiEntropy = parts.antiEntropy;
        joiner = parts.joiner;
        indirectPings = parts.indirectPings;
        receiver = parts.receiver;
        streamServer = parts.streamServer;
        news = queues.get(0);
        transport.start(parts);
        own.announce(Say.addressOf("a"), Bytes.EMPTY, () -> {});
        forget();
    }

    /** One more queue, as an application has it. */
    BroadcastQueue addQueue() {
        return parts.addBroadcastQueue();
    }

    /** A stranger on the network. */
    Peer stranger(String name) {
        return new Peer(this, name);
    }

    /** A member with incarnation 1, whose announcement has already been gossiped. */
    Peer peer(String name) {
        Peer peer = stranger(name);
        intake.alive(Say.alive(name, 1));
        parts.reachability.stop(); // the first member starts this check
        forget();
        return peer;
    }

    /** Several members. */
    List<Peer> peers(String... names) {
        return List.of(names).stream().map(this::peer).toList();
    }

    MemberEntry entry(String name) {
        MemberEntry entry = table.get(name);
        if (entry == null) {
            throw new AssertionError("'" + name + "' is not in the table");
        }
        return entry;
    }

    NodeState state(String name) {
        return entry(name).state();
    }

    long incarnation(String name) {
        return entry(name).incarnation();
    }

    /** The queued membership gossip; each call counts as one transmission. */
    List<Message> news() {
        List<Bytes> pieces = new ArrayList<>();
        news.take(pieces, 2, 1_000_000);
        news.packetSent();
        return pieces.stream().map(this::decode).toList();
    }

    /** Forgets what has happened so far: events, news, and rounds of gossip that were about to come. */
    void forget() {
        while (news.size() > 0) {
            news.take(new ArrayList<>(), 2, 1_000_000);
            news.packetSent();
        }
        application.events.clear();
        transport.sent.clear();
    }

    Message decode(Bytes message) {
        try {
            return codec.decodePacket(message.asBuffer());
        } catch (WireException e) {
            throw new AssertionError(e);
        }
    }

    /** The messages in a packet. */
    List<Message> open(byte[] packet) {
        List<Message> messages = new ArrayList<>();
        new PacketFraming(config.framing(), codec, random).open(ByteBuffer.wrap(packet), new PacketFraming.Sink() {
            @Override
            public void message(Message message) {
                messages.add(message);
            }

            @Override
            public void rejected(WireException why) {
                throw new AssertionError("unreadable packet", why);
            }
        });
        return messages;
    }

    void advanceMillis(long millis) {
        time.advance(Duration.ofMillis(millis));
    }
}
