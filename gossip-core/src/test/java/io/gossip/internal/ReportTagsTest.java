package io.gossip.internal;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ReportTagsTest {

    @ParameterizedTest
    @CsvSource({"3, 3", "3.0, 3", "' +03.00 ', 3", "0.0, 0", "-0.0, 0", "1.0E7, 10000000", "30e-1, 3"})
    void aWholeWeightIsReadInAnySpelling(String value, int weight) {
        assertThat(ReportTags.weight(value)).isEqualTo(weight);
        assertThat(ReportTags.isWeight(value)).isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "0.5", "2.5", "-1", "NaN", "2147483648", "1e999999999", "1e2147483647", "1e-999999999"})
    void anyOtherWeightCountsAsOne(String value) {
        assertThat(ReportTags.weight(value)).isOne();
        assertThat(ReportTags.isWeight(value)).isFalse();
    }
}
