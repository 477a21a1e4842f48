package io.gossip.spring.boot.discovery;

import io.gossip.internal.Internal;
import io.gossip.serf.Member;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.cloud.client.discovery.composite.CompositeDiscoveryClient;
import org.springframework.cloud.client.discovery.simple.SimpleDiscoveryClient;

/**
 * The {@link DiscoveryClient} that applications inject. It combines all {@link Registries}, while Spring Cloud's
 * composite client uses the first one that knows a service.
 *
 * <p>Not final, because Spring and Mockito may wrap the bean in a subclass.
 */
@Internal
public class UnionDiscoveryClient extends CompositeDiscoveryClient {

    private final Registries registries;
    private final ServiceIdSpelling spelling;

    /** Another object in a spy, which copies the fields, and null in a proxy. */
    private final Object original = this;

    UnionDiscoveryClient(
            CatalogView members,
            Supplier<List<Member>> everyMember,
            List<DiscoveryClient> clients,
            boolean cached,
            Predicate<String> failsOver,
            ServiceIdSpelling spelling) {
        super(clients);
        this.spelling = spelling;
        this.registries = new Registries(
                members,
                everyMember,
                clients.stream()
                        .filter(client -> !(client instanceof GossipDiscoveryClient))
                        .map(client -> new OtherRegistry(client, client instanceof SimpleDiscoveryClient, cached))
                        .toList(),
                failsOver);
    }

    /** Whether the client is of this class, and neither a spy nor a proxy, which must see the calls. */
    @SuppressWarnings("ReferenceEquality") // see the field
    static boolean isPlain(@Nullable DiscoveryClient client) {
        return client instanceof UnionDiscoveryClient union && union.original == union;
    }

    /**
     * The registries behind an injected client.
     *
     * @param client this client, or one of the application's own; null if there is none
     * @param members the services of the cluster
     * @param everyMember all members, in any status
     * @return the registries of a {@code UnionDiscoveryClient}; otherwise the cluster combined with the given client
     */
    public static Registries registries(
            @Nullable DiscoveryClient client, CatalogView members, Supplier<List<Member>> everyMember) {
        return registries(client, members, everyMember, any -> false);
    }

    static Registries registries(
            @Nullable DiscoveryClient client,
            CatalogView members,
            Supplier<List<Member>> everyMember,
            Predicate<String> failsOver) {
        if (client instanceof UnionDiscoveryClient union && isPlain(union)) {
            return union.registries;
        }
        return new Registries(
                members,
                everyMember,
                client == null ? List.of() : List.of(new OtherRegistry(client, false, true)),
                failsOver);
    }

    /** Returns a new list, because applications may sort or shuffle it, as other registries' clients allow. */
    @Override
    public List<ServiceInstance> getInstances(String serviceId) {
        List<ServiceInstance> instances = new ArrayList<>(registries.instances(serviceId));
        instances.replaceAll(spelling::apply);
        return instances;
    }

    @Override
    public List<String> getServices() {
        return new ArrayList<>(registries.services());
    }
}
