package io.gossip.memberlist.internal.table;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.memberlist.MemberlistConfig;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SuspicionTimeoutTest {

    private final MemberlistConfig lan = MemberlistConfig.lan("a").build();
    private final MemberlistConfig wan = MemberlistConfig.wan("a").build();
    private final MemberlistConfig local = MemberlistConfig.local("a").build();

    @ParameterizedTest(name = "{0} nodes")
    @CsvSource({
        "0,      4000,  24000,  30000, 180000,  3000, 18000",
        "1,      4000,  24000,  30000, 180000,  3000, 18000",
        "10,     4000,  24000,  30000, 180000,  3000, 18000",
        "11,     4164,  24984,  31230, 187380,  3123, 18738",
        "50,     6792,  40752,  50940, 305640,  5094, 30564",
        "100,    8000,  48000,  60000, 360000,  6000, 36000",
        "1000,  12000,  72000,  90000, 540000,  9000, 54000",
        "10000, 16000,  96000, 120000, 720000, 12000, 72000"
    })
    void timeoutsMatchTheProtocolReference(
            int nodes, long lanMin, long lanMax, long wanMin, long wanMax, long localMin, long localMax) {
        assertThat(Duration.ofNanos(Suspicion.shortestNanos(lan, nodes))).hasMillis(lanMin);
        assertThat(Duration.ofNanos(Suspicion.longestNanos(lan, nodes))).hasMillis(lanMax);
        assertThat(Duration.ofNanos(Suspicion.shortestNanos(wan, nodes))).hasMillis(wanMin);
        assertThat(Duration.ofNanos(Suspicion.longestNanos(wan, nodes))).hasMillis(wanMax);
        assertThat(Duration.ofNanos(Suspicion.shortestNanos(local, nodes))).hasMillis(localMin);
        assertThat(Duration.ofNanos(Suspicion.longestNanos(local, nodes))).hasMillis(localMax);
    }

    @Test
    void timeoutIsExactToTheNanosecond() {
        MemberlistConfig odd = MemberlistConfig.lan("a")
                .probeInterval(Duration.ofNanos(1_000_000_003))
                .build();
        assertThat(Suspicion.shortestNanos(odd, 11)).isEqualTo(4L * 1041 * 1_000_000_003 / 1000);
    }

    @Test
    void timeoutsOfTheLongestIntervalDoNotOverflow() {
        Duration interval = Duration.ofDays(3650).dividedBy(4 * 6 * 10);
        MemberlistConfig slow =
                MemberlistConfig.lan("a").probeInterval(interval).build();
        assertThat(Duration.ofNanos(Suspicion.shortestNanos(slow, 10))).isEqualTo(interval.multipliedBy(4));
        assertThat(Duration.ofNanos(Suspicion.longestNanos(slow, 1_000_000_000)))
                .isEqualTo(interval.multipliedBy(4 * 6 * 9));
        MemberlistConfig patient = MemberlistConfig.lan("a")
                .probeTimeout(Duration.ofMillis(1))
                .probeInterval(Duration.ofSeconds(31))
                .suspicionMultiplier(1000)
                .suspicionMaxTimeoutMultiplier(1000)
                .build();
        assertThat(Duration.ofNanos(Suspicion.longestNanos(patient, 1_000_000_000)))
                .isEqualTo(Duration.ofSeconds(31).multipliedBy(9_000_000));
    }

    @Test
    void confirmationsAreExpectedOnlyIfEnoughNodesCanConfirm() {
        assertThat(expectedConfirmations(lan, 3)).isZero();
        assertThat(expectedConfirmations(lan, 4)).isEqualTo(2);
        assertThat(expectedConfirmations(lan, 1000)).isEqualTo(2);
        assertThat(expectedConfirmations(wan, 5)).isZero();
        assertThat(expectedConfirmations(wan, 6)).isEqualTo(4);
        assertThat(expectedConfirmations(local, 2)).isZero();
        assertThat(expectedConfirmations(local, 3)).isEqualTo(1);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void smallMultiplierExpectsNoConfirmations(int multiplier) {
        MemberlistConfig config =
                MemberlistConfig.lan("a").suspicionMultiplier(multiplier).build();
        assertThat(expectedConfirmations(config, 100)).isZero();
        assertThat(expectedConfirmations(config, 0)).isZero();
    }

    private static int expectedConfirmations(MemberlistConfig config, int alive) {
        return Suspicion.expectedConfirmations(config.suspicion(), alive);
    }
}
