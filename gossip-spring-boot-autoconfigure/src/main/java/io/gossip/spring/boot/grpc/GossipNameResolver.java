package io.gossip.spring.boot.grpc;

import static java.util.function.Predicate.not;

import io.gossip.spring.boot.discovery.GossipServiceInstance;
import io.gossip.spring.boot.internal.GrpcPort;
import io.gossip.spring.boot.internal.SelfReport;
import io.gossip.spring.boot.loadbalancer.internal.BalancedService;
import io.gossip.spring.boot.loadbalancer.internal.Failover;
import io.gossip.spring.boot.loadbalancer.internal.Failover.Verdict;
import io.gossip.spring.boot.loadbalancer.internal.KeyRouting;
import io.grpc.Attributes;
import io.grpc.EquivalentAddressGroup;
import io.grpc.NameResolver;
import io.grpc.Status;
import io.grpc.StatusOr;
import io.grpc.SynchronizationContext;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.discovery.DiscoveryClient;

/**
 * Resolves the addresses of one service for one gRPC channel, initially and whenever a service has changed.
 *
 * <p>The port is read from the instance's metadata {@value #PORT}. Instances without it are not called, because their
 * own port may be that of a web server. Instances that take only calls with a hint are never called, because a
 * channel has none.
 *
 * <p>The {@link RoutingPolicy} gets all other instances, and chooses by itself. Any other policy gets what a registry would give it: the
 * instances that are neither unhealthy nor suspected, and those of the fallback if there are none.
 *
 * <p>Instances are looked up on a thread that may block, because other registries and DNS may block. Everything else
 * runs in the channel's synchronization context.
 */
final class GossipNameResolver extends NameResolver {

    /**
     * Most members that are probed for one lost connection, because gRPC does not say which connection it was. In a
     * larger service, the callers choose different ones.
     */
    static final int MAX_PROBES = 10;

    /**
     * Replaces addresses that must no longer be called. Neither an error nor an empty list does that: with
     * {@code round_robin}, gRPC keeps its connections after both. Transports reject this address without using the
     * network.
     */
    private static final EquivalentAddressGroup NOWHERE =
            new EquivalentAddressGroup(InetSocketAddress.createUnresolved("no-instance.invalid", 0));

    /**
     * The result of a lookup.
     *
     * @param addresses the addresses of the instances that can be called
     * @param why why there are none, if so
     * @param instances the instances that offer gRPC, whether or not their hosts can be resolved
     * @param certain false if the instances could not be looked up
     */
    private record Resolution(
            Map<ServiceInstance, EquivalentAddressGroup> addresses,
            Status why,
            List<ServiceInstance> instances,
            boolean certain) {

        static Resolution none(String why, @Nullable Throwable cause) {
            return new Resolution(Map.of(), unavailable(why, cause), List.of(), cause == null);
        }

        boolean withdrawsAnyOf(List<ServiceInstance> others) {
            return certain && !endpoints(instances).containsAll(endpoints(others));
        }

        private static Set<String> endpoints(List<ServiceInstance> instances) {
            return instances.stream()
                    .map(instance -> instance.getHost() + ":" + port(instance))
                    .collect(Collectors.toSet());
        }
    }

    /** gRPC passes a policy no attributes with an error, but gives it the same synchronization context. */
    private static final Map<SynchronizationContext, BalancedService> SERVICES = new ConcurrentHashMap<>();

    private final String authority;
    private final BalancedService service;
    private final DiscoveryClient client;
    private final Consumer<String> probe;
    private final SynchronizationContext channel;
    private final Executor blocking;
    private final Consumer<GossipNameResolver> whenShutDown;

    private @Nullable Listener2 listener;
    private long asked;
    private long answered;

    /** What gRPC was last given, or the reason why there are none; null if it needs an answer. */
    private @Nullable Object reported;

    /** The instances behind the addresses that gRPC has. */
    private List<ServiceInstance> given = List.of();

    /** See {@link ResolvedInstances#fallback}. */
    private @Nullable Map<ServiceInstance, EquivalentAddressGroup> fallback;

    private boolean hasOurPolicy;
    private boolean wasAway;

    /**
     * Creates a resolver without resolving anything.
     *
     * @param authority the name of the service, encoded for a URI
     * @param client looks up the instances
     * @param probe probes the member with the given name
     * @param args the channel's threads
     * @param whenShutDown called when the channel needs no more addresses
     */
    GossipNameResolver(
            String authority,
            BalancedService service,
            DiscoveryClient client,
            Consumer<String> probe,
            Args args,
            Consumer<GossipNameResolver> whenShutDown) {
        this.authority = authority;
        this.service = service;
        this.client = client;
        this.probe = probe;
        this.channel = args.getSynchronizationContext();
        this.blocking = Objects.requireNonNull(args.getOffloadExecutor());
        this.whenShutDown = whenShutDown;
        this.fallback = service.failover() == null ? Map.of() : null;
    }

    /** The service that a channel calls; null if the channel has another resolver. */
    static @Nullable BalancedService serviceOf(SynchronizationContext channel) {
        return SERVICES.get(channel);
    }

    @Override
    public String getServiceAuthority() {
        return authority;
    }

    @Override
    public void start(Listener2 listener) {
        this.listener = listener;
        SERVICES.put(channel, service);
        ask();
    }

    /** Resolves the service again because a service has changed. May be called from any thread. */
    void servicesChanged() {
        channel.execute(this::ask);
    }

    /** Called by gRPC when a connection is lost, and repeatedly while there is no address. */
    @Override
    public void refresh() {
        reported = null;
        List<String> suspects = given.stream()
                .filter(GossipServiceInstance.class::isInstance)
                .map(instance -> ((GossipServiceInstance) instance).member())
                .collect(Collectors.toCollection(ArrayList::new));
        Collections.shuffle(suspects);
        suspects.stream().limit(MAX_PROBES).forEach(probe);
        ask();
    }

    /** A usable instance does not wait for the fallback's, which a slow registry may have to supply. */
    private void ask() {
        long question = ++asked;
        Failover failover = service.failover();
        blocking.execute(() -> {
            Resolution own = lookUp(service.name().called());
            if (!failsOver(own.addresses.keySet(), null)) {
                channel.execute(() -> answer(question, own, null));
            }
            if (failover != null) {
                Resolution other = lookUp(failover.fallbackName());
                channel.execute(() -> answer(question, own, other));
            }
        });
    }

    /** @param other the instances of the fallback; null if they have not been looked up */
    private void answer(long question, Resolution own, @Nullable Resolution other) {
        // A slow lookup must not replace the result of a later one.
        if (listener == null || question < answered) {
            return;
        }
        answered = question;
        if (other != null && (other.certain || fallback == null)) {
            fallback = other.addresses;
        }
        if (!own.addresses.isEmpty() || (own.certain && fallback != null && !fallback.isEmpty())) {
            give(listener, own.addresses);
            return;
        }
        if (own.withdrawsAnyOf(given)) {
            given = List.of();
            report(listener, StatusOr.fromValue(List.of(NOWHERE)), Attributes.EMPTY);
        }
        Status why = own.why;
        // If only a change of this service can help, the reason is not repeated: gRPC logs a warning each time.
        String lasting = why.getCause() == null ? why.getDescription() : null;
        if (lasting == null || !lasting.equals(reported)) {
            report(listener, StatusOr.fromStatus(why), Attributes.EMPTY);
        }
        reported = lasting;
    }

    /** Repeats no answer. Our policy would build its pickers again, and gRPC's outlier detection would forget what it has counted. */
    private void give(Listener2 listener, Map<ServiceInstance, EquivalentAddressGroup> own) {
        Map<ServiceInstance, EquivalentAddressGroup> far = Objects.requireNonNullElse(fallback, Map.of());
        boolean away = failsOver(own.keySet(), far.keySet());
        Map<ServiceInstance, EquivalentAddressGroup> side = away ? far : own;
        List<ServiceInstance> usable =
                side.keySet().stream().filter(not(service::isDoubtful)).toList();
        given = usable.isEmpty() ? List.copyOf(side.keySet()) : usable;
        List<EquivalentAddressGroup> addresses =
                given.stream().map(side::get).distinct().toList();
        // Instances are equal whatever they report, so that is compared too.
        List<?> reports = Stream.concat(own.keySet().stream(), far.keySet().stream())
                .map(KeyRouting::candidateOf)
                .toList();
        Object answer = hasOurPolicy ? Arrays.asList(own, fallback, reports) : addresses;
        if (!answer.equals(reported)) {
            reported = answer;
            ResolvedInstances listing = new ResolvedInstances(service, own, fallback, () -> hasOurPolicy = true);
            Attributes attributes =
                    Attributes.newBuilder().set(ResolvedInstances.KEY, listing).build();
            report(listener, StatusOr.fromValue(addresses), attributes);
        }
        if (!hasOurPolicy) {
            service.ineffective().notRouted("a channel has another load balancing policy than " + RoutingPolicy.NAME);
            if (away != wasAway) {
                wasAway = away;
                Objects.requireNonNull(service.failover()).log(away);
            }
        }
    }

    /** A resolver knows nothing of connections, so it waits for none. */
    private boolean failsOver(Set<ServiceInstance> own, @Nullable Set<ServiceInstance> others) {
        Failover failover = service.failover();
        return failover != null && failover.decide(own, others, any -> false) != Verdict.STAY;
    }

    private static void report(
            Listener2 listener, StatusOr<List<EquivalentAddressGroup>> addresses, Attributes attributes) {
        listener.onResult2(ResolutionResult.newBuilder()
                .setAddressesOrError(addresses)
                .setAttributes(attributes)
                .build());
    }

    @Override
    public void shutdown() {
        listener = null;
        SERVICES.remove(channel);
        whenShutDown.accept(this);
    }

    private Resolution lookUp(String service) {
        List<ServiceInstance> all;
        try {
            all = client.getInstances(service);
        } catch (RuntimeException failure) {
            return Resolution.none("The instances of the service '" + service + "' could not be looked up", failure);
        }
        if (all.isEmpty()) {
            return Resolution.none(
                    "No instance of the service '" + service
                            + "' is known. Check the name, and whether its instances are members of the same cluster",
                    null);
        }
        if (all.stream().allMatch(SelfReport::isHintedOnly)) {
            return Resolution.none("All instances of the service '" + service + "' take only calls with a hint", null);
        }
        List<ServiceInstance> callable = all.stream()
                .filter(instance -> !SelfReport.isHintedOnly(instance) && port(instance) > 0)
                .toList();
        Map<ServiceInstance, EquivalentAddressGroup> addresses = new LinkedHashMap<>();
        UnknownHostException unknownHost = null;
        for (ServiceInstance instance : callable) {
            try {
                addresses.put(instance, addressOf(instance));
            } catch (UnknownHostException unknown) {
                unknownHost = unknown;
            }
        }
        String why = unknownHost != null
                ? "No host of the service '" + service + "' can be resolved"
                : "No instance of the service '" + service + "' offers gRPC: the metadata " + GrpcPort.KEY
                        + " is missing";
        return new Resolution(addresses, unavailable(why, unknownHost), callable, true);
    }

    private static Status unavailable(String why, @Nullable Throwable cause) {
        return Status.UNAVAILABLE.withDescription(why).withCause(cause);
    }

    private static EquivalentAddressGroup addressOf(ServiceInstance instance) throws UnknownHostException {
        return new EquivalentAddressGroup(Stream.of(InetAddress.getAllByName(instance.getHost()))
                .<SocketAddress>map(address -> new InetSocketAddress(address, port(instance)))
                .toList());
    }

    private static int port(ServiceInstance instance) {
        return GrpcPort.of(Objects.requireNonNullElse(instance.getMetadata(), Map.of()));
    }
}
