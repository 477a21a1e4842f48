package io.gossip.spring.boot.grpc;

import io.gossip.spring.boot.grpc.Connection.Stage;
import io.gossip.spring.boot.loadbalancer.internal.BalancedService;
import io.gossip.spring.boot.loadbalancer.internal.Failover;
import io.gossip.spring.boot.loadbalancer.internal.Rank;
import io.gossip.spring.boot.loadbalancer.internal.choice.Chooser;
import io.grpc.ConnectivityState;
import io.grpc.EquivalentAddressGroup;
import io.grpc.LoadBalancer;
import io.grpc.LoadBalancerProvider;
import io.grpc.LoadBalancerRegistry;
import io.grpc.Metadata;
import io.grpc.Status;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.springframework.cloud.client.ServiceInstance;

/**
 * The load balancing policy {@value #NAME} of gRPC. It keeps a {@link Connection} to each instance of the service, and to those of the
 * fallback while the service has no usable one. Whenever one of them changes, it gives the channel a new {@link InstancePicker}.
 *
 * <p>Runs in the channel's synchronization context.
 *
 * <p>The choice is made in a policy, because gRPC tells a name resolver nothing about its connections. The state of a
 * connection includes its certificate, and gRPC's own health check if the channel uses it. So an instance that fails
 * one of these checks counts as refusing, also for a failover.
 */
final class RoutingPolicy extends LoadBalancer {

    static final String NAME = "gossip";

    private static final Metadata.Key<String> FAILED_OVER =
            Metadata.Key.of(Failover.HEADER, Metadata.ASCII_STRING_MARSHALLER);
    private static final SubchannelPicker WAITING = new FixedResultPicker(PickResult.withNoResult());

    /** gRPC has one registry of policies for the whole JVM. A provider has no stage, so any context's will do. */
    static final class Provider extends LoadBalancerProvider {

        private static final int USUAL_PRIORITY = 5;

        @Override
        public boolean isAvailable() {
            return true;
        }

        @Override
        public int getPriority() {
            return USUAL_PRIORITY;
        }

        @Override
        public String getPolicyName() {
            return NAME;
        }

        @Override
        public LoadBalancer newLoadBalancer(Helper channel) {
            return new RoutingPolicy(
                    channel,
                    Objects.requireNonNull(
                            LoadBalancerRegistry.getDefaultRegistry().getProvider("round_robin")));
        }
    }

    private final Helper channel;
    private final Factory connect;
    private final Map<BalancedService, Chooser> choosers = new HashMap<>();
    private final Map<EquivalentAddressGroup, Connection> connections = new HashMap<>();

    /** Null while there is no instance. */
    private @Nullable ResolvedAddresses resolved;

    /** A new connection may report its state at once. */
    private boolean updating;

    /** @param connect creates the policy that keeps the connection to one instance */
    RoutingPolicy(Helper channel, Factory connect) {
        this.channel = channel;
        this.connect = connect;
    }

    @Override
    public Status acceptResolvedAddresses(ResolvedAddresses next) {
        Listing listing = next.getAttributes().get(Listing.KEY);
        if (listing == null) {
            Status none = Status.UNAVAILABLE.withDescription("No instance is known. The load balancing policy " + NAME
                    + " needs a target such as gossip:///billing");
            resolved = null;
            handleNameResolutionError(none);
            shutdown();
            return none;
        }
        listing.taken().run();
        resolved = next;
        update();
        return Status.OK;
    }

    /** Known instances stay in use if a look-up fails. */
    @Override
    public void handleNameResolutionError(Status error) {
        if (resolved == null) {
            channel.updateBalancingState(
                    ConnectivityState.TRANSIENT_FAILURE, new FixedResultPicker(PickResult.withError(error)));
        }
    }

    @Override
    public void shutdown() {
        resolved = null;
        connections.values().forEach(Connection::close);
        connections.clear();
    }

    private void update() {
        ResolvedAddresses current = resolved;
        if (current == null || updating) {
            return;
        }
        updating = true;
        Set<EquivalentAddressGroup> unused = new HashSet<>(connections.keySet());
        publish(Objects.requireNonNull(current.getAttributes().get(Listing.KEY)), address -> {
            unused.remove(address);
            return connections.computeIfAbsent(address, first -> open(address, current));
        });
        // Only now, when no new call can be sent to them.
        unused.forEach(
                address -> Objects.requireNonNull(connections.remove(address)).close());
        updating = false;
    }

    private Connection open(EquivalentAddressGroup address, ResolvedAddresses settings) {
        ResolvedAddresses one = settings.toBuilder()
                .setAddresses(List.of(address))
                .setLoadBalancingPolicyConfig(null)
                .build();
        return new Connection(channel, connect, one, this::update);
    }

    private void publish(Listing listing, Function<EquivalentAddressGroup, Connection> connectionTo) {
        Failover failover = listing.service().failover();
        Side own = new Side(listing.service(), listing.own(), connectionTo);
        if (failover == null) {
            channel.updateBalancingState(own.state(), own.picker(call -> {}));
            return;
        }
        SubchannelPicker here = own.picker(call -> failover.called(false));
        Rank rank = own.rank(Stage::isUnreachable);
        Map<ServiceInstance, EquivalentAddressGroup> far = rank == Rank.USABLE ? Map.of() : listing.fallback();
        if (far == null) {
            // The fallback is about to be listed.
            channel.updateBalancingState(ConnectivityState.CONNECTING, rank == Rank.DOUBTFUL ? here : WAITING);
            return;
        }
        Side other = new Side(failover.fallback(), far, connectionTo);
        // An instance that may work keeps its calls until a better one is ready. They wait a moment for that.
        Predicate<Stage> tooLate =
                rank == Rank.DOUBTFUL ? stage -> stage.compareTo(Stage.OPENING) > 0 : Stage::isUnreachable;
        if (!other.rank(tooLate).isBetterThan(rank)) {
            channel.updateBalancingState(own.state(), here);
            return;
        }
        SubchannelPicker there = other.picker(call -> {
            failover.called(true);
            call.put(FAILED_OVER, "true");
        });
        channel.updateBalancingState(other.state(), new SubchannelPicker() {
            @Override
            public PickResult pickSubchannel(PickSubchannelArgs call) {
                return (call.getHeaders().containsKey(FAILED_OVER) ? here : there).pickSubchannel(call);
            }
        });
    }

    /** The instances of the service or of its fallback. Creating it opens the connections to them. */
    private final class Side {

        private final BalancedService service;
        private final Chooser chooser;
        private final List<ServiceInstance> instances;
        private final Map<ServiceInstance, Connection> byInstance = new HashMap<>();

        Side(
                BalancedService service,
                Map<ServiceInstance, EquivalentAddressGroup> addresses,
                Function<EquivalentAddressGroup, Connection> connectionTo) {
            this.service = service;
            this.chooser = choosers.computeIfAbsent(service, first -> {
                service.startMovingCalls();
                return new Chooser(
                        service, Chooser.roundRobin(), false);
            });
            this.instances = List.copyOf(addresses.keySet());
            addresses.forEach((instance, address) -> byInstance.put(instance, connectionTo.apply(address)));
        }

        private Connection connectionTo(ServiceInstance instance) {
            return Objects.requireNonNull(byInstance.get(instance));
        }

        /** With both settings off, the user has asked to ignore refused connections. */
        Rank rank(Predicate<Stage> unreachable) {
            boolean refusalsCount = service.name().fallback()
                    || service.settings().retryRefused()
                    || service.settings().learnFromCalls();
            return chooser.rank(
                    instances,
                    any -> refusalsCount && unreachable.test(connectionTo(any).stage()));
        }

        ConnectivityState state() {
            Stage best = byInstance.values().stream()
                    .map(Connection::stage)
                    .min(Stage::compareTo)
                    .orElse(Stage.FAILED);
            return best == Stage.READY
                    ? ConnectivityState.READY
                    : best == Stage.FAILED ? ConnectivityState.TRANSIENT_FAILURE : ConnectivityState.CONNECTING;
        }

        SubchannelPicker picker(Consumer<Metadata> onCall) {
            return instances.isEmpty()
                    ? new FixedResultPicker(PickResult.withError(Status.UNAVAILABLE.withDescription(
                            "No instance of the service '" + service.name().called() + "' is known")))
                    : new InstancePicker(service, chooser, instances, this::connectionTo, onCall);
        }
    }
}
