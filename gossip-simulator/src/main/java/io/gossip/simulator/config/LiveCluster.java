package io.gossip.simulator.config;

import io.gossip.serf.Tags;
import io.gossip.simulator.scenario.NetworkConditions;
import io.gossip.simulator.scenario.NodeSettings;
import java.io.IOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.constructor.SafeConstructor;
import org.yaml.snakeyaml.error.YAMLException;

/**
 * A running cluster as one of its nodes describes it: the answer of the actuator endpoint {@code gossip}.
 *
 * @param nodes the number of members that are alive
 * @param tags the tags of the node that has answered
 * @param label the label of the cluster; empty if it has none, or if the node does not tell
 * @param encrypted whether the cluster is encrypted
 * @param network the packet loss and latency that the node has measured; {@link NetworkConditions#PERFECT} if it does not tell
 */
public record LiveCluster(
        int nodes, Map<String, String> tags, String label, boolean encrypted, NetworkConditions network) {

    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    /** More than the answer in a cluster of {@link io.gossip.simulator.scenario.Scenario#MAX_NODES}. */
    private static final int MAX_LENGTH = 1 << 26;

    private static final double NANOS_PER_MILLI = 1e6;

    /** For a node that reaches no other. */
    private static final double MAX_LOSS = 0.99;

    /**
     * Asks a node, or reads an answer that was saved.
     *
     * @param source the URL of the endpoint, which may contain credentials, or a file
     * @param user credentials in the form {@code name:password}; null for those in the URL, if any
     * @return the cluster
     * @throws IllegalArgumentException if there is no such answer; the message does not contain the credentials
     */
    public static LiveCluster read(String source, @Nullable String user) {
        boolean isUrl = source.matches("(?i)https?://.*");
        String shown = withoutCredentials(source);
        String answer = isUrl ? fetch(source, shown, user) : content(source);
        try {
            return parse(answer);
        } catch (YAMLException | IllegalArgumentException e) {
            String why = e instanceof YAMLException ? "it is not JSON" : e.getMessage();
            throw new IllegalArgumentException(
                    shown + " is not an answer of the actuator endpoint 'gossip': " + why, e);
        }
    }

    /**
     * {@return a text without the credentials of the URL that it may be}
     *
     * @param text any text
     */
    public static String withoutCredentials(String text) {
        return text.replaceFirst("(?i)^(https?://).*@", "$1");
    }

    /**
     * {@return settings with what the node tells about its own}
     *
     * @param base the settings to start from
     */
    public NodeSettings apply(NodeSettings base) {
        NodeSettings settings = tags.isEmpty() ? base : base.withMeta(Tags.encode(tags));
        if (!label.isEmpty()) {
            settings = settings.with(
                    builder -> builder.framing(builder.build().framing().withLabel(label)), "label '" + label + "'");
        }
        return encrypted ? settings.encrypted() : settings;
    }

    /** The messages do not name what may be a misspelled URL with credentials. */
    private static String content(String file) {
        try {
            return Files.readString(Path.of(file));
        } catch (NoSuchFileException | InvalidPathException e) {
            throw new IllegalArgumentException(
                    "--like is neither an existing file nor a URL that begins with http:// or https://");
        } catch (IOException e) {
            throw new IllegalArgumentException(
                    "cannot read the file of --like: " + e.getClass().getSimpleName());
        }
    }

    private static String fetch(String url, String shown, @Nullable String user) {
        String credentials = user;
        HttpRequest.Builder request;
        try {
            if (credentials == null) {
                credentials = new URI(url).getUserInfo();
            }
            request = HttpRequest.newBuilder(new URI(shown)).timeout(TIMEOUT).header("Accept", "application/json");
        } catch (URISyntaxException | IllegalArgumentException e) {
            throw new IllegalArgumentException(shown + " is not a valid URL"); // without the cause, which quotes it
        }
        if (credentials != null) {
            byte[] bytes = credentials.getBytes(StandardCharsets.UTF_8);
            request.header("Authorization", "Basic " + Base64.getEncoder().encodeToString(bytes));
        }
        HttpResponse<String> response;
        try {
            // Follows no redirects, so credentials are sent to this server only.
            response = HttpClient.newBuilder()
                    .connectTimeout(TIMEOUT)
                    .build()
                    .send(request.build(), HttpResponse.BodyHandlers.ofString());
        } catch (IOException e) {
            throw new IllegalArgumentException("cannot read " + shown + ": " + e, e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalArgumentException("interrupted while reading " + shown, e);
        }
        int status = response.statusCode();
        if (status != 200) {
            String hint =
                    status == 401 || status == 403 ? "; does it need other credentials (--user name:password)?" : "";
            throw new IllegalArgumentException(shown + " answers with status " + status + " instead of 200" + hint);
        }
        return response.body();
    }

    /** JSON is a subset of YAML. */
    private static LiveCluster parse(String json) {
        LoaderOptions options = new LoaderOptions();
        options.setCodePointLimit(MAX_LENGTH);
        if (!(new Yaml(new SafeConstructor(options)).load(json) instanceof Map<?, ?> cluster)
                || !(cluster.get("self") instanceof Map<?, ?> self)
                || !(cluster.get("members") instanceof List<?> members)) {
            throw new IllegalArgumentException("it has no 'self' and 'members'");
        }
        int alive = 0;
        Map<String, String> tags = new TreeMap<>();
        List<Double> roundTrips = new ArrayList<>();
        for (Object each : members) {
            if (!(each instanceof Map<?, ?> member) || !"alive".equals(member.get("state"))) {
                continue;
            }
            alive++;
            if (!Objects.equals(member.get("name"), self.get("name"))) {
                if (member.get("roundTripMillis") != null) {
                    roundTrips.add(number(member, "roundTripMillis", TIMEOUT.toMillis()));
                }
            } else if (member.get("tags") instanceof Map<?, ?> own) {
                own.forEach((name, value) -> tags.put(String.valueOf(name), String.valueOf(value)));
            }
        }
        if (alive == 0) {
            throw new IllegalArgumentException("it lists no member that is alive");
        }
        return new LiveCluster(
                alive,
                tags,
                self.get("label") instanceof String label ? label : "",
                Boolean.TRUE.equals(self.get("encrypted")),
                network(roundTrips, self.get("probeFailureRate") == null ? 0 : number(self, "probeFailureRate", 1)));
    }

    /**
     * The latency is evenly distributed, with the measured minimum and average. A probe fails if one of its two packets is lost.
     */
    private static NetworkConditions network(List<Double> roundTrips, double probeFailureRate) {
        NetworkConditions network =
                NetworkConditions.PERFECT.withLoss(Math.min(MAX_LOSS, 1 - Math.sqrt(1 - probeFailureRate)));
        if (roundTrips.isEmpty()) {
            return network;
        }
        double shortest =
                roundTrips.stream().mapToDouble(millis -> millis).min().orElseThrow();
        double average =
                roundTrips.stream().mapToDouble(millis -> millis).average().orElseThrow();
        return new NetworkConditions(network.loss(), millis(shortest / 2), millis(average - shortest), 0);
    }

    private static Duration millis(double millis) {
        return Duration.ofNanos((long) (millis * NANOS_PER_MILLI));
    }

    private static double number(Map<?, ?> object, String field, long max) {
        String text = String.valueOf(object.get(field));
        try {
            double value = Double.parseDouble(text);
            if (value >= 0 && value <= max) {
                return value;
            }
        } catch (NumberFormatException e) {
            // reported below
        }
        throw new IllegalArgumentException("'" + field + "' is " + text + ", but must be from 0 to " + max);
    }
}
