package io.gossip.agent.eureka;

import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.toList;

import java.time.Duration;
import java.time.InstantSource;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The registry as clients fetch it, in full or as the changes of the last minutes. Thread-safe.
 *
 * <p>A client may get its next delta from another agent. That works because all agents see the same changes. The delta
 * of one that has just started adds every instance, so whatever else a client has makes the counts differ, upon which
 * it fetches everything.
 */
final class FetchedRegistry {

    static final Duration DELTA_COVERS = Duration.ofMinutes(3);

    private record Change(Instance instance, String action, long nanos) {}

    private final LongSupplier nanoTime;
    private final InstantSource clock;
    private final Map<Key, Change> changes = new TreeMap<>();
    private final Map<Key, Change> current = new TreeMap<>();
    private long version;
    private @Nullable CachedResponse all;
    private @Nullable CachedResponse delta;

    FetchedRegistry(LongSupplier nanoTime, InstantSource clock) {
        this.nanoTime = nanoTime;
        this.clock = clock;
    }

    synchronized void update(Map<Key, Instance> instances) {
        long now = nanoTime.getAsLong();
        Map<Key, Change> found = new TreeMap<>();
        instances.forEach((key, instance) -> {
            Change known = current.get(key);
            if (known == null || !known.instance.equals(instance)) {
                found.put(key, new Change(instance, known == null ? "ADDED" : "MODIFIED", now));
            }
        });
        current.forEach((key, known) -> {
            if (!instances.containsKey(key)) {
                found.put(key, new Change(known.instance, "DELETED", now));
            }
        });
        if (!found.isEmpty()) {
            current.putAll(found);
            current.keySet().retainAll(instances.keySet());
            forgetOldChanges();
            changes.putAll(found);
            // Python's client skips a delta with the version of its last one, which may be from another agent.
            version = Math.max(version + 1, clock.millis());
            all = null;
            delta = null;
        }
    }

    private void forgetOldChanges() {
        long now = nanoTime.getAsLong();
        if (changes.values().removeIf(change -> now - change.nanos > DELTA_COVERS.toNanos())) {
            delta = null;
        }
    }

    synchronized CachedResponse all() {
        if (all == null) {
            all = applications(current.values(), current.values());
        }
        return all;
    }

    synchronized CachedResponse delta() {
        forgetOldChanges();
        if (delta == null) {
            delta = applications(changes.values(), current.values());
        }
        return delta;
    }

    /** @param field {@link Instance#VIP} or {@link Instance#SECURE_VIP} */
    synchronized CachedResponse named(String field, String name) {
        List<Change> found = matching(instance -> instance.names(field).stream().anyMatch(name::equalsIgnoreCase));
        return applications(found, found);
    }

    synchronized Optional<CachedResponse> application(String name) {
        List<Change> found = matching(instance -> instance.key().app().equalsIgnoreCase(name));
        return found.isEmpty()
                ? Optional.empty()
                : Optional.of(new CachedResponse("application", format -> application(format, found)));
    }

    synchronized Optional<CachedResponse> instance(Predicate<Key> key) {
        return matching(instance -> key.test(instance.key())).stream()
                .findFirst()
                .map(found -> new CachedResponse("instance", format -> format.tree(found.instance)));
    }

    private List<Change> matching(Predicate<Instance> test) {
        return current.values().stream()
                .filter(change -> test.test(change.instance))
                .toList();
    }

    /** Eureka's hash code is the number of instances in each status. */
    private CachedResponse applications(Collection<Change> listed, Collection<Change> counted) {
        ObjectNode head = Format.object()
                .put("versions__delta", Long.toString(version))
                .put(
                        "apps__hashcode",
                        counted.stream()
                                .collect(groupingBy(
                                        change -> change.instance.status().name(), TreeMap::new, counting()))
                                .entrySet()
                                .stream()
                                .map(count -> count.getKey() + "_" + count.getValue() + "_")
                                .collect(joining()));
        Map<String, List<Change>> byApplication = listed.stream()
                .collect(groupingBy(change -> change.instance.key().app(), TreeMap::new, toList()));
        return new CachedResponse("applications", format -> {
            ObjectNode tree = head.deepCopy();
            ArrayNode applications = tree.putArray("application");
            byApplication.values().stream()
                    .filter(instances -> format.lists(instances.get(0).instance))
                    .forEach(instances -> applications.add(application(format, instances)));
            return tree;
        });
    }

    private static ObjectNode application(Format format, List<Change> instances) {
        ObjectNode tree =
                Format.object().put("name", instances.get(0).instance.key().app());
        ArrayNode list = tree.putArray("instance");
        instances.forEach(change -> list.add(format.tree(change.instance).put("actionType", change.action)));
        return tree;
    }
}
