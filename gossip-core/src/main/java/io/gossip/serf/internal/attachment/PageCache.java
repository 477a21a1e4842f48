package io.gossip.serf.internal.attachment;

import io.gossip.runtime.EventLoop;
import io.gossip.runtime.Timer;
import io.gossip.runtime.internal.Tasks;
import io.gossip.serf.internal.Page;
import io.gossip.wire.Bytes;
import java.time.Duration;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The pages that this node has fetched or has replaced, by their fingerprints. Only used on the event loop. */
final class PageCache {

    /** The most bytes of all pages. Beyond it, nothing is fetched. */
    static final int MAX_BYTES = 64 << 20;

    /** Pages that no member refers to are kept up to about this size, because a service that was withdrawn often returns. */
    static final int SPARE_BYTES = 1 << 19;

    /** For this time, members may still be fetching a version that has been replaced. */
    static final Duration RECENT = VersionSearches.TIMEOUT;

    /** Recent pages that no member refers to are kept up to about this size, which exceeds the largest list of instances. */
    static final int RECENT_BYTES = 8 << 20;

    /** Counted for each page, so that small ones are limited too. */
    private static final int OVERHEAD = 128;

    private record Entry(Page page, long putAt) {
        int size() {
            return page.bytes().length() + OVERHEAD;
        }
    }

    private final EventLoop loop;
    private final Supplier<Set<Bytes>> used;

    /** The oldest first. */
    private final Map<Bytes, Entry> pages = new LinkedHashMap<>();

    private long bytes;
    private long nextSweep = SPARE_BYTES;
    private @Nullable Timer laterSweep;
    private boolean stopped;

    /** @param used the fingerprints of the pages that members refer to; asked rarely */
    PageCache(EventLoop loop, Supplier<Set<Bytes>> used) {
        this.loop = loop;
        this.used = used;
    }

    @Nullable
    Page get(Bytes fingerprint) {
        Entry entry = pages.get(fingerprint);
        return entry == null ? null : entry.page;
    }

    /** Keeps a page, unless those in use leave no room for it. One that is here already becomes recent again. */
    void put(Bytes fingerprint, Page page) {
        Entry known = pages.remove(fingerprint);
        Entry entry = new Entry(known == null ? page : known.page, loop.nanoTime());
        bytes -= known == null ? 0 : known.size();
        if (bytes + entry.size() > nextSweep) {
            sweep();
        }
        if (bytes + entry.size() <= MAX_BYTES) {
            pages.put(fingerprint, entry);
            bytes += entry.size();
        }
    }

    /** Whether the pages in use leave less room than the spare ones may take. */
    boolean isFull() {
        if (bytes > MAX_BYTES - SPARE_BYTES) {
            sweep();
        }
        return bytes > MAX_BYTES - SPARE_BYTES;
    }

    boolean isHalfFull() {
        return bytes > MAX_BYTES / 2;
    }

    /** Forgets the oldest pages that no member refers to. */
    void sweep() {
        Set<Bytes> inUse = used.get();
        long spare = 0;
        for (Map.Entry<Bytes, Entry> page : pages.entrySet()) {
            spare += inUse.contains(page.getKey()) ? 0 : page.getValue().size();
        }
        long now = loop.nanoTime();
        for (Iterator<Map.Entry<Bytes, Entry>> each = pages.entrySet().iterator(); each.hasNext(); ) {
            Map.Entry<Bytes, Entry> page = each.next();
            int room = now - page.getValue().putAt < RECENT.toNanos() ? RECENT_BYTES : SPARE_BYTES / 2;
            if (!inUse.contains(page.getKey()) && (spare > room || bytes > MAX_BYTES - SPARE_BYTES)) {
                spare -= page.getValue().size();
                bytes -= page.getValue().size();
                each.remove();
            }
        }
        nextSweep = Math.min(MAX_BYTES, bytes + SPARE_BYTES / 2);
        if (spare > SPARE_BYTES / 2 && laterSweep == null && !stopped) {
            laterSweep = loop.schedule(RECENT.toNanos(), () -> {
                laterSweep = null;
                sweep();
            });
        }
    }

    void stop() {
        stopped = true;
        Tasks.cancel(laterSweep);
    }
}
