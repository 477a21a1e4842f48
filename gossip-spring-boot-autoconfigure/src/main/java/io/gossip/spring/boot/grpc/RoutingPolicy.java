package io.gossip.spring.boot.grpc;

import io.gossip.spring.boot.GossipProperties.Loadbalancer;
import io.gossip.spring.boot.grpc.Connection.Stage;
import io.gossip.spring.boot.grpc.Connection.SubchannelState;
import io.gossip.spring.boot.grpc.InstancePicker.Target;
import io.gossip.spring.boot.internal.Outcome;
import io.gossip.spring.boot.loadbalancer.internal.BalancedService;
import io.gossip.spring.boot.loadbalancer.internal.Failover;
import io.gossip.spring.boot.loadbalancer.internal.Failover.Verdict;
import io.grpc.ConnectivityState;
import io.grpc.EquivalentAddressGroup;
import io.grpc.LoadBalancer;
import io.grpc.LoadBalancerProvider;
import io.grpc.LoadBalancerRegistry;
import io.grpc.Metadata;
import io.grpc.Status;
import io.grpc.SynchronizationContext.ScheduledHandle;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.springframework.cloud.client.ServiceInstance;

/**
 * The load balancing policy {@value #NAME} of gRPC. It keeps a {@link Connection} to each instance of the service, and to those of the
 * fallback while the service has no usable one. When they change, it gives the channel a new {@link InstancePicker}.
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

    /**
     * A picker is built from all connections, and many of them change together. So a channel collects changes for a
     * millisecond for each so many connections; otherwise opening them would take quadratic time. A call that meets a
     * lost connection in the meantime waits for the next picker.
     */
    private static final int CONNECTIONS_PER_MILLISECOND = 100;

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
    private final Map<BalancedService, Target> targets = new HashMap<>();
    private final Map<EquivalentAddressGroup, Connection> connections = new HashMap<>();

    /** Null while there is no instance. */
    private @Nullable ResolvedAddresses resolved;

    /** A new connection may report its state at once. */
    private boolean updating;

    private @Nullable ScheduledHandle nextUpdate;

    /** @param connect creates the policy that keeps the connection to one instance */
    RoutingPolicy(Helper channel, Factory connect) {
        this.channel = channel;
        this.connect = connect;
    }

    @Override
    public Status acceptResolvedAddresses(ResolvedAddresses next) {
        ResolvedInstances listing = next.getAttributes().get(ResolvedInstances.KEY);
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
            BalancedService service = GossipNameResolver.serviceOf(channel.getSynchronizationContext());
            channel.updateBalancingState(ConnectivityState.TRANSIENT_FAILURE, new SubchannelPicker() {
                @Override
                public PickResult pickSubchannel(PickSubchannelArgs call) {
                    if (service != null && !call.getCallOptions().isWaitForReady()) {
                        service.ended(call, Outcome.UNSENT);
                    }
                    return PickResult.withError(error);
                }
            });
        }
    }

    @Override
    public void shutdown() {
        resolved = null;
        connections.values().forEach(Connection::close);
        connections.clear();
    }

    private void connectionChanged() {
        int millis = connections.size() / CONNECTIONS_PER_MILLISECOND;
        if (millis == 0 || updating) {
            update();
        } else if (nextUpdate == null || !nextUpdate.isPending()) {
            nextUpdate = channel.getSynchronizationContext()
                    .schedule(this::update, millis, TimeUnit.MILLISECONDS, channel.getScheduledExecutorService());
        }
    }

    private void update() {
        ResolvedAddresses current = resolved;
        if (current == null || updating) {
            return;
        }
        updating = true;
        Set<EquivalentAddressGroup> unused = new HashSet<>(connections.keySet());
        publish(Objects.requireNonNull(current.getAttributes().get(ResolvedInstances.KEY)), address -> {
            unused.remove(address);
            return connections
                    .computeIfAbsent(address, first -> open(address, current))
                    .state();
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
        return new Connection(channel, connect, one, this::connectionChanged);
    }

    private void publish(ResolvedInstances listing, Function<EquivalentAddressGroup, SubchannelState> connectionTo) {
        BalancedService service = listing.service();
        Failover failover = service.failover();
        Consumer<Metadata> stays = failover == null ? call -> {} : call -> failover.called(false);
        InstancePicker here = new InstancePicker(targetOf(service), listing.own(), connectionTo, stays);
        // With both settings off, the user has asked to ignore refused connections.
        Loadbalancer settings = service.settings();
        Predicate<ServiceInstance> refusing =
                any -> (settings.retryRefused() || settings.learnFromCalls()) && here.isWorseThan(Stage.SLOW, any);
        Set<ServiceInstance> own = listing.own().keySet();
        Verdict atMost = failover == null ? Verdict.STAY : failover.decide(own, null, refusing);
        Map<ServiceInstance, EquivalentAddressGroup> far = atMost == Verdict.STAY ? Map.of() : listing.fallback();
        if (far == null) {
            // The fallback is about to be listed.
            channel.updateBalancingState(ConnectivityState.CONNECTING, atMost == Verdict.LEAVE ? WAITING : here);
            return;
        }
        if (failover != null && !far.isEmpty()) {
            InstancePicker there = new InstancePicker(targetOf(failover.fallback()), far, connectionTo, call -> {
                failover.called(true);
                call.put(FAILED_OVER, "true");
            });
            // Calls wait a moment for a connection that has just begun to open.
            Stage worst = atMost == Verdict.LEAVE ? Stage.SLOW : Stage.OPENING;
            if (failover.decide(own, far.keySet(), refusing.or(any -> there.isWorseThan(worst, any))) != Verdict.STAY) {
                channel.updateBalancingState(there.state(), new SubchannelPicker() {
                    @Override
                    public PickResult pickSubchannel(PickSubchannelArgs call) {
                        return (call.getHeaders().containsKey(FAILED_OVER) ? here : there).pickSubchannel(call);
                    }
                });
                return;
            }
        }
        channel.updateBalancingState(here.state(), here);
    }

    private Target targetOf(BalancedService service) {
        return targets.computeIfAbsent(service, Target::of);
    }
}
