package io.gossip.spring.boot.loadbalancer.internal.sickness;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.spring.boot.internal.Outcome;
import org.junit.jupiter.api.Test;

class OutlierDetectorTest {

    private final OutlierDetector<String> detector = new OutlierDetector<>(() -> 0, () -> 0);

    /** If the whole service is overloaded, the calls would otherwise time out everywhere. */
    @Test
    void noInstanceStandsInForOneThatHasJustFailedACall() {
        detector.start();
        call("idle", Outcome.SUCCEEDED);
        detector.started("busy", new Object());
        assertThat(detector.isLessBusy("idle", "busy")).isTrue();

        call("busy", Outcome.FAILED);
        assertThat(detector.isLessBusy("idle", "busy")).isFalse();

        for (int i = 0; i < 3; i++) {
            call("busy", Outcome.SUCCEEDED);
        }
        assertThat(detector.isLessBusy("idle", "busy")).isTrue();
    }

    private void call(String instance, Outcome outcome) {
        Object call = new Object();
        detector.started(instance, call);
        detector.ended(call, outcome);
    }
}
