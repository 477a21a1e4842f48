package io.gossip.spring.boot.loadbalancer.internal.sickness;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.spring.boot.internal.Outcome;
import org.junit.jupiter.api.Test;

class JudgeTest {

    private final Judge<String> judge = new Judge<>(() -> 0, () -> 0);

    /** If the whole service is overloaded, the calls would otherwise time out everywhere. */
    @Test
    void noInstanceStandsInForOneThatHasJustFailedACall() {
        judge.start();
        call("idle", Outcome.SUCCEEDED);
        judge.started("busy", new Object());
        assertThat(judge.isLessBusy("idle", "busy")).isTrue();

        call("busy", Outcome.FAILED);
        assertThat(judge.isLessBusy("idle", "busy")).isFalse();

        for (int i = 0; i < 3; i++) {
            call("busy", Outcome.SUCCEEDED);
        }
        assertThat(judge.isLessBusy("idle", "busy")).isTrue();
    }

    private void call(String instance, Outcome outcome) {
        Object call = new Object();
        judge.started(instance, call);
        judge.ended(call, outcome);
    }
}
