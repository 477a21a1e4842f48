package io.gossip.serf;

import io.gossip.serf.internal.Page;
import io.gossip.wire.Bytes;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The pages that this node has fetched, by their fingerprints. Only used on the event loop. */
final class PageCache {

    /** The most bytes of all pages. Beyond it, nothing is fetched. */
    static final int MAX_BYTES = 64 << 20;

    /** Pages that no member refers to are kept up to about this size, because a service that was withdrawn often returns. */
    static final int SPARE_BYTES = 1 << 19;

    /** Counted for each page, so that small ones are limited too. */
    private static final int OVERHEAD = 128;

    private final Supplier<Set<Bytes>> used;
    private final Map<Bytes, Page> pages = new LinkedHashMap<>();
    private long bytes;
    private long nextSweep = SPARE_BYTES;

    /** @param used the fingerprints of the pages that members refer to; asked rarely */
    PageCache(Supplier<Set<Bytes>> used) {
        this.used = used;
    }

    @Nullable
    Page get(Bytes fingerprint) {
        return pages.get(fingerprint);
    }

    /** Keeps a page, unless those in use leave no room for it. */
    void put(Bytes fingerprint, Page page) {
        int size = size(page);
        if (pages.containsKey(fingerprint)) {
            return;
        }
        if (bytes + size > nextSweep) {
            sweep();
        }
        if (bytes + size <= MAX_BYTES) {
            pages.put(fingerprint, page);
            bytes += size;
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
        for (Map.Entry<Bytes, Page> page : pages.entrySet()) {
            spare += inUse.contains(page.getKey()) ? 0 : size(page.getValue());
        }
        Iterator<Map.Entry<Bytes, Page>> each = pages.entrySet().iterator();
        while (spare > 0 && (spare > SPARE_BYTES / 2 || bytes > MAX_BYTES - SPARE_BYTES)) {
            Map.Entry<Bytes, Page> page = each.next();
            if (!inUse.contains(page.getKey())) {
                spare -= size(page.getValue());
                bytes -= size(page.getValue());
                each.remove();
            }
        }
        nextSweep = Math.min(MAX_BYTES, bytes + SPARE_BYTES / 2);
    }

    private static int size(Page page) {
        return page.bytes().length() + OVERHEAD;
    }
}
