package io.gossip.discovery.internal;

import io.gossip.internal.ReportTags;
import io.gossip.memberlist.internal.content.Pages;
import io.gossip.runtime.ConfigurationException;
import io.gossip.runtime.Printable;
import io.gossip.serf.internal.Attached;
import io.gossip.serf.internal.Attachment;
import io.gossip.serf.internal.Page;
import io.gossip.wire.MsgpackReader;
import io.gossip.wire.MsgpackWriter;
import io.gossip.wire.WireException;
import io.gossip.wire.WireOutput;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * The tags of services whose metadata has no room in them.
 *
 * @param tags what routing needs, and the fingerprint of the rest
 * @param attachment the rest
 */
public record LargeMetadata(Map<String, String> tags, Attachment attachment) {

    /** The most bytes of the attachment. */
    public static final int MAX_BYTES = Pages.MAX_BYTES;

    private static final String SERVICE_WITH_SUFFIX = "service.";

    /** The tags of the schema, and the metadata that load balancers read. */
    private static final Set<String> ROUTING = Set.of(
            "service",
            "port",
            "host",
            "secure",
            "id",
            "zone",
            "weight",
            "hint",
            "grpc_port",
            "gossip-hinted-only",
            ReportTags.MIGRATING,
            ReportTags.UNHEALTHY,
            ReportTags.FAILING,
            ReportTags.WARMTH);

    private static final Function<Page, Map<String, String>> DECODER = LargeMetadata::decode;

    /**
     * Moves all metadata that routing does not need into an attachment.
     *
     * @param all the tags of the services, as if there were no limit
     * @return the two parts
     * @throws ConfigurationException if the attachment exceeds {@link #MAX_BYTES}
     */
    public static LargeMetadata split(Map<String, String> all) {
        List<String> suffixes = all.keySet().stream()
                .filter(key -> key.startsWith(SERVICE_WITH_SUFFIX))
                .map(key -> key.substring(SERVICE_WITH_SUFFIX.length() - 1))
                .toList();
        Map<String, String> tags = new TreeMap<>();
        Map<String, String> rest = new TreeMap<>();
        all.forEach((key, value) -> (staysInTags(key, suffixes) ? tags : rest).put(key, value));
        WireOutput out = new WireOutput(1_024);
        PageStrings.write(rest, new MsgpackWriter(out));
        if (out.length() > MAX_BYTES) {
            String longest = Collections.max(
                            rest.entrySet(),
                            Comparator.comparingInt(entry ->
                                    entry.getKey().length() + entry.getValue().length()))
                    .getKey();
            throw new ConfigurationException(
                    "metadata",
                    out.length() + " bytes long, of which the entry '" + Printable.of(longest) + "' takes most",
                    "at most " + MAX_BYTES + " bytes for all services of a member");
        }
        Attachment attachment = Attachment.ofMetadata(out.toBytes());
        tags.putAll(attachment.asTag());
        return new LargeMetadata(Collections.unmodifiableMap(tags), attachment);
    }

    /**
     * Whether routing needs an entry.
     *
     * @param key its name, without the suffix of a service
     * @return true if it is never moved to the attachment
     */
    public static boolean staysInTags(String key) {
        return ROUTING.contains(key.toLowerCase(Locale.ROOT));
    }

    private static boolean staysInTags(String key, List<String> suffixes) {
        return staysInTags(key)
                || suffixes.stream()
                        .anyMatch(suffix ->
                                key.endsWith(suffix) && staysInTags(key.substring(0, key.length() - suffix.length())));
    }

    /**
     * Reads a member's attachment.
     *
     * @param attached what this node has of it
     * @return the entries, named like tags; none if it is malformed
     */
    public static Map<String, String> in(Attached attached) {
        return attached.pages().isEmpty() ? Map.of() : attached.pages().get(0).decode(DECODER);
    }

    private static Map<String, String> decode(Page page) {
        try {
            return Map.copyOf(PageStrings.readMap(new MsgpackReader(page.bytes().asBuffer())));
        } catch (WireException e) {
            page.reportMalformed("malformed metadata: " + e.getMessage());
            return Map.of();
        }
    }
}
