package io.gossip.spring.boot.internal.order;

import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * What has become of an order.
 *
 * @param error why it was sent to no member; null if it was sent
 * @param nodes the result for each name, in the operator's order
 */
public record OrderReport(@Nullable String error, Map<String, NodeResult> nodes) {

    public enum ResultKind {
        DONE,
        REFUSED,
        TOO_OLD,
        UNKNOWN,
        NOT_CONFIRMED;

        NodeResult with(String detail) {
            return new NodeResult(this, detail);
        }
    }

    /** The result for one name. Its detail is the reason or a remark, and may be empty. */
    public record NodeResult(ResultKind kind, String detail) {}

    public boolean succeeded() {
        return nodes.values().stream().allMatch(result -> result.kind == ResultKind.DONE);
    }

    /** The endpoint's answer. It consists of maps, which the application's settings for JSON do not rename. */
    public Map<String, Object> toMap() {
        Map<String, Object> results = new LinkedHashMap<>();
        nodes.forEach((name, result) -> {
            Map<String, String> fields = new LinkedHashMap<>();
            fields.put("result", result.kind.name().toLowerCase(Locale.ROOT).replace('_', '-'));
            if (!result.detail.isEmpty()) {
                fields.put("detail", result.detail);
            }
            results.put(name, fields);
        });
        return error == null
                ? Map.of("succeeded", succeeded(), "nodes", results)
                : Map.of("succeeded", false, "nodes", results, "error", error);
    }
}
