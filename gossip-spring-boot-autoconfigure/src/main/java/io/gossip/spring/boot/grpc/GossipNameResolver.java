package io.gossip.spring.boot.grpc;

import io.gossip.spring.boot.discovery.GossipServiceInstance;
import io.gossip.spring.boot.internal.SelfReport;
import io.gossip.spring.boot.loadbalancer.internal.ConnectionTests.Result;
import io.gossip.spring.boot.loadbalancer.internal.Failover;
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
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.util.function.SingletonSupplier;

/**
 * Resolves the addresses of one service for one gRPC channel, initially and whenever a service has changed.
 *
 * <p>The port is read from the instance's metadata {@value #PORT}. Instances without it are not called, because their
 * own port may be that of a web server. Instances that take only calls with a hint are never called, because a
 * channel has none. {@link ChannelInstances} chooses among the rest, or among those of the {@linkplain
 * ChannelFailover fallback}.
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

    /** How often the resolver looks whether an instance that it has left out is due for a trial, or a better one accepts connections. */
    private static final int TRIAL_CHECK_SECONDS = 1;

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
     * @param addresses the addresses of the instances that can be called, or why there are none
     * @param instances the instances that offer gRPC, whether or not their hosts can be resolved
     * @param certain false if the instances could not be looked up
     */
    private record Resolution(
            StatusOr<Map<ServiceInstance, EquivalentAddressGroup>> addresses,
            List<ServiceInstance> instances,
            boolean certain) {

        static Resolution none(String why, @Nullable Throwable cause) {
            return new Resolution(unavailable(why, cause), List.of(), cause == null);
        }

        Map<ServiceInstance, EquivalentAddressGroup> resolved() {
            return addresses.hasValue() ? addresses.getValue() : Map.of();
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
    private final ChannelInstances instances;
    private final ChannelReach reach;
    private final @Nullable ChannelFailover fallback;
    private final Consumer<String> probe;
    private final SynchronizationContext channel;
    private final Executor blocking;
    private final Consumer<GossipNameResolver> whenShutDown;
    private final Args args;
    private final @Nullable ChannelCalls calls;
    private final ChannelStall stall;
    private final AtomicBoolean choiceIsDue = new AtomicBoolean();

    private @Nullable Listener2 listener;
    private long asked;
    private long answered;
    private boolean testing;

    /** The addresses or routes that gRPC was last given, or the reason why there are none; null if it needs an answer. */
    private @Nullable Object reported;

    private SynchronizationContext.@Nullable ScheduledHandle trial;
    private SynchronizationContext.@Nullable ScheduledHandle recheck;

    /** The instances behind the addresses that gRPC has. */
    private List<ServiceInstance> given = List.of();

    /**
     * Creates a resolver without resolving anything.
     *
     * @param authority the name of the service, encoded for a URI
     * @param service the name of the service, as registered
     * @param client looks up the instances
     * @param instances chooses among them
     * @param reach tests them
     * @param fallback null if the service has none
     * @param probe probes the member with the given name
     * @param args the channel's threads, and the results of its calls if they are recorded
     * @param whenShutDown called when the channel needs no more addresses
     */
    GossipNameResolver(
            String authority,
            String service,
            DiscoveryClient client,
            ChannelInstances instances,
            ChannelReach reach,
            @Nullable Failover fallback,
            Consumer<String> probe,
            Args args,
            Consumer<GossipNameResolver> whenShutDown) {
        this.authority = authority;
        this.service = service;
        this.client = client;
        this.instances = instances;
        this.reach = reach;
        this.fallback = fallback == null ? null : new ChannelFailover(fallback, reach);
        this.probe = probe;
        this.args = args;
        this.channel = args.getSynchronizationContext();
        this.blocking = Objects.requireNonNull(args.getOffloadExecutor());
        this.calls = args.getArg(ChannelCalls.KEY);
        this.whenShutDown = whenShutDown;
        this.stall = calls != null ? calls.stall() : new ChannelStall(System::nanoTime);
        if (calls != null) {
            // Not at the start, which comes after the call that wakes an idle channel.
            calls.recordIn(instances, this::chooseSoon);
        }
    }

    @Override
    public String getServiceAuthority() {
        return authority;
    }

    @Override
    public void start(Listener2 listener) {
        this.listener = listener;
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
        reach.lostConnection();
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
            Resolution own = lookUp(service);
            Resolution other = fallback == null || !own.certain ? null : fallbackIfBetter(fallback, own);
            channel.execute(() -> answer(question, own, other));
        });
    }

    private @Nullable Resolution fallbackIfBetter(ChannelFailover rule, Resolution own) {
        SingletonSupplier<Resolution> other =
                SingletonSupplier.of(() -> lookUp(rule.failover().fallback()));
        return rule.failsOver(
                        own.instances,
                        () -> List.copyOf(other.obtain().resolved().keySet()))
                ? other.obtain()
                : null;
    }

    /** Nothing announces that an instance accepts connections again, on either side, so the choice is checked at intervals. */
    private void noteChoice(ChannelFailover rule, boolean ofFallback) {
        Failover failover = rule.failover();
        failover.chose(ofFallback);
        instances.countCallsIn(ofFallback ? failover : null);
        if ((failover.isOngoing() || !rule.isSettled()) && (recheck == null || !recheck.isPending())) {
            recheck = channel.schedule(
                    this::ask, Failover.ENDS_AFTER.toNanos(), TimeUnit.NANOSECONDS, args.getScheduledExecutorService());
        }
    }

    /** @param other the instances of the fallback; null unless the channel fails over */
    private void answer(long question, Resolution own, @Nullable Resolution other) {
        // A slow lookup must not replace the result of a later one.
        if (listener == null || question <= answered) {
            return;
        }
        answered = question;
        Resolution answer = other != null ? other : own;
        if (fallback != null && !answer.instances.isEmpty()) {
            noteChoice(fallback, other != null);
        }
        if (answer.addresses.hasValue()) {
            instances.list(answer.resolved(), other != null ? own.resolved() : Map.of());
            stall.retain(answer.resolved().values());
            choose();
            return;
        }
        if (answer.withdrawsAnyOf(given)) {
            given = List.of();
            instances.list(Map.of(), Map.of());
            report(listener, StatusOr.fromValue(List.of(NOWHERE)));
        }
        Status why = answer.addresses.getStatus();
        // If only a change of this service can help, the reason is not repeated: gRPC logs a warning each time.
        String lasting = why.getCause() == null ? why.getDescription() : null;
        if (lasting == null || !lasting.equals(reported)) {
            report(listener, StatusOr.fromStatus(why));
        }
        reported = lasting;
    }

    /** Called when a call begins or ends, on a thread that may hold a lock of its transport. */
    private void chooseSoon() {
        if (choiceIsDue.compareAndSet(false, true)) {
            blocking.execute(() -> channel.execute(() -> {
                choiceIsDue.set(false);
                choose();
            }));
        }
    }

    /** gRPC cannot turn to an instance that is left out, so a choice counts only if one of its instances accepts connections. */
    private void choose() {
        ChannelInstances.Choice best = instances.choose();
        if (!best.leavesOutSome() || reach.knowsAny(best.instances(), Result.ACCEPTED::equals)) {
            give(best);
        } else if (!testing) {
            testing = true;
            List<ServiceInstance> candidates = new ArrayList<>(best.instances());
            Collections.shuffle(candidates); // or a few silent instances would hide the others for good
            var unused = Failover.anyAccepts(candidates.stream(), reach::test)
                    .thenAccept(accepts -> channel.execute(() -> tested(best, accepts)));
        }
    }

    /** Gives gRPC an answer even if the test is outdated, since instances may change faster than tests end. */
    private void tested(ChannelInstances.Choice tested, boolean accepts) {
        testing = false;
        ChannelInstances.Choice best = instances.choose();
        if (!accepts) {
            // The tests will also tell when this is over. Calls would not with pick_first, which keeps its connection.
            stall.retain(Set.of());
        }
        give(accepts ? best : instances.chooseAll());
        if (listener == null) {
            return;
        }
        if (accepts || !best.instances().equals(tested.instances())) {
            choose();
        } else {
            chooseLater();
        }
    }

    private void chooseLater() {
        if (trial == null || !trial.isPending()) {
            trial = channel.schedule(
                    this::choose, TRIAL_CHECK_SECONDS, TimeUnit.SECONDS, args.getScheduledExecutorService());
        }
    }

    /** Does not repeat the same addresses, because gRPC's outlier detection then forgets what it has counted. */
    private void give(ChannelInstances.Choice wanted) {
        if (listener == null || wanted.instances().isEmpty()) {
            return;
        }
        boolean stalls = instances.restricts(wanted) && stall.rulesOut(service, wanted.addresses());
        ChannelInstances.Choice choice = stalls ? instances.widen(wanted) : wanted;
        given = choice.instances();
        if (wanted.leavesOutSome() && calls != null) {
            chooseLater();
        }
        Object news = instances.isRouted() ? choice.routes() : choice.addresses();
        if (!news.equals(reported)) {
            reported = news;
            listener.onResult2(ResolutionResult.newBuilder()
                    .setAddressesOrError(StatusOr.fromValue(choice.addresses()))
                    .setAttributes(Attributes.newBuilder()
                            .set(ChannelRoutes.KEY, choice.routes())
                            .build())
                    .build());
        }
        stall.restrictedTo(instances.restricts(choice) ? choice.addresses() : List.of());
    }

    private static void report(Listener2 listener, StatusOr<List<EquivalentAddressGroup>> addresses) {
        listener.onResult2(
                ResolutionResult.newBuilder().setAddressesOrError(addresses).build());
    }

    @Override
    public void shutdown() {
        listener = null;
        if (calls != null) {
            calls.stopRecording();
        }
        if (trial != null) {
            trial.cancel();
        }
        if (recheck != null) {
            recheck.cancel();
        }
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
        List<ServiceInstance> open = all.stream()
                .filter(instance -> !SelfReport.isHintedOnly(instance))
                .toList();
        if (open.isEmpty()) {
            return Resolution.none("All instances of the service '" + service + "' take only calls with a hint", null);
        }
        List<ServiceInstance> callable = open.stream()
                .filter(instance -> port(instance.getMetadata()) > 0)
                .toList();
        return new Resolution(addresses(service, callable), callable, true);
    }

    private static StatusOr<Map<ServiceInstance, EquivalentAddressGroup>> addresses(
            String service, List<ServiceInstance> callable) {
        Map<ServiceInstance, EquivalentAddressGroup> addresses = new LinkedHashMap<>();
        UnknownHostException unknownHost = null;
        for (ServiceInstance instance : callable) {
            try {
                addresses.put(
                        instance,
                        new EquivalentAddressGroup(socketAddresses(instance.getHost(), port(instance.getMetadata()))));
            } catch (UnknownHostException unknown) {
                unknownHost = unknown;
            }
        }
        if (!addresses.isEmpty()) {
            return StatusOr.fromValue(addresses);
        }
        return unknownHost != null
                ? unavailable("No host of the service '" + service + "' can be resolved", unknownHost)
                : unavailable(
                        "No instance of the service '" + service + "' offers gRPC: the metadata " + PORT
                                + " is missing",
                        null);
    }

    private static <T> StatusOr<T> unavailable(String why, @Nullable Throwable cause) {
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
    static int port(@Nullable Map<String, String> metadata) {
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
