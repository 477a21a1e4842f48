package io.gossip.spring.boot.loadbalancer.internal.sickness;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class SerialExecutorTest {

    private final SerialExecutor serial = new SerialExecutor();
    private int count;

    @Test
    void runsEveryTaskOnceAndNeverTwoAtATime() throws InterruptedException {
        List<Thread> threads = IntStream.range(0, 4)
                .mapToObj(any -> new Thread(() -> IntStream.range(0, 100_000).forEach(i -> serial.run(() -> count++))))
                .toList();

        threads.forEach(Thread::start);
        for (Thread thread : threads) {
            thread.join();
        }

        assertThat(count).isEqualTo(400_000);
    }

    @Test
    void aThreadThatFindsAnotherAtWorkDoesNotWait() {
        List<String> steps = new ArrayList<>();

        serial.run(() -> {
            CompletableFuture.runAsync(() -> serial.run(() -> steps.add("second")))
                    .orTimeout(1, TimeUnit.MINUTES)
                    .join();
            steps.add("first");
        });

        assertThat(steps).containsExactly("first", "second");
    }

    @Test
    void goesOnAfterATaskHasFailed() {
        assertThatIllegalStateException()
                .isThrownBy(() -> serial.run(() -> {
                    throw new IllegalStateException();
                }));

        serial.run(() -> count++);

        assertThat(count).isOne();
    }
}
