package io.gossip.spring.boot.grpc;

import io.gossip.spring.boot.internal.Outcome;
import io.grpc.Attributes;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.ClientStreamTracer;
import io.grpc.Grpc;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.NameResolver;
import io.grpc.Status;
import java.net.SocketAddress;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Tells {@link ChannelInstances} when the calls of one channel begin, and how they end. It traces streams, and so also
 * sees the attempts that gRPC's retries hide from an interceptor.
 */
final class ChannelCalls implements ClientInterceptor {

    /** Set on channels that Spring gRPC creates. */
    static final NameResolver.Args.Key<ChannelCalls> KEY = NameResolver.Args.Key.create(ChannelCalls.class.getName());

    private record Recipient(ChannelInstances instances, Runnable chooseAgain) {}

    /** Kept here, because a channel replaces its resolver whenever it becomes idle. */
    private final ChannelStall stall;

    /** Null if the channel's target is not ours, and after its shutdown. */
    private volatile @Nullable Recipient recipient;

    ChannelCalls(LongSupplier nanoTime) {
        this.stall = new ChannelStall(nanoTime);
    }

    ChannelStall stall() {
        return stall;
    }

    /** @param chooseAgain runs when a result may change the choice; must not block */
    void recordIn(ChannelInstances instances, Runnable chooseAgain) {
        recipient = new Recipient(instances, chooseAgain);
    }

    void stopRecording() {
        recipient = null;
    }

    @Override
    public <Q, A> ClientCall<Q, A> interceptCall(MethodDescriptor<Q, A> method, CallOptions options, Channel next) {
        boolean recorded = recipient != null && !GrpcOutcomes.isBuiltIn(method.getFullMethodName());
        return next.newCall(
                method, recorded ? options.withStreamTracerFactory(tracers(method.getFullMethodName())) : options);
    }

    ClientStreamTracer.Factory tracers(String method) {
        return new ClientStreamTracer.Factory() {
            @Override
            public ClientStreamTracer newClientStreamTracer(ClientStreamTracer.StreamInfo stream, Metadata headers) {
                return new Attempt(method);
            }
        };
    }

    private final class Attempt extends ClientStreamTracer {

        private final String method;
        private final ChannelStall.Restriction atStart = stall.restriction();
        private volatile boolean connected;
        private volatile boolean waited;

        Attempt(String method) {
            this.method = method;
        }

        @Override
        public void createPendingStream() {
            waited = true;
            stall.startWaiting();
        }

        @Override
        public void streamCreated(Attributes transport, Metadata headers) {
            connected = true;
            stall.stopWaiting();
            SocketAddress address = transport.get(Grpc.TRANSPORT_ATTR_REMOTE_ADDR);
            Recipient current = recipient;
            if (current != null && address != null) {
                current.instances.started(address, method, headers, this);
                chooseAgainIf(stall.reached(address));
            }
        }

        /** A stream of answers may last for hours, so it has succeeded once it has begun. */
        @Override
        public void inboundMessage(int number) {
            if (number == 0) {
                end(Outcome.SUCCEEDED);
            }
        }

        @Override
        public void streamClosed(Status status) {
            Outcome outcome = GrpcOutcomes.of(status);
            if (connected) {
                end(outcome);
                return;
            }
            if (waited) {
                stall.stopWaiting();
            }
            boolean expiredBeforeItBegan = !waited && status.getCode() == Status.Code.DEADLINE_EXCEEDED;
            if (outcome == Outcome.FAILED && !expiredBeforeItBegan) {
                chooseAgainIf(stall.failed(atStart));
            }
        }

        private void end(Outcome outcome) {
            Recipient current = recipient;
            chooseAgainIf(current != null && current.instances.ended(this, outcome));
        }

        private void chooseAgainIf(boolean due) {
            Recipient current = recipient;
            if (due && current != null) {
                current.chooseAgain.run();
            }
        }
    }
}
