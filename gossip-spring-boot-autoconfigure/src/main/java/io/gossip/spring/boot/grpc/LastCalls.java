package io.gossip.spring.boot.grpc;

import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.ForwardingClientCall;
import io.grpc.ForwardingClientCallListener;
import io.grpc.Grpc;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.NameResolver;
import io.grpc.Status;
import java.net.SocketAddress;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The addresses at which the last call of one channel has ended in a server error. An instance that reports errors is
 * avoided only if the channel has seen one too, or else a single broken caller could take it away from all others.
 */
final class LastCalls implements ClientInterceptor {

    /** Set on channels that Spring gRPC creates. */
    static final NameResolver.Args.Key<LastCalls> KEY = NameResolver.Args.Key.create(LastCalls.class.getName());

    /** After this time the instance is tried again. Shorter than the life of its report, so that one call suffices. */
    static final Duration MEMORY = Duration.ofSeconds(20);

    private record Watch(Set<SocketAddress> addresses, Runnable onError) {}

    private final LongSupplier nanoTime;
    private final Map<SocketAddress, Long> failedAt = new ConcurrentHashMap<>();

    /** Null unless the channel's target is ours. */
    private volatile @Nullable Watch watch;

    LastCalls(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
    }

    /** Runs an action when a call to one of these addresses fails, and the one before did not. */
    void watch(Set<SocketAddress> addresses, Runnable onError) {
        watch = new Watch(addresses, onError);
        failedAt.values().removeIf(time -> !isRecent(time));
    }

    boolean failed(SocketAddress address) {
        return isRecent(failedAt.get(address));
    }

    private boolean isRecent(@Nullable Long time) {
        return time != null && nanoTime.getAsLong() - time < MEMORY.toNanos();
    }

    void ended(SocketAddress address, Status status) {
        if (status.isOk()) {
            failedAt.remove(address);
        } else if (GrpcOutcomes.isServerError(status) && !isRecent(failedAt.put(address, nanoTime.getAsLong()))) {
            Watch current = watch;
            if (current != null && current.addresses.contains(address)) {
                current.onError.run();
            }
        }
    }

    @Override
    public <Q, A> ClientCall<Q, A> interceptCall(MethodDescriptor<Q, A> method, CallOptions options, Channel next) {
        ClientCall<Q, A> call = next.newCall(method, options);
        if (watch == null || GrpcOutcomes.isBuiltIn(method.getFullMethodName())) {
            return call;
        }
        return new ForwardingClientCall.SimpleForwardingClientCall<>(call) {
            @Override
            public void start(Listener<A> listener, Metadata headers) {
                super.start(new Ending<>(listener, call), headers);
            }
        };
    }

    private final class Ending<A> extends ForwardingClientCallListener.SimpleForwardingClientCallListener<A> {

        private final ClientCall<?, A> call;

        Ending(ClientCall.Listener<A> listener, ClientCall<?, A> call) {
            super(listener);
            this.call = call;
        }

        @Override
        public void onClose(Status status, Metadata trailers) {
            SocketAddress address = call.getAttributes().get(Grpc.TRANSPORT_ATTR_REMOTE_ADDR);
            if (address != null) {
                ended(address, status);
            }
            super.onClose(status, trailers);
        }
    }
}
