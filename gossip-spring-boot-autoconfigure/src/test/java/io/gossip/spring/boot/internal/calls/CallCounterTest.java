package io.gossip.spring.boot.internal.calls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import io.gossip.serf.internal.CallReport.Row;
import io.gossip.spring.boot.internal.AvoidedInstances.Avoided;
import io.gossip.spring.boot.internal.Outcome;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class CallCounterTest {

    private long nanos = Long.MAX_VALUE - 5_000_000_000L;
    private final CallCounter counter = new CallCounter(() -> nanos);

    @ParameterizedTest
    @ValueSource(doubles = {1.1, 7, 1_000})
    void theRateIsWithinATenthOfTheTrueOneAtAnyMoment(double perSecond) {
        for (int call = 0; call < 30 * perSecond; call++) {
            counter.count(Outcome.SUCCEEDED);
            nanos += (long) (1e9 / perSecond);
            if (call > 11 * perSecond) {
                assertThat(row().callsPerSecond()).isCloseTo(perSecond, withinPercentage(10));
            }
        }
    }

    @ParameterizedTest
    @CsvSource({"SUCCEEDED, 0", "REJECTED, 0", "UNSENT, 1", "SHED, 0", "FAILED, 1", "ABANDONED, 0"})
    void aCallHasFailedIfTheServiceIsToBlame(Outcome outcome, double share) {
        counter.count(outcome);

        assertThat(row().failuresPerSecond() / row().callsPerSecond()).isEqualTo(share);
    }

    @ParameterizedTest
    @CsvSource({
        "ABANDONED, 1, 0",
        "ABANDONED, 5, 0",
        "ABANDONED, 8, 0.8",
        "SHED, 1, 0",
        "SHED, 10, 1",
        ", 2, 0",
        ", 10, 1"
    })
    void callsThatAreCancelledOrTurnedAwayOrHangHaveFailedIfMostDo(@Nullable Outcome outcome, int ofTen, double share) {
        for (int call = 0; call < 200; call++) {
            counter.begin();
            Outcome result = call % 10 < ofTen ? outcome : Outcome.SUCCEEDED;
            if (result != null) {
                counter.count(result);
            }
            nanos += Duration.ofMillis(100).toNanos();
        }

        assertThat(row().failuresPerSecond() / row().callsPerSecond()).isEqualTo(share);
    }

    @ParameterizedTest
    @CsvSource({"2, 8", "100, 4"})
    void aFewLongCallsOrManyRecentOnesDoNotHang(int calls, int seconds) {
        IntStream.range(0, calls).forEach(call -> counter.begin());
        nanos += Duration.ofSeconds(seconds).toNanos();

        assertThat(row().failuresPerSecond()).isZero();
    }

    @Test
    void anIdleCallerReportsNoAvoidedInstance() {
        List<Avoided> avoided = List.of(new Avoided("billing", "10.0.0.1:80", "failing", "", Instant.now()));
        counter.count(Outcome.FAILED);
        nanos += Duration.ofSeconds(60).toNanos();
        assertThat(counter.row("billing", false, "", avoided).avoided()).hasSize(1);

        nanos += Duration.ofSeconds(1).toNanos();
        assertThat(counter.row("billing", false, "", avoided).avoided()).isEmpty();
    }

    @Test
    void oldCallsLeaveTheRateButTheLastOneIsRemembered() {
        assertThat(row().idleSeconds()).isEqualTo(-1);
        counter.count(Outcome.FAILED);
        nanos += Duration.ofHours(11).toNanos();
        assertThat(row()).isEqualTo(new Row("billing", false, "", 0, 0, 11 * 3_600, List.of()));

        counter.count(Outcome.SUCCEEDED);
        assertThat(row()).isEqualTo(new Row("billing", false, "", 0.1, 0, 0, List.of()));
    }

    @Test
    void noCallOfAnyThreadIsLost() {
        IntStream.range(0, 100_000).parallel().forEach(call -> counter.count(Outcome.SUCCEEDED));

        assertThat(row().callsPerSecond()).isEqualTo(10_000);
    }

    private Row row() {
        return counter.row("billing", false, "", List.of());
    }
}
