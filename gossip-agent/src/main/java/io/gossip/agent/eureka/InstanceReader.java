package io.gossip.agent.eureka;

import io.gossip.agent.eureka.Instance.DataCenter;
import io.gossip.agent.eureka.Instance.Port;
import io.gossip.agent.eureka.Instance.Status;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Reads an instance from Eureka's JSON, or from the same tree that {@link XmlReader} makes. Keeps known fields and values only, because one instance that clients cannot read would cost
 * them the whole registry.
 */
final class InstanceReader {

    static final int MAX_NAME_LENGTH = 512;

    private static final List<String> TEXTS = List.of(
            "appGroupName",
            "asgName",
            "homePageUrl",
            "statusPageUrl",
            "healthCheckUrl",
            "secureHealthCheckUrl",
            Instance.VIP,
            Instance.SECURE_VIP);

    private InstanceReader() {}

    static JsonNode parse(byte[] json) {
        try {
            return JsonMapper.shared().readTree(json);
        } catch (JacksonException e) {
            throw RejectedRequestException.invalid("The body is not valid JSON");
        }
    }

    /** Throws a {@link RejectedRequestException} if a name is missing or too long. */
    static Instance read(JsonNode json) {
        String hostName = name("hostName", text(json.path("hostName")));
        JsonNode center = json.path("dataCenterInfo");
        DataCenter dataCenter =
                name("dataCenterInfo.name", text(center.path("name"))).equalsIgnoreCase("Amazon")
                        ? new DataCenter(true, map(center.path("metadata")))
                        : DataCenter.OWN;
        String id = text(json.path("instanceId"));
        Map<String, String> texts = new TreeMap<>();
        TEXTS.forEach(field -> texts.put(field, text(json.path(field))));
        texts.values().removeIf(String::isEmpty);
        int lease = seconds(json, "durationInSecs");
        return new Instance(
                new Key(
                        name("app", text(json.path("app"))),
                        name(
                                "instanceId",
                                id.isBlank() ? dataCenter.metadata().getOrDefault("instance-id", hostName) : id)),
                hostName,
                name("ipAddr", text(json.path("ipAddr"))),
                port(json, "port", true),
                port(json, "securePort", false),
                texts,
                dataCenter,
                seconds(json, "renewalIntervalInSecs"),
                lease == 0 ? Instance.DEFAULT_LEASE_SECONDS : lease,
                number(text(json.path("lastDirtyTimestamp"))),
                json.hasNonNull("status") ? status(text(json.path("status"))).orElse(Status.UNKNOWN) : Status.UP,
                status(text(json.path("overriddenStatus")))
                        .or(() -> status(text(json.path("overriddenstatus"))))
                        .orElse(Status.UNKNOWN),
                map(json.path("metadata")));
    }

    static Optional<Status> status(String name) {
        return Arrays.stream(Status.values())
                .filter(status -> status.name().equalsIgnoreCase(name))
                .findAny();
    }

    private static String text(JsonNode value) {
        return value.isValueNode() && !value.isNull() ? value.asString() : "";
    }

    private static String name(String field, String value) {
        if (value.isBlank() || value.length() > MAX_NAME_LENGTH) {
            throw RejectedRequestException.invalid(field + " must have 1 to " + MAX_NAME_LENGTH + " characters");
        }
        return value;
    }

    /** 0 stands for the default. */
    private static int seconds(JsonNode instance, String field) {
        return (int) Math.min(Math.max(0, number(text(instance.path("leaseInfo").path(field)))), Integer.MAX_VALUE);
    }

    /** Clients write numbers as numbers or as strings, and some with a fraction. As in Eureka, anything else is 0. */
    static long number(String text) {
        try {
            return text.matches("-?[0-9]+") ? Long.parseLong(text) : (long) Double.parseDouble(text);
        } catch (NumberFormatException e) {
            return 0;
        }
    }

    private static Port port(JsonNode instance, String field, boolean enabledByDefault) {
        JsonNode port = instance.path(field);
        int number = (int) number(text(port.isObject() ? port.path("$") : port));
        String enabled = text(port.path("@enabled"));
        return new Port(number, enabled.isEmpty() ? enabledByDefault && number > 0 : Boolean.parseBoolean(enabled));
    }

    /** Java clients mark an empty map with its class. */
    private static Map<String, String> map(JsonNode json) {
        Map<String, String> map = new TreeMap<>();
        json.properties().forEach(entry -> map.put(entry.getKey(), text(entry.getValue())));
        map.remove("@class");
        return map;
    }
}
