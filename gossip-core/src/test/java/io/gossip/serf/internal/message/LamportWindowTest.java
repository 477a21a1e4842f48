package io.gossip.serf.internal.message;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class LamportWindowTest {

    private final LamportWindow<String> window = new LamportWindow<>(4, String::length);
    private final LamportClock clock = new LamportClock();

    @Test
    void tellsNewThingsFromRepetitions() {
        assertThat(window.add(1, "a")).isTrue();
        assertThat(window.add(1, "a")).isFalse();
        assertThat(window.add(1, "b")).isTrue();
        assertThat(window.add(2, "a")).isTrue();
    }

    @Test
    void forgetsTimesThatANewOneLeavesBehind() {
        window.add(1, "a");
        window.add(2, "a");
        assertThat(window.add(5, "a")).isTrue();
        assertThat(window.last(4)).containsOnlyKeys(2L, 5L);
    }

    @Test
    void returnsTheLastTimesInOrder() {
        window.add(6, "late");
        window.add(5, "a");
        window.add(5, "b");
        window.add(3, "old");
        assertThat(window.last(2)).containsExactly(Map.entry(5L, Set.of("a", "b")), Map.entry(6L, Set.of("late")));
        assertThat(window.last(100)).containsOnlyKeys(3L, 5L, 6L);
    }

    @Test
    void nothingIsTooOldWhileTheClockHasNotGoneRound() {
        clock.witness(3);
        assertThat(clock.time()).isEqualTo(4);
        assertThat(window.isTooOld(0, clock)).isFalse();
    }

    @Test
    void whatLiesMoreThanOneRoundBehindIsTooOld() {
        clock.witness(9);
        assertThat(window.isTooOld(5, clock)).isTrue();
        assertThat(window.isTooOld(6, clock)).isFalse();
    }

    @Test
    void takesTimesBeyondTheSignBit() {
        assertThat(window.add(-1, "a")).isTrue();
        assertThat(window.add(-1, "a")).isFalse();
        clock.witness(-1);
        assertThat(window.isTooOld(Long.MAX_VALUE, clock)).isTrue();
        assertThat(window.isTooOld(-3, clock)).isFalse();
    }

    @Test
    void allMembersOfALargeClusterMaySendAtTheSameTime() {
        int added = 0;
        for (int i = 0; i < 5000; i++) {
            added += window.add(1, "thing " + i) ? 1 : 0;
        }
        assertThat(added).isEqualTo(5000);
    }

    @Test
    void remembersABoundedNumberOfThingsOfOneTime() {
        int added = 0;
        for (int i = 0; i < 100_000; i++) {
            added += window.add(1, "thing " + i) ? 1 : 0;
        }
        assertThat(added).isLessThan(LamportWindow.MAX_BYTES / LamportWindow.OVERHEAD);
    }

    @Test
    void whatIsNewPushesOutTheOldestTimes() {
        window.add(5, third("a"));
        window.add(3, third("b"));
        window.add(4, third("c"));
        assertThat(window.add(6, third("d"))).isTrue();
        assertThat(window.last(4)).containsOnlyKeys(4L, 5L, 6L);
    }

    @Test
    void whatWasPushedOutIsTooOldFromThenOn() {
        window.add(1, third("a"));
        window.add(2, third("b"));
        window.add(3, third("c"));
        assertThat(window.isTooOld(1, clock)).isFalse();
        window.add(4, third("d"));
        assertThat(window.isTooOld(1, clock)).isTrue();
        assertThat(window.isTooOld(0, clock)).isTrue();
        assertThat(window.isTooOld(2, clock)).isFalse();
        assertThat(window.add(1, "a")).isFalse();
    }

    @Test
    void thingsOfOneTimeMustFindRoomAmongThemselves() {
        assertThat(window.add(1, third("a"))).isTrue();
        assertThat(window.add(1, third("b"))).isTrue();
        assertThat(window.add(1, third("c"))).isTrue();
        assertThat(window.add(1, third("d"))).isFalse();
        assertThat(window.add(1, third("a"))).isFalse();
        assertThat(window.last(4)).hasSize(1);
        assertThat(window.add(2, third("d"))).isTrue();
    }

    @Test
    void forgottenTimesFreeTheirRoom() {
        for (long time = 1; time <= 100; time += 4) {
            assertThat(window.add(time, third("a"))).isTrue();
            assertThat(window.isTooOld(time, clock)).isFalse();
        }
        window.add(98, third("b"));
        window.add(99, third("c"));
        assertThat(window.last(4)).hasSize(3);
    }

    @Test
    void emptyThingsTakeRoomToo() {
        LamportWindow<Integer> large = new LamportWindow<>(1 << 16, number -> 0);
        for (int time = 0; time < 1 << 16; time++) {
            large.add(time, time);
        }
        assertThat(large.last(1 << 16)).hasSize(LamportWindow.MAX_BYTES / LamportWindow.OVERHEAD);
    }

    /** Three of these fit, a fourth does not. */
    private static String third(String name) {
        return name.repeat(LamportWindow.MAX_BYTES / 3 - LamportWindow.OVERHEAD);
    }
}
