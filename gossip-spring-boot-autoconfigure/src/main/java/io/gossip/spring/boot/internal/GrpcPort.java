package io.gossip.spring.boot.internal;

import io.gossip.wire.Address;
import java.util.List;
import java.util.Map;

/** Reads the port of an instance's gRPC server from its metadata. People type the key, so its case is ignored. */
public final class GrpcPort {

    /** The gRPC clients of Eureka, Consul and Nacos use the same key. */
    public static final String KEY = "gRPC_port";

    private GrpcPort() {}

    /** The port, or 0 if there is no valid one. */
    public static int of(Map<String, String> metadata) {
        List<String> values = valuesIn(metadata);
        try {
            int port = values.isEmpty() ? 0 : Integer.parseInt(values.get(0));
            return port > 0 && port <= Address.MAX_PORT ? port : 0;
        } catch (NumberFormatException notAPort) {
            return 0;
        }
    }

    /** The different values under all spellings of the key. */
    public static List<String> valuesIn(Map<String, String> metadata) {
        return metadata.entrySet().stream()
                .filter(entry -> entry.getKey().equalsIgnoreCase(KEY))
                .map(Map.Entry::getValue)
                .distinct()
                .toList();
    }
}
