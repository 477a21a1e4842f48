package io.gossip.spring.boot.internal.source;

import io.gossip.runtime.Subscription;
import io.gossip.spring.boot.internal.source.InstanceSource.Kind;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Asks the sources in {@linkplain Kind their order}. A source is not read if an earlier one has the service, so the
 * emergency file works even if the catalog fails.
 */
public final class InstanceSources {

    private static final Logger log = LoggerFactory.getLogger(InstanceSources.class);

    /** Reads the instances of a service from the lists of one source, in the form that the caller needs. */
    @FunctionalInterface
    public interface ListReader<T> {
        List<T> read(Kind source, ServiceLists lists, String service);
    }

    private final InstanceSource[] sources;
    private final Kind[] kinds;
    private final @Nullable ListedSource emergencyFile;
    private final @Nullable CatalogSource catalog;

    public InstanceSources(InstanceSource... sources) {
        this.sources = Stream.of(sources)
                .sorted(Comparator.comparing(InstanceSource::kind))
                .toArray(InstanceSource[]::new);
        this.kinds = Stream.of(this.sources).map(InstanceSource::kind).toArray(Kind[]::new);
        boolean hasFile = kinds[0] == Kind.EMERGENCY_FILE;
        this.emergencyFile = hasFile && this.sources[0] instanceof ListedSource file ? file : null;
        int next = emergencyFile == null ? 0 : 1;
        this.catalog = next < kinds.length && this.sources[next] instanceof CatalogSource own ? own : null;
    }

    /** The catalog's lists if no source before it lists anything, and otherwise none. Quicker than {@link #find}. */
    @SuppressWarnings("ReferenceEquality") // empty lists are always this object
    public ServiceLists leadingCatalog() {
        return catalog != null && (emergencyFile == null || emergencyFile.current() == ServiceLists.NONE)
                ? catalog.current()
                : ServiceLists.NONE;
    }

    /** The list of the first source that has the service; empty if none has. */
    public <T> List<T> find(String service, ListReader<T> reader) {
        return find(service, reader, sources.length);
    }

    /** The list that also replaces those of other registries; empty if there is none. */
    public <T> List<T> findOverride(String service, ListReader<T> reader) {
        return find(service, reader, kinds[0] == Kind.EMERGENCY_FILE ? 1 : 0);
    }

    @SuppressWarnings("ReferenceEquality") // just a shortcut
    private <T> List<T> find(String service, ListReader<T> reader, int count) {
        for (int i = 0; i < count; i++) {
            ServiceLists lists = sources[i].current();
            if (lists != ServiceLists.NONE) {
                List<T> found = reader.read(kinds[i], lists, service);
                // Until the node has joined, a copy of a remote service may still turn up on this machine.
                if (!found.isEmpty()
                        && (kinds[i] != Kind.REMOTE_CLUSTER || firstAnswer().isDone())) {
                    return found;
                }
            }
        }
        return List.of();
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
        for (InstanceSource source : sources) {
            try {
                List<String> names = reader.apply(source.kind(), source.current());
                emergency |= source.kind() == Kind.EMERGENCY_FILE && !names.isEmpty();
                if (source.kind() == Kind.CATALOG) {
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
        List<Subscription> subscriptions = Stream.of(sources)
                .filter(ListedSource.class::isInstance)
                .map(source -> ((ListedSource) source).onChange(listener))
                .toList();
        return () -> subscriptions.forEach(Subscription::close);
    }
}
