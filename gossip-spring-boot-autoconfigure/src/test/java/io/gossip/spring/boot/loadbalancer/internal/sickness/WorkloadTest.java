package io.gossip.spring.boot.loadbalancer.internal.sickness;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class WorkloadTest {

    private final Workload twoCalls = with(2, 0);

    @Test
    void isLighterWithFewerOpenCalls() {
        assertThat(with(1, 0).isLighterThan(twoCalls)).isTrue();
        assertThat(with(2, 0).isLighterThan(twoCalls)).isFalse();
    }

    @Test
    void isNotLighterUntil64CallsAfterALoss() {
        Workload idle = with(1, 0);
        idle.ended(false, true);
        for (int call = 0; call < 64; call++) {
            assertThat(idle.isLighterThan(twoCalls)).isFalse();
            idle.started();
            idle.ended(false, false);
        }
        assertThat(idle.isLighterThan(twoCalls)).isTrue();
    }

    @Test
    void lateCallsCountWhileTheyMayWaitInAQueue() {
        Workload queue = with(1, 2);
        assertThat(twoCalls.isLighterThan(queue)).isTrue();

        queue.ended(true, false);
        assertThat(twoCalls.isLighterThan(queue)).isFalse();
        assertThat(queue.isLighterThan(twoCalls)).isFalse();
    }

    @Test
    void lateCallsNoLongerCountOnceAnotherEndsInTime() {
        Workload polls = with(2, 100);
        polls.ended(false, false);

        assertThat(polls.isLighterThan(twoCalls)).isTrue();
    }

    @Test
    void lateCallsAloneDoNotKeepAnInstanceFromItsTurn() {
        assertThat(with(0, 0).isLighterThan(with(0, 100))).isFalse();
    }

    private static Workload with(int onTime, int late) {
        Workload workload = new Workload();
        for (int call = 0; call < onTime + late; call++) {
            workload.started();
        }
        for (int call = 0; call < late; call++) {
            workload.becameLate();
        }
        return workload;
    }
}
