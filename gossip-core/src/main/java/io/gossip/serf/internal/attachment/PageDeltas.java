package io.gossip.serf.internal.attachment;

import io.gossip.memberlist.internal.content.Pages;
import io.gossip.serf.internal.Page;
import io.gossip.serf.internal.Version;
import io.gossip.serf.internal.message.VersionMessage;
import io.gossip.wire.Bytes;
import io.gossip.wire.WireException;
import io.gossip.wire.WireException.Reason;
import io.gossip.wire.WireOutput;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Describes the new pages of a version by what they share with the pages of another one, the base (serf protocol reference, section 3.13).
 * That lets a small change fit into a packet, however large its pages are. It knows nothing about their content.
 *
 * <p>A packet is cheaper than a stream, which costs each member a handshake.
 */
final class PageDeltas {

    /** The base is indexed in blocks of this length, which is the shortest copy. */
    private static final int BLOCK = 2 * Long.BYTES;

    /** What a page takes in a message besides its delta. */
    private static final int OVERHEAD = 3;

    /** The bytes of a new page from {@code start} to {@code end} are those at {@code offset} in a page of the base. */
    private record Copy(int start, int end, int page, int offset) {}

    private final List<ByteBuffer> base;

    /** For the hash of a block, one more than its position in the base, in which each page takes {@link Pages#MAX_BYTES}. */
    private final int[] blocks;

    /** @param searched the numbers of those pages of the base from which to copy */
    private PageDeltas(List<ByteBuffer> base, List<Integer> searched) {
        this.base = base;
        int count = searched.stream().mapToInt(page -> base.get(page).limit()).sum() / BLOCK;
        this.blocks = new int[4 * Integer.highestOneBit(count + 1)];
        for (int page : searched) {
            ByteBuffer bytes = base.get(page);
            for (int at = 0; at + BLOCK <= bytes.limit(); at += BLOCK) {
                blocks[slot(bytes, at)] = page * Pages.MAX_BYTES + at + 1;
            }
        }
    }

    /**
     * Encodes the pages that the base lacks, in order, up to the first that does not fit.
     *
     * @param room bytes for all of them
     */
    static List<Bytes> encode(Version version, Version base, int room) {
        List<ByteBuffer> old = new ArrayList<>();
        List<Integer> replaced = new ArrayList<>();
        base.pages().forEach((fingerprint, page) -> {
            if (!version.pages().containsKey(fingerprint) && replaced.size() < VersionMessage.MAX_PAGES) {
                replaced.add(old.size());
            }
            old.add(page.bytes().asBuffer());
        });
        PageDeltas encoder = new PageDeltas(old, replaced);
        List<Bytes> deltas = new ArrayList<>();
        int left = room;
        for (Map.Entry<Bytes, Page> page : version.pages().entrySet()) {
            if (!base.pages().containsKey(page.getKey())) {
                Bytes delta = encoder.encode(page.getValue().bytes().asBuffer());
                left -= delta.length() + OVERHEAD;
                if (left < 0 || deltas.size() == VersionMessage.MAX_PAGES) {
                    break;
                }
                deltas.add(delta);
            }
        }
        return deltas;
    }

    private Bytes encode(ByteBuffer page) {
        Deque<Copy> copies = new ArrayDeque<>();
        for (int at = 0; at + BLOCK <= page.limit(); ) {
            Copy copy = copyAround(page, at);
            if (copy == null) {
                at++;
                continue;
            }
            // Instances resemble each other, so the first matches may have come from another one than the long match.
            while (!copies.isEmpty() && copies.getLast().start >= copy.start) {
                copies.removeLast();
            }
            int start = copies.isEmpty() ? copy.start : Math.max(copy.start, copies.getLast().end);
            copies.add(new Copy(start, copy.end, copy.page, copy.offset + start - copy.start));
            at = copy.end;
        }
        WireOutput out = new WireOutput(256);
        int done = 0;
        for (Copy copy : copies) {
            writeText(page, done, copy.start, out);
            out.putShort(copy.page);
            out.putShort(copy.offset);
            out.putShort(copy.end - copy.start);
            done = copy.end;
        }
        writeText(page, done, page.limit(), out);
        return out.toBytes();
    }

    private static void writeText(ByteBuffer page, int start, int end, WireOutput out) {
        out.putShort(end - start);
        out.put(page.slice(start, end - start));
    }

    /** The longest copy that includes the block at a position; null if that block is not found. */
    private @Nullable Copy copyAround(ByteBuffer page, int at) {
        int position = blocks[slot(page, at)] - 1;
        if (position < 0) {
            return null;
        }
        int number = position / Pages.MAX_BYTES;
        int offset = position % Pages.MAX_BYTES;
        ByteBuffer old = base.get(number);
        int max = Math.min(page.limit() - at, old.limit() - offset);
        int mismatch = page.slice(at, max).mismatch(old.slice(offset, max));
        int after = mismatch < 0 ? max : mismatch;
        if (after < BLOCK) {
            return null;
        }
        int before = 0;
        while (before < Math.min(at, offset) && page.get(at - before - 1) == old.get(offset - before - 1)) {
            before++;
        }
        return new Copy(at - before, at + after, number, offset - before);
    }

    private int slot(ByteBuffer bytes, int at) {
        long mixed = (bytes.getLong(at) * 0x9E3779B97F4A7C15L + bytes.getLong(at + Long.BYTES)) * 0xC2B2AE3D27D4EB4FL;
        return (int) (mixed >>> (Long.SIZE - Integer.numberOfTrailingZeros(blocks.length)));
    }

    /**
     * Restores a page. Only its fingerprint shows whether it is the right one.
     *
     * @param base the pages of the base, in order
     * @throws WireException if the delta is incomplete, copies what the base does not have, or makes too long a page
     */
    static Bytes decode(Bytes delta, List<Page> base) throws WireException {
        ByteBuffer in = delta.asBuffer();
        WireOutput page = new WireOutput(1_024);
        while (true) {
            int length = number(in);
            append(in, in.position(), length, page);
            in.position(in.position() + length);
            if (!in.hasRemaining()) {
                return page.toBytes();
            }
            int from = number(in);
            if (from >= base.size()) {
                throw malformed();
            }
            append(base.get(from).bytes().asBuffer(), number(in), number(in), page);
        }
    }

    private static int number(ByteBuffer in) throws WireException {
        if (in.remaining() < Short.BYTES) {
            throw malformed();
        }
        return in.getShort() & 0xFFFF;
    }

    private static void append(ByteBuffer source, int offset, int length, WireOutput page) throws WireException {
        if (offset + length > source.limit() || page.length() + length > Pages.MAX_BYTES) {
            throw malformed();
        }
        page.put(source.slice(offset, length));
    }

    private static WireException malformed() {
        return new WireException(Reason.MALFORMED, "a malformed change of a page");
    }
}
