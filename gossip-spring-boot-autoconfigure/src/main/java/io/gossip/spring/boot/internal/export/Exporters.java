package io.gossip.spring.boot.internal.export;

import io.gossip.spring.boot.internal.ListedServices;
import java.io.IOException;
import java.net.InetAddress;
import java.net.URI;
import java.net.URISyntaxException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.util.DigestUtils;

/** The way to the agents that export one cluster. */
public interface Exporters {

    /** Where an agent serves its export. */
    String PATH = "/v1/services";

    /** How long an agent lets a request wait for the next version. */
    Duration MAX_WAIT = Duration.ofSeconds(3);

    /** Bounds the threads and the downloads that one host name causes. */
    int MAX_ADDRESSES = 8;

    /** The most instances that a reader takes from one export. */
    int MAX_INSTANCES = 4_000;

    /** The most bytes of these instances. */
    int MAX_BYTES = 5_000_000;

    /** Describes the valid URLs, for messages. */
    String ALLOWED_URLS =
            "the URLs of the exporting agents, with https and no password, such as https://seed1.west:7990";

    /**
     * One version of an export.
     *
     * @param whole if not, its instances are alive, and nothing is known of others
     */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    record Download(@Nullable String tag, byte[] json, boolean whole) {

        /** The parsed lists, by names that ignore case. */
        public Map<String, Object> services() throws IOException {
            Map<String, Object> services;
            try {
                services = ListedServices.asMap(ListedServices.parse(json).get(field(whole)));
            } catch (IOException e) {
                throw new IOException("its answer is no export: " + e.getMessage(), e);
            }
            if (services == null) {
                throw new IOException("its answer is no export");
            }
            return services;
        }
    }

    /** The network has failed, so the request has cost the exporter next to nothing. */
    final class UnreachableException extends IOException {

        private static final long serialVersionUID = 1;

        UnreachableException(String reason, @Nullable Throwable cause) {
            super(reason, cause);
        }
    }

    /** Requests to one exporter, one at a time. */
    interface Requests {

        /**
         * Waits for the next version.
         *
         * @param known the tag of the version that the reader has; null to get an answer at once
         * @return null if that version is still current
         */
        @Nullable
        Download next(@Nullable String known) throws IOException;

        /** Ends the request and the connection. Any thread may call this, and a later request connects again. */
        default void close() {}
    }

    /** Empty if they are not known. May block. */
    List<InetAddress> addressesOf(URI url);

    /** Without an address, each request looks the host up. */
    Requests to(URI url, @Nullable InetAddress address);

    /** The field of the document that has the services. */
    static String field(boolean whole) {
        return whole ? "services" : "live";
    }

    /** The {@code ETag} of a document. It is the same in all releases, so a reader can do without the header. */
    static String tagOf(byte[] json) {
        return '"' + DigestUtils.md5DigestAsHex(json) + '"';
    }

    /** Callers use the name of a service as a host name, and gateways put it into expressions. */
    static boolean isServiceName(String name) {
        return name.matches("[\\p{L}\\p{N}._-]+");
    }

    /** The URL of the export at an agent; null if the text is invalid. A path is kept, since a proxy may stand before the agent. */
    static @Nullable URI exportAt(String agent) {
        return url(agent.replaceFirst("/*$", PATH), "https");
    }

    /** Returns null unless it has one of the schemes and a host, and no user, query or fragment. */
    static @Nullable URI url(String text, String schemes) {
        try {
            URI url = new URI(text);
            return String.valueOf(url.getScheme()).matches("(?i)" + schemes)
                            && url.getHost() != null
                            && url.getPort() != 0
                            && url.getPort() <= 65_535
                            && url.getRawUserInfo() == null
                            && url.getRawQuery() == null
                            && url.getRawFragment() == null
                    ? url
                    : null;
        } catch (URISyntaxException mayQuoteAPassword) {
            return null;
        }
    }
}
