package io.gossip.agent.clusters;

import io.gossip.discovery.internal.ProxiedInstance;
import io.gossip.runtime.Printable;
import io.gossip.spring.boot.internal.ImportedService;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import tools.jackson.core.JacksonException;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Turns the answer of another cluster, which may contain anything, into instances under the names that they have here. Not
 * thread-safe.
 */
final class ExportReader {

    static final int MAX_ANSWER_BYTES = 8_000_000;
    static final int MAX_INSTANCE_BYTES = 16_000;

    /** Bounds the memory that an answer of tiny values takes. */
    private static final JsonMapper JSON = new JsonMapper(JsonFactory.builder()
            .streamReadConstraints(
                    StreamReadConstraints.builder().maxTokenCount(1_000_000).build())
            .build());

    private record Omission(String service, String reason) {}

    private final ImportSettings settings;
    private final Room room;
    private final BiConsumer<String, String> ignored;
    private final List<Omission> omissions = new ArrayList<>();

    /** @param ignored is told the name of a service, and why it, or one of its instances, is left out */
    ExportReader(ImportSettings settings, Room room, BiConsumer<String, String> ignored) {
        this.settings = settings;
        this.room = room;
        this.ignored = ignored;
    }

    /**
     * Returns a list for each imported service.
     *
     * @param whole which kind of export the status of the answer has announced
     * @throws IOException if the answer is no export, or exceeds a limit
     */
    Map<String, List<ProxiedInstance>> read(byte[] answer, boolean whole) throws IOException {
        omissions.clear();
        Map<String, JsonNode> exported = services(answer, ExportServlet.field(whole));
        Map<String, List<ProxiedInstance>> services = new HashMap<>();
        int count = 0;
        int bytes = 0;
        for (String service : settings.services()) {
            List<ProxiedInstance> instances = new ArrayList<>();
            services.put(settings.localName(service), instances);
            JsonNode entries = exported.get(service);
            if (entries == null || !entries.isArray()) {
                leaveOut(service, "that cluster does not export it");
                continue;
            }
            Set<String> ids = new HashSet<>();
            for (JsonNode entry : entries) {
                try {
                    ProxiedInstance instance = instance(service, entry);
                    int size = instance.bytes();
                    require(size <= MAX_INSTANCE_BYTES, "it has more than " + MAX_INSTANCE_BYTES + " bytes");
                    require(ids.add(instance.id()), "its id is repeated");
                    instances.add(instance);
                    bytes += size;
                } catch (IllegalArgumentException e) {
                    leaveOut(service, "an instance is invalid: " + Printable.of(String.valueOf(e.getMessage())));
                }
                if (++count > room.instances() || bytes > room.bytes()) {
                    throw new IOException("it has more than the " + room.instances() + " instances or " + room.bytes()
                            + " bytes that this import may hold");
                }
            }
        }
        return services;
    }

    /** Reports again what the last answer lacked. An alert needs a counter that rises for as long as the fault lasts. */
    void unchanged() {
        omissions.forEach(omission -> ignored.accept(omission.service, omission.reason));
    }

    private void leaveOut(String service, String reason) {
        omissions.add(new Omission(service, reason));
        ignored.accept(service, reason);
    }

    private static Map<String, JsonNode> services(byte[] answer, String field) throws IOException {
        if (answer.length > MAX_ANSWER_BYTES) {
            throw new IOException("its answer has more than " + MAX_ANSWER_BYTES + " bytes");
        }
        try {
            JsonNode services = JSON.readTree(answer).path(field);
            if (services.isObject()) {
                Map<String, JsonNode> byName = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
                services.forEachEntry(byName::put);
                return byName;
            }
        } catch (JacksonException e) {
            throw new IOException("its answer is no export: " + e.getOriginalMessage(), e);
        }
        throw new IOException("its answer is no export");
    }

    /** The id stays, so that a key has the same owner for the callers of both clusters. */
    private ProxiedInstance instance(String service, JsonNode entry) {
        JsonNode id = entry.path("id");
        JsonNode host = entry.path("host");
        require(
                id.isString()
                        && host.isString()
                        && entry.path("port").isInt()
                        && entry.path("secure").isBoolean(),
                "it needs the fields id, host, port and secure");
        Map<String, String> metadata = new HashMap<>();
        entry.path("metadata").forEachEntry((key, value) -> {
            require(value.isString(), "its metadata is not text");
            metadata.put(key, value.stringValue());
        });
        metadata.remove(ImportedService.STALE);
        metadata.put(ImportedService.IMPORTED_FROM, settings.name());
        // Both regions may have a zone named "a".
        metadata.computeIfPresent("zone", (key, zone) -> settings.name() + "/" + zone);
        return new ProxiedInstance(
                settings.localName(service),
                id.stringValue(),
                host.stringValue(),
                "",
                entry.path("port").intValue(),
                entry.path("secure").booleanValue(),
                ProxiedInstance.UP,
                ServiceCopy.LINKED_VERSION,
                metadata,
                Map.of());
    }

    private static void require(boolean condition, String otherwise) {
        if (!condition) {
            throw new IllegalArgumentException(otherwise);
        }
    }
}
