package io.gossip.spring.boot.internal.source;

import io.gossip.discovery.ServiceInstance;
import io.gossip.internal.ReportTags;
import io.gossip.runtime.Printable;
import io.gossip.spring.boot.internal.ListedServices;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The operator's way out when Gossip itself is the fault: a file that normally does not exist. Its lists replace those of all
 * registries, and it can stop the node.
 *
 * <p>Nothing here depends on the node. The file is polled and compared by content, because Kubernetes replaces it through links,
 * and a copy may keep the old time. A file that cannot be read, for instance because it is half written, changes nothing.
 *
 * <p>A service with an empty list still comes from the registries. Callers still repeat refused calls and avoid sick
 * instances. Only {@code DiscoveryClient} and the clients on top of it use the lists.
 */
public final class EmergencyFile extends ListedSource {

    private static final Logger log = LoggerFactory.getLogger(EmergencyFile.class);

    private static final int MOST_NAMED = 10;

    /**
     * What the file says.
     *
     * @param services the lists that are not empty, by names that ignore case
     * @param ignored what is wrong with parts of the file
     */
    public record Orders(Map<String, List<ServiceInstance>> services, boolean stopsNode, List<String> ignored) {

        static final Orders NONE = new Orders(Map.of(), false, List.of());
    }

    private final @Nullable Path path;
    private final KeptLists kept;
    private byte @Nullable [] followed;
    private volatile Orders orders = Orders.NONE;
    private volatile @Nullable String status;

    /** @param name null if the application has no such file */
    public EmergencyFile(@Nullable String name, KeptLists kept) {
        super(Kind.EMERGENCY_FILE);
        this.path = name == null ? null : Path.of(name).toAbsolutePath();
        this.kept = kept;
        if (path != null) {
            log.info("The emergency file is {}", path);
            read();
        }
    }

    /** What the file says now, for code that runs before there are beans. Logs nothing. */
    public static Orders peek(@Nullable String name) {
        try {
            byte[] content = name == null ? null : content(Path.of(name));
            return content == null ? Orders.NONE : parse(content);
        } catch (IOException loggedOnceTheApplicationRuns) {
            return Orders.NONE;
        }
    }

    public boolean isConfigured() {
        return path != null;
    }

    public boolean stopsNode() {
        return orders.stopsNode;
    }

    /** Tells the operator what the file does; null while it does not exist. */
    public @Nullable String status() {
        return status;
    }

    /** Follows the file as it is now. May block, and must not be called by two threads at once. */
    public void read() {
        String now;
        try {
            byte[] content = path == null ? null : content(path);
            if (!Arrays.equals(content, followed)) {
                Orders next = content == null ? Orders.NONE : parse(content);
                if (next.stopsNode) {
                    kept.overwrite(next.services);
                }
                set(next.services);
                orders = next; // last, so that the lists are in use before the node stops
                followed = content;
            }
            now = content == null ? null : path + " is in use: " + describe(orders);
        } catch (IOException e) {
            now = path + " cannot be read: " + e.getMessage()
                    + (followed == null
                            ? ". It has no effect"
                            : ". Its earlier content stays in use: " + describe(orders));
        }
        if (now == null && status != null) {
            log.info("The emergency file {} is gone", path);
        } else if (now != null && !now.equals(status)) {
            log.warn("The emergency file {}", now);
        }
        status = now;
    }

    /** Returns null if there is no file. */
    private static byte @Nullable [] content(Path file) throws IOException {
        try (InputStream in = new FileInputStream(file.toFile())) {
            return in.readNBytes(ListedServices.MAX_BYTES + 1);
        } catch (IOException e) {
            if (Files.notExists(file)) {
                return null;
            }
            throw e;
        }
    }

    private static Orders parse(byte[] content) throws IOException {
        Map<String, Object> root = ListedServices.parse(content);
        String node =
                String.valueOf(root.getOrDefault("node", "running")).strip().toLowerCase(Locale.ROOT);
        if (!node.matches("stopped|running")) {
            throw new IOException("its field node must be \"stopped\" or \"running\"");
        }
        root.remove("node");
        Map<String, Object> listed = lists(root);
        Map<String, List<ServiceInstance>> services = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        List<String> ignored = new ArrayList<>();
        listed.forEach((service, entries) -> {
            List<ServiceInstance> instances = ListedServices.instances(
                            service,
                            entries instanceof List<?> many ? many : List.of(entries),
                            0,
                            EmergencyFile::withoutReports,
                            why -> ignored.add("In " + Printable.of(service) + ", " + why))
                    .stream()
                    .map(ListedServices::forCallers)
                    .toList();
            if (!instances.isEmpty()) {
                services.put(service, instances);
            }
        });
        return new Orders(services, node.equals("stopped"), ignored);
    }

    /** The agent's file has its lists in the field {@code services}, and its command {@code services --json} prints just them. */
    private static Map<String, Object> lists(Map<String, Object> fields) throws IOException {
        Map<String, Object> nested = ListedServices.asMap(fields.get("services"));
        if (nested != null) {
            fields.remove("services");
            fields.remove("members");
        }
        for (Map.Entry<String, Object> field : fields.entrySet()) {
            if (nested != null || field.getKey().equalsIgnoreCase("services") || !(field.getValue() instanceof List)) {
                throw new IOException("its field '" + Printable.of(field.getKey()) + "' is wrong. It may have the field"
                        + " node, and the field services with a list for each service");
            }
        }
        return nested != null ? nested : fields;
    }

    /** What an instance said of itself when the file was copied would never change again. */
    private static Map<String, String> withoutReports(Map<String, String> metadata) {
        metadata.keySet().removeIf(ReportTags.NAMES.asMatchPredicate());
        return metadata;
    }

    private static String describe(Orders orders) {
        List<String> named = orders.services.entrySet().stream()
                .limit(MOST_NAMED)
                .map(list ->
                        Printable.of(list.getKey()) + " (" + list.getValue().size() + ")")
                .toList();
        int more = orders.services.size() - named.size();
        StringBuilder text = new StringBuilder("it lists ")
                .append(named.isEmpty() ? "no service" : String.join(", ", named))
                .append(more > 0 ? " and " + more + " more" : "")
                .append(orders.stopsNode ? ", and it stops the node" : "");
        orders.ignored.stream()
                .limit(MOST_NAMED)
                .forEach(why -> text.append(". ").append(why));
        return text.toString();
    }
}
