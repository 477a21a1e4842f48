package io.gossip.spring.boot.discovery;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

class BackgroundAnswerTest {

    private static final Duration TIMEOUT = Duration.ofSeconds(1);

    private final Queue<Runnable> background = new ArrayDeque<>();
    private long now = Long.MAX_VALUE - 5; // System.nanoTime() may overflow
    private String said = "a";
    private Runnable whileAsking = () -> {};
    private int interruptedAfter;
    private int hanging;

    private final BackgroundAnswer<String> answer =
            new BackgroundAnswer<>(this::ask, "nothing", background::add, change -> hanging += change, () -> now);

    private String ask() {
        if (said.isEmpty()) {
            throw new IllegalStateException("down");
        }
        String result = said;
        whileAsking.run();
        return result;
    }

    @Test
    void refreshesOnlyAnOldAnswer() {
        assertThat(get()).as("the caller should wait").isNull();
        assertThat(get()).isNull();
        runBackground(1);
        assertThat(get()).isEqualTo("a");

        said = "b";
        pass(BackgroundAnswer.REFRESHED_AFTER.minusNanos(1));
        assertThat(get()).isEqualTo("a");
        runBackground(0);

        pass(Duration.ofNanos(1));
        assertThat(get()).as("the old answer during the query").isEqualTo("a");
        runBackground(1);
        assertThat(get()).isEqualTo("b");
    }

    @Test
    void waitsIfTheAnswerIsOutdated() {
        get();
        runBackground(1);
        pass(BackgroundAnswer.OUTDATED_AFTER);
        assertThat(get()).isNull();
    }

    @Test
    void callersWaitOnlyOnceForARegistryThatHangs() {
        assertThat(get()).isNull();
        pass(TIMEOUT);
        assertThat(get()).isEqualTo("nothing");
        pass(Duration.ofMinutes(1));
        assertThat(get()).isEqualTo("nothing");
        runBackground(1);
        assertThat(get()).isEqualTo("a");
    }

    @Test
    void interruptsAQueryThatRunsTooLongAndKeepsTheLastAnswer() {
        get();
        runBackground(1);
        pass(BackgroundAnswer.REFRESHED_AFTER);
        get();
        pass(Duration.ofMinutes(1));
        get();
        whileAsking = () -> {
            for (int second = 1; second <= 60; second++) {
                pass(Duration.ofSeconds(1));
                get();
                if (Thread.interrupted()) {
                    interruptedAfter = second;
                    throw new IllegalStateException("interrupted");
                }
            }
        };

        runBackground(1);

        assertThat(interruptedAfter).isEqualTo(30);
        assertThat(get()).isEqualTo("a");
        whileAsking = () -> {};
        said = "b";
        pass(BackgroundAnswer.REFRESHED_AFTER);
        get();
        runBackground(1);
        assertThat(get()).isEqualTo("b");
    }

    @Test
    void aLateAnswerCountsIfThereIsNoNewerOne() {
        get();
        whileAsking = this::hangUntilReplaced;

        runBackground(1);

        assertThat(get()).isEqualTo("a");
    }

    @Test
    void queriesThatIgnoreTheInterruptAreReplacedEverMoreSlowlyAndTheNewestAnswerCounts() {
        List<Integer> seconds = new ArrayList<>();
        get();
        whileAsking = () -> {
            if (seconds.size() < 3) {
                seconds.add(hangUntilReplaced());
                assertThat(hanging).isEqualTo(seconds.size());
                said += "+";
                runBackground(1);
            }
        };

        runBackground(1);

        assertThat(seconds).containsExactly(35, 65, 125);
        assertThat(get()).isEqualTo("a+++");
        assertThat(hanging).isZero();
    }

    /** Returns the seconds until the next query. */
    private int hangUntilReplaced() {
        int seconds = 0;
        for (; background.isEmpty() && seconds < 1_000; seconds++) {
            pass(Duration.ofSeconds(1));
            get();
            boolean unused = Thread.interrupted();
        }
        return seconds;
    }

    @Test
    void waitsLongerForTheFirstAnswerThanForANewerOne() {
        assertThat(answer.get(Duration.ofHours(1), false)).isNull();
        pass(Duration.ofMinutes(59));
        assertThat(answer.get(Duration.ofHours(1), false)).isNull();
        runBackground(1);

        pass(BackgroundAnswer.OUTDATED_AFTER);
        assertThat(answer.get(Duration.ofHours(1), false)).isNull();
        pass(Duration.ofSeconds(1));
        assertThat(answer.get(Duration.ofHours(1), false)).isEqualTo("a");
    }

    @Test
    void keepsTheLastAnswerOfARegistryThatFailsWithoutWaiting() {
        get();
        runBackground(1);

        said = "";
        pass(BackgroundAnswer.OUTDATED_AFTER);
        get();
        runBackground(1);
        pass(Duration.ofHours(1));
        assertThat(get()).isEqualTo("a");
        runBackground(1);

        said = "b";
        pass(BackgroundAnswer.REFRESHED_AFTER);
        assertThat(get()).isEqualTo("a");
        runBackground(1);
        assertThat(get()).isEqualTo("b");
    }

    @Test
    @Timeout(value = 20, unit = TimeUnit.SECONDS)
    void aThreadThatMayBlockWaitsForTheAnswer() {
        BackgroundAnswer<String> asked =
                new BackgroundAnswer<>(this::ask, "nothing", CompletableFuture::runAsync, change -> {}, () -> now);

        assertThat(asked.get(Duration.ofHours(1), true)).isEqualTo("a");
    }

    private String get() {
        return answer.get(TIMEOUT, false);
    }

    private void pass(Duration time) {
        now += time.toNanos();
    }

    private void runBackground(int questions) {
        assertThat(background).hasSize(questions);
        for (int i = 0; i < questions; i++) {
            background.remove().run();
        }
    }
}
