package io.gossip.agent.eureka;

import io.gossip.agent.internal.Http;
import io.gossip.runtime.ConfigurationException;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.zip.GZIPInputStream;
import org.jspecify.annotations.Nullable;

/** Sends requests to a group of Eureka servers. Like any client, it uses one server until that fails. Thread-safe. */
final class ServerClient {

    static final byte[] NO_BODY = {};

    private static final int TIMEOUT_MILLIS = 8_000;
    private static final int MAX_ANSWER_BYTES = 64 * 1024 * 1024;

    /** @param url without the credentials, and with a final slash */
    private record Server(String url, @Nullable String authorization) {}

    private final List<Server> servers;
    private volatile int preferred;

    ServerClient(List<String> urls) {
        this.servers = urls.stream().map(ServerClient::parse).toList();
    }

    private static Server parse(String url) {
        try {
            URI uri = new URI(url.endsWith("/") ? url : url + "/");
            if (uri.getHost() != null
                    && uri.getRawQuery() == null
                    && uri.getRawFragment() == null
                    && Set.of("http", "https").contains(String.valueOf(uri.getScheme()))) {
                String user = uri.getUserInfo();
                return new Server(
                        uri.getScheme() + "://" + uri.getHost() + (uri.getPort() < 0 ? "" : ":" + uri.getPort())
                                + uri.getRawPath(),
                        user == null ? null : Http.basic(user));
            }
        } catch (URISyntaxException e) {
            // Reported below, since this message may contain a password.
        }
        throw new ConfigurationException(
                EurekaProperties.PREFIX + ".servers", Http.printable(url), "URLs such as http://eureka-1:8761/eureka/");
    }

    boolean isEmpty() {
        return servers.isEmpty();
    }

    /** Returns the body of the first server that works, or null for status 404. */
    byte @Nullable [] send(String method, String path, byte[] body) throws IOException {
        int first = preferred;
        List<String> failures = new ArrayList<>();
        for (int i = 0; i < servers.size(); i++) {
            int index = (first + i) % servers.size();
            try {
                byte[] answer = send(servers.get(index), method, path, body);
                preferred = index;
                return answer;
            } catch (IOException e) {
                failures.add(servers.get(index).url + " (" + e.getMessage() + ")");
            }
        }
        throw new IOException(String.join(", ", failures));
    }

    private static byte @Nullable [] send(Server server, String method, String path, byte[] body) throws IOException {
        HttpURLConnection connection =
                (HttpURLConnection) URI.create(server.url + path).toURL().openConnection();
        connection.setRequestMethod(method);
        connection.setInstanceFollowRedirects(false);
        connection.setConnectTimeout(TIMEOUT_MILLIS);
        connection.setReadTimeout(TIMEOUT_MILLIS);
        connection.setRequestProperty("Accept", Format.JSON.mediaType);
        connection.setRequestProperty("Accept-Encoding", "gzip");
        if (server.authorization != null) {
            connection.setRequestProperty("Authorization", server.authorization);
        }
        if (method.startsWith("P")) {
            connection.setRequestProperty("Content-Type", Format.JSON.mediaType);
            connection.setDoOutput(true);
            connection.getOutputStream().write(body);
        }
        int status = connection.getResponseCode();
        if (status / 100 != 2) {
            connection.disconnect();
            if (status == HttpURLConnection.HTTP_NOT_FOUND) {
                return null;
            }
            throw new IOException("status " + status);
        }
        try (InputStream in = connection.getInputStream();
                InputStream plain = "gzip".equals(connection.getContentEncoding()) ? new GZIPInputStream(in) : in) {
            return plain.readNBytes(MAX_ANSWER_BYTES);
        }
    }
}
