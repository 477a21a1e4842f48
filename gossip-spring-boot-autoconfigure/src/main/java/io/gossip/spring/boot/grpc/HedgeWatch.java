package io.gossip.spring.boot.grpc;

import io.gossip.spring.boot.internal.calls.CallCounter;
import io.gossip.spring.boot.loadbalancer.internal.sickness.OutlierDetector;
import io.grpc.CallOptions;
import io.grpc.Context;
import io.grpc.Deadline;
import io.grpc.Metadata;
import io.grpc.Status;
import org.jspecify.annotations.Nullable;

/**
 * Tells the detector and the counter when an attempt may have lost against a hedged one.
 *
 * <p>gRPC cancels such an attempt with the same status as one that has timed out, and does not tell a policy which
 * attempts belong together. The signs are that the deadline has not passed, and that a call has got a further attempt
 * meanwhile. So if the application cancels a call while another one is retried, that also counts as slow, not as failed.
 */
final class HedgeWatch {

    /** gRPC adds this to the metadata of a retry, and of a hedged attempt. */
    static final Metadata.Key<String> EARLIER_ATTEMPTS =
            Metadata.Key.of("grpc-previous-rpc-attempts", Metadata.ASCII_STRING_MARSHALLER);

    private final OutlierDetector<?> detector;
    private final CallCounter counter;
    private final long earlierRepetitions;
    private final @Nullable Deadline ofOptions;
    private final @Nullable Deadline ofContext = Context.current().getDeadline();

    /** Must be called in the context of the call. */
    HedgeWatch(OutlierDetector<?> detector, CallCounter counter, CallOptions options) {
        this.detector = detector;
        this.counter = counter;
        this.earlierRepetitions = detector.repetitions();
        this.ofOptions = options.getDeadline();
    }

    void started(Metadata headers) {
        if (headers.containsKey(EARLIER_ATTEMPTS)) {
            detector.repeated();
        }
    }

    void closed(Object attempt, Status status) {
        if (status.getCode() == Status.Code.CANCELLED
                && !hasPassed(ofOptions)
                && !hasPassed(ofContext)
                && detector.repetitions() > earlierRepetitions) {
            detector.superseded(attempt);
            counter.superseded(attempt);
        }
    }

    private static boolean hasPassed(@Nullable Deadline deadline) {
        return deadline != null && deadline.isExpired();
    }
}
