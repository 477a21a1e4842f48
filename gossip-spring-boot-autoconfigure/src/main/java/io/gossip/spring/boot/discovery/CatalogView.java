package io.gossip.spring.boot.discovery;

import io.gossip.discovery.Catalog;
import io.gossip.discovery.ServiceCatalog;
import io.gossip.runtime.LogLimiter;
import io.gossip.runtime.Printable;
import io.gossip.spring.boot.internal.NonBlockingThreads;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.cloud.client.ServiceInstance;

/**
 * The catalog as Spring Cloud's service instances, converted once for each catalog and not for each lookup. Lock-free.
 *
 * <p>A lookup first uses the exact name of a service, then ignores case, because callers use the name as a host name,
 * and applications that come from Eureka often write it in capitals. A member may announce any text as its host.
 * Instances whose host cannot be part of a URL are left out, or the callers would get an exception.
 *
 * <p>A catalog stays the same object until a service changes, so identity tells whether the conversion is current. Two
 * threads that find it outdated both convert; the results are equal.
 */
public final class CatalogView {

    private static final Logger log = LoggerFactory.getLogger(CatalogView.class);

    private record Converted(
            Catalog source,
            List<String> services,
            Map<String, List<ServiceInstance>> instances,
            Map<String, List<ServiceInstance>> byLowerCase) {}

    private final ServiceCatalog catalog;
    private final Supplier<CompletableFuture<?>> firstJoin;
    private final LogLimiter complaints = new LogLimiter(System::nanoTime, Duration.ofMinutes(10), 100);
    private volatile Converted converted = new Converted(Catalog.EMPTY, List.of(), Map.of(), Map.of());

    /**
     * Creates a view of a catalog.
     *
     * @param catalog the services of the cluster
     */
    public CatalogView(ServiceCatalog catalog) {
        this(catalog, () -> CompletableFuture.completedFuture(null));
    }

    /** @param firstJoin completes soon, when the catalog is no longer empty merely because the node has just started */
    CatalogView(ServiceCatalog catalog, Supplier<CompletableFuture<?>> firstJoin) {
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
     * @return unmodifiable; the same object until a service changes
     */
    public List<ServiceInstance> instances(String service) {
        Converted now = current();
        List<ServiceInstance> found = now.instances.get(service);
        if (found == null) {
            found = now.byLowerCase.get(service.toLowerCase(Locale.ROOT));
        }
        return found != null ? found : List.of();
    }

    /**
     * The current names of all services.
     *
     * @return unmodifiable and sorted; the same object until a service changes
     */
    public List<String> services() {
        return current().services;
    }

    @SuppressWarnings("ReferenceEquality") // see the class comment
    private Converted current() {
        Catalog now = catalog.current();
        Converted known = converted;
        return known.source == now ? known : convert(now);
    }

    private Converted convert(Catalog source) {
        List<String> services = new ArrayList<>();
        Map<String, List<ServiceInstance>> instances = new HashMap<>();
        Map<String, List<ServiceInstance>> byLowerCase = new HashMap<>();
        for (String service : source.services()) {
            List<ServiceInstance> usable = source.instances(service).stream()
                    .map(GossipServiceInstance::new)
                    .filter(this::isUsable)
                    .<ServiceInstance>map(instance -> instance)
                    .toList();
            if (!usable.isEmpty()) {
                services.add(service);
                instances.put(service, usable);
                byLowerCase.putIfAbsent(service.toLowerCase(Locale.ROOT), usable);
            }
        }
        Converted fresh = new Converted(source, List.copyOf(services), instances, byLowerCase);
        converted = fresh;
        return fresh;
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
