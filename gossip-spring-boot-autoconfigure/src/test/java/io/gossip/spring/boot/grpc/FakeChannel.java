package io.gossip.spring.boot.grpc;

import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.withSettings;

import io.gossip.spring.boot.loadbalancer.internal.BalancedService;
import io.grpc.Attributes;
import io.grpc.CallOptions;
import io.grpc.ClientStreamTracer;
import io.grpc.ConnectivityState;
import io.grpc.EquivalentAddressGroup;
import io.grpc.LoadBalancer;
import io.grpc.LoadBalancer.FixedResultPicker;
import io.grpc.LoadBalancer.PickResult;
import io.grpc.LoadBalancer.ResolvedAddresses;
import io.grpc.LoadBalancer.SubchannelPicker;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.SynchronizationContext;
import java.net.InetSocketAddress;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.IntFunction;
import org.springframework.cloud.client.ServiceInstance;

/** A channel with the real {@link RoutingPolicy}, in virtual time. Instances are known by their ports. */
public final class FakeChannel extends LoadBalancer.Helper {

    public static final int WAITS = -1;
    public static final int FAILS = 0;

    /** @param tracer null unless the call has gone to a port */
    public record Attempt(int port, ClientStreamTracer tracer) {}

    private record Timer(long millis, Runnable task) {}

    private static final ScheduledFuture<?> FUTURE =
            mock(ScheduledFuture.class, withSettings().stubOnly());
    private static final MethodDescriptor.Marshaller<String> NOTHING = mock();

    MethodDescriptor<?, ?> method = method(MethodDescriptor.MethodType.UNARY);

    /** How many the policy has built. */
    int pickers;

    private final BalancedService service;
    private final IntFunction<ConnectivityState> states;
    private final Map<Integer, Link> links = new HashMap<>();
    private final PriorityQueue<Timer> timers = new PriorityQueue<>(Comparator.comparing(Timer::millis));
    private final SynchronizationContext context = new SynchronizationContext((thread, failure) -> {
        throw new AssertionError(failure);
    });
    private final ScheduledExecutorService scheduler = new ScheduledThreadPoolExecutor(0) {
        @Override
        public ScheduledFuture<?> schedule(Runnable task, long delay, TimeUnit unit) {
            timers.add(new Timer(millis + unit.toMillis(delay), task));
            return FUTURE;
        }
    };
    private final RoutingPolicy policy = new RoutingPolicy(this, new LoadBalancer.Factory() {
        @Override
        public LoadBalancer newLoadBalancer(LoadBalancer.Helper helper) {
            return new Link(helper);
        }
    });
    private SubchannelPicker picker;
    private long millis;

    /** @param states tells the state of a connection to a port */
    public FakeChannel(BalancedService service, IntFunction<ConnectivityState> states) {
        this.service = service;
        this.states = states;
    }

    static MethodDescriptor<?, ?> method(MethodDescriptor.MethodType type) {
        return MethodDescriptor.newBuilder(NOTHING, NOTHING)
                .setType(type)
                .setFullMethodName("Billing/Pay")
                .build();
    }

    /** @param fallback null while it is not known */
    public void list(List<ServiceInstance> own, List<ServiceInstance> fallback) {
        ResolvedInstances listing =
                new ResolvedInstances(service, addresses(own), fallback == null ? null : addresses(fallback), () -> {});
        policy.acceptResolvedAddresses(ResolvedAddresses.newBuilder()
                .setAddresses(List.of())
                .setAttributes(Attributes.newBuilder()
                        .set(ResolvedInstances.KEY, listing)
                        .build())
                .build());
    }

    private static Map<ServiceInstance, EquivalentAddressGroup> addresses(List<ServiceInstance> instances) {
        Map<ServiceInstance, EquivalentAddressGroup> all = new LinkedHashMap<>();
        instances.forEach(any ->
                all.put(any, new EquivalentAddressGroup(InetSocketAddress.createUnresolved("host", any.getPort()))));
        return all;
    }

    /** Lets each connection report its state if that has changed. */
    public void checkConnections() {
        List.copyOf(links.values()).forEach(Link::check);
    }

    Set<Integer> connectedPorts() {
        return links.keySet();
    }

    void pass(long duration) {
        long end = millis + duration;
        while (!timers.isEmpty() && timers.element().millis <= end) {
            millis = timers.element().millis;
            timers.remove().task.run();
        }
        millis = end;
    }

    public Attempt call(Metadata headers) {
        PickResult result = picker.pickSubchannel(new LoadBalancer.PickSubchannelArgs() {
            @Override
            public CallOptions getCallOptions() {
                return CallOptions.DEFAULT;
            }

            @Override
            public Metadata getHeaders() {
                return headers;
            }

            @Override
            public MethodDescriptor<?, ?> getMethodDescriptor() {
                return method;
            }
        });
        if (!(result.getSubchannel() instanceof Port port)) {
            return new Attempt(result.getStatus().isOk() ? WAITS : FAILS, null);
        }
        ClientStreamTracer tracer = result.getStreamTracerFactory()
                .newClientStreamTracer(
                        ClientStreamTracer.StreamInfo.newBuilder().build(), headers);
        tracer.streamCreated(Attributes.EMPTY, headers);
        return new Attempt(port.number, tracer);
    }

    @Override
    public void updateBalancingState(ConnectivityState state, SubchannelPicker next) {
        picker = next;
        pickers++;
    }

    @Override
    public SynchronizationContext getSynchronizationContext() {
        return context;
    }

    @Override
    public ScheduledExecutorService getScheduledExecutorService() {
        return scheduler;
    }

    @Override
    public ManagedChannel createOobChannel(EquivalentAddressGroup addresses, String authority) {
        throw new UnsupportedOperationException();
    }

    @Override
    public String getAuthority() {
        return "billing";
    }

    /** Takes the place of the {@code round_robin} of one instance. */
    private final class Link extends LoadBalancer {

        private final Helper helper;
        private int port;
        private ConnectivityState state;

        Link(Helper helper) {
            this.helper = helper;
        }

        @Override
        public Status acceptResolvedAddresses(ResolvedAddresses resolved) {
            port = ((InetSocketAddress)
                            resolved.getAddresses().get(0).getAddresses().get(0))
                    .getPort();
            links.put(port, this);
            check();
            return Status.OK;
        }

        void check() {
            if (state != states.apply(port) && links.containsValue(this)) {
                state = states.apply(port);
                helper.updateBalancingState(
                        state,
                        new FixedResultPicker(
                                switch (state) {
                                    case READY -> PickResult.withSubchannel(new Port(port));
                                    case TRANSIENT_FAILURE -> PickResult.withError(Status.UNAVAILABLE);
                                    default -> PickResult.withNoResult();
                                }));
            }
        }

        @Override
        public void handleNameResolutionError(Status error) {}

        @Override
        public void shutdown() {
            links.remove(port);
        }
    }

    private static final class Port extends LoadBalancer.Subchannel {

        private final int number;

        Port(int number) {
            this.number = number;
        }

        @Override
        public void shutdown() {}

        @Override
        public void requestConnection() {}

        @Override
        public Attributes getAttributes() {
            return Attributes.EMPTY;
        }
    }
}
