package io.gossip.spring.boot.grpc;

import io.gossip.spring.boot.discovery.GossipServiceInstance;
import io.gossip.spring.boot.discovery.PreferredInstances;
import io.gossip.spring.boot.internal.SelfReport;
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
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.discovery.DiscoveryClient;

/**
 * Resolves the addresses of one service for one gRPC channel, initially and whenever a service has changed.
 *
 * <p>The port is read from the instance's metadata {@value #PORT}. Instances without it are not called, because their
 * own port may be that of a web server. Instances that have probably failed are left out while
 * {@linkplain PreferredInstances enough others remain}, and so are {@linkplain SickInstances sick ones}. Instances
 * that take only calls with a hint are never called, because a channel has none.
 *
 * <p>Instances are looked up on a thread that may block, because other registries and DNS may block. Everything else
 * runs in the channel's synchronization context.
 */
final class GossipNameResolver extends NameResolver {

    /** Metadata with the port of the gRPC server. The gRPC clients of Eureka, Consul and Nacos use the same key. */
    static final String PORT = "gRPC_port";

    /**
     * Most members that are probed for one lost connection, because gRPC does not say which connection it was. In a
     * larger service, the callers choose different ones.
     */
    static final int MOST_PROBES = 10;

    /** How often the resolver looks whether the error of an avoided instance is {@linkplain LastCalls#MEMORY forgotten}. */
    private static final int TRIAL_CHECK_SECONDS = 5;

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
     * @param addresses the addresses to call, or why there are none
     * @param instances the instances to call, whether or not their hosts can be resolved
     * @param certain false if the instances could not be looked up
     * @param withTrial whether an instance is failing, and has to be tried again later
     */
    private record Answer(
            StatusOr<List<EquivalentAddressGroup>> addresses,
            List<ServiceInstance> instances,
            boolean certain,
            boolean withTrial) {

        static Answer none(String why, @Nullable Throwable cause) {
            return new Answer(unavailable(why, cause), List.of(), cause == null, false);
        }

        boolean withdrawsAnyOf(List<ServiceInstance> others) {
            return certain && !endpoints(instances).containsAll(endpoints(others));
        }

        private static Set<String> endpoints(List<ServiceInstance> instances) {
            return instances.stream()
                    .map(instance -> instance.getHost() + ":" + port(instance.getMetadata()))
                    .collect(Collectors.toSet());
        }
    }

    private final String authority;
    private final String service;
    private final DiscoveryClient client;
    private final Predicate<ServiceInstance> avoided;
    private final Consumer<String> probe;
    private final SynchronizationContext channel;
    private final Executor blocking;
    private final Consumer<GossipNameResolver> whenShutDown;
    private final Args args;
    private final LastCalls lastCalls;
    private final SickInstances sick;

    private @Nullable Listener2 listener;
    private long asked;
    private long answered;
    private @Nullable String reported;
    private SynchronizationContext.@Nullable ScheduledHandle trial;

    /** The instances behind the addresses that gRPC has. */
    private List<ServiceInstance> given = List.of();

    /**
     * Creates a resolver without resolving anything.
     *
     * @param authority the name of the service, encoded for a URI
     * @param service the name of the service, as registered
     * @param client looks up the instances
     * @param avoided whether an instance is left out while enough others remain
     * @param probe probes the member with the given name
     * @param args the channel's threads, and the results of its calls if they are recorded
     * @param whenShutDown called when the channel needs no more addresses
     */
    GossipNameResolver(
            String authority,
            String service,
            DiscoveryClient client,
            Predicate<ServiceInstance> avoided,
            Consumer<String> probe,
            Args args,
            Consumer<GossipNameResolver> whenShutDown) {
        this.authority = authority;
        this.service = service;
        this.client = client;
        this.avoided = avoided;
        this.probe = probe;
        this.args = args;
        this.channel = args.getSynchronizationContext();
        this.blocking = Objects.requireNonNull(args.getOffloadExecutor());
        this.lastCalls =
                Objects.requireNonNullElseGet(args.getArg(LastCalls.KEY), () -> new LastCalls(System::nanoTime));
        this.sick = new SickInstances(service);
        this.whenShutDown = whenShutDown;
    }

    @Override
    public String getServiceAuthority() {
        return authority;
    }

    @Override
    public void start(Listener2 listener) {
        this.listener = listener;
        lastCalls.watch(Set.of(), this::servicesChanged);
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
        suspects.stream().limit(MOST_PROBES).forEach(probe);
        ask();
    }

    private void ask() {
        long question = ++asked;
        blocking.execute(() -> {
            Answer answer = lookUp();
            channel.execute(() -> answer(question, answer));
        });
    }

    private void answer(long question, Answer answer) {
        // A slow lookup must not replace the result of a later one.
        if (listener == null || question <= answered) {
            return;
        }
        answered = question;
        if (answer.withTrial && (trial == null || !trial.isPending())) {
            trial = channel.schedule(
                    this::ask, TRIAL_CHECK_SECONDS, TimeUnit.SECONDS, args.getScheduledExecutorService());
        }
        if (answer.addresses.hasValue()) {
            given = answer.instances;
        } else if (answer.withdrawsAnyOf(given)) {
            given = List.of();
            report(listener, StatusOr.fromValue(List.of(NOWHERE)));
        }
        String missing = missing(answer.addresses);
        if (missing == null || !missing.equals(reported)) {
            report(listener, answer.addresses);
        }
        reported = missing;
    }

    private static void report(Listener2 listener, StatusOr<List<EquivalentAddressGroup>> addresses) {
        listener.onResult2(
                ResolutionResult.newBuilder().setAddressesOrError(addresses).build());
    }

    /**
     * The reason why there is no address, if only a change of this service can fix it. It is not reported again when
     * other services change, because gRPC logs a warning each time.
     */
    private static @Nullable String missing(StatusOr<?> addresses) {
        return addresses.hasValue() || addresses.getStatus().getCause() != null
                ? null
                : addresses.getStatus().getDescription();
    }

    @Override
    public void shutdown() {
        listener = null;
        if (trial != null) {
            trial.cancel();
        }
        whenShutDown.accept(this);
    }

    private Answer lookUp() {
        List<ServiceInstance> instances;
        try {
            instances = client.getInstances(service);
        } catch (RuntimeException failure) {
            return Answer.none("The instances of the service '" + service + "' could not be looked up", failure);
        }
        if (instances.isEmpty()) {
            return Answer.none(
                    "No instance of the service '" + service
                            + "' is known. Check the name, and whether its instances are members of the same cluster",
                    null);
        }
        List<ServiceInstance> open = instances.stream()
                .filter(instance -> !SelfReport.of(instance).hintedOnly())
                .toList();
        if (open.isEmpty()) {
            return Answer.none("All instances of the service '" + service + "' take only calls with a hint", null);
        }
        List<ServiceInstance> callable = open.stream()
                .filter(instance -> port(instance.getMetadata()) > 0)
                .toList();
        Set<ServiceInstance> failing = failing(callable);
        List<ServiceInstance> preferred =
                sick.leaveOut(PreferredInstances.of(callable, avoided), callable.size(), avoided, failing::contains);
        return new Answer(addresses(preferred), preferred, true, !failing.isEmpty());
    }

    /** The instances that report errors, and whose last call from this channel has failed. */
    private Set<ServiceInstance> failing(List<ServiceInstance> instances) {
        Map<SocketAddress, ServiceInstance> reporting = new HashMap<>();
        for (ServiceInstance instance : instances) {
            if (SelfReport.of(instance).failing()) {
                try {
                    socketAddresses(instance.getHost(), port(instance.getMetadata()))
                            .forEach(address -> reporting.put(address, instance));
                } catch (UnknownHostException unknown) {
                    // It is not called anyway.
                }
            }
        }
        // Watch first, so that no error falls between the two steps.
        lastCalls.watch(reporting.keySet(), this::servicesChanged);
        return reporting.keySet().stream()
                .filter(lastCalls::failed)
                .map(reporting::get)
                .collect(Collectors.toSet());
    }

    private StatusOr<List<EquivalentAddressGroup>> addresses(List<ServiceInstance> preferred) {
        Set<EquivalentAddressGroup> addresses = new LinkedHashSet<>();
        UnknownHostException unknownHost = null;
        for (ServiceInstance instance : preferred) {
            try {
                addresses.add(
                        new EquivalentAddressGroup(socketAddresses(instance.getHost(), port(instance.getMetadata()))));
            } catch (UnknownHostException unknown) {
                unknownHost = unknown;
            }
        }
        if (!addresses.isEmpty()) {
            return StatusOr.fromValue(List.copyOf(addresses));
        }
        return unknownHost != null
                ? unavailable("No host of the service '" + service + "' can be resolved", unknownHost)
                : unavailable(
                        "No instance of the service '" + service + "' offers gRPC: the metadata " + PORT
                                + " is missing",
                        null);
    }

    private static StatusOr<List<EquivalentAddressGroup>> unavailable(String why, @Nullable Throwable cause) {
        return StatusOr.fromStatus(Status.UNAVAILABLE.withDescription(why).withCause(cause));
    }

    private static List<SocketAddress> socketAddresses(String host, int port) throws UnknownHostException {
        List<SocketAddress> addresses = new ArrayList<>(1);
        for (InetAddress address : InetAddress.getAllByName(host)) {
            addresses.add(new InetSocketAddress(address, port));
        }
        return addresses;
    }

    /** The gRPC port, or 0 if there is none. The key's case is ignored, because people type these tags by hand. */
    private static int port(@Nullable Map<String, String> metadata) {
        if (metadata == null) {
            return 0;
        }
        for (Map.Entry<String, String> entry : metadata.entrySet()) {
            if (entry.getKey().equalsIgnoreCase(PORT)) {
                try {
                    int port = Integer.parseInt(entry.getValue());
                    return port <= 65_535 ? port : 0;
                } catch (NumberFormatException notAPort) {
                    return 0;
                }
            }
        }
        return 0;
    }
}
