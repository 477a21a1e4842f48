package io.gossip.spring.boot.grpc;

import io.grpc.ConnectivityState;
import io.grpc.EquivalentAddressGroup;
import io.grpc.LoadBalancer;
import io.grpc.LoadBalancerProvider;
import io.grpc.LoadBalancerRegistry;
import io.grpc.Metadata;
import io.grpc.Status;
import io.grpc.SynchronizationContext.ScheduledHandle;
import io.grpc.util.ForwardingLoadBalancerHelper;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.cloud.client.ServiceInstance;

/**
 * The load balancing policy {@value #NAME} of gRPC, which sends each call where the {@link ChannelRoutes} say. It gives
 * each instance a {@code round_robin} of its own, which connects, reconnects and checks health as it does in any channel.
 *
 * <p>Runs in the channel's synchronization context.
 */
final class RoutingPolicy extends LoadBalancer {

    static final String NAME = "gossip";

    /** How long keys wait for the connection to their owner. gRPC itself waits forever for a server that accepts it and stays silent. */
    private static final int CONNECT_SECONDS = 5;

    /** gRPC has one registry of policies for the whole JVM. A provider has no state, so any context's will do. */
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
    private Map<EquivalentAddressGroup, Connection> connections = Map.of();

    /** Null while there is no instance, and while the connections are being replaced. */
    private @Nullable ChannelRoutes routes;

    /** @param connect creates the policy that keeps the connection to one instance */
    RoutingPolicy(Helper channel, Factory connect) {
        this.channel = channel;
        this.connect = connect;
    }

    @Override
    public Status acceptResolvedAddresses(ResolvedAddresses resolved) {
        ChannelRoutes next = resolved.getAttributes().get(ChannelRoutes.KEY);
        Map<EquivalentAddressGroup, Connection> unused = new HashMap<>(connections);
        routes = null;
        connections = new HashMap<>();
        Status result = Status.OK;
        if (next == null) {
            result = Status.UNAVAILABLE.withDescription("No instance is known. The load balancing policy " + NAME
                    + " needs a target such as gossip:///billing");
            handleNameResolutionError(result);
        } else {
            Stream.concat(next.owners().stream(), next.inTurn().stream())
                    .map(next::addressOf)
                    .distinct()
                    .forEach(address -> keep(address, unused.remove(address), resolved));
            routes = next;
            publish();
        }
        // Only now, when no new call can be sent to them.
        unused.values().forEach(Connection::close);
        return result;
    }

    private void keep(EquivalentAddressGroup address, @Nullable Connection known, ResolvedAddresses resolved) {
        Connection connection = known != null ? known : new Connection();
        connections.put(address, connection);
        connection.policy.acceptResolvedAddresses(resolved.toBuilder()
                .setAddresses(List.of(address))
                .setLoadBalancingPolicyConfig(null)
                .build());
    }

    /** Known instances stay in use if a look-up fails. */
    @Override
    public void handleNameResolutionError(Status error) {
        if (routes == null) {
            channel.updateBalancingState(
                    ConnectivityState.TRANSIENT_FAILURE, new FixedResultPicker(PickResult.withError(error)));
        }
    }

    @Override
    public void shutdown() {
        routes = null;
        connections.values().forEach(Connection::close);
    }

    private void publish() {
        ChannelRoutes current = routes;
        if (current == null) {
            return;
        }
        Function<ServiceInstance, Connection> connectionTo =
                instance -> Objects.requireNonNull(connections.get(current.addressOf(instance)));
        IdentityHashMap<ServiceInstance, SubchannelPicker> pickers = new IdentityHashMap<>();
        Stream.concat(current.owners().stream(), current.inTurn().stream())
                .forEach(instance -> pickers.put(instance, connectionTo.apply(instance).picker));
        Function<Metadata, ServiceInstance> choice = current.choice(
                instance -> connectionTo.apply(instance).state,
                instance -> connectionTo.apply(instance).isOverdue());
        channel.updateBalancingState(state(), new SubchannelPicker() {
            @Override
            public PickResult pickSubchannel(PickSubchannelArgs call) {
                return Objects.requireNonNull(pickers.get(choice.apply(call.getHeaders())))
                        .pickSubchannel(call);
            }
        });
    }

    private ConnectivityState state() {
        List<ConnectivityState> states =
                connections.values().stream().map(any -> any.state).toList();
        if (states.contains(ConnectivityState.READY)) {
            return ConnectivityState.READY;
        }
        return states.stream().allMatch(ConnectivityState.TRANSIENT_FAILURE::equals)
                ? ConnectivityState.TRANSIENT_FAILURE
                : ConnectivityState.CONNECTING;
    }

    /** Stands in for the channel towards the policy of one instance, and remembers what that reports. */
    private final class Connection extends ForwardingLoadBalancerHelper {

        private ConnectivityState state = ConnectivityState.CONNECTING;
        private SubchannelPicker picker = new FixedResultPicker(PickResult.withNoResult());

        /** Null unless the connection is being opened. */
        private @Nullable ScheduledHandle patience = startWaiting();

        private final LoadBalancer policy = connect.newLoadBalancer(this);

        @Override
        protected Helper delegate() {
            return channel;
        }

        @Override
        public void updateBalancingState(ConnectivityState newState, SubchannelPicker newPicker) {
            state = newState;
            picker = newPicker;
            if (state != ConnectivityState.CONNECTING) {
                stopWaiting();
            } else if (patience == null) {
                patience = startWaiting();
            }
            publish();
        }

        boolean isOverdue() {
            return patience != null && !patience.isPending();
        }

        private ScheduledHandle startWaiting() {
            return channel.getSynchronizationContext()
                    .schedule(
                            RoutingPolicy.this::publish,
                            CONNECT_SECONDS,
                            TimeUnit.SECONDS,
                            channel.getScheduledExecutorService());
        }

        private void stopWaiting() {
            if (patience != null) {
                patience.cancel();
                patience = null;
            }
        }

        void close() {
            policy.shutdown();
            stopWaiting();
        }
    }
}
