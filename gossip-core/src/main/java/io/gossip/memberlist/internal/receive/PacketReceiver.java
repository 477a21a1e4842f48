package io.gossip.memberlist.internal.receive;

import io.gossip.memberlist.AdmissionConfig;
import io.gossip.memberlist.MemberlistConfig;
import io.gossip.memberlist.MemberlistMetrics;
import io.gossip.memberlist.internal.delegate.DelegateInvoker;
import io.gossip.memberlist.internal.link.MissingKeys;
import io.gossip.memberlist.internal.link.PacketKeys;
import io.gossip.memberlist.internal.link.PacketSender;
import io.gossip.memberlist.internal.link.PendingAcks;
import io.gossip.memberlist.internal.probe.IndirectPings;
import io.gossip.memberlist.internal.proof.Proofs;
import io.gossip.memberlist.internal.report.BadInputReporter;
import io.gossip.memberlist.internal.swim.MemberMessageRouter;
import io.gossip.memberlist.internal.swim.OwnState;
import io.gossip.memberlist.internal.swim.RefutationRepeater;
import io.gossip.memberlist.internal.table.MemberTable;
import io.gossip.memberlist.internal.table.PortMask;
import io.gossip.runtime.Printable;
import io.gossip.wire.Bytes;
import io.gossip.wire.Message;
import io.gossip.wire.Message.Ack;
import io.gossip.wire.Message.Alive;
import io.gossip.wire.Message.Dead;
import io.gossip.wire.Message.IndirectPing;
import io.gossip.wire.Message.Nack;
import io.gossip.wire.Message.Ping;
import io.gossip.wire.Message.Suspect;
import io.gossip.wire.Message.User;
import io.gossip.wire.PacketFraming;
import io.gossip.wire.WireException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Decodes packets and passes each message to the component that handles it.
 *
 * <p>memberlist queues less urgent messages and handles the newest first. Here every message is handled when it is
 * read, so that messages stay in the order of their arrival and no queue can overflow.
 *
 * <p>Unlike in memberlist, everything that follows a ping for another node is dropped: the packet is for a node that
 * had this address before, and its updates may belong to another cluster.
 *
 * <p>The return address in a ping is used only if it is that member's known address. Otherwise an attacker could use a
 * small ping to direct a large ack at a third party.
 */
public final class PacketReceiver implements PacketFraming.Sink {

    private final AdmissionConfig admission;
    private final boolean acceptsUnencrypted;
    private final SourceLimit sources;
    private final PacketFraming framing;
    private final MemberTable table;
    private final PortMask ports;
    private final Proofs proofs;
    private final MemberMessageRouter router;
    private final OwnState own;
    private final PendingAcks pendingAcks;
    private final IndirectPings indirectPings;
    private final Consumer<String> pinged;
    private final BiConsumer<String, InetSocketAddress> stranger;
    private final @Nullable MissingKeys missingKeys;
    private final @Nullable PacketKeys packetKeys;
    private final PacketSender sender;
    private final RefutationRepeater refutationRepeater;
    private final DelegateInvoker invoker;
    private final BadInputReporter badInput;
    private final MemberlistMetrics metrics;
    private InetSocketAddress source = new InetSocketAddress(0);

    /** The current packet, as long as it may be kept for want of a key. */
    private @Nullable ByteBuffer unread;

    private boolean misdirected;
    private boolean closed;

    public PacketReceiver(
            MemberlistConfig config,
            SourceLimit sources,
            PacketFraming framing,
            MemberTable table,
            PortMask ports,
            Proofs proofs,
            MemberMessageRouter router,
            OwnState own,
            PendingAcks pendingAcks,
            IndirectPings indirectPings,
            Consumer<String> pinged,
            BiConsumer<String, InetSocketAddress> stranger,
            @Nullable MissingKeys missingKeys,
            @Nullable PacketKeys packetKeys,
            PacketSender sender,
            RefutationRepeater refutationRepeater,
            DelegateInvoker invoker,
            BadInputReporter badInput,
            MemberlistMetrics metrics) {
        this.admission = config.admission();
        this.acceptsUnencrypted = !config.framing().verifyIncoming();
        this.sources = sources;
        this.framing = framing;
        this.table = table;
        this.ports = ports;
        this.proofs = proofs;
        this.router = router;
        this.own = own;
        this.pendingAcks = pendingAcks;
        this.indirectPings = indirectPings;
        this.pinged = pinged;
        this.stranger = stranger;
        this.missingKeys = missingKeys;
        this.packetKeys = packetKeys;
        this.sender = sender;
        this.refutationRepeater = refutationRepeater;
        this.invoker = invoker;
        this.badInput = badInput;
        this.metrics = metrics;
    }

    public void receive(InetSocketAddress from, ByteBuffer packet) {
        metrics.packetReceived(packet.remaining());
        if (!sources.allowsPacket(from.getAddress())) {
            badInput.overloaded(from, "packets");
            return;
        }
        read(from, packet, false);
    }

    private void read(InetSocketAddress from, ByteBuffer packet, boolean senderWasAsked) {
        source = from;
        unread = senderWasAsked || closed ? null : packet;
        misdirected = false;
        refutationRepeater.nextPacket();
        framing.open(packet, this);
        unread = null;
    }

    /** Ignores all further messages, including the rest of a packet during which the node is shut down. */
    public void close() {
        closed = true;
    }

    @Override
    public void rejected(WireException why) {
        ByteBuffer packet = unread;
        unread = null;
        // While moving to encryption, packets that cannot be decrypted are taken for unencrypted ones.
        boolean lacksKey = why.reason() == WireException.Reason.ENCRYPTION || acceptsUnencrypted;
        if (!lacksKey || packet == null || missingKeys == null || !missingKeys.keep(source, packet, this::read)) {
            badInput.rejected(source, why);
        }
    }

    @Override
    public void message(Message message) {
        unread = null;
        if (closed || misdirected || isAccusationWithoutAccess(message)) {
            return;
        }
        if (message instanceof Ping ping) {
            answer(ping);
        } else if (message instanceof Ack ack) {
            pendingAcks.acked(ack);
        } else if (message instanceof Alive alive) {
            admit(alive);
        } else if (message instanceof Suspect suspect) {
            refutationRepeater.accused(source, suspect.node(), suspect.incarnation(), suspect.from());
            router.suspect(suspect);
        } else if (message instanceof Dead dead) {
            refutationRepeater.accused(source, dead.node(), dead.incarnation(), dead.from());
            router.dead(dead);
        } else if (message instanceof User user) {
            invoker.deliver(source, user.payload());
        } else if (message instanceof IndirectPing request) {
            indirectPings.serve(source, request);
        } else if (message instanceof Nack nack) {
            pendingAcks.nacked(nack);
        } else {
            badInput.refused(source, "message", message.getClass().getSimpleName() + " does not belong in a packet");
        }
    }

    /** A node that has just lost its access cannot read the answers to its probes, and would accuse every member. */
    private boolean isAccusationWithoutAccess(Message message) {
        if (packetKeys == null || !(message instanceof Suspect || message instanceof Dead)) {
            return false;
        }
        Bytes key = framing.openedWith();
        return key != null && packetKeys.isAbandoned(key);
    }

    /**
     * A host that must not be a member must not announce members either (section 7.3). The announced address is checked
     * later.
     */
    private void admit(Alive alive) {
        if (admission.allows(source.getAddress())) {
            refutationRepeater.announced(ports.complete(alive));
            proofs.heard(alive, source);
            router.alive(alive);
        } else {
            badInput.refused(source, "announcement", "it comes from none of the allowedNetworks");
        }
    }

    /** Answers every ping for this node or without a name, even after this node has left (section 8.4). */
    private void answer(Ping ping) {
        if (!own.answersTo(ping.node())) {
            misdirected = true;
            badInput.refused(
                    source,
                    "ping",
                    "it is for '" + Printable.of(ping.node()) + "', which the sender expects at this address");
            return;
        }
        if (admission.requireNodeNames() && ping.sourceNode().isEmpty()) {
            badInput.refused(source, "ping", "it has no sender name, and requireNodeNames is set");
            return;
        }
        InetSocketAddress replyTo = table.replyAddress(source, ping.source(), ping.sourceNode());
        sender.send(new Ack(ping.sequence(), invoker.ackPayload()), replyTo, PacketSender.NO_LISTENER);
        refutationRepeater.pinged(ping, replyTo);
        pinged.accept(ping.sourceNode());
        if (!ping.node().isEmpty()
                && !ping.sourceNode().isEmpty()
                && table.get(ping.sourceNode()) == null
                && admission.allows(source.getAddress())) {
            stranger.accept(ping.sourceNode(), source);
        }
    }
}
