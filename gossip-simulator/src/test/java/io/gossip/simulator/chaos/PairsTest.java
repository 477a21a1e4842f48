package io.gossip.simulator.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class PairsTest {

    @Test
    void aSteadyLossIsClearlyWorseAlthoughTheStoriesDifferMuchMore() {
        assertThat(pairs(1, 9, 50, 59, 2, 11, 30, 38).isClearlyWorse()).isTrue();
    }

    @Test
    void aGainIsNotWorse() {
        assertThat(pairs(9, 1, 59, 50, 11, 2, 38, 30).isClearlyWorse()).isFalse();
    }

    @Test
    void aLossThatChanceExplainsIsNotClearlyWorse() {
        assertThat(pairs(5, 30, 20, 5, 5, 25, 10, 12).isClearlyWorse()).isFalse();
    }

    @Test
    void aSteadyLossOfATenthOrOfLessThanASecondDoesNotMatter() {
        assertThat(pairs(100, 110, 100, 110).isClearlyWorse()).isFalse();
        assertThat(pairs(0, 0.8, 0, 0.8).isClearlyWorse()).isFalse();
    }

    /** The old and the new total of each run. */
    private static Pairs pairs(double... totals) {
        Pairs pairs = new Pairs();
        for (int i = 0; i < totals.length; i += 2) {
            pairs.add(new double[] {totals[i], 0}, new double[] {totals[i + 1], 0});
        }
        return pairs;
    }
}
