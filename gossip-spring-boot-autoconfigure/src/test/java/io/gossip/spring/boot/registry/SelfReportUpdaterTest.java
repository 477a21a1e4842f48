package io.gossip.spring.boot.registry;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.spring.boot.internal.Outcome;
import io.gossip.spring.boot.internal.SelfReport;
import io.gossip.spring.boot.internal.ServedCalls;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The reports of an application, in virtual time. */
class SelfReportUpdaterTest {

    private static final Optional<String> UP = Optional.empty();
    private static final Optional<String> DOWN = Optional.of("the health of db is DOWN");

    private final VirtualTimer timer = new VirtualTimer();
    private final List<Map<String, String>> reports = new ArrayList<>();
    private final SelfReportUpdater reporter = new SelfReportUpdater(
            "billing", timer::nanoTime, this::announce, () -> timer.after(Duration.ZERO, this::update));
    private final ServedCalls calls = new ServedCalls(timer::nanoTime);

    private final List<CompletableFuture<Optional<String>>> checks = new ArrayList<>();
    private boolean announcingFails;
    private boolean tickIsDue;
    private Optional<String> health = UP;
    private Duration checkTakes = Duration.ZERO;

    @Test
    void theWarmUpBeginsWhenTheServiceIsOffered() {
        CompletableFuture<Void> offered = new CompletableFuture<>();
        reporter.warmUp(Duration.ofSeconds(40), offered);
        pass(100_000);
        offered.complete(null);

        for (int warmth : List.of(10, 25, 50, 75)) {
            pass(9_999);
            assertThat(report().warmth()).isEqualTo(warmth);
            pass(1);
        }
        assertThat(reports).hasSize(6).last().isEqualTo(Map.of());
        assertThat(timer.tasks).isEmpty();
    }

    @Test
    void fiveErrorsInARowAreReportedAtOnceUntilACallSucceeds() {
        reporter.watchCalls(calls);
        fail(4);
        calls.record(Outcome.SUCCEEDED);
        fail(4);
        assertThat(reports).hasSize(1);

        fail(1);
        assertThat(report().failing()).isTrue();

        calls.record(Outcome.SUCCEEDED);
        pass(1_000);
        assertThat(report().failing()).isFalse();
        assertThat(timer.tasks).isEmpty();
    }

    @Test
    void errorsBeforeTheRegistrationCount() {
        fail(7);
        reporter.watchCalls(calls);
        pass(0);

        assertThat(report().failing()).isTrue();
    }

    @Test
    void trialCallsKeepTheReportAliveAndWithoutThemItExpires() {
        reporter.watchCalls(calls);
        fail(5);
        for (int trial = 0; trial < 10; trial++) {
            pass(25_000);
            fail(1);
        }
        assertThat(reports).hasSize(2);

        pass(31_000);
        assertThat(report().failing()).isFalse();
        fail(4);
        assertThat(report().failing()).isFalse();
        fail(1);
        assertThat(report().failing()).isTrue();
    }

    @Test
    void errorsFarApartAreNoSeries() {
        reporter.watchCalls(calls);
        for (int i = 0; i < 10; i++) {
            fail(1);
            pass(31_000);
        }
        assertThat(reports).hasSize(1);
    }

    /** An hour with 100 calls a second. */
    @ParameterizedTest
    @ValueSource(doubles = {0.01, 0.05, 0.1, 0.2, 0.5, 0.9})
    void aPathThatAlwaysFailsCausesFewReportsAndHidesNoOutage(double share) {
        reporter.watchCalls(calls);
        Random random = new Random(1);
        for (int call = 0; call < 360_000; call++) {
            if (random.nextDouble() < share) {
                calls.record(Outcome.FAILED);
            } else {
                calls.record(Outcome.SUCCEEDED);
            }
            pass(10);
        }
        assertThat(reports).filteredOn(report -> !report.isEmpty()).hasSizeLessThanOrEqualTo(6);

        fail(200);
        assertThat(report().failing()).isTrue();
    }

    @Test
    void afterTenCalmMinutesFiveErrorsSufficeAgain() {
        reporter.watchCalls(calls);
        fail(5);
        calls.record(Outcome.SUCCEEDED);
        pass(1_000);
        fail(5);
        assertThat(report().failing()).isFalse();

        pass(601_000);
        fail(5);
        assertThat(report().failing()).isTrue();
    }

    @Test
    void eachChangeOfHealthIsReportedOnce() {
        watchHealth();
        health = DOWN;
        pass(3_000);
        assertThat(report().unhealthy()).isTrue();
        pass(60_000);
        health = UP;
        pass(3_000);

        assertThat(reports).containsExactly(Map.of(), Map.of(SelfReport.UNHEALTHY, "true"), Map.of());
    }

    @Test
    void aCheckThatThrowsIsUnhealthy() {
        reporter.watchHealth(() -> CompletableFuture.failedFuture(new NoClassDefFoundError()));
        pass(0);

        assertThat(report().unhealthy()).isTrue();
    }

    @Test
    void aHangingCheckIsReportedWithinSixSecondsAndChecksDoNotPileUp() {
        watchHealth();
        checkTakes = Duration.ofDays(1);
        pass(6_000);
        assertThat(report().unhealthy()).isTrue();

        pass(3_600_000);
        assertThat(checks).filteredOn(check -> !check.isDone()).hasSize(2);

        checkTakes = Duration.ZERO;
        checks.get(1).complete(DOWN);
        pass(60_000);
        assertThat(report().unhealthy()).isFalse();
    }

    @Test
    void anApplicationWhoseChecksAreAlwaysSlowStaysHealthy() {
        checkTakes = Duration.ofSeconds(8);
        watchHealth();
        pass(8_000);
        reports.clear();

        pass(3_600_000);
        assertThat(reports).isEmpty();
    }

    @Test
    void checksGoOnAfterOneCouldNotBegin() {
        AtomicInteger attempts = new AtomicInteger();
        reporter.watchHealth(() -> {
            if (attempts.incrementAndGet() == 2) {
                throw new OutOfMemoryError("unable to create native thread");
            }
            return CompletableFuture.completedFuture(attempts.get() == 1 ? UP : DOWN);
        });

        pass(4_000);

        assertThat(report().unhealthy()).isTrue();
    }

    @Test
    void aRecoveryIsStillReportedAfterAnError() {
        reporter.watchCalls(calls);
        fail(5);
        calls.record(Outcome.SUCCEEDED);
        announcingFails = true;
        pass(5_000);
        assertThat(report().failing()).isTrue();

        announcingFails = false;
        pass(250);
        assertThat(report().failing()).isFalse();
    }

    private void announce(Map<String, String> report) {
        if (announcingFails) {
            throw new OutOfMemoryError();
        }
        reports.add(report);
    }

    /** Repeats the update as {@link ReporterScheduler} does. */
    private void update() {
        boolean again;
        try {
            again = reporter.update();
        } catch (OutOfMemoryError e) {
            again = true;
        }
        if (again && !tickIsDue) {
            tickIsDue = true;
            timer.after(Duration.ofMillis(250), () -> {
                tickIsDue = false;
                update();
            });
        }
    }

    private void watchHealth() {
        reporter.watchHealth(() -> {
            CompletableFuture<Optional<String>> check = new CompletableFuture<>();
            checks.add(check);
            timer.after(checkTakes, () -> check.complete(health));
            return check;
        });
        pass(0);
    }

    private void fail(int times) {
        for (int i = 0; i < times; i++) {
            calls.record(Outcome.FAILED);
        }
        pass(0);
    }

    private SelfReport report() {
        return SelfReport.of(reports.get(reports.size() - 1));
    }

    private void pass(long millis) {
        long end = timer.now + Duration.ofMillis(millis).toNanos();
        while (!timer.tasks.isEmpty() && timer.tasks.element().due <= end) {
            Task task = timer.tasks.remove();
            timer.now = task.due;
            task.action.run();
        }
        timer.now = end;
    }

    private record Task(long due, Runnable action) {}

    private static final class VirtualTimer {
        private final PriorityQueue<Task> tasks = new PriorityQueue<>(Comparator.comparingLong(Task::due));
        private long now;

        long nanoTime() {
            return now;
        }

        void after(Duration delay, Runnable task) {
            tasks.add(new Task(now + delay.toNanos(), task));
        }
    }
}
