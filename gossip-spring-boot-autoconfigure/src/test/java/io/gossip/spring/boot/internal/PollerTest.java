package io.gossip.spring.boot.internal;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.spring.boot.LoggedWarnings;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Test;

class PollerTest {

    @Test
    void goesOnAfterAnErrorAndLogsEachCauseOnce() {
        AtomicInteger runs = new AtomicInteger();
        CompletableFuture<Void> recovered = new CompletableFuture<Void>().orTimeout(1, TimeUnit.MINUTES);

        assertThat(LoggedWarnings.of(Poller.class, () -> {
                    Poller poller = new Poller("the-task", Duration.ofNanos(1), () -> {
                        if (runs.incrementAndGet() < 4) {
                            throw new OutOfMemoryError();
                        }
                        if (runs.get() < 7) {
                            throw new IllegalStateException("run " + runs);
                        }
                        recovered.complete(null);
                    });
                    recovered.join();
                    poller.stop();
                }))
                .contains("the-task has failed, and tries again")
                .containsOnlyOnce("OutOfMemoryError")
                .containsOnlyOnce("IllegalStateException");
    }

    @Test
    void aWakeUpDuringARunSkipsThePauseEvenIfTheTaskWaitsForALock() throws InterruptedException {
        Semaphore begun = new Semaphore(0);
        Semaphore mayEnd = new Semaphore(0);
        Poller poller = new Poller("the-task", Duration.ofDays(1), () -> {
            begun.release();
            mayEnd.acquireUninterruptibly();
            LockSupport.parkNanos(1);
        });
        begun.acquire();

        poller.wakeUp();
        mayEnd.release(2);

        assertThat(begun.tryAcquire(20, TimeUnit.SECONDS)).isTrue();
        poller.stop();
    }
}
