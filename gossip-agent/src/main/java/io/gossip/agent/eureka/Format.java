package io.gossip.agent.eureka;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.gossip.agent.eureka.Instance.Port;
import io.gossip.spring.boot.internal.ImportedService;
import java.util.HexFormat;
import java.util.Map;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Writes Eureka's two formats from one tree. In XML, a field {@code @name} is an attribute, {@code $} is the text of
 * the element, and an array repeats the element.
 */
enum Format {
    JSON("application/json"),
    XML("application/xml"),

    /** Prometheus puts an IPv6 host into brackets, even if it has some. Other clients need them in the host's name. */
    XML_FOR_PROMETHEUS("application/xml");

    private static final String OWN_CLASS = "com.netflix.appinfo.InstanceInfo$DefaultDataCenterInfo";
    private static final String AMAZON_CLASS = "com.netflix.appinfo.AmazonInfo";

    final String mediaType;

    Format(String mediaType) {
        this.mediaType = mediaType;
    }

    static ObjectNode object() {
        return JsonNodeFactory.instance.objectNode();
    }

    /** Prometheus scrapes all that is listed, and another cluster has a Prometheus of its own. */
    boolean lists(Instance instance) {
        return this != XML_FOR_PROMETHEUS || !instance.metadata().containsKey(ImportedService.IMPORTED_FROM);
    }

    ObjectNode tree(Instance instance) {
        ObjectNode tree = object().put("instanceId", instance.key().id())
                .put(
                        "hostName",
                        this == XML_FOR_PROMETHEUS
                                ? instance.hostName().replaceFirst("^\\[(.*)]$", "$1")
                                : instance.hostName())
                .put("app", instance.key().app())
                .put("ipAddr", instance.ipAddr())
                .put("status", instance.status().name())
                .put(
                        this == JSON ? "overriddenStatus" : "overriddenstatus",
                        instance.override().name());
        port(tree.putObject("port"), instance.port());
        port(tree.putObject("securePort"), instance.securePort());
        tree.put("countryId", 1);
        ObjectNode center = tree.putObject("dataCenterInfo");
        if (instance.dataCenter().amazon()) {
            map(
                    center.put("@class", AMAZON_CLASS).put("name", "Amazon"),
                    instance.dataCenter().metadata());
        } else {
            center.put("@class", OWN_CLASS).put("name", "MyOwn");
        }
        // Renewals change nothing that clients see, so that answers can be cached.
        tree.putObject("leaseInfo")
                .put(
                        "renewalIntervalInSecs",
                        instance.renewalSeconds() > 0 ? instance.renewalSeconds() : Instance.DEFAULT_RENEWAL_SECONDS)
                .put("durationInSecs", instance.leaseSeconds())
                .put("registrationTimestamp", instance.dirty())
                .put("lastRenewalTimestamp", instance.dirty())
                .put("evictionTimestamp", 0)
                .put("serviceUpTimestamp", instance.dirty());
        map(tree, instance.metadata());
        instance.texts().forEach(tree::put);
        return tree.put("isCoordinatingDiscoveryServer", "false")
                .put("lastUpdatedTimestamp", Long.toString(instance.dirty()))
                .put("lastDirtyTimestamp", Long.toString(instance.dirty()))
                .put("actionType", "ADDED");
    }

    private static void port(ObjectNode tree, Port port) {
        tree.put("$", port.number()).put("@enabled", Boolean.toString(port.enabled()));
    }

    private void map(ObjectNode parent, Map<String, String> entries) {
        ObjectNode tree = parent.putObject("metadata");
        entries.forEach((key, value) -> {
            if (!key.isEmpty() && !key.equals("@class")) {
                tree.put(this == JSON ? key : elementName(key), value);
            }
        });
    }

    byte[] write(String root, JsonNode tree) {
        if (this == JSON) {
            // By way of a string, whose encoder replaces half a surrogate pair.
            return JsonMapper.shared()
                    .writeValueAsString(object().set(root, tree))
                    .getBytes(UTF_8);
        }
        StringBuilder xml = new StringBuilder();
        element(xml, root, tree);
        return xml.toString().getBytes(UTF_8);
    }

    private static void element(StringBuilder xml, String name, JsonNode tree) {
        if (tree.isArray()) {
            tree.forEach(item -> element(xml, name, item));
            return;
        }
        xml.append('<').append(name);
        tree.forEachEntry((field, value) -> {
            if (field.startsWith("@")) {
                text(xml.append(' ').append(field.substring(1)).append("=\""), value)
                        .append('"');
            }
        });
        text(xml.append('>'), tree.isObject() ? tree.path("$") : tree);
        tree.forEachEntry((field, value) -> {
            if (!field.startsWith("@") && !field.equals("$")) {
                element(xml, field, value);
            }
        });
        xml.append("</").append(name).append('>');
    }

    /** Replaces the characters that XML cannot hold at all. */
    private static StringBuilder text(StringBuilder xml, JsonNode value) {
        value.asString("").codePoints().forEach(c -> {
            if ("<>&\"\r\n\t".indexOf(c) >= 0) {
                xml.append("&#").append(c).append(';');
            } else {
                xml.appendCodePoint(c < ' ' || c == 0xFFFE || c == 0xFFFF ? 0xFFFD : c);
            }
        });
        return xml;
    }

    /** Escapes a key in the notation of a Eureka server, so that Prometheus's labels keep their names. */
    private static String elementName(String key) {
        StringBuilder name = new StringBuilder();
        for (int i = 0; i < key.length(); i++) {
            char c = key.charAt(i);
            if (c == '_' || c == '$') {
                name.append(c == '_' ? "__" : "_-");
            } else if (c < 128
                    && (Character.isLetter(c) || (i > 0 && (Character.isDigit(c) || c == '.' || c == '-')))) {
                name.append(c);
            } else {
                name.append("_.").append(HexFormat.of().toHexDigits(c));
            }
        }
        return name.toString();
    }
}
