package io.gossip.agent.eureka;

import io.gossip.agent.internal.Http;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import tools.jackson.databind.JsonNode;

/** A document that is written and compressed once for each format that a client asks for. Thread-safe. */
final class CachedResponse {

    private final String root;
    private final Function<Format, JsonNode> tree;
    private final Map<Format, byte[]> plain = new ConcurrentHashMap<>();
    private final Map<Format, byte[]> compressed = new ConcurrentHashMap<>();

    CachedResponse(String root, Function<Format, JsonNode> tree) {
        this.root = root;
        this.tree = tree;
    }

    byte[] bytes(Format format, boolean gzip) {
        return gzip
                ? compressed.computeIfAbsent(format, unused -> Http.gzip(bytes(format, false)))
                : plain.computeIfAbsent(format, unused -> format.write(root, tree.apply(format)));
    }
}
