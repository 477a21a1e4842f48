package io.gossip.spring.boot.actuate;

import io.gossip.GossipNode;
import io.gossip.discovery.Catalog;
import io.gossip.discovery.ServiceInstance;
import io.gossip.discovery.ServiceTags;
import io.gossip.discovery.internal.ProxiedInstance;
import io.gossip.discovery.internal.ProxiedInstances;
import io.gossip.serf.Member;
import io.gossip.serf.Serf;
import io.gossip.spring.boot.actuate.InstanceHistory.Condition;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The instances that monitoring should watch: those that callers see, and those that they no longer see although they
 * were not shut down. An alert about a target that is down ends when the target is no longer listed.
 *
 * <p>An unready member does not announce its service, so this class remembers what it offered last.
 *
 * <p>An instance that is unready or out of service stays listed for as long as its node is a member, or for
 * {@link #KEPT_FOR} if that node still offers other services. A failed instance stays for {@link #KEPT_FOR}, or until
 * another instance has its address or id. A Eureka client of an agent stays whatever its status is, for as long as the
 * agent lists its lease. An instance that this node has never seen in service is not remembered.
 */
final class MonitoredInstances {

    /** Longer than alerts usually wait before they fire. */
    static final Duration KEPT_FOR = Duration.ofMinutes(30);

    /** Statuses that an agent gives the instances of Eureka clients. */
    private static final String CANCELLED = "CANCELLED";

    private static final String EXPIRED = "EXPIRED";

    enum State {
        UP,
        SUSPECTED,
        UNREADY,
        FAILED
    }

    record Monitored(ServiceInstance instance, State state) {}

    /** An instance that is not in the catalog, and when it was last known to exist. */
    private record Missing(ServiceInstance instance, State state, long nanos) {}

    private final Supplier<Catalog> catalog;
    private final Function<String, Optional<Member>> members;
    private final Supplier<List<ProxiedInstance>> proxied;
    private final LongSupplier nanoTime;

    /** How many of the offered instances have each address and each id. */
    private final Map<List<Object>, Integer> users = new HashMap<>();

    private final InstanceHistory history = new InstanceHistory();
    private Catalog offered = Catalog.EMPTY;
    private List<Missing> missing = List.of();

    MonitoredInstances(
            Supplier<Catalog> catalog,
            Function<String, Optional<Member>> members,
            Supplier<List<ProxiedInstance>> proxied,
            LongSupplier nanoTime) {
        this.catalog = catalog;
        this.members = members;
        this.proxied = proxied;
        this.nanoTime = nanoTime;
    }

    /** Follows the members of a node from now on. */
    static MonitoredInstances of(GossipNode node) {
        Serf serf = node.serf();
        MonitoredInstances instances = new MonitoredInstances(
                node.catalog()::current, serf::member, new ProxiedInstances(serf)::all, System::nanoTime);
        var unused = serf.onMembersChanged(instances::update);
        instances.update();
        return instances;
    }

    InstanceHistory history() {
        return history;
    }

    /** Sorted by service and id. */
    synchronized List<Monitored> current() {
        update();
        List<Monitored> all = new ArrayList<>();
        instances(offered).forEach(up -> all.add(new Monitored(up, up.suspected() ? State.SUSPECTED : State.UP)));
        missing.forEach(gone -> all.add(new Monitored(gone.instance, gone.state)));
        Set<List<Object>> taken = new HashSet<>();
        all.forEach(listed -> taken.add(address(listed.instance)));
        unwellEurekaClients()
                .filter(client -> !taken.contains(List.<Object>of(client.ip(), client.port())))
                .map(MonitoredInstances::monitored)
                .forEach(client -> {
                    if (taken.add(address(client.instance))) {
                        all.add(client);
                    }
                });
        all.sort(Comparator.comparing(
                Monitored::instance,
                Comparator.comparing(ServiceInstance::service).thenComparing(ServiceInstance::instanceId)));
        return all;
    }

    /** The agents keep these, so nothing has to be remembered. Those that still renew their lease come first. */
    private Stream<ProxiedInstance> unwellEurekaClients() {
        return proxied.get().stream()
                .filter(client -> client.port() != 0
                        && !client.status().equals(ProxiedInstance.UP)
                        && !client.status().equals(CANCELLED))
                .sorted(Comparator.comparing(client -> client.status().equals(EXPIRED)));
    }

    private static Monitored monitored(ProxiedInstance client) {
        return new Monitored(
                new ServiceInstance(
                        client.id(),
                        client.service(),
                        client.host(),
                        client.port(),
                        client.secure(),
                        client.metadata(),
                        ""),
                client.status().equals(EXPIRED) ? State.FAILED : State.UNREADY);
    }

    /** To be called whenever the members change. */
    @SuppressWarnings("ReferenceEquality") // the catalog is the same object until a service changes
    synchronized void update() {
        long nanos = nanoTime.getAsLong();
        Catalog now = catalog.get();
        List<Missing> candidates = new ArrayList<>(missing);
        if (now != offered) {
            ofChangedServices(offered, now).forEach(instance -> {
                count(instance, -1);
                candidates.add(new Missing(instance, State.UP, nanos));
            });
            Map<List<Object>, ServiceInstance> before = new HashMap<>();
            candidates.forEach(known -> before.put(identity(known.instance), known.instance));
            ofChangedServices(now, offered).forEach(instance -> {
                count(instance, 1);
                history.note(instance, Condition.of(instance));
                history.noteWeight(before.getOrDefault(identity(instance), instance), instance);
            });
            // A successor has the address of an instance, or its id.
            candidates.removeIf(
                    gone -> users.containsKey(address(gone.instance)) || users.containsKey(id(gone.instance)));
            offered = now;
            if (candidates.stream().anyMatch(gone -> gone.instance.member().isEmpty())) {
                unwellEurekaClients()
                        .map(MonitoredInstances::monitored)
                        .filter(client -> client.state == State.UNREADY && !users.containsKey(id(client.instance)))
                        .forEach(client -> history.note(client.instance, Condition.WITHDRAWN));
            }
        }
        missing = candidates.stream()
                .flatMap(gone -> explain(gone, nanos).stream())
                .filter(gone -> nanos - gone.nanos < KEPT_FOR.toNanos())
                .toList();
        missing.stream()
                .filter(gone -> gone.state == State.UNREADY)
                .forEach(gone -> history.note(gone.instance, Condition.WITHDRAWN));
    }

    /** The instances of those services of a catalog that differ in another one. */
    @SuppressWarnings("ReferenceEquality") // a service keeps its list of instances until they change
    private static Stream<ServiceInstance> ofChangedServices(Catalog catalog, Catalog other) {
        return catalog.services().stream()
                .filter(service -> catalog.instances(service) != other.instances(service))
                .flatMap(service -> catalog.instances(service).stream());
    }

    private void count(ServiceInstance instance, int change) {
        for (List<Object> key : List.of(address(instance), id(instance))) {
            users.merge(key, change, (count, more) -> count + more == 0 ? null : count + more);
        }
    }

    /** Empty if the instance has left. */
    private Optional<Missing> explain(Missing gone, long nanos) {
        return members.apply(gone.instance.member()).map(member -> switch (member.status()) {
            case ALIVE -> new Missing(gone.instance, State.UNREADY, waits(member, gone.instance) ? nanos : gone.nanos);
            case FAILED -> new Missing(gone.instance, State.FAILED, gone.state == State.FAILED ? gone.nanos : nanos);
            default -> null;
        });
    }

    /** A member that offers nothing keeps the port of its first service in its tags. */
    private static boolean waits(Member member, ServiceInstance instance) {
        return Integer.toString(instance.port()).equals(member.tags().get(ServiceTags.PORT));
    }

    private static List<Object> address(ServiceInstance instance) {
        return List.of(instance.host(), instance.port());
    }

    /** Several members may give their instances the same id. */
    private static List<Object> identity(ServiceInstance instance) {
        return List.of(id(instance), instance.member());
    }

    private static List<Object> id(ServiceInstance instance) {
        return List.of(instance.service(), instance.instanceId());
    }

    private static Stream<ServiceInstance> instances(Catalog catalog) {
        return catalog.services().stream().flatMap(service -> catalog.instances(service).stream());
    }
}
