package io.gossip.memberlist;

import io.gossip.memberlist.internal.NodeParts;
import io.gossip.memberlist.internal.delegate.DelegateCalls;
import io.gossip.memberlist.internal.join.AntiEntropy;
import io.gossip.memberlist.internal.join.Joiner;
import io.gossip.memberlist.internal.link.PacketSender;
import io.gossip.memberlist.internal.link.PendingAcks;
import io.gossip.memberlist.internal.link.StreamClient;
import io.gossip.memberlist.internal.probe.FailureDetector;
import io.gossip.memberlist.internal.probe.IndirectPings;
import io.gossip.memberlist.internal.probe.Probe;
import io.gossip.memberlist.internal.receive.PacketReceiver;
import io.gossip.memberlist.internal.receive.StreamServer;
import io.gossip.memberlist.internal.report.BadInputReporter;
import io.gossip.memberlist.internal.report.Warnings;
import io.gossip.memberlist.internal.spread.Gossiper;
import io.gossip.memberlist.internal.swim.LocalHealth;
import io.gossip.memberlist.internal.swim.MemberMessageRouter;
import io.gossip.memberlist.internal.swim.Membership;
import io.gossip.memberlist.internal.swim.OwnState;
import io.gossip.memberlist.internal.table.MemberEntry;
import io.gossip.memberlist.internal.table.MemberTable;
import io.gossip.memberlist.internal.table.PortMask;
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
public final class Rig {

    public final VirtualTime time = new VirtualTime();
    public final VirtualNetwork net = new VirtualNetwork(time, new SplittableRandom(42));
    public final VirtualTransport socket = net.bind("10.0.0.1", 7946);
    public final VirtualEventLoop virtualLoop = socket.eventLoop();
    public final ObservedLoop loop = new ObservedLoop(virtualLoop);
    public final ObservedTransport transport = new ObservedTransport(socket, loop);
    public final RandomGenerator random = new SplittableRandom(7);
    public final RecordedApplication application = new RecordedApplication(loop);
    public final RecordedMetrics metrics = new RecordedMetrics();

    public final MemberlistConfig config;
    public final MessageCodec codec;
    public final PacketFraming packets;
    public final StreamFraming streams;
    final PortMask ports;
    public final NodeParts parts;
    public final MemberTable table;
    public final LocalHealth health;
    public final List<BroadcastQueue> queues;
    public final PacketSender sender;
    public final Gossiper gossiper;
    public final BroadcastQueue news;
    public final BadInputReporter badInput;
    public final Membership membership;
    public final OwnState own;
    public final MemberMessageRouter router;
    public final StreamClient streamClient;
    public final Warnings warnings;
    public final PendingAcks pendingAcks;
    public final Probe.Tools probeTools;
    public final FailureDetector failureDetector;
    public final AntiEntropy antiEntropy;
    public final Joiner joiner;
    final IndirectPings indirectPings;
    public final PacketReceiver receiver;
    public final StreamServer streamServer;

    public Rig() {
        this(settings -> settings);
    }

    public Rig(UnaryOperator<MemberlistConfigBuilder> settings) {
        this(settings, delegate -> delegate, null);
    }

    /** Changes the application's delegates, and the way in which they are called unless that is null. */
    public Rig(
            UnaryOperator<MemberlistConfigBuilder> settings,
            UnaryOperator<CompositeDelegate> delegates,
            DelegateCalls calls) {
        net.setLatency(Duration.ZERO);
        config = settings.apply(MemberlistConfig.lan("a")).build();
        codec = new MsgpackCodec(config.framing().limits());
        packets = new PacketFraming(config.framing(), codec, random);
        streams = new StreamFraming(config.framing(), codec, random);
        ports = new PortMask(config.protocolVersion(), 7946);
        CompositeDelegate delegate = delegates.apply(application.delegate());
        parts = new NodeParts(
                config,
                new Environment(
                        loop, transport, net.resolver(), random, new SplittableRandom(8), new DirectDispatcher()),
                () -> delegate,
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
        router = parts.router;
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
    public BroadcastQueue addQueue() {
        return parts.addBroadcastQueue();
    }

    /** A stranger on the network. */
    public Peer stranger(String name) {
        return new Peer(this, name);
    }

    /** A member with incarnation 1, whose announcement has already been gossiped. */
    public Peer peer(String name) {
        Peer peer = stranger(name);
        router.alive(Say.alive(name, 1));
        parts.reachability.stop(); // the first member starts this check
        forget();
        return peer;
    }

    /** Several members. */
    public List<Peer> peers(String... names) {
        return List.of(names).stream().map(this::peer).toList();
    }

    public MemberEntry entry(String name) {
        MemberEntry entry = table.get(name);
        if (entry == null) {
            throw new AssertionError("'" + name + "' is not in the table");
        }
        return entry;
    }

    public NodeState state(String name) {
        return entry(name).state();
    }

    public long incarnation(String name) {
        return entry(name).incarnation();
    }

    /** The queued membership gossip; each call counts as one transmission. */
    public List<Message> news() {
        List<Bytes> pieces = new ArrayList<>();
        news.take(pieces, 2, 1_000_000);
        news.packetSent();
        return pieces.stream().map(this::decode).toList();
    }

    /** Forgets what has happened so far: events, news, and rounds of gossip that were about to come. */
    public void forget() {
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
    public List<Message> open(byte[] packet) {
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

    public void advanceMillis(long millis) {
        time.advance(Duration.ofMillis(millis));
    }
}
