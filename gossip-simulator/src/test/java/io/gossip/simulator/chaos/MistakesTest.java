package io.gossip.simulator.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class MistakesTest {

    private static final int CALLED = 0;
    private static final int LISTED = 1;
    private static final int PASSED_OVER = 2;
    private static final int TOTAL = 0;
    private static final int LONGEST = 1;

    @Test
    void aLostHostIsCalledUntilItIsSuspectedAndListedUntilItIsDeclaredDead() {
        double[][] seconds = in("kill n3 silent at 20s for 0s");

        assertThat(seconds[CALLED][LONGEST]).isBetween(1.0, 3.0);
        assertThat(seconds[LISTED][LONGEST]).isBetween(5.0, 8.0);
        assertThat(seconds[LISTED][TOTAL]).as("of two callers").isBetween(10.0, 16.0);
        assertThat(seconds[PASSED_OVER][TOTAL]).isZero();
    }

    @Test
    void aPodThatAnswersCallsButNoProbesIsPassedOver() {
        double[][] seconds = in("stall n3 at 20s for 10s");

        assertThat(seconds[PASSED_OVER][LONGEST]).isBetween(7.0, 15.0);
        assertThat(seconds[LISTED][TOTAL]).isZero();
    }

    @Test
    void aPodThatIsCutOffOrPausedIsNeitherDeadNorPassedOver() {
        for (String fault : new String[] {"partition n3", "partition n3 refusing", "freeze n3"}) {
            assertThat(in(fault + " at 20s")).as(fault).isDeepEqualTo(new double[3][2]);
        }
    }

    @Test
    void jobsOfferNothingToCall() {
        assertThat(in("guests 1 0s 5s jobs at 20s")[LISTED][TOTAL]).isZero();
        assertThat(in("guests 1 0s 5s at 20s")[LISTED][TOTAL]).isPositive();
    }

    /** With the profile wan a probe takes 5 s, and a regular one may begin 5 s later. */
    @Test
    void aFailedCallMakesThePodProbeTheMember() {
        String run = "seed 1, nodes 3, profile wan, packet 1400, at once, catalogs: ";

        for (int second = 60; second < 65; second++) {
            double[][] seconds = Mistakes.in(run + "kill n3 silent at " + second + "s for 0s");
            assertThat(seconds[CALLED][LONGEST]).isLessThan(7);
        }
    }

    private static double[][] in(String faults) {
        return Mistakes.in("seed 1, nodes 3, profile lan, packet 1400, at once, catalogs: " + faults);
    }
}
