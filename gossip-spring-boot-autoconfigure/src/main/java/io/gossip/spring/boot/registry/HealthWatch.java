package io.gossip.spring.boot.registry;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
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

    /** With {@link #MIN_TIMEOUT}, short enough for callers to know within seven seconds. */
    private static final Duration PAUSE = Duration.ofSeconds(3);

    private static final Duration MIN_TIMEOUT = Duration.ofSeconds(3);
    private static final Duration MAX_TIMEOUT = Duration.ofSeconds(30);
    private static final Duration SECOND_CHECK_AFTER = Duration.ofMinutes(1);

    private final Supplier<CompletableFuture<Optional<String>>> check;

    private @Nullable CompletableFuture<Optional<String>> awaited;
    private CompletableFuture<?> abandoned = CompletableFuture.completedFuture(null);
    private long beganAt;
    private long dueAt;
    private Optional<String> problem = Optional.empty();

    /** Grows after slow checks that succeed, so that an application whose checks are always slow stays healthy. */
    private long timeout = MIN_TIMEOUT.toNanos();

    /** @param check begins a check, whose result is the problem, if there is one */
    HealthWatch(Supplier<CompletableFuture<Optional<String>>> check, long now) {
        this.check = check;
        this.dueAt = now;
    }

    /** Begins a check if one is due, and returns the current problem. Must be called often, by one thread at a time. */
    Optional<String> poll(long now) {
        CompletableFuture<Optional<String>> running = awaited;
        if (running != null && running.isDone()) {
            problem = running.exceptionally(HealthWatch::problem).join();
            awaited = null;
            dueAt = now + PAUSE.toNanos();
            if (problem.isEmpty()) {
                long wanted = Math.max(2 * (now - beganAt), timeout - timeout / 50);
                timeout = Math.max(MIN_TIMEOUT.toNanos(), Math.min(wanted, MAX_TIMEOUT.toNanos()));
            }
        } else if (now - dueAt >= 0 && (running == null || abandoned.isDone())) {
            awaited = check.get();
            abandoned = running == null ? abandoned : running;
            beganAt = now;
            dueAt = now + timeout + SECOND_CHECK_AFTER.toNanos();
        } else if (running != null && now - beganAt >= timeout) {
            problem = Optional.of("the health check does not answer");
        }
        return problem;
    }

    /** Names only the type, because the message may contain a secret. */
    private static Optional<String> problem(Throwable failure) {
        Throwable cause = failure instanceof CompletionException ? failure.getCause() : null;
        return Optional.of("the health check fails with "
                + (cause != null ? cause : failure).getClass().getName());
    }
}
