package io.gossip.spring.boot.grpc;

import io.gossip.spring.boot.internal.Outcome;
import io.gossip.spring.boot.internal.ServedCalls;
import io.grpc.ForwardingServerCall;
import io.grpc.ForwardingServerCallListener;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.Status;

/**
 * Records how the calls of a gRPC server end. It is an interceptor, because a stream tracer could not tell the errors
 * of the application from lost connections.
 */
final class GrpcOutcomes implements ServerInterceptor {

    private final ServedCalls calls;

    GrpcOutcomes(ServedCalls calls) {
        this.calls = calls;
    }

    /** What a status means, to the server and to the caller. */
    static Outcome of(Status status) {
        return switch (status.getCode()) {
            case OK -> Outcome.SUCCEEDED;
            case UNKNOWN, INTERNAL, UNAVAILABLE, DATA_LOSS, DEADLINE_EXCEEDED -> Outcome.FAILED;
            case RESOURCE_EXHAUSTED -> Outcome.SHED;
            case CANCELLED -> Outcome.ABANDONED;
            default -> Outcome.REJECTED;
        };
    }

    /** Whether a method belongs to gRPC's own services, such as health checks and reflection. */
    static boolean isBuiltIn(String method) {
        return method.startsWith("grpc.");
    }

    @Override
    public <Q, A> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
        if (isBuiltIn(call.getMethodDescriptor().getFullMethodName())) {
            return next.startCall(call, headers);
        }
        RecordedCall<Q, A> recorded = new RecordedCall<>(call);
        try {
            return recorded.watching(next.startCall(recorded, headers));
        } catch (RuntimeException e) {
            recorded.ended(Status.UNKNOWN);
            throw e;
        }
    }

    private final class RecordedCall<Q, A> extends ForwardingServerCall.SimpleForwardingServerCall<Q, A> {

        private volatile boolean ended;

        RecordedCall(ServerCall<Q, A> call) {
            super(call);
        }

        @Override
        public void close(Status status, Metadata trailers) {
            ended(status);
            super.close(status, trailers);
        }

        void ended(Status status) {
            if (ended || isCancelled()) {
                return;
            }
            ended = true;
            calls.record(of(status));
        }

        /** gRPC answers an exception with {@code UNKNOWN}, without telling interceptors. */
        ServerCall.Listener<Q> watching(ServerCall.Listener<Q> listener) {
            return new ForwardingServerCallListener.SimpleForwardingServerCallListener<>(listener) {
                @Override
                public void onMessage(Q message) {
                    watch(() -> listener.onMessage(message));
                }

                @Override
                public void onHalfClose() {
                    watch(listener::onHalfClose);
                }
            };
        }

        private void watch(Runnable step) {
            try {
                step.run();
            } catch (RuntimeException e) {
                ended(Status.UNKNOWN);
                throw e;
            }
        }
    }
}
