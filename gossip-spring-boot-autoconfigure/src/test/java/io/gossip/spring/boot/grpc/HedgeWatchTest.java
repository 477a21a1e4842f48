package io.gossip.spring.boot.grpc;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.spring.boot.internal.calls.CallCounter;
import io.gossip.spring.boot.loadbalancer.internal.sickness.MoveReason;
import io.gossip.spring.boot.loadbalancer.internal.sickness.OutlierDetector;
import io.grpc.CallOptions;
import io.grpc.Metadata;
import io.grpc.Status;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HedgeWatchTest {

    private long millis;
    private final OutlierDetector<String> detector = new OutlierDetector<>(() -> millis * 1_000_000, () -> 0);
    private final CallCounter counter = new CallCounter(() -> millis * 1_000_000);

    @ParameterizedTest
    @CsvSource({"true, 1, 60, SLOW", "true, 1, 500, SLOW", "true, -1, 500, FAILING", "false, 1, 500, FAILING"})
    void aCancelledAttemptHasFailedUnlessAHedgedOneHasAnsweredInTime(
            boolean hedged, int hoursLeft, int waitMillis, MoveReason expected) {
        detector.start();
        for (int i = 0; i < 20; i++) {
            attempt(i % 2 == 0 ? "silent" : "quick", false, 1).accept(Status.OK);
        }

        for (int i = 0; i < 10; i++) {
            Consumer<Status> first = attempt("silent", false, hoursLeft);
            millis += waitMillis;
            attempt("quick", hedged, 1).accept(Status.OK);
            first.accept(Status.CANCELLED);
        }

        assertThat(detector.decision().avoided()).isEqualTo(Map.of("silent", expected));
    }

    @ParameterizedTest
    @CsvSource({"true, 1, false", "true, -1, true", "false, 1, true"})
    void theClusterPageShowsNoFailureIfAHedgedAttemptHasAnsweredInTime(boolean hedged, int hoursLeft, boolean fails) {
        for (int i = 0; i < 20; i++) {
            attempt("quick", false, 1).accept(Status.OK);
            millis += 1_000;
        }

        Consumer<Status> first = attempt("silent", false, hoursLeft);
        millis += 500;
        attempt("quick", hedged, 1).accept(Status.OK);
        first.accept(Status.CANCELLED);

        assertThat(counter.row("billing", true, "", List.of()).failuresPerSecond() > 0)
                .isEqualTo(fails);
    }

    /** Returns what ends it. */
    private Consumer<Status> attempt(String instance, boolean hedged, int hoursLeft) {
        HedgeWatch watch =
                new HedgeWatch(detector, counter, CallOptions.DEFAULT.withDeadlineAfter(hoursLeft, TimeUnit.HOURS));
        Metadata headers = new Metadata();
        if (hedged) {
            headers.put(HedgeWatch.EARLIER_ATTEMPTS, "1");
        }
        detector.started(instance, watch);
        counter.begin(watch);
        watch.started(headers);
        millis += 5;
        return status -> {
            watch.closed(watch, status);
            detector.ended(watch, GrpcOutcomes.of(status));
            counter.end(watch, GrpcOutcomes.of(status));
        };
    }
}
