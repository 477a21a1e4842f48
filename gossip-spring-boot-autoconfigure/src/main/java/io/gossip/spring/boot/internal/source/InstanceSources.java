package io.gossip.spring.boot.internal.source;

import io.gossip.runtime.Subscription;
import io.gossip.spring.boot.internal.source.InstanceSource.Kind;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Asks the sources in {@linkplain Kind their order}. A source is not read if an earlier one has the service, so the
 * emergency file works even if the catalog fails.
 */
@SuppressWarnings("ReferenceEquality") // empty lists are the object ServiceLists.NONE
public final class InstanceSources {

    private static final Logger log = LoggerFactory.getLogger(InstanceSources.class);

    /** Reads the instances of a service from the lists of one source, in the form that the caller needs. */
    @FunctionalInterface
    public interface ListReader<T> {
        List<T> read(Kind source, ServiceLists lists, String service);
    }

    private static final Kind[] ORDER = Kind.values();
    private static final InstanceSource ABSENT = () -> ServiceLists.NONE;

    /** One for each kind, in their order. */
    private final InstanceSource[] sources;

    private final InstanceSource emergencyFile;
    private final InstanceSource catalog;

    public InstanceSources(Map<Kind, InstanceSource> byKind) {
        this.sources =
                Stream.of(ORDER).map(kind -> byKind.getOrDefault(kind, ABSENT)).toArray(InstanceSource[]::new);
        this.emergencyFile = byKind.getOrDefault(Kind.EMERGENCY_FILE, ABSENT);
        this.catalog = byKind.getOrDefault(Kind.CATALOG, ABSENT);
    }

    /** The catalog's lists if no source before it lists anything, and otherwise none. Quicker than {@link #find}. */
    public ServiceLists leadingCatalog() {
        return emergencyFile.current() == ServiceLists.NONE ? catalog.current() : ServiceLists.NONE;
    }

    /** The list of the first source that has the service; empty if none has. */
    public <T> List<T> find(String service, ListReader<T> reader) {
        for (int i = 0; i < ORDER.length; i++) {
            List<T> found = read(ORDER[i], sources[i].current(), service, reader);
            // Until the node has joined, a copy of a remote service may still turn up on this machine.
            if (!found.isEmpty()
                    && (ORDER[i] != Kind.REMOTE_CLUSTER || firstAnswer().isDone())) {
                return found;
            }
        }
        return List.of();
    }

    /** The list that also replaces those of other registries; empty if there is none. */
    public <T> List<T> findOverride(String service, ListReader<T> reader) {
        return read(Kind.EMERGENCY_FILE, emergencyFile.current(), service, reader);
    }

    private static <T> List<T> read(Kind source, ServiceLists lists, String service, ListReader<T> reader) {
        return lists == ServiceLists.NONE ? List.of() : reader.read(source, lists, service);
    }

    /**
     * The sorted names of all services. The catalog's spelling wins, so that a gateway's routes keep their paths.
     *
     * @param reader gives the names in the lists of one source; its result is returned if no other source has any
     */
    public List<String> services(BiFunction<Kind, ServiceLists, List<String>> reader) {
        Set<String> others = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
        List<String> offered = List.of();
        boolean emergency = false;
        for (int i = 0; i < ORDER.length; i++) {
            try {
                List<String> names = reader.apply(ORDER[i], sources[i].current());
                emergency |= ORDER[i] == Kind.EMERGENCY_FILE && !names.isEmpty();
                if (ORDER[i] == Kind.CATALOG) {
                    offered = names;
                } else {
                    others.addAll(names);
                }
            } catch (RuntimeException e) {
                if (!emergency) {
                    throw e;
                }
                log.debug("The catalog fails, which may be why there is an emergency file", e);
            }
        }
        if (others.isEmpty()) {
            return offered;
        }
        offered.forEach(others::remove);
        return Stream.concat(offered.stream(), others.stream()).sorted().toList();
    }

    /** For each service, the source that supplies its list now, such as {@code emergency-file}. */
    public Map<String, String> describe() {
        Map<String, String> described = new TreeMap<>();
        for (String service : services((source, lists) -> lists.services())) {
            find(service, (source, lists, name) -> lists.find(name).isEmpty() ? List.<Kind>of() : List.of(source))
                    .forEach(source -> described.put(
                            service, source.name().toLowerCase(Locale.ROOT).replace('_', '-')));
        }
        return described;
    }

    /** Completes soon, when every source has given its first answer. */
    public CompletableFuture<?> firstAnswer() {
        CompletableFuture<?> all = sources[0].firstAnswer();
        for (int i = 1; i < sources.length; i++) {
            CompletableFuture<?> next = sources[i].firstAnswer();
            all = next.isDone() ? all : all.isDone() ? next : CompletableFuture.allOf(all, next);
        }
        return all;
    }

    /** Adds a listener, which must not block, for the sources beside the catalog. The catalog follows the members. */
    public Subscription onListsChanged(Runnable listener) {
        List<Subscription> subscriptions =
                Stream.of(sources).map(source -> source.onChange(listener)).toList();
        return () -> subscriptions.forEach(Subscription::close);
    }
}
