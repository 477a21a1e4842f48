package io.gossip.agent.eureka;

import io.gossip.agent.eureka.Instance.Status;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.springframework.util.MultiValueMap;
import org.springframework.web.util.UriComponentsBuilder;

/** A Eureka server with one instance, after Netflix's {@code InstanceResource} and {@code AbstractInstanceRegistry}. */
final class EurekaServerModel {

    private static final byte[] OK = {};

    private @Nullable Instance instance;
    private Map<Key, Status> cachedList = Map.of();

    /** Returns null for status 404. */
    byte @Nullable [] handle(String method, String url, byte[] body) {
        if (method.equals("POST")) {
            register(InstanceReader.read(InstanceReader.parse(body).path("instance")));
            return OK;
        }
        Instance known = instance;
        if (known == null) {
            return null;
        }
        MultiValueMap<String, String> query =
                UriComponentsBuilder.fromUriString(url).build().getQueryParams();
        Status value = Status.valueOf(Objects.requireNonNullElse(query.getFirst("value"), "UNKNOWN"));
        switch (method + (url.contains("/status") ? " status" : "")) {
            case "GET" -> {
                return Format.JSON.write("instance", Format.JSON.tree(known));
            }
            case "PUT" -> {
                long dirty = Long.parseLong(Objects.requireNonNullElse(query.getFirst("lastDirtyTimestamp"), "0"));
                return known.status() == Status.UNKNOWN || dirty > known.dirty() ? null : OK;
            }
            case "DELETE" -> instance = null;
            case "PUT status" -> instance = known.status() == value ? known : known.withStatus(value, value);
            case "DELETE status" ->
                instance = known.override() == Status.UNKNOWN ? known : known.withStatus(value, Status.UNKNOWN);
            default -> throw new IllegalArgumentException(method + " " + url);
        }
        return OK;
    }

    private void register(Instance sent) {
        Instance known = instance;
        Instance newest = known != null && known.dirty() > sent.dirty() ? known : sent;
        Status override = known != null && known.override() != Status.UNKNOWN ? known.override() : newest.override();
        Status status = newest.status();
        if (isRunning(status) && override != Status.UNKNOWN) {
            status = override;
        } else if (isRunning(status) && known != null && isRunning(known.status())) {
            status = known.status();
        }
        instance = newest.withStatus(status, override);
    }

    private static boolean isRunning(Status status) {
        return status == Status.UP || status == Status.OUT_OF_SERVICE;
    }

    EurekaServerModel copy() {
        EurekaServerModel copy = new EurekaServerModel();
        copy.instance = instance;
        return copy;
    }

    void restart() {
        instance = null;
        refreshCache();
    }

    /** Eureka does this every 30 s. */
    void refreshCache() {
        cachedList = instance == null ? Map.of() : Map.of(instance.key(), instance.override());
    }

    Map<Key, Status> listedOverrides() {
        return cachedList;
    }

    @Nullable
    Status status() {
        return instance == null ? null : instance.status();
    }
}
