package io.gossip.spring.boot.discovery;

import io.gossip.discovery.Catalog;
import io.gossip.discovery.ServiceCatalog;
import io.gossip.internal.Internal;
import io.gossip.runtime.LogLimiter;
import io.gossip.runtime.Printable;
import io.gossip.spring.boot.internal.NonBlockingThreads;
import io.gossip.spring.boot.internal.SpareLists;
import java.time.Duration;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.cloud.client.ServiceInstance;

/**
 * The catalog as Spring Cloud's service instances, converted once for each change of a service and not for each lookup.
 * Lookups take no lock.
 *
 * <p>A lookup first uses the exact name of a service, then ignores case, because callers use the name as a host name,
 * and applications that come from Eureka often write it in capitals. A member may announce any text as its host.
 * Instances whose host cannot be part of a URL are left out, or the callers would get an exception.
 *
 * <p>The emergency file's lists precede the catalog, which is not even read for them. Lists that were kept when the node
 * stopped follow it, and then those of a remote cluster; see {@link SpareLists}.
 *
 * <p>A catalog and its lists stay the same objects until they change, so identity tells whether a conversion is current.
 * Two threads that find it outdated both convert; the results are equal.
 *
 * <p>The catalog and the spare lists are combined here, so that every client gets them in the same way, and the catalog
 * stays the node's own view.
 */
@Internal
public final class CatalogView {

    private static final Logger log = LoggerFactory.getLogger(CatalogView.class);

    /** One service. */
    private record Converted(
            List<io.gossip.discovery.ServiceInstance> source,
            IdentityHashMap<io.gossip.discovery.ServiceInstance, ServiceInstance> wrapped,
            List<ServiceInstance> instances) {

        static final Converted NONE = new Converted(List.of(), new IdentityHashMap<>(), List.of());
    }

    /** The services that have been looked up in one catalog, which takes ten times as long as reading this map. */
    private record Found(Catalog catalog, Map<String, List<ServiceInstance>> instances) {}

    private record Names(List<String> services, Map<String, List<String>> byLowerCase) {}

    /** The services that have a usable instance. */
    private record Usable(Catalog catalog, List<String> services) {}

    /** The spare lists, by names that ignore case. */
    private record Spare(
            SpareLists.Lists source,
            Map<String, List<ServiceInstance>> replacing,
            Map<String, List<ServiceInstance>> kept,
            Map<String, List<ServiceInstance>> remote) {}

    private final ServiceCatalog catalog;
    private final SpareLists spareLists;
    private final Supplier<CompletableFuture<?>> firstJoin;
    private final LogLimiter complaints = new LogLimiter(System::nanoTime, Duration.ofMinutes(10), 100);
    private final Map<String, Converted> converted = new ConcurrentHashMap<>();
    private volatile Found found = new Found(Catalog.EMPTY, new ConcurrentHashMap<>());
    private volatile Names names = new Names(List.of(), Map.of());
    private volatile Usable usable = new Usable(Catalog.EMPTY, List.of());
    private volatile @Nullable Spare spare;

    /**
     * Creates a view of a catalog.
     *
     * @param catalog the services of the cluster
     */
    public CatalogView(ServiceCatalog catalog) {
        this(catalog, new SpareLists(), () -> CompletableFuture.completedFuture(null));
    }

    /** @param firstJoin completes soon, when the catalog is no longer empty merely because the node has just started */
    CatalogView(ServiceCatalog catalog, SpareLists spareLists, Supplier<CompletableFuture<?>> firstJoin) {
        this.spareLists = spareLists;
        this.catalog = catalog;
        this.firstJoin = firstJoin;
    }

    /** Whether the node's first join is under way, so that services may be missing. */
    boolean isJoining() {
        return !firstJoin.get().isDone();
    }

    /** Waits for the end of the node's first join, unless this thread must not block. */
    void awaitJoin() {
        CompletableFuture<?> join = firstJoin.get();
        if (join.isDone() || NonBlockingThreads.includeCurrent()) {
            return;
        }
        try {
            join.get();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (ExecutionException e) {
            throw new IllegalStateException(e.getCause());
        }
    }

    /**
     * The current instances of a service.
     *
     * @param service name of the service; case matters only if another service has the same name in another case
     * @return unmodifiable; the same object until the service changes
     */
    public List<ServiceInstance> instances(String service) {
        List<ServiceInstance> replacing = replacing(service);
        if (replacing != null) {
            return replacing;
        }
        List<ServiceInstance> offered = offered(service);
        if (!offered.isEmpty()) {
            return offered;
        }
        Spare more = spare();
        List<ServiceInstance> remote = more.remote.get(service);
        // Until the node has joined, a copy of the service on this machine may still turn up.
        return more.kept.getOrDefault(service, remote == null || isJoining() ? offered : remote);
    }

    /** The instances of a service in the emergency file; null if it has none. */
    @Nullable
    List<ServiceInstance> replacing(String service) {
        return spare().replacing.get(service);
    }

    @SuppressWarnings("ReferenceEquality") // see the class comment
    private Spare spare() {
        SpareLists.Lists now = spareLists.current();
        Spare known = spare;
        if (known == null || known.source != now) {
            known = new Spare(now, convert(now.replacing()), convert(now.kept()), convert(now.remote()));
            spare = known;
        }
        return known;
    }

    private Map<String, List<ServiceInstance>> convert(Map<String, List<io.gossip.discovery.ServiceInstance>> lists) {
        Map<String, List<ServiceInstance>> all = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        lists.forEach((service, source) -> all.put(service, convert(source, Converted.NONE).instances));
        all.values().removeIf(List::isEmpty);
        return all.isEmpty() ? Map.of() : all;
    }

    @SuppressWarnings("ReferenceEquality") // see the class comment
    private List<ServiceInstance> offered(String service) {
        Catalog now = catalog.current();
        Found known = found;
        if (known.catalog != now) {
            known = new Found(now, new ConcurrentHashMap<>());
            found = known;
        }
        List<ServiceInstance> instances = known.instances.get(service);
        if (instances == null) {
            instances = instances(now, service);
            if (instances.isEmpty()) {
                return inAnotherCase(now, service);
            }
            known.instances.put(service, instances);
        }
        return instances;
    }

    private List<ServiceInstance> inAnotherCase(Catalog now, String service) {
        List<String> spellings = names(now).byLowerCase.getOrDefault(service.toLowerCase(Locale.ROOT), List.of());
        List<ServiceInstance> instances = List.of();
        for (int i = 0; instances.isEmpty() && i < spellings.size(); i++) {
            instances = instances(now, spellings.get(i));
        }
        return instances;
    }

    /**
     * The current names of all services.
     *
     * @return unmodifiable and sorted; the same object until a service changes, unless there are spare lists
     */
    public List<String> services() {
        Spare more = spare();
        if (more.replacing.isEmpty() && more.kept.isEmpty() && more.remote.isEmpty()) {
            return offeredServices();
        }
        Set<String> all = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
        try {
            all.addAll(offeredServices());
        } catch (RuntimeException e) {
            if (more.replacing.isEmpty()) {
                throw e;
            }
            log.debug("The catalog fails, which may be why there is an emergency file", e);
        }
        all.addAll(more.replacing.keySet());
        all.addAll(more.kept.keySet());
        all.addAll(more.remote.keySet());
        return all.stream().sorted().toList();
    }

    @SuppressWarnings("ReferenceEquality") // see the class comment
    private List<String> offeredServices() {
        Catalog now = catalog.current();
        Usable known = usable;
        if (known.catalog != now) {
            List<String> services = now.services().stream()
                    .filter(service -> !instances(now, service).isEmpty())
                    .toList();
            known = new Usable(now, services.equals(known.services) ? known.services : services);
            usable = known;
        }
        return known.services;
    }

    @SuppressWarnings("ReferenceEquality") // see the class comment
    private Names names(Catalog now) {
        Names known = names;
        if (known.services != now.services()) {
            known = new Names(
                    now.services(),
                    now.services().stream().collect(Collectors.groupingBy(name -> name.toLowerCase(Locale.ROOT))));
            names = known;
            converted.keySet().removeIf(service -> now.instances(service).isEmpty());
        }
        return known;
    }

    @SuppressWarnings("ReferenceEquality") // see the class comment
    private List<ServiceInstance> instances(Catalog now, String service) {
        List<io.gossip.discovery.ServiceInstance> source = now.instances(service);
        if (source.isEmpty()) {
            return List.of();
        }
        Converted known = converted.getOrDefault(service, Converted.NONE);
        if (known.source != source) {
            names(now);
            known = convert(source, known);
            converted.put(service, known);
        }
        return known.instances;
    }

    /** Keeps the objects of instances that have not changed. */
    private Converted convert(List<io.gossip.discovery.ServiceInstance> source, Converted before) {
        IdentityHashMap<io.gossip.discovery.ServiceInstance, ServiceInstance> wrapped =
                new IdentityHashMap<>(source.size());
        List<ServiceInstance> instances = new ArrayList<>(source.size());
        for (io.gossip.discovery.ServiceInstance instance : source) {
            ServiceInstance known = before.wrapped.get(instance);
            if (known == null) {
                GossipServiceInstance fresh = new GossipServiceInstance(instance);
                known = isUsable(fresh) ? fresh : null;
            }
            if (known != null) {
                wrapped.put(instance, known);
                instances.add(known);
            }
        }
        return new Converted(source, wrapped, List.copyOf(instances));
    }

    private boolean isUsable(GossipServiceInstance instance) {
        if (instance.hasUsableHost()) {
            return true;
        }
        synchronized (complaints) {
            complaints.log(
                    "host",
                    instance.member(),
                    suppressed -> log.warn(
                            "Ignoring an instance of {}: member {} announces the host '{}', which cannot be part of a"
                                    + " URL",
                            Printable.of(instance.getServiceId()),
                            Printable.of(instance.member()),
                            Printable.of(instance.getHost())));
        }
        return false;
    }
}
