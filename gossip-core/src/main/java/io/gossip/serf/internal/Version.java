package io.gossip.serf.internal;

import io.gossip.serf.internal.Attachment.Kind;
import io.gossip.wire.Bytes;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * What this node has of one version of an attachment. Neither collection changes.
 *
 * @param pages by their fingerprints: the page that the tag names, and then those of its index in order
 * @param missing the pages that are known to belong to it, and are not here
 */
public record Version(Map<Bytes, Page> pages, Set<Bytes> missing) {

    /** Has no pages, and lacks none. */
    public static final Version NONE = new Version(Map.of(), Set.of());

    /**
     * Names a version.
     *
     * @param owner the member whose tag announces it
     * @param root the fingerprint in that tag
     */
    public record Id(String owner, Kind kind, Bytes root) {}

    /** Collects the pages of a version. */
    public static Version of(Kind kind, Bytes root, Function<Bytes, @Nullable Page> here) {
        Page first = here.apply(root);
        if (first == null) {
            return new Version(Map.of(), Set.of(root));
        }
        Map<Bytes, Page> pages = new LinkedHashMap<>();
        Set<Bytes> missing = new LinkedHashSet<>();
        pages.put(root, first);
        for (Bytes part : kind.parts(root, first.bytes())) {
            Page page = here.apply(part);
            if (page == null) {
                missing.add(part);
            } else {
                pages.put(part, page);
            }
        }
        return new Version(pages, missing);
    }

    public boolean isComplete() {
        return missing.isEmpty();
    }

    /** The fingerprint of the first page, or no bytes if that is not here. */
    public Bytes root() {
        return pages.isEmpty() ? Bytes.EMPTY : pages.keySet().iterator().next();
    }
}
