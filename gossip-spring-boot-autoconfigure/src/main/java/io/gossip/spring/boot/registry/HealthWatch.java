package io.gossip.spring.boot.registry;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Checks the health again and again, and counts a check that takes too long as failed.
 *
 * <p>A check is never interrupted, because that may close files and connections that the application needs. The next
 * one begins after its end. Only if it hangs for a minute does a second one begin, since it may be waiting on a
 * connection that will never answer.
 */
final class HealthWatch {

    /** With {@link #LEAST_PATIENCE}, short enough for callers to know within seven seconds. */
    private static final Duration PAUSE = Duration.ofSeconds(3);

    private static final Duration LEAST_PATIENCE = Duration.ofSeconds(3);
    private static final Duration MOST_PATIENCE = Duration.ofSeconds(30);
    private static final Duration SECOND_CHECK_AFTER = Duration.ofMinutes(1);

    private final Scheduler timer;
    private final Supplier<CompletableFuture<Optional<String>>> check;
    private final Consumer<Optional<String>> onChange;

    private int open;
    private @Nullable Object awaited;
    private boolean healthy = true;

    /** Grows after slow checks that succeed, so that an application whose checks are always slow stays healthy. */
    private long patience = LEAST_PATIENCE.toNanos();

    /**
     * Creates a watch without starting it.
     *
     * @param check begins a check, whose result is the problem, if there is one
     * @param onChange gets the problem when the application becomes unhealthy, and nothing when it recovers
     */
    HealthWatch(
            Scheduler timer, Supplier<CompletableFuture<Optional<String>>> check, Consumer<Optional<String>> onChange) {
        this.timer = timer;
        this.check = check;
        this.onChange = onChange;
    }

    void start() {
        timer.after(Duration.ZERO, this::begin);
    }

    private void begin() {
        Object attempt = new Object();
        awaited = attempt;
        open++;
        long began = timer.nanoTime();
        CompletableFuture<?> unused = check.get()
                .exceptionally(HealthWatch::problem)
                .thenAccept(problem -> timer.after(Duration.ZERO, () -> ended(attempt, began, problem)));
        timer.after(Duration.ofNanos(patience), () -> {
            if (attempt.equals(awaited)) {
                found(Optional.of("the health check does not answer"));
                timer.after(SECOND_CHECK_AFTER, () -> replace(attempt));
            }
        });
    }

    /** Names only the type, because the message may contain a secret. */
    private static Optional<String> problem(Throwable failure) {
        Throwable cause = failure instanceof CompletionException ? failure.getCause() : null;
        return Optional.of("the health check fails with "
                + (cause != null ? cause : failure).getClass().getName());
    }

    private void replace(Object attempt) {
        if (!attempt.equals(awaited)) {
            return;
        }
        if (open == 1) {
            begin();
        } else {
            timer.after(SECOND_CHECK_AFTER, () -> replace(attempt));
        }
    }

    private void ended(Object attempt, long began, Optional<String> problem) {
        open--;
        if (!attempt.equals(awaited)) {
            return;
        }
        awaited = null;
        if (problem.isEmpty()) {
            long wanted = Math.max(2 * (timer.nanoTime() - began), patience - patience / 50);
            patience = Math.max(LEAST_PATIENCE.toNanos(), Math.min(wanted, MOST_PATIENCE.toNanos()));
        }
        timer.after(PAUSE, this::begin);
        found(problem);
    }

    private void found(Optional<String> problem) {
        if (healthy != problem.isEmpty()) {
            healthy = problem.isEmpty();
            onChange.accept(problem);
        }
    }
}
