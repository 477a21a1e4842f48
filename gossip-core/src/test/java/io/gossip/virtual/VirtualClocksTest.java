package io.gossip.virtual;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

/** The clock of the timers and the time of day of a {@link VirtualEventLoop}. */
class VirtualClocksTest {

    private final VirtualTime time = new VirtualTime();
    private final VirtualEventLoop loop = time.eventLoop();
    private final long nanos = loop.nanoTime();
    private final Instant day = loop.calendarTime();

    @Test
    void theTimeOfDayJumpsWithoutTheClockOfTheTimers() {
        loop.jumpCalendar(Duration.ofMinutes(-5));

        assertThat(loop.calendarTime()).isEqualTo(day.minusSeconds(300));
        assertThat(loop.nanoTime()).isEqualTo(nanos);
    }

    @Test
    void afterOverlappingSuspensionsTimersHaveTheirRemainingTimeAndTheTimeOfDayIsRight() {
        AtomicBoolean fired = new AtomicBoolean();
        loop.schedule(Duration.ofSeconds(3).toNanos(), () -> fired.set(true));
        time.advance(Duration.ofSeconds(1));
        loop.suspend();
        time.advance(Duration.ofSeconds(10));
        loop.suspend();
        loop.wake();
        assertThat(loop.isPaused()).isTrue();
        time.advance(Duration.ofSeconds(10));
        loop.wake();

        assertThat(loop.calendarTime()).isEqualTo(day.plusSeconds(21));
        time.advance(Duration.ofMillis(1_999));
        assertThat(fired).isFalse();
        time.advance(Duration.ofMillis(1));
        assertThat(fired).isTrue();
    }
}
