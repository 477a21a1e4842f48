package io.gossip.memberlist.internal.link;

import io.gossip.memberlist.MemberlistConfig;
import io.gossip.memberlist.internal.table.MemberEntry;
import io.gossip.memberlist.internal.table.MemberTable;
import io.gossip.runtime.EventLoop;
import io.gossip.wire.Bytes;
import io.gossip.wire.Message.Ping;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.Set;

/**
 * Keeps packets of members that no key decrypts, and asks for the key. The sender may encrypt with a key that this node
 * does not know yet, for example after two clusters have merged. Nodes tell each other their keys whenever they open a
 * TLS stream, so a ping over such a stream is sufficient. Afterwards the packets are read again.
 *
 * <p>The address of a packet is easily forged. Therefore only members are pinged, one in a second, the search for them
 * is limited, and so is what is kept.
 */
public final class MissingKeys {

    /** The most packets that wait for their key. */
    static final int MAX_PACKETS = 128;

    /** So that a sender that never answers leaves room for others. */
    static final int MAX_PACKETS_PER_SENDER = 32;

    private static final int MAX_BYTES_PER_SENDER = 64 * 1024;
    private static final int MAX_BYTES = 4 * MAX_BYTES_PER_SENDER;

    private static final long PAUSE_NANOS = Duration.ofSeconds(1).toNanos();
    private static final long SEARCH_PAUSE_NANOS = Duration.ofMillis(20).toNanos();

    /** Reads a packet again. */
    public interface Reader {

        /** If the sender has been asked, a packet that is still unreadable must not be kept again. */
        void read(InetSocketAddress source, ByteBuffer packet, boolean asked);
    }

    private record Kept(InetSocketAddress source, String sender, Bytes packet, Reader reader) {}

    private final EventLoop loop;
    private final MemberTable table;
    private final StreamClient streams;
    private final MemberlistConfig config;
    private final List<Kept> kept = new ArrayList<>();
    private final Set<InetSocketAddress> asked = new HashSet<>();
    private int keptBytes;
    private boolean pausing;
    private long searchAgainAt;

    public MissingKeys(EventLoop loop, MemberTable table, StreamClient streams, MemberlistConfig config) {
        this.loop = loop;
        this.table = table;
        this.streams = streams;
        this.config = config;
        this.searchAgainAt = loop.nanoTime();
    }

    /** Keeps a packet until its sender has been asked. Returns false if that is no member, or there is no room. */
    public boolean keep(InetSocketAddress source, ByteBuffer packet, Reader reader) {
        long now = loop.nanoTime();
        if (now - searchAgainAt < 0 || kept.size() >= MAX_PACKETS || keptBytes + packet.remaining() > MAX_BYTES) {
            return false;
        }
        MemberEntry sender = table.memberAt(source);
        if (sender == null || !sender.versions().readsTls()) {
            searchAgainAt = now + SEARCH_PAUSE_NANOS;
            return false;
        }
        IntSummaryStatistics ofSender = kept.stream()
                .filter(one -> one.source.equals(source))
                .mapToInt(one -> one.packet.length())
                .summaryStatistics();
        if (ofSender.getCount() >= MAX_PACKETS_PER_SENDER
                || ofSender.getSum() + packet.remaining() > MAX_BYTES_PER_SENDER) {
            return false;
        }
        kept.add(new Kept(source, sender.name, Bytes.of(packet), reader));
        keptBytes += packet.remaining();
        askNext();
        return true;
    }

    private void askNext() {
        if (!pausing) {
            kept.stream().filter(one -> !asked.contains(one.source)).findFirst().ifPresent(this::ask);
        }
    }

    private void ask(Kept one) {
        pausing = true;
        loop.schedule(PAUSE_NANOS, () -> {
            pausing = false;
            askNext();
        });
        asked.add(one.source);
        Ping ping = new Ping(0, one.sender, null, config.name());
        streams.ping(one.source, ping, config.streams().timeout().toNanos(), answer -> readAgain(one.source));
    }

    private void readAgain(InetSocketAddress answered) {
        asked.remove(answered);
        List<Kept> all = List.copyOf(kept);
        kept.clear();
        keptBytes = 0;
        all.forEach(
                one -> one.reader.read(one.source, ByteBuffer.wrap(one.packet.toArray()), one.source.equals(answered)));
    }
}
