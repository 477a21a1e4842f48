package io.gossip.agent.eureka;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.gossip.runtime.ConfigurationException;
import io.gossip.runtime.DaemonThreadFactory;
import io.gossip.runtime.Printable;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.zip.GZIPInputStream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.web.util.UriUtils;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The Eureka servers that the agents replace. Clients move one by one, and those on either side must find those on the
 * other. So the agent fetches the servers' instances, and repeats there what its own clients ask of it.
 *
 * <p>Like any client, it uses one server until that fails, and keeps the last answer while none works.
 */
final class OldServers implements AutoCloseable {

    /** Metadata by which agents recognise their own instances in a server's answer, where they may be outdated. */
    static final String MARK = "gossip-agent";

    private static final Logger log = LoggerFactory.getLogger(OldServers.class);
    private static final int SECONDS_BETWEEN_FETCHES = 2;
    private static final int TIMEOUT_MILLIS = 8_000;
    private static final int MAX_ANSWER_BYTES = 64 * 1024 * 1024;
    private static final byte[] NOTHING = {};

    /** @param url without the credentials, and with a final slash */
    private record Server(String url, @Nullable String authorization) {}

    private final List<Server> servers;
    private final ScheduledExecutorService fetching =
            Executors.newSingleThreadScheduledExecutor(new DaemonThreadFactory("gossip-eureka-fetch"));

    /** One thread keeps the requests of a client in order. */
    private final ThreadPoolExecutor forwarding =
            DaemonThreadFactory.executor("gossip-eureka-forward", 1, Leases.MAX_INSTANCES);

    private final Complaints complaints = new Complaints(log);
    private volatile List<Instance> instances = List.of();
    private volatile int preferred;
    private volatile boolean asked;
    private volatile boolean answered;
    private byte[] lastAnswer = NOTHING;

    OldServers(List<String> urls) {
        this.servers = urls.stream().map(OldServers::parse).toList();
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
                        user == null ? null : "Basic " + Base64.getEncoder().encodeToString(user.getBytes(UTF_8)));
            }
        } catch (URISyntaxException e) {
            // Reported below, since this message may contain a password.
        }
        throw new ConfigurationException(
                EurekaProperties.PREFIX + ".servers",
                "'" + url.replaceFirst("(?s)^(\\w+://)?.*@", "$1***@") + "'",
                "URLs such as http://eureka-1:8761/eureka/");
    }

    void start() {
        if (!servers.isEmpty()) {
            // Tomcat would report a thread that a request starts as a leak.
            forwarding.allowCoreThreadTimeOut(false);
            forwarding.prestartCoreThread();
            var unused = fetching.scheduleWithFixedDelay(this::fetch, 0, SECONDS_BETWEEN_FETCHES, TimeUnit.SECONDS);
        }
    }

    /** Whether the first fetch has ended, or there are no servers. */
    boolean wereAsked() {
        return asked || servers.isEmpty();
    }

    /** Whether a fetch has succeeded, or there are no servers. */
    boolean haveAnswered() {
        return answered || servers.isEmpty();
    }

    /** The instances that registered with the servers themselves; the same list until they change. */
    List<Instance> instances() {
        return instances;
    }

    /** Drops instances that have moved to an agent, since a server that is switched off would never do so. */
    synchronized void forget(Predicate<Instance> moved) {
        if (instances.stream().anyMatch(moved)) {
            instances = instances.stream().filter(moved.negate()).toList();
        }
    }

    void fetch() {
        try {
            byte[] answer = send("GET", "apps/", NOTHING);
            if (answer == null) {
                throw new IOException("status 404; the URL usually ends with /eureka/");
            }
            if (!Arrays.equals(answer, lastAnswer)) {
                List<Instance> found = read(InstanceReader.parse(answer));
                synchronized (this) {
                    instances = found;
                }
                lastAnswer = answer;
            }
            answered = true;
        } catch (IOException | RuntimeException e) {
            complaints.warn(
                    "fetch",
                    "Cannot fetch from the Eureka servers, so their last answer stays in use. If they are switched off, remove "
                            + EurekaProperties.PREFIX + ".servers. The cause: " + e.getMessage());
        }
        asked = true;
    }

    private List<Instance> read(JsonNode answer) throws IOException {
        if (!answer.has("applications")) {
            throw new IOException("the answer is not a registry");
        }
        List<Instance> found = new ArrayList<>();
        for (JsonNode application : answer.path("applications").path("application")) {
            for (JsonNode instance : application.path("instance")) {
                try {
                    if (!instance.path("metadata").has(MARK)) {
                        found.add(InstanceReader.read(instance));
                    }
                } catch (Refusal e) {
                    complaints.warn(
                            "instance",
                            "Ignoring an instance of "
                                    + Printable.of(application.path("name").toString()) + " on the Eureka servers: "
                                    + e.getMessage());
                }
            }
        }
        return List.copyOf(found);
    }

    void register(Instance instance) {
        forward(() -> post(instance));
    }

    /** Also makes up for a registration that did not get through. */
    void renew(Instance instance) {
        forward(() -> {
            String query = "?status=" + instance.status()
                    + (instance.dirty() == 0 ? "" : "&lastDirtyTimestamp=" + instance.dirty());
            if (send("PUT", path(instance.key()) + query, NOTHING) == null) {
                post(instance);
            }
        });
    }

    /** @param rest what follows the instance's id in the URL */
    void repeat(String method, Key key, String rest) {
        forward(() -> send(method, path(key) + rest, NOTHING));
    }

    private void post(Instance instance) throws IOException {
        ObjectNode tree = Format.JSON.tree(instance.withMetadata(Map.of(MARK, "true")));
        if (instance.dirty() == 0) {
            tree.remove("lastDirtyTimestamp"); // or the server takes it for older than what it has
        }
        send("POST", "apps/" + UriUtils.encode(instance.key().app(), UTF_8), Format.JSON.write("instance", tree));
    }

    private static String path(Key key) {
        return "apps/" + UriUtils.encode(key.app(), UTF_8) + "/" + UriUtils.encode(key.id(), UTF_8);
    }

    private interface Requests {
        void send() throws IOException;
    }

    private void forward(Requests requests) {
        if (servers.isEmpty()) {
            return;
        }
        try {
            forwarding.execute(() -> {
                try {
                    requests.send();
                } catch (IOException e) {
                    complaints.warn("forward", "Cannot pass a request on to the Eureka servers: " + e.getMessage());
                }
            });
        } catch (RejectedExecutionException e) {
            complaints.warn("forward", "Cannot pass a request on to the Eureka servers: too many are waiting");
        }
    }

    /** Returns the body of the first server that works, or null for status 404. */
    private byte @Nullable [] send(String method, String path, byte[] body) throws IOException {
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

    /** Requests that wait are still sent, for as long as the process lives. */
    @Override
    public void close() {
        fetching.shutdownNow();
        forwarding.shutdown();
    }
}
