package io.gossip.spring.boot.discovery;

import io.gossip.internal.Internal;
import io.gossip.serf.Member;
import io.gossip.spring.boot.GossipProperties;
import io.gossip.spring.boot.discovery.OtherRegistry.Listed;
import io.gossip.spring.boot.internal.ServiceSettings;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.context.ApplicationContext;

/**
 * Combines all registries of an application: the gossip cluster and any other discovery clients. Their
 * {@linkplain DiscoveryClient#getOrder order} determines which of them are used for a service:
 *
 * <ol>
 *   <li>A client with a lower order than the gossip client is an override: if it knows the service, only its
 *       instances are used.
 *   <li>The instances of the cluster and of all clients with the same order, which is the default, are merged.
 *       (Spring's own composite client uses the first non-empty answer, so the first instance that moves to another
 *       registry would receive all calls.)
 *   <li>A client with a higher order is used only for services that no other client knows.
 * </ol>
 *
 * <p>An instance in several registries is listed once, with the data of the cluster, which is the most recent. Metadata
 * that only the other registries have is added, because zones and hints may still be configured there. An instance that
 * its member {@linkplain WithdrawnEndpoints no longer offers} is left out although other registries list it. If no
 * other instance is left, it is used after all: the cluster may be wrong, and a failed call is no worse than none.
 *
 * <p>A service in the emergency file has the instances listed there, and no others.
 *
 * <p>Right after the start, a look-up that would find nothing, or only a fallback, waits for the node's first join.
 */
@Internal
public final class Registries {

    /** Maximum time to wait for another registry if the cluster has instances of the service. */
    private static final Duration WITH_INSTANCES = Duration.ofSeconds(1);

    /** Maximum time to wait if the cluster has none. */
    private static final Duration WITHOUT_INSTANCES = BackgroundAnswer.INTERRUPTED_AFTER;

    private record Union(
            List<ServiceInstance> own,
            List<List<Listed>> others,
            Set<Endpoint> withdrawn,
            List<ServiceInstance> instances) {

        /** Compares identity, because each answer is a new list. */
        @SuppressWarnings("ReferenceEquality")
        boolean isOf(List<ServiceInstance> own, List<List<Listed>> others, Set<Endpoint> withdrawn) {
            boolean same = this.own == own && this.withdrawn == withdrawn && this.others.size() == others.size();
            for (int i = 0; same && i < others.size(); i++) {
                same = this.others.get(i) == others.get(i);
            }
            return same;
        }
    }

    private final CatalogView members;
    private final Predicate<String> failsOver;
    private final WithdrawnEndpoints withdrawn;
    private final List<OtherRegistry> before;
    private final List<OtherRegistry> beside;
    private final List<OtherRegistry> after;
    private final Map<String, Union> unions = new ConcurrentHashMap<>();

    /** @param failsOver matches the services that have a fallback or are one */
    Registries(
            CatalogView members,
            Supplier<List<Member>> everyMember,
            List<OtherRegistry> others,
            Predicate<String> failsOver) {
        this.failsOver = failsOver;
        this.members = members;
        this.withdrawn = new WithdrawnEndpoints(everyMember, System::nanoTime);
        int own = DiscoveryClient.DEFAULT_ORDER;
        this.before = others.stream().filter(other -> other.order() < own).toList();
        this.beside = others.stream().filter(other -> other.order() == own).toList();
        this.after = others.stream().filter(other -> other.order() > own).toList();
    }

    /** Matches the services that the application's properties name as having a fallback, or as being one. */
    static Predicate<String> failoversOf(BeanFactory beans) {
        GossipProperties properties =
                beans.getBeanProvider(GossipProperties.class).getIfAvailable();
        Map<String, String> fallbacks =
                properties == null ? Map.of() : properties.loadbalancer().fallbacks();
        return service -> fallbacks.values().stream().anyMatch(service::equalsIgnoreCase)
                || ServiceSettings.find(service, fallbacks) != null;
    }

    /** These registries and further ones. */
    Registries with(List<OtherRegistry> further, Supplier<List<Member>> everyMember) {
        if (further.isEmpty()) {
            return this;
        }
        List<OtherRegistry> all =
                Stream.of(before, beside, after, further).flatMap(List::stream).toList();
        return new Registries(members, everyMember, all, failsOver);
    }

    /**
     * The registries that balanced calls use: those behind the discovery client that the application injects.
     *
     * @param context a context with a gossip node, or one of its children
     * @return the cluster and all other registries
     */
    public static Registries of(ApplicationContext context) {
        return InjectedClients.registries(context);
    }

    /**
     * The instances of a service. Waits for another registry if that has no recent answer, and for the first join.
     *
     * @param service name of the service
     * @return unmodifiable
     */
    public List<ServiceInstance> instances(String service) {
        List<ServiceInstance> found = find(service, true);
        return found != null ? found : List.of();
    }

    /**
     * The instances of a service, for threads that must not block.
     *
     * @param service name of the service
     * @return unmodifiable; null if {@link #instances} would wait
     */
    public @Nullable List<ServiceInstance> instancesNow(String service) {
        return find(service, false);
    }

    private @Nullable List<ServiceInstance> find(String service, boolean mayWait) {
        List<ServiceInstance> replacing = members.override(service);
        if (!replacing.isEmpty()) {
            return replacing;
        }
        List<ServiceInstance> own = members.instances(service);
        Duration timeout = own.isEmpty() ? WITHOUT_INSTANCES : WITH_INSTANCES;
        List<ServiceInstance> found = first(before, service, timeout, mayWait);
        if (found != null && found.isEmpty()) {
            found = unite(own, service, timeout, mayWait);
        }
        if (found != null && found.isEmpty()) {
            found = afterJoin(service, mayWait);
        }
        if (found != null && found.isEmpty()) {
            found = first(after, service, timeout, mayWait);
        }
        if (found != null && found.isEmpty()) {
            unions.remove(service);
            forget(service);
        }
        return found;
    }

    /**
     * The next look-up of a service without instances asks the other registries again, since its call would fail otherwise. That does
     * not apply to either side of a failover, where calls go on for a long time, and must not wait for a registry each time.
     */
    private void forget(String service) {
        if (!failsOver.test(service)) {
            List.of(before, beside, after).forEach(others -> others.forEach(other -> other.forget(service)));
        }
    }

    /** Reads the cluster again even if the join has ended, because it may have ended during this look-up. */
    private @Nullable List<ServiceInstance> afterJoin(String service, boolean mayWait) {
        if (mayWait) {
            members.awaitJoin();
        } else if (members.isJoining()) {
            return null;
        }
        return members.instances(service);
    }

    private static @Nullable List<ServiceInstance> first(
            List<OtherRegistry> registries, String service, Duration timeout, boolean mayWait) {
        for (OtherRegistry registry : registries) {
            List<Listed> listed = registry.instances(service, timeout, mayWait);
            if (listed == null) {
                return null;
            }
            if (!listed.isEmpty()) {
                return listed.stream().map(Listed::instance).toList();
            }
        }
        return List.of();
    }

    private @Nullable List<ServiceInstance> unite(
            List<ServiceInstance> own, String service, Duration timeout, boolean mayWait) {
        List<List<Listed>> others = new ArrayList<>(beside.size());
        for (OtherRegistry registry : beside) {
            List<Listed> listed = registry.instances(service, timeout, mayWait);
            if (listed == null) {
                return null;
            }
            if (!listed.isEmpty()) {
                others.add(listed);
            }
        }
        if (others.isEmpty()) {
            return own;
        }
        Set<Endpoint> gone = withdrawn.current();
        Union known = unions.get(service);
        if (known == null || !known.isOf(own, others, gone)) {
            known = new Union(own, others, gone, union(own, others, gone));
            unions.put(service, known);
        }
        return known.instances;
    }

    private static List<ServiceInstance> union(
            List<ServiceInstance> own, List<List<Listed>> others, Set<Endpoint> withdrawn) {
        List<ServiceInstance> all = new ArrayList<>(own);
        List<ServiceInstance> gone = new ArrayList<>();
        Map<Endpoint, Integer> places = new HashMap<>();
        for (int i = 0; i < own.size(); i++) {
            places.put(Endpoint.of(own.get(i)), i);
        }
        for (List<Listed> registry : others) {
            for (Listed listed : registry) {
                Integer place = listed.endpoints().stream()
                        .map(places::get)
                        .filter(known -> known != null)
                        .findAny()
                        .orElse(null);
                if (place != null) {
                    if (all.get(place) instanceof GossipServiceInstance ours) {
                        all.set(place, ours.alsoListedAs(listed.instance()));
                    }
                } else if (listed.endpoints().stream().anyMatch(withdrawn::contains)) {
                    gone.add(listed.instance());
                } else {
                    listed.endpoints().forEach(endpoint -> places.put(endpoint, all.size()));
                    all.add(listed.instance());
                }
            }
        }
        return List.copyOf(all.isEmpty() ? gone : all);
    }

    /**
     * The names of all services in all registries. Waits like {@link #instances}. Names that differ only in case are
     * the same service, and are listed once.
     *
     * @return unmodifiable
     */
    public List<String> services() {
        members.awaitJoin();
        List<String> own = members.services();
        Duration timeout = own.isEmpty() ? WITHOUT_INSTANCES : WITH_INSTANCES;
        Set<String> known = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
        known.addAll(own);
        List<String> all = new ArrayList<>(own);
        for (List<OtherRegistry> others : List.of(before, beside, after)) {
            for (OtherRegistry other : others) {
                other.services(timeout).stream().filter(known::add).forEach(all::add);
            }
        }
        return List.copyOf(all);
    }
}
