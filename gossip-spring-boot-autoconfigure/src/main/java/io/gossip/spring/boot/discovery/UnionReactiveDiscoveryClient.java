package io.gossip.spring.boot.discovery;

import io.gossip.internal.Internal;
import io.gossip.serf.Member;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.cloud.client.discovery.ReactiveDiscoveryClient;
import org.springframework.cloud.client.discovery.simple.reactive.SimpleReactiveDiscoveryClient;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

/**
 * The {@link ReactiveDiscoveryClient} that applications inject. It combines all {@link Registries}, while Spring
 * Cloud's composite client uses the fastest one that knows a service.
 *
 * <p>Not final, because Spring and Mockito may wrap the bean in a subclass.
 */
@Internal
public class UnionReactiveDiscoveryClient
        extends org.springframework.cloud.client.discovery.composite.reactive.ReactiveCompositeDiscoveryClient {

    private final Registries registries;
    private final ServiceIdSpelling spelling;

    /** Another object in a spy, which copies the fields, and null in a proxy. */
    private final Object original = this;

    UnionReactiveDiscoveryClient(
            CatalogView members,
            Supplier<List<Member>> everyMember,
            List<ReactiveDiscoveryClient> clients,
            boolean cached,
            Predicate<String> failsOver,
            ServiceIdSpelling spelling) {
        super(clients);
        this.spelling = spelling;
        this.registries = new Registries(members, everyMember, others(clients, cached), failsOver);
    }

    /** The registries of these clients, except the cluster. */
    static List<OtherRegistry> others(List<ReactiveDiscoveryClient> clients, boolean cached) {
        return clients.stream()
                .filter(client -> !(client instanceof GossipReactiveDiscoveryClient))
                .map(client -> new OtherRegistry(
                        new Blocking(client), client instanceof SimpleReactiveDiscoveryClient, cached))
                .toList();
    }

    /** Whether the client is of this class, and neither a spy nor a proxy, which must see the calls. */
    @SuppressWarnings("ReferenceEquality") // see the field
    static boolean isPlain(@Nullable ReactiveDiscoveryClient client) {
        return client instanceof UnionReactiveDiscoveryClient union && union.original == union;
    }

    /**
     * The registries behind an injected client, as {@link UnionDiscoveryClient#registries}.
     *
     * @param client this client, or one of the application's own; null if there is none
     * @param members the services of the cluster
     * @param everyMember all members, in any status
     * @return the registries of a {@code UnionReactiveDiscoveryClient}; otherwise the cluster combined with the given
     *     client
     */
    public static Registries registries(
            @Nullable ReactiveDiscoveryClient client, CatalogView members, Supplier<List<Member>> everyMember) {
        return registries(client, members, everyMember, any -> false);
    }

    static Registries registries(
            @Nullable ReactiveDiscoveryClient client,
            CatalogView members,
            Supplier<List<Member>> everyMember,
            Predicate<String> failsOver) {
        return client instanceof UnionReactiveDiscoveryClient union && isPlain(union)
                ? union.registries
                : UnionDiscoveryClient.registries(
                        client == null ? null : new Blocking(client), members, everyMember, failsOver);
    }

    @Override
    public Flux<ServiceInstance> getInstances(String serviceId) {
        return instances(registries, serviceId)
                .flatMapIterable(instances -> instances)
                .map(spelling::apply);
    }

    @Override
    public Flux<String> getServices() {
        return Mono.fromCallable(registries::services)
                .subscribeOn(Schedulers.boundedElastic())
                .flatMapIterable(services -> services);
    }

    /**
     * The instances of a service, as one list for each subscriber. Never blocks the subscriber: if there is something
     * to wait for, a thread that may block does so.
     *
     * @param registries the registries
     * @param serviceId name of the service
     * @return a publisher of one list
     */
    public static Flux<List<ServiceInstance>> instances(Registries registries, String serviceId) {
        return Flux.defer(() -> {
            List<ServiceInstance> known = registries.instancesNow(serviceId);
            return known != null
                    ? Flux.just(known)
                    : Mono.fromCallable(() -> registries.instances(serviceId))
                            .subscribeOn(Schedulers.boundedElastic())
                            .flux();
        });
    }

    /**
     * The class of the bean. It has the simple name of the class that it replaces, because a gateway's discovery locator
     * begins the ids of its routes with that name.
     */
    static class ReactiveCompositeDiscoveryClient extends UnionReactiveDiscoveryClient {

        ReactiveCompositeDiscoveryClient(
                CatalogView members,
                Supplier<List<Member>> everyMember,
                List<ReactiveDiscoveryClient> clients,
                boolean cached,
                Predicate<String> failsOver,
                ServiceIdSpelling spelling) {
            super(members, everyMember, clients, cached, failsOver, spelling);
        }
    }

    /** Blocks, which is safe because {@link OtherRegistry} asks only on threads that may block. */
    record Blocking(ReactiveDiscoveryClient client) implements DiscoveryClient {

        @Override
        public String description() {
            return client.description();
        }

        @Override
        public List<ServiceInstance> getInstances(String serviceId) {
            return all(client.getInstances(serviceId));
        }

        @Override
        public List<String> getServices() {
            return all(client.getServices());
        }

        /** An interrupt cancels the query. Reactor does not allow {@code block} on its own threads, even for a registry in memory. */
        private static <T> List<T> all(Flux<T> answer) {
            return Schedulers.isInNonBlockingThread()
                    ? answer.collectList().toFuture().join()
                    : Objects.requireNonNull(answer.collectList().block());
        }

        @Override
        public int getOrder() {
            return client.getOrder();
        }
    }
}
