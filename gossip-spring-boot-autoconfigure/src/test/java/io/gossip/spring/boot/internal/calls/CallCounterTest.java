package io.gossip.spring.boot.internal.calls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import io.gossip.serf.internal.CallReport.Row;
import io.gossip.spring.boot.internal.Outcome;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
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
    @CsvSource({"SUCCEEDED, 0", "REJECTED, 0", "UNSENT, 1", "SHED, 1", "FAILED, 1", "ABANDONED, 1"})
    void aCallHasFailedUnlessItWasServedOrWrong(Outcome outcome, double share) {
        counter.count(outcome);

        assertThat(row().failuresPerSecond() / row().callsPerSecond()).isEqualTo(share);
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
