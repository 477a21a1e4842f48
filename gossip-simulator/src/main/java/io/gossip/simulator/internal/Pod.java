package io.gossip.simulator.internal;

import io.gossip.discovery.Catalog;
import io.gossip.discovery.ServiceCatalog;
import io.gossip.discovery.ServiceInstance;
import io.gossip.discovery.ServiceTags;
import io.gossip.discovery.internal.ProxiedInstance;
import io.gossip.discovery.internal.ProxiedInstances;
import io.gossip.memberlist.Environment;
import io.gossip.memberlist.MemberlistConfig;
import io.gossip.memberlist.MemberlistMetrics;
import io.gossip.serf.Member;
import io.gossip.serf.Serf;
import io.gossip.serf.SerfConfig;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * An application that uses its node as in production: through {@link Serf} with the default timeouts, and through a {@link ServiceCatalog}.
 * It is an instance of one service, calls the first service, and may be an agent for other processes.
 */
public final class Pod {

    private static final int SERVICES = 4;
    private static final String CALLED = "service0";
    private static final int PORT = 8080;

    /** Often enough to keep the idle connections to the called instances. */
    private static final Duration BETWEEN_CALLS = Duration.ofSeconds(5);

    private final Pods pods;
    private final Environment environment;
    private final Instance own;
    private final CompletableFuture<Serf> started;

    /** The oldest first. */
    private final Map<Instance, ProxiedInstance> registered = new LinkedHashMap<>();

    private @Nullable ServiceCatalog catalog;
    private int registrations;
    private boolean ended;

    /**
     * Starts the node as soon as its event loop runs.
     *
     * @param pods all pods of the simulation
     * @param id the id of this instance, which no other process has
     * @param host the number of its host, which decides its service
     * @param config the settings of the membership layer
     * @param environment where the node runs
     */
    public Pod(Pods pods, String id, int host, MemberlistConfig config, Environment environment) {
        this.pods = pods;
        this.environment = environment;
        this.own = pods.add(id, "service" + host % SERVICES, config.name(), false);
        Map<String, String> tags =
                Map.of(ServiceTags.SERVICE, own.service(), ServiceTags.PORT, "" + PORT, ServiceTags.ID, id);
        this.started = Serf.start(
                SerfConfig.builder(config).tags(tags).build(), environment, MemberlistMetrics.NONE, List.of());
        after(started, () -> {
            catalog = new ServiceCatalog(started.join());
            call();
        });
    }

    private void call() {
        if (!ended) {
            catalog()
                    .instances(CALLED)
                    .forEach(called -> started.join().processWatch().keep(called.member()));
            environment.loop().schedule(BETWEEN_CALLS.toNanos(), this::call);
        }
    }

    /** {@return what this application can call; the same object until that changes} */
    public Catalog catalog() {
        return catalog == null ? Catalog.EMPTY : catalog.current();
    }

    /**
     * {@return whether calls go to other instances if there are any}
     *
     * @param instance one in the catalog
     */
    public boolean avoids(ServiceInstance instance) {
        return instance.suspected() || started.join().processWatch().isGone(instance.member());
    }

    /**
     * {@return what the node knows of a member}
     *
     * @param name the member's name
     */
    public Optional<Member> member(String name) {
        return catalog == null ? Optional.empty() : started.join().member(name);
    }

    /** {@return all members that the node knows, itself included} */
    public List<Member> members() {
        return catalog == null ? List.of() : started.join().members();
    }

    /** {@return whether it has neither ended nor begun to leave} */
    public boolean isServing() {
        return own.isServing();
    }

    /**
     * Lets at least one new process register with this one, and withdraws the oldest ones that are too many then.
     *
     * @param count how many are registered afterwards
     */
    public void register(int count) {
        if (!isServing()) {
            return;
        }
        for (int i = Math.max(1, count - registered.size()); i > 0; i--) {
            int number = ++registrations;
            Instance added = pods.add(own.id() + "/" + number, "legacy" + number % SERVICES, own.member(), true);
            String host =
                    "legacy" + number + ".host" + Integer.toHexString(own.id().hashCode());
            registered.put(
                    added,
                    new ProxiedInstance(
                            added.service(),
                            added.id(),
                            host,
                            "",
                            PORT,
                            false,
                            ProxiedInstance.UP,
                            number,
                            Map.of(),
                            Map.of()));
        }
        List<Instance> surplus = registered.keySet().stream()
                .limit(registered.size() - (long) count)
                .toList();
        surplus.forEach(registered::remove);
        surplus.forEach(Instance::withdraw);
        List<ProxiedInstance> all = List.copyOf(registered.values());
        after(
                started.thenCompose(serf -> new ProxiedInstances(serf).offer(all)),
                () -> surplus.forEach(Instance::left));
    }

    /**
     * Leaves the cluster in order.
     *
     * @param done called when the others should know
     */
    public void leave(Runnable done) {
        own.withdraw();
        // The processes behind an agent have not left; no member announces them any more.
        registered.keySet().forEach(Instance::end);
        after(started.thenCompose(Serf::leave), () -> {
            own.left();
            done.run();
        });
    }

    /**
     * Closes the node without leaving.
     *
     * @param done called when its address is free again
     */
    public void shutdown(Runnable done) {
        after(started.thenCompose(Serf::shutdown), done);
    }

    /** Notes that the process has ended. */
    public void end() {
        ended = true;
        own.killed();
        registered.keySet().forEach(Instance::end);
    }

    /** Runs as an event of its own, because a future would swallow exceptions. */
    @SuppressWarnings("FutureReturnValueIgnored") // the callback handles the failure
    private void after(CompletableFuture<?> future, Runnable next) {
        future.whenComplete((result, failure) -> pods.time().after(Duration.ZERO, () -> {
            if (failure != null && isServing()) {
                throw new AssertionError(own + " has failed", failure);
            }
            if (failure == null && !ended) {
                next.run();
            }
        }));
    }
}
