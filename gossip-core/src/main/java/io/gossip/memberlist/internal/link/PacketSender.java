package io.gossip.memberlist.internal.link;

import io.gossip.memberlist.BroadcastQueue;
import io.gossip.memberlist.MemberlistMetrics;
import io.gossip.memberlist.internal.table.MemberEntry;
import io.gossip.transport.Transport;
import io.gossip.wire.Bytes;
import io.gossip.wire.Compound;
import io.gossip.wire.Message;
import io.gossip.wire.Message.Ping;
import io.gossip.wire.MessageCodec;
import io.gossip.wire.PacketFraming;
import io.gossip.wire.Versions;
import io.gossip.wire.WireOutput;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Packs messages into packets, fills the remaining room with updates and sends them. A gossip packet never exceeds the
 * configured size, all protocol layers included; in memberlist it may do so by up to seven bytes.
 *
 * <p>Membership updates go first, then the application's queues in the order in which they were added (protocol
 * reference, sections 5.7 and 11.4).
 */
public final class PacketSender {

    /** For packets whose loss is noticed in another way, for example by a missing ack. */
    public static final Transport.SendListener NO_LISTENER = whenEnded(() -> {});

    /**
     * For a node of which only the address is known. Like memberlist, this node then sends only what every version
     * understands.
     */
    public static final Versions VERSIONS_UNKNOWN = new Versions(0, 0, 0, 0, 0, 0);

    private static final int TYPE_BYTES = 1;
    private static final int BROADCAST_OVERHEAD =
            PacketFraming.CHECKSUM_OVERHEAD + Compound.OVERHEAD + Compound.PART_OVERHEAD;

    private final int packetSize;
    private final PacketFraming framing;
    private final MessageCodec codec;
    private final Transport transport;
    private final List<BroadcastQueue> queues;
    private final MemberlistMetrics metrics;
    private final WireOutput packet;
    private final WireOutput scratch = new WireOutput(256);

    public PacketSender(
            int packetSize,
            PacketFraming framing,
            MessageCodec codec,
            Transport transport,
            List<BroadcastQueue> queues,
            MemberlistMetrics metrics) {
        this.packetSize = packetSize;
        this.framing = framing;
        this.codec = codec;
        this.transport = transport;
        this.queues = queues;
        this.metrics = metrics;
        this.packet = new WireOutput(packetSize);
    }

    /** A listener that does the same whether a packet was sent or has failed. */
    public static Transport.SendListener whenEnded(Runnable ended) {
        return new Transport.SendListener() {
            @Override
            public void sent() {
                ended.run();
            }

            @Override
            public void failed(Throwable cause) {
                ended.run();
            }
        };
    }

    /** The length of the longest message that gossip can carry in packets of this size. */
    public int longestBroadcast(int size) {
        return size - framing.gossipOverhead() - BROADCAST_OVERHEAD;
    }

    /** Encodes a message as it appears in a packet. */
    public Bytes encode(Message message) {
        scratch.truncate(0);
        codec.encodePacket(message, scratch);
        return scratch.toBytes();
    }

    /** How many bytes a gossip packet lacks for a message, even if encryption is enabled later; 0 if it is large enough. */
    public int missingRoom(Message message) {
        int needed = encode(message).length() + framing.mostOverhead() + BROADCAST_OVERHEAD;
        return Math.max(0, needed - packetSize);
    }

    /** The length of the longest user message that gossip can carry. */
    public int longestGossip() {
        return longestBroadcast(packetSize) - TYPE_BYTES;
    }

    /** The length of the longest user message that fits into a packet of its own, which has no checksum. */
    public int longestUserMessage() {
        return packetSize - framing.gossipOverhead() - TYPE_BYTES;
    }

    /** Whether a packet that can wait may be sent now, without taking the room of pings and acks. */
    public boolean hasSpareRoom() {
        return transport.hasSpareRoom();
    }

    /** Sends a message with as many updates as fit into the same packet. */
    public void send(Message message, InetSocketAddress to, Transport.SendListener listener) {
        Bytes main = encode(message);
        List<Bytes> parts = new ArrayList<>();
        parts.add(main);
        int used = Compound.OVERHEAD + Compound.PART_OVERHEAD + main.length();
        fill(parts, packetSize(to) - used - framing.piggybackOverhead());
        dispatch(seal(parts, false), to, listener);
    }

    /**
     * Sends messages in one packet, without updates.
     *
     * @return false if the packet would be too long; nothing is sent then, and the listener is not called
     */
    public boolean sendAlone(
            List<Message> messages, InetSocketAddress to, Versions receiver, Transport.SendListener listener) {
        ByteBuffer sealed = seal(messages.stream().map(this::encode).toList(), readsChecksums(receiver));
        if (sealed.remaining() > packetSize) {
            return false;
        }
        dispatch(sealed, to, listener);
        return true;
    }

    /** Sends a known node one message without updates, unless it does not fit into a packet. */
    public void sendAlone(Message message, MemberEntry to) {
        sendAlone(List.of(message), to.address().socketAddress(), to.versions(), NO_LISTENER);
    }

    /**
     * Sends a packet of updates.
     *
     * @param call a ping that precedes the updates if there is room for it, or null
     * @return false if there were no updates to send
     */
    public boolean sendNews(MemberEntry to, @Nullable Ping call, Transport.SendListener listener) {
        List<Bytes> parts = new ArrayList<>();
        boolean checksum = readsChecksums(to.versions());
        int overhead = framing.gossipOverhead() + (checksum ? PacketFraming.CHECKSUM_OVERHEAD : 0);
        int room = packetSize(to.address().socketAddress()) - Compound.OVERHEAD - overhead;
        if (call != null) {
            Bytes first = encode(call);
            parts.add(first);
            fill(parts, room - Compound.PART_OVERHEAD - first.length());
        }
        if (parts.size() <= 1) {
            parts.clear();
            fill(parts, room);
        }
        if (parts.isEmpty()) {
            return false;
        }
        dispatch(seal(parts, checksum), to.address().socketAddress(), listener);
        return true;
    }

    /** Follows the connection to the receiver, unless an update that waits would then never be sent. */
    private int packetSize(InetSocketAddress to) {
        int size = transport.maxPacketBytes(to);
        if (size >= packetSize) {
            return packetSize;
        }
        int longest = longestBroadcast(size);
        return queues.stream().anyMatch(queue -> queue.longestQueued() > longest) ? packetSize : size;
    }

    private static boolean readsChecksums(Versions receiver) {
        return receiver.protocolMax() >= Versions.CRC;
    }

    private void fill(List<Bytes> parts, int budget) {
        int left = budget;
        for (BroadcastQueue queue : queues) {
            left = queue.take(parts, Compound.PART_OVERHEAD, left);
        }
    }

    private ByteBuffer seal(List<Bytes> parts, boolean checksum) {
        packet.truncate(0);
        if (parts.size() == 1) {
            packet.put(parts.get(0));
        } else {
            Compound.write(parts, packet);
        }
        return framing.seal(packet.view(), checksum);
    }

    private void dispatch(ByteBuffer sealed, InetSocketAddress to, Transport.SendListener listener) {
        metrics.packetSent(sealed.remaining());
        transport.send(to, sealed, listener);
        queues.forEach(BroadcastQueue::packetSent);
    }
}
