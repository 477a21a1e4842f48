package io.gossip.serf.internal;

import io.gossip.memberlist.internal.content.Pages;
import io.gossip.wire.Bytes;
import io.gossip.wire.WireOutput;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Content that a member announces by its fingerprint in a tag (serf protocol reference, section 3.13).
 *
 * <p>Larger tags are no option, because Go nodes drop larger packets. Members with the same content have the same
 * fingerprint, so a node keeps one copy for them all. If the tags are signed, the signature covers the fingerprint and
 * thus the attachment.
 *
 * @param kind what it contains
 * @param root the fingerprint in the tag
 * @param pages by their fingerprints
 */
public record Attachment(Kind kind, Bytes root, Map<Bytes, Page> pages) {

    /** The most pages that an index can name. */
    public static final int MAX_PAGES = Pages.MAX_BYTES / Pages.FINGERPRINT_BYTES;

    private static final Pattern FINGERPRINT = Pattern.compile("[A-Za-z0-9_-]{22}");

    /** What an attachment contains. A member has at most one of each kind. */
    public enum Kind {
        /** One page with the metadata that has no room in the tags. */
        METADATA("gossip-metadata"),

        /** An index of pages with the instances that the member offers for other processes. */
        INSTANCES("gossip-instances");

        private final String tag;

        Kind(String tag) {
            this.tag = tag;
        }

        /**
         * The tag with the fingerprint.
         *
         * @return its name
         */
        public String tag() {
            return tag;
        }

        /**
         * The fingerprint that a member announces.
         *
         * @param tags the member's tags
         * @return null if the tag is missing or invalid
         */
        public @Nullable Bytes rootIn(Map<String, String> tags) {
            String value = tags.get(tag);
            return value != null && FINGERPRINT.matcher(value).matches()
                    ? Bytes.of(Base64.getUrlDecoder().decode(value))
                    : null;
        }

        /**
         * The pages that make up the content.
         *
         * @param root the fingerprint in the tag
         * @param page the page that it names
         * @return their fingerprints, in order
         */
        public List<Bytes> parts(Bytes root, Bytes page) {
            if (this == METADATA) {
                return List.of(root);
            }
            List<Bytes> parts = new ArrayList<>();
            ByteBuffer index = page.asBuffer();
            for (int at = 0; at + Pages.FINGERPRINT_BYTES <= page.length(); at += Pages.FINGERPRINT_BYTES) {
                parts.add(Bytes.of(index.slice(index.position() + at, Pages.FINGERPRINT_BYTES)));
            }
            return parts;
        }
    }

    /**
     * An attachment with metadata.
     *
     * @param page at most {@link Pages#MAX_BYTES} bytes
     * @return the attachment
     */
    public static Attachment ofMetadata(Bytes page) {
        Bytes root = Pages.fingerprintOf(page);
        return new Attachment(Kind.METADATA, root, Map.of(root, new Page(page)));
    }

    /**
     * An attachment with instances, of pages whose fingerprints are known.
     *
     * @param parts at most {@link #MAX_PAGES} pages of at most {@link Pages#MAX_BYTES} bytes, each after its fingerprint
     * @return the attachment
     */
    public static Attachment ofInstancePages(List<Map.Entry<Bytes, Page>> parts) {
        Map<Bytes, Page> pages = new HashMap<>();
        WireOutput index = new WireOutput(parts.size() * Pages.FINGERPRINT_BYTES);
        for (Map.Entry<Bytes, Page> part : parts) {
            pages.put(part.getKey(), part.getValue());
            index.put(part.getKey());
        }
        Page first = new Page(index.toBytes());
        Bytes root = Pages.fingerprintOf(first.bytes());
        pages.put(root, first);
        return new Attachment(Kind.INSTANCES, root, Map.copyOf(pages));
    }

    /**
     * The tag that announces this attachment.
     *
     * @return its name and value
     */
    public Map<String, String> asTag() {
        return Map.of(kind.tag, Base64.getUrlEncoder().withoutPadding().encodeToString(root.toArray()));
    }
}
