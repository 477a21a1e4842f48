package io.gossip.spring.boot.discovery;

import io.gossip.runtime.DaemonThreadFactory;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.function.IntSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.core.Ordered;

/**
 * Another registry beside the gossip cluster, such as Eureka or Consul. Its answers are cached
 * ({@link BackgroundAnswer}), because Consul's client makes an HTTP call for each lookup. In Spring tests they are
 * not, because the next test may give a mock another answer.
 *
 * <p>The registry's client needs a read timeout, because most blocking HTTP clients ignore the interrupt that ends a
 * query. Each query that still hangs keeps one of at most {@link #MAX_THREADS} threads.
 */
final class OtherRegistry {

    private static final Logger log = LoggerFactory.getLogger(OtherRegistry.class);

    private static final int THREADS = 2;

    /** Including the threads of queries that hang. */
    private static final int MAX_THREADS = 32;

    /**
     * An instance that the registry lists.
     *
     * @param instance the registry's own object
     * @param endpoints all addresses of the instance
     */
    record Listed(ServiceInstance instance, Set<Endpoint> endpoints) {}

    private final DiscoveryClient client;
    private final IntSupplier order;
    private final boolean inMemory;
    private final boolean cached;
    private final Executor executor;
    private final LongSupplier nanoTime;
    private final Map<String, BackgroundAnswer<List<Listed>>> instances = new ConcurrentHashMap<>();
    private final BackgroundAnswer<List<String>> services;
    private volatile boolean failing;
    private int hanging;

    /**
     * Queries the registry on separate threads, which end when they are idle.
     *
     * @param client the registry's client
     * @param inMemory whether the registry is configuration of this application, so that each lookup can first check
     *     whether it knows the service
     * @param cached whether to keep its answers
     */
    OtherRegistry(DiscoveryClient client, boolean inMemory, boolean cached) {
        this(client, client::getOrder, inMemory, cached, threads(), System::nanoTime);
    }

    OtherRegistry(
            DiscoveryClient client,
            IntSupplier order,
            boolean inMemory,
            boolean cached,
            Executor executor,
            LongSupplier nanoTime) {
        this.client = client;
        this.order = order;
        this.inMemory = inMemory;
        this.cached = cached;
        this.executor = executor;
        this.nanoTime = nanoTime;
        this.services = new BackgroundAnswer<>(
                () -> watched(() -> List.copyOf(client.getServices())),
                List.of(),
                executor,
                this::hangingChanged,
                nanoTime);
    }

    /** A client that a test has put in place. It precedes the cluster, and its answers are used as they are. */
    static OtherRegistry ofTest(DiscoveryClient client) {
        return new OtherRegistry(client, () -> Ordered.HIGHEST_PRECEDENCE, false, false, threads(), System::nanoTime);
    }

    static Executor threads() {
        ThreadPoolExecutor threads =
                DaemonThreadFactory.executor("gossip-other-registry", MAX_THREADS, Integer.MAX_VALUE);
        threads.setCorePoolSize(THREADS);
        return threads;
    }

    /** Replaces the thread of each query that hangs, so that the other queries go on. */
    private synchronized void hangingChanged(int change) {
        hanging += change;
        if (executor instanceof ThreadPoolExecutor threads) {
            threads.setCorePoolSize(Math.min(THREADS + Math.max(0, hanging), MAX_THREADS));
        }
        if (change > 0 && !failing) {
            failing = true;
            log.warn(
                    "{} has not answered within {} s; its last known instances stay in use. Give its client a read timeout",
                    client.description(),
                    BackgroundAnswer.INTERRUPTED_AFTER.toSeconds());
        }
    }

    int order() {
        return order.getAsInt();
    }

    /** The instances of a service; null if the caller should wait for them, but this thread may not block. */
    @Nullable
    List<Listed> instances(String service, Duration timeout, boolean mayWait) {
        if (inMemory && client.getInstances(service).isEmpty()) {
            return List.of();
        }
        if (!cached) {
            return mayWait ? uncached(() -> list(service)) : null;
        }
        BackgroundAnswer<List<Listed>> answer = instances.get(service);
        if (answer == null) {
            answer = instances.computeIfAbsent(
                    service,
                    name -> new BackgroundAnswer<>(
                            () -> watched(() -> list(name)), List.of(), executor, this::hangingChanged, nanoTime));
        }
        return get(answer, timeout, mayWait);
    }

    /** The queries that hang may be for services that no caller asks for any more. */
    private <T> @Nullable T get(BackgroundAnswer<T> answer, Duration timeout, boolean mayWait) {
        if (answer.isHeldUp()) {
            services.giveUpIfOverdue();
            instances.values().forEach(BackgroundAnswer::giveUpIfOverdue);
        }
        return answer.get(timeout, mayWait);
    }

    private <T> List<T> uncached(Supplier<List<T>> question) {
        try {
            return watched(question);
        } catch (RuntimeException logged) {
            return List.of();
        }
    }

    /** Logs the first failure, and the recovery. */
    private <T> T watched(Supplier<T> question) {
        try {
            T answer = question.get();
            if (failing) {
                failing = false;
                log.info("{} works again", client.description());
            }
            return answer;
        } catch (Throwable e) { // a client in Kotlin throws checked exceptions too
            if (!failing) {
                failing = true;
                log.warn("{} failed; its last known instances stay in use", client.description(), e);
            }
            throw e;
        }
    }

    private List<Listed> list(String service) {
        return client.getInstances(service).stream()
                .map(instance -> new Listed(instance, Endpoint.resolve(instance)))
                .toList();
    }

    List<String> services(Duration timeout) {
        if (!cached) {
            return uncached(client::getServices);
        }
        List<String> names = inMemory ? client.getServices() : get(services, timeout, true);
        return names != null ? names : List.of();
    }

    /** Removes a service without instances from the cache, because callers may ask for any name. */
    void forget(String service) {
        instances.computeIfPresent(service, (name, answer) -> answer.isSettled() ? null : answer);
    }
}
